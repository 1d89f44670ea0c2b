// How many validators must agree, for a set of `all` validators. proto/validators/validator_set.h has the same
// formulas.

/// Returns the number of faulty validators that the set tolerates.
const faulty = (all: number) => Math.floor((all - 1) / 3);

/// Returns the number of validators that must vote for a block.
export const quorum = (all: number) => Math.floor((all + faulty(all)) / 2) + 1;

/// Returns the smallest number of validators that always includes an honest one. A checkpoint needs that many.
export const weakQuorum = (all: number) => faulty(all) + 1;
