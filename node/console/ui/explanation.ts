// The parts of a node's refusal on which the console can act. Code tests these, and never the message's wording.

export interface Explanation {
  corrections?: string[];  ///< the events that would correct an earlier entry, such as "correct.undo"
  field?: string;          ///< another field or query parameter that the user should fill in or change
}

export interface Explained {
  message: string;
  explanation?: Explanation|undefined;
}

export function explanationOf({message, explanation}: Explained): Explanation {
  if (explanation) return explanation;
  // The local console may relay to a node of release 0.5.0, which sends only the message. Its wording cannot change.
  const [, cause, column] = /\((\w+_cause)\)|no column '([^']*)'/.exec(message) ?? [];
  const corrections = [...message.matchAll(/\(event (correct\.\w+)/g)].map(([, name = '']) => name);
  return {corrections, field: cause ?? column ?? ''};
}
