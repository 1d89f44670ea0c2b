// The English texts of the process pages.
export const processTexts = {};
