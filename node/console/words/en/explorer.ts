// The English texts of the explorer pages.
export const explorerTexts = {};
