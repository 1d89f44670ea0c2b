// The English texts of new certificates, applications and stock.
export const issuingTexts = {};
