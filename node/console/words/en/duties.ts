// The English texts of pending tasks: headings (duty_), instructions (next_) and advice.
export const dutyTexts = {
  advice_confirmation_to_request:
      'The importing country does not use this ledger. Ask its authority for the import confirmation, then ' +
      'record the confirmation here.',
  advice_contest_to_answer:
      'The exporting country contests a certificate that you recorded. Investigate the certificate, then respond.',
  advice_presented_twice: 'Ask the exporter which certificate is genuine.',
  advice_to_attest:
      'Importing countries recorded these certificates as issued by you. Check each one against your own files. ' +
      'Then confirm it as genuine or contest it.',
  advice_key_assigned:
      'A motion has assigned you a new key. You can revoke the new key with your recovery key, but only before ' +
      'the new key takes effect.',
  advice_recovery_key_change:
      'Your recovery key is about to change. If you did not sign this change, your root key may have been ' +
      'stolen. In that case, replace your root key at once.',
  advice_withdrawal:
      'Your participant is about to leave the Kimberley Process. To cancel the withdrawal, use your recovery key ' +
      'to set up a new root key.',
  advice_to_prove:
      'These totals can now be published, with proof that they match the certificates. Open the trade report for ' +
      'that quarter and sign it.',
  advice_value_does_not_open:
      'The declared value cannot be read, because it was encrypted incorrectly. Either hold the goods and ask ' +
      'for a correction, or confirm receipt using the value on the printed certificate.',
  advice_viewing_key_to_register:
      'Register a price decryption key. Without one, your offices cannot issue certificates, confirm receipts or ' +
      'read the value of shipments.',
  advice_viewing_key_to_renew:
      'Replace your price decryption key once a year. Anyone who steals it can read all the shipment values that ' +
      'it protects.',
  advice_write_quota:
      'Your participant has used much of its quota for adding data to the ledger. If you did not expect this, ' +
      'check which of your keys is signing so many records.',
  root_key_uses: 'Records signed with the root key in the last 30 days: {count}',
  yesterday_issued: 'Issued since yesterday: {count} ({carats} carats)',
  yesterday_received: 'Received since yesterday: {count} ({carats} carats)',
  overdue: 'overdue since {day}',
  next_to_ship: 'ship the goods',
  next_to_arrive: 'record the arrival',
  next_to_confirm: 'weigh the goods and confirm receipt',
  next_held: 'decide whether to accept, refuse or seize the goods',
  next_to_send_back: 'return the goods',
  next_to_take_back: 'record the return of the goods',
  next_to_approve: 'approve or deny the export',
  next_to_correct: 'correct the certificate, if it was wrong',
  next_seized: 'release the goods or declare them forfeited',
  next_confirmation_to_request: 'request the import confirmation from the importing country, then record it',
  next_contest_to_answer: 'respond to the exporting country, which contests this certificate',
  next_rest_to_come: 'record the remaining goods when they arrive',
  duty_motion: 'motions',
  duty_recommendation: 'recommendations',
  duty_measure: 'measures to renew',
  duty_to_approve: 'exports to approve',
  duty_to_correct: 'certificates to correct',
  duty_rest_to_come: 'partly received shipments',
  duty_to_expire: 'certificates to mark as expired',
  duty_to_close: 'undelivered certificates awaiting your agreement to close',
  duty_indication_to_answer: 'indications of non-compliance to respond to',
  duty_motion_to_close: 'motions to close',
  duty_decision_to_carry_out: 'adopted decisions to carry out',
  duty_recommendation_to_verify: 'recommendations to verify',
  duty_step_to_verify: 'action plan steps to verify',
  duty_incident_to_close: 'incidents to close',
  duty_application_to_assess: 'applications to assess',
  duty_offer_to_accept: 'offers of assistance',
  duty_merger_to_agree: 'mergers awaiting your agreement',
  duty_key_to_renew: 'keys to renew',
  duty_meeting: 'meetings awaiting your attendance registration',
  duty_handover: 'handover of the Chair',
  duty_to_replace: 'lost certificates to replace',
  duty_discrepancy: 'discrepancies reported by importers',
  duty_dispute: 'disputed receipts',
  duty_key_to_approve: 'trader keys to approve',
  duty_review_to_confirm: 'past reviews to confirm',
  duty_motion_about_you: 'open motions about you',
  duty_decision_about_you: 'adopted motions about you',
  duty_key_assigned: 'a key was assigned to you',
  duty_withdrawal: 'pending withdrawal from the scheme',
  duty_recovery_key_change: 'pending change of your recovery key',
  duty_write_quota: 'quota for adding data is running low',
  duty_confirmation_to_request: 'import confirmations to request',
  duty_contest_to_answer: 'contested certificates to respond to',
  duty_to_attest: 'certificates to confirm as genuine',
  duty_value_does_not_open: 'values that cannot be decrypted',
  duty_viewing_key_to_register: 'price decryption key to register',
  duty_viewing_key_to_renew: 'price decryption key to renew',
  duty_exports_to_prove: 'export totals to publish with proof',
  duty_imports_to_prove: 'import totals to publish with proof',
  duty_presented_twice: 'certificate numbers presented twice',
};
