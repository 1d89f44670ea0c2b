// The English texts of generated forms and the review before signing.
export const formsTexts = {};
