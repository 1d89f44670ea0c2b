// The English texts of input, drafts, batches and signing.
export const signingTexts = {
  several_none: 'Fill in at least one row.',
  preview_final: 'I understand that this cannot be undone.',
  draft_shared: 'The draft is saved. Your colleagues will find it in their work queue.',
  on_behalf_notice:
      'You are recording this from another participant’s paper documents ({who}). The record will show that only ' +
      'your office confirmed it.',
  amend_notice: 'If the receipt is already confirmed, you must confirm the receipt again after this correction.',
  twice_cause: 'This certificate number was presented more than once. Enter your reason for accepting these goods.',
  draft_save: 'Save draft for a colleague',
  draft_open: 'Open a draft file',
  draft_bad: 'This file does not contain a draft to sign.',
  back: 'Back',
  add: 'Add a line',
  remove: 'Remove',
  preview_unanswered:
      'You have already signed this, but it may not have been recorded. It will be sent again, without creating ' +
      'a duplicate.',
  sent: 'Signed and recorded.',
  amount_unclear: '{text} is not a valid amount. Use only digits and a decimal point, such as 1234.50.',
  amount_either: '{text} could mean {one} or {other}. Enter it with two decimal places.',
  amount_decimals: '{text} has {count} decimal places. Enter at most two.',
  count_unclear: '{text} is not a whole number. Use only digits, such as 12.',
  country_unknown: '{text} is not a known country. Enter its two-letter code, such as IN.',
  country_signs: 'This country ({country}) is represented in the Kimberley Process by another participant ({who}).',
  country_unconnected: '{who}: does not use this ledger',
  importer_unconnected:
      'The destination ({who}) does not use this ledger, so you will have to record its confirmation of the ' +
      'import. Do not enter the company’s name under “Importing trader”. Leave that field empty, or enter a ' +
      'pseudonym.',
  left_empty: 'Fill in “{field}”.',
  sum: 'Total: {carats} carats, {usd} US dollars',
  sum_carats: 'Total: {carats} carats',
  typed_found: 'You started this form on {time}, but did not sign it.',
  typed_go_on: 'Resume',
  typed_drop: 'Start again',
  list_unclear:
      'It is not clear whether {text} is one number or several. Remove the commas. If there are several numbers, ' +
      'put semicolons between them.',
  list_cut: 'The spreadsheet has shortened a long number to {text}. Format the column as text, then enter the full ' +
      'number again.',
  number_meant: 'Did you mean {number}?',
  go_on: 'Continue',
  new_title: 'New certificate',
  import_title: 'Record an import from a paper certificate',
  import_text: 'Use this form if the exporting country does not use this ledger. Copy the details from the paper ' +
      'certificate. In the next step, you confirm receipt of the goods.',
  import_key_wanted: 'Only an importing office can record a certificate. Sign in with its key.',
  import_unsupported:
      'Paper certificates cannot be recorded yet. The participants must first vote to upgrade the ledger to ' +
      'version 4 of its rules.',
};
