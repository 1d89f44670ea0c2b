// The English texts of the trader's pages and the receipt for a bank.
export const traderTexts = {};
