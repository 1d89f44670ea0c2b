// The English texts of the warnings that a dry run returns.
export const warningTexts = {
  doubt_price:
      'The price is {price} US dollars per carat, but the usual price for the exporting country is {usual}. Check ' +
      'the decimal points in the weight and the value.',
  doubt_weight:
      'The weight is {carats} carats, but the usual weight for the exporting country is {usual}. Check the decimal ' +
      'point.',
  doubt_less: 'The weight is {less} carats less than declared.',
  doubt_more: 'The weight is {more} carats more than declared.',
  doubt_value: 'The weight differs, but the value received is still the same as the declared value ({usd} US dollars).',
  doubt_seals: 'The importing trader reports that the seals were broken.',
  doubt_importer_differs: 'The importing trader reports {reported} carats, but you are confirming {carats}.',
  doubt_importer_declared: 'The importing trader reports {reported} carats, but {declared} were declared.',
  doubt_ambiguous: 'Several certificates have the number {number}. Enter one of these IDs instead: {ids}.',
  doubt_banned:
      'The importing country ({importer}) bans these goods and may refuse them. The ban applies to goods from ' +
      '{origin}. Legal basis: {instrument}.',
  doubt_unknown_origin: 'Some of these diamonds are of unknown origin. The certificate will state that.',
  doubt_unopened:
      'The declared value cannot be read, so the ledger will record the value that this receipt states. Check that ' +
      'it matches the value on the printed certificate.',
  doubt_unproven:
      'These values in US dollars will be permanently visible to all members and observers. If there are only a ' +
      'few certificates, the totals could reveal the price of a single shipment.',
  doubt_held: 'The goods will be held. Reason: {cause}',
  doubt_presented: 'A certificate with this number has already been presented: {ids}.',
};
