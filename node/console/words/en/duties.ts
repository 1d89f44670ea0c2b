// The English texts of pending tasks: headings (duty_), instructions (next_) and advice.
export const dutyTexts = {
  advice_confirmation_to_request:
      'The importer does not use this ledger. Request its import confirmation, then record it here.',
  advice_contest_to_answer: 'The exporter denies a certificate that you recorded. Investigate, and respond.',
  advice_presented_twice: 'Ask the exporter which certificate is genuine.',
  advice_to_attest:
      'Importers recorded these certificates in your name. Compare each with your own files, and attest or contest ' +
      'it.',
  advice_key_assigned:
      'A motion has assigned you a new key. Until it takes effect, you can revoke it with your recovery key.',
  advice_recovery_key_change:
      'Your recovery key is about to change. If you did not sign this change, your root key may be stolen. Replace ' +
      'it at once.',
  advice_withdrawal:
      'Your participant is about to leave the scheme. To cancel the withdrawal, replace the root key with the ' +
      'recovery key.',
  advice_to_prove:
      'These totals can now be published with a proof. Open the trade report of that quarter, and sign it.',
  advice_value_does_not_open:
      'The value was encrypted incorrectly. Hold the goods and ask for a correction, or confirm the value on the ' +
      'printed certificate.',
  advice_viewing_key_to_register:
      'Without a viewing key, your offices cannot issue certificates, confirm receipts or read values.',
  advice_viewing_key_to_renew:
      'A stolen viewing key exposes every value that was encrypted to it, so replace it once a year.',
  advice_write_quota:
      'Your participant has used much of its write quota. If you did not expect this, find out which key signs so ' +
      'much.',
  root_key_uses: 'Signed with the root key in the last 30 days: {count}',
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
  next_confirmation_to_request: 'ask the importer for its import confirmation, and record it',
  next_contest_to_answer: 'respond to the exporter, which contests this certificate',
  next_rest_to_come: 'record the remaining goods when they arrive',
  duty_motion: 'motions',
  duty_recommendation: 'recommendations',
  duty_measure: 'measures to renew',
  duty_to_approve: 'exports to approve',
  duty_to_correct: 'certificates to correct',
  duty_rest_to_come: 'partly received',
  duty_to_expire: 'expiries to record',
  duty_to_close: 'certificates to close by agreement',
  duty_indication_to_answer: 'indications of non-compliance to respond to',
  duty_motion_to_close: 'motions to close',
  duty_decision_to_carry_out: 'adopted decisions to carry out',
  duty_recommendation_to_verify: 'recommendations to verify',
  duty_step_to_verify: 'action plan steps to verify',
  duty_incident_to_close: 'incidents to close',
  duty_application_to_assess: 'applications to assess',
  duty_offer_to_accept: 'offers of assistance',
  duty_merger_to_agree: 'mergers to agree to',
  duty_key_to_renew: 'keys to renew',
  duty_meeting: 'meetings to register attendance for',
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
  duty_write_quota: 'low write quota',
  duty_confirmation_to_request: 'import confirmations to request',
  duty_contest_to_answer: 'contested certificates to respond to',
  duty_to_attest: 'recorded certificates to attest',
  duty_value_does_not_open: 'values that cannot be decrypted',
  duty_viewing_key_to_register: 'viewing key to register',
  duty_viewing_key_to_renew: 'viewing key to renew',
  duty_exports_to_prove: 'export totals to prove',
  duty_imports_to_prove: 'import totals to prove',
  duty_presented_twice: 'numbers presented twice',
};
