// The English texts of the evidence pages.
export const evidenceTexts = {};
