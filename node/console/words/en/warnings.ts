// The English texts of the warnings that a dry run returns.
export const warningTexts = {
  doubt_price: 'This price is {price} US dollars per carat. Usual price ({who}): {usual}. Check the decimal points.',
  doubt_weight: 'This weight is {carats} carats. Usual weight ({who}): {usual}. Check the decimal point.',
  doubt_less: 'The weight is {less} carats less than declared.',
  doubt_more: 'The weight is {more} carats more than declared.',
  doubt_value: 'The value remains as declared: {usd} US dollars.',
  doubt_seals: 'The importing trader reports that the seals were broken.',
  doubt_importer_differs: 'The importing trader reports {reported} carats, but you are confirming {carats}.',
  doubt_importer_declared: 'The importing trader reports {reported} carats, but {declared} were declared.',
  doubt_ambiguous: 'Several certificates have the number {number}. Enter one of these IDs instead: {ids}.',
  doubt_banned:
      'The importer ({importer}) bans these goods and may refuse them. Its ban concerns {origin}: {instrument}.',
  doubt_unknown_origin: 'Some of these diamonds are of unknown origin. The certificate will state that.',
  doubt_unopened:
      'The declared value cannot be decrypted, so this receipt states a new value. Check it against the printed ' +
      'certificate.',
  doubt_unproven:
      'All members and observers will permanently see these US dollars, which can reveal a single price if there ' +
      'are few certificates.',
  doubt_held: 'The goods will be held. Reason: {cause}',
  doubt_presented: 'A certificate with this number has already been presented: {ids}.',
};
