// The English texts of a certificate's page.
export const certificateTexts = {};
