// The English texts of input, drafts, batches and signing.
export const signingTexts = {
  several_none: 'Fill in at least one row.',
  preview_final: 'I understand that this cannot be undone.',
  draft_shared: 'The draft is saved. Your colleagues will find it in their work queue.',
  on_behalf_notice:
      'You are recording this step on behalf of another participant ({who}), based on its paper documents. The ' +
      'ledger will show that the step was confirmed by your office, not by that participant.',
  amend_notice: 'If you have already confirmed receipt of the goods, you must confirm it again after this correction.',
  twice_cause: 'This certificate number was presented more than once. Enter your reason for accepting these goods.',
  draft_save: 'Save draft for a colleague',
  draft_open: 'Open a draft file',
  draft_bad: 'This file does not contain a draft to sign.',
  back: 'Back',
  add: 'Add a line',
  remove: 'Remove',
  sent: 'Signed and recorded.',
  amount_unclear: '{text} is not a valid amount. Use only digits and a decimal point, such as 1234.50.',
  amount_either:
      '{text} could mean {one} or {other}. For the first, enter {one}. For the second, round it to two decimal ' +
      'places, because the ledger stores only two.',
  amount_decimals: '{text} has {count} decimal places. Round it to two, because the ledger stores only two.',
  count_unclear: '{text} is not a whole number. Use only digits, such as 12.',
  country_unknown: '{text} is not a known country. Enter its two-letter code, such as IN.',
  country_signs: 'This country ({country}) is represented in the Kimberley Process by another participant ({who}).',
  country_unconnected: '{who}: does not use this ledger',
  importer_unconnected:
      'The destination country ({who}) does not use this ledger, so the exporting office will record its import ' +
      'confirmation. Leave “{field}” empty, because that country has no registered traders.',
  left_empty: 'Fill in “{field}”.',
  sum: 'Total: {carats} carats, {usd} US dollars',
  sum_carats: 'Total: {carats} carats',
  typed_found: 'You started this form on {time}.',
  typed_recorded: 'You signed an earlier version of this form, and it is recorded. Resume only if you ' +
      'need to sign something else.',
  typed_not_saved: 'This browser cannot save what you type here. Its storage may be full or blocked. ' +
      'Finish the form before you leave or reload the page.',
  typed_taken: 'Saved input is missing here, because it was resumed or discarded in another tab.',
  typed_go_on: 'Resume',
  typed_drop: 'Start again',
  list_unclear:
      'It is not clear whether {text} is one number or several. Remove the commas. If there are several numbers, ' +
      'put semicolons between them.',
  list_cut: 'The spreadsheet has shortened a long number to {text}. Format the column as text, then enter the full ' +
      'number again.',
  go_on: 'Continue',
  import_title: 'Record an import from a paper certificate',
  import_text: 'Use this form if the exporting country does not use this ledger. Copy the details from the paper ' +
      'certificate. In the next step, you confirm receipt of the goods.',
  import_key_wanted: 'Only an importing office can record a certificate. Sign in with its key.',
  import_unsupported:
      'Paper certificates cannot be recorded yet. The participants must first vote to upgrade the ledger (to rules ' +
      'version 4).',
  key_wanted: 'Sign in to use this page.',
  outcome_unknown: 'It is not known whether your action was recorded.',
  earlier_title: 'Earlier signatures',
  earlier_recorded: 'What you signed on {time} is recorded. Do not sign it again.',
  earlier_refused: 'What you signed on {time} was not recorded.',
  earlier_expired: 'Your signature expired before it reached the ledger. You can sign again.',
  earlier_open_form: 'Open the form',
  earlier_unknown: 'It is not known whether what you signed on {time} was recorded.',
  earlier_wait: 'It can still be recorded until {time}, so do not sign it a second time.',
  earlier_resend_text: 'You can send the same signature again. The ledger accepts each signature only once.',
  earlier_resend: 'Send again',
  earlier_more: 'Further entries: {count}',
  earlier_repeat: 'Your signature was not sent again. Send it only if these are different goods. Otherwise,' +
      ' let it expire.',
  earlier_concern: 'Your review did not show this, so your signature for these goods was not sent again. ' +
      'Send it only if you have decided that it is still right. Otherwise, let it expire.',
  earlier_others_sent: 'Other entries that were sent again: {count}',
  earlier_resend_anyway: 'Send despite the warning',
  earlier_number_taken: 'Another certificate now has the number {number}, so this signature can never be ' +
      'recorded. Before you sign again, check that it is not for the same goods.',
  earlier_differs: 'I have checked that this signature and the earlier one at the top of this page cannot ' +
      'record the same action twice.',
  earlier_read_first:
      'This action has not been signed. First read about your earlier signature at the top of this page.',
  signature_not_stored:
      'This browser could not save your signature. Do not close or reload this page until you know the result.',
  follow_up_retried: 'This browser will try again when you open the next page.',
  draft_not_deleted: 'The draft is signed, but could not be deleted from the work queue: {why}',
};
