// The English texts around concerns that only the full console needs. The texts of the concerns themselves are in
// generated/concerns.json, because the public page loads them on demand.
export const concernTexts = {
  concerns_view_source: 'View the source',
  concerns_decision: 'I have read the stop above, and I have decided to sign anyway.',
  concerns_arose: 'A new concern or warning arose while you were reading, so nothing was signed. Check the ' +
      'review again.',
  paper_concerns: 'Open concerns at the time of printing. {list}.',
  paper_concern_of_source: '{title} (in a source of these goods)',
  paper_concerns_unchecked: 'The ledger could not be checked for concerns at the time of printing.',
};
