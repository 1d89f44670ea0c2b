// The English texts of decisions, reports, participants and other records.
export const governanceTexts = {};
