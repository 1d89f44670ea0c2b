// The English texts of the audit pages.
export const auditTexts = {};
