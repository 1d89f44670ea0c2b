// The English texts of the custody pages.
export const custodyTexts = {};
