// The English texts of generated forms and the review before signing.
export const formsTexts = {
  choice_missing: 'Select an answer for “{field}”.',
  line_missing: 'Add at least one line to “{field}”.',
  error_in_field: '{field}: {problem}',
  hexadecimal_wanted: 'Enter exactly 64 characters, using only the digits 0 to 9 and the letters a to f.',
  date_incomplete: 'Enter a complete and valid date.',
  separate_with_semicolons: 'Separate several entries with semicolons.',
  // The hint of a field that the node fills in is `default_FIELD`, or else `default_value`.
  default_value: 'Leave empty to use the details already recorded.',
  ban_exception_needed: 'An import ban covers these goods. Continue only if the law exempts them, and give the reason.',
  cause_before_trader:
      'The importing company has not confirmed delivery, so your country’s receipt policy asks for a reason.',
  cause_in_customs: 'Goods are still in customs',
  cause_not_enrolled: 'The importing company is not enrolled',
  default_usd: 'Leave this empty if the value is the same as on the certificate.',
  default_parcels: 'Leave this empty if the number of parcels is the same as on the certificate.',
  default_exporter: 'Leave this empty if the certificate number already shows the exporting country’s code.',
  default_issue_date: 'Leave empty to use today’s date.',
  default_expiry_date: 'Leave empty to use the standard period of validity.',
  default_release: 'Leave empty to use this server’s current software version.',
  nothing_to_fill_in: 'There is nothing to fill in.',
  check_follows: 'You can check everything before you sign.',
  motion_follows: 'The participants must approve this action. In the next step, you will propose it in a motion.',
  figures_compared: 'Declared and measured figures',

  check_before_signing: 'Check before you sign',
  nothing_recorded_yet: 'Nothing has been recorded yet.',
  warnings_title: 'Read this before you sign',
  status_after_signing: 'New status',
  sign_as: 'Sign as {office}',
  sign_for: 'Sign on behalf of: {who}',
  signature_is_permanent: 'What you sign stays on the ledger permanently.',
  reason_required: 'Enter a reason for this action.',
  sign_with_space: 'You cannot sign by pressing Enter. Click the button or press the space bar instead.',
  sending: 'Signing and sending…',
  sending_progress: 'Sent {done} of {total}',
  sending_slow: 'Sent {done} of {total}. The network is slow. Keep this page open.',
  nothing_recorded: 'Nothing was recorded',
  maybe_recorded:
      'This action may already be recorded. Press the same button to send the same signature again. The ledger ' +
      'accepts each signature only once.',

  // The Sign button of an event is `sign_EVENT`, or else `sign_action`. `meaning_EVENT` stands above it.
  sign_action: 'Sign: {action}',
  sign_cert_issue: 'Sign certificate',
  sign_cert_ship: 'Sign and release',
  sign_cert_arrive: 'Sign and record arrival',
  sign_cert_correct: 'Sign correction',
  sign_cert_replace: 'Sign replacement certificate',
  sign_cert_void: 'Sign and void certificate',
  sign_cert_seize: 'Sign and seize goods',
  sign_cert_record: 'Sign and record certificate',
  sign_receipt_acknowledge: 'Sign confirmation',
  sign_receipt_confirm: 'Sign receipt',
  sign_receipt_hold: 'Sign and hold goods',
  sign_receipt_refuse: 'Sign and refuse goods',
  sign_receipt_dispute: 'Sign and dispute receipt',
  sign_motion_open: 'Sign and propose motion',
  meaning_cert_issue:
      'By signing, you certify that these rough diamonds meet the requirements of the Kimberley Process.',
  meaning_cert_ship:
      'By signing, you confirm that the goods are sealed as shown, and released for export. You can print the ' +
      'original next.',
  meaning_cert_void: 'After you sign, nobody can ship goods under this certificate.',
  meaning_receipt_acknowledge: 'By signing, you confirm that you received these goods as shown.',
  meaning_receipt_confirm: 'By signing, you confirm that this shipment was imported with the weight shown. ' +
      'The exporting authority sees your confirmation only if it uses this ledger.',
  meaning_receipt_hold:
      'After you sign, the goods stay on hold until your office confirms the import or refuses the goods.',
  meaning_receipt_refuse: 'After you sign, the goods must be returned to the exporting country.',
};
