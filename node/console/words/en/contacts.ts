// The English texts of the contacts pages.
export const contactsTexts = {};
