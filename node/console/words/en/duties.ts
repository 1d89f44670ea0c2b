// The English texts of pending tasks: headings (duty_), instructions (next_) and advice.
export const dutyTexts = {
  advice_confirmation_to_request:
      'The importing country does not use this ledger. Ask its authority for the import confirmation, then ' +
      'record the confirmation here.',
  advice_contest_to_answer:
      'The exporting country has objected to a certificate that you recorded. Check the certificate, then ' +
      'respond.',
  advice_duplicate_reported:
      'A second printed certificate with this number was reported. Do not release the goods. The certificate’s page' +
      ' says whose root key must sign the report.',
  advice_incident_to_answer:
      'A false or duplicate certificate was reported in your country’s name. Check the report against your files. ' +
      'Your authority signs the response with its root key (its main key).',
  advice_incident_to_close:
      'Your authority closes the report with its root key (its main key), once the matter is clear.',
  advice_rest_to_come: 'Record the missing parcels when they arrive. If they never do, this task ends by itself.',
  advice_to_correct:
      'The goods are on hold. If the certificate is right, this task ends when the importing office decides.',
  advice_presented_twice:
      'Two or more certificates have the same number. Ask the exporting country which one is genuine.',
  advice_correction_to_sign:
      'Check the changes, then sign or refuse them. If you proposed the correction yourself, a colleague must sign ' +
      'with another key.',
  advice_correction_needs_motion:
      'A party whose signature is needed cannot sign. Ask your authority to open a motion that signs in its place.',
  advice_correction_failed:
      'Your correction did not take effect. If the entry is still wrong, propose a new correction.',
  advice_shipment_corrected:
      'The exporting country changed, cancelled or redirected this shipment. If the goods arrive, check the ' +
      'certificate before you release them. Do not release them if it is cancelled or now names another country.',
  advice_origin_to_add:
      'A source of this re-export was corrected and now has another origin. Change the certificate’s details: the form proposes the new origins.',
  advice_revision_to_print: 'Your correction has taken effect. Print the new revision, and send it to the importer.',
  advice_to_attest:
      'Importing countries recorded these paper certificates, which name you as the issuer. Check each one ' +
      'against your files, then confirm it as genuine or contest it.',
  advice_key_assigned:
      'The participants adopted a motion that gives you a new signing key. If you do not want this key, cancel it ' +
      'before it takes effect. To do so, use the recovery key that you keep for emergencies.',
  advice_recovery_key_change:
      'The recovery key that you keep for emergencies is about to be replaced. If you did not request this change, ' +
      'someone may have stolen your root key (your main key). In that case, replace the root key at once.',
  advice_withdrawal:
      'Your country or organization is about to leave the Kimberley Process. If you did not request this, someone ' +
      'may have stolen your root key (your main key). To stop the withdrawal, replace the root key. To do so, use ' +
      'the recovery key that you keep for emergencies.',
  advice_report_to_restate:
      'A late entry or correction has changed this quarter’s figures. Open the quarter’s trade report and sign it ' +
      'again. If values are confidential, the new report gives no US dollars for the changed figures, because the ' +
      'difference would reveal a price.',
  advice_to_prove:
      'Your quarterly totals are ready to publish, with proof that they match your certificates. To publish the ' +
      'totals, open the quarter’s trade report and sign it.',
  advice_value_does_not_open:
      'The declared value cannot be read because of an encryption error. You can hold the goods and ask for a ' +
      'correction, or confirm receipt using the value on the printed certificate.',
  advice_viewing_key_to_register:
      'Your offices need a price decryption key to read confidential shipment values. Until you register one, your ' +
      'offices cannot issue certificates or confirm receipts.',
  advice_viewing_key_to_renew:
      'Replace your price decryption key once a year. This limits how many confidential shipment values could be ' +
      'read if the key were stolen.',
  advice_write_quota:
      'Each participant may add only a limited amount of data to the ledger. You have used much of your allowance. ' +
      'If you did not expect this, check which of your keys is signing so many records.',
  root_key_uses: 'Records signed with the root key (the authority’s main key) in the last 30 days: {count}',
  yesterday_issued: 'Certificates entered since yesterday: {count} ({carats} carats)',
  yesterday_received: 'Imports confirmed since yesterday: {count} ({carats} carats)',
  overdue: 'overdue since {day}',
  next_shipment_to_correct: 'enter the date of shipment and the seals as a correction, which needs a second key',
  next_export_note_to_add: 'link the export to production or purchase records, then ship the goods',
  next_to_ship: 'seal and release the goods, then print the certificate',
  next_to_arrive: 'record the arrival',
  next_to_confirm: 'weigh the goods and confirm receipt',
  next_held: 'decide what happens to the goods',
  next_to_send_back: 'return the goods',
  next_to_take_back: 'record the return of the goods',
  next_to_approve: 'approve or deny the export',
  next_to_correct: 'correct the certificate if it has an error, or else wait for the importing office’s decision',
  next_seized: 'release the goods or declare them forfeited',
  next_confirmation_to_request: 'request the import confirmation from the importing country, then record it',
  next_contest_to_answer: 'respond to the exporting country’s objection to this certificate',
  next_rest_to_come: 'record the remaining goods when they arrive',
  next_dispute: 'close the dispute if the receipt is right, or else correct it first',
  next_stopped: 'keep the goods until this is resolved',
  next_correction_to_sign: 'sign or refuse the correction',
  next_incident_to_answer: 'respond to the report, with the authority’s root key (its main key)',
  next_incident_to_close: 'close the report once the matter is clear, with the authority’s root key (its main key)',
  duty_motion: 'motions',
  duty_recommendation: 'recommendations',
  duty_measure: 'measures to renew',
  duty_to_approve: 'exports to approve',
  duty_export_note_to_add: 'exports to link to production or purchase records before shipment',
  duty_to_correct: 'certificates to correct',
  duty_rest_to_come: 'partly received shipments',
  advice_to_expire: 'If the goods left in time, record the shipment with its true date instead.',
  duty_to_expire: 'certificates to mark as expired',
  duty_to_close: 'requests to close undelivered certificates',
  duty_indication_to_answer: 'indications of non-compliance to respond to',
  duty_motion_to_close: 'motions to close',
  duty_decision_to_carry_out: 'adopted decisions to carry out',
  duty_recommendation_to_verify: 'recommendations to verify',
  duty_step_to_verify: 'action plan steps to verify',
  duty_incident_to_close: 'incidents to close',
  duty_application_to_assess: 'applications to assess',
  duty_offer_to_accept: 'offers of assistance',
  duty_merger_to_agree: 'mergers awaiting your agreement',
  duty_key_to_renew: 'signing keys to renew',
  duty_meeting: 'meetings to register for',
  duty_handover: 'handover of the Chair',
  duty_to_replace: 'lost certificates to replace',
  duty_discrepancy: 'discrepancies reported by importing traders',
  duty_dispute: 'disputed receipts',
  duty_office_key_to_approve: 'office keys to approve',
  duty_key_to_approve: 'traders’ signing keys to approve',
  duty_review_to_confirm: 'records of past reviews to confirm',
  duty_motion_about_you: 'open motions about you',
  duty_decision_about_you: 'adopted motions about you',
  duty_key_assigned: 'new signing key assigned to you',
  duty_withdrawal: 'pending withdrawal from the Kimberley Process',
  duty_recovery_key_change: 'pending change of your recovery key',
  duty_write_quota: 'your ledger data allowance is running low',
  duty_confirmation_to_request: 'import confirmations to request',
  duty_contest_to_answer: 'contested certificates awaiting your response',
  duty_correction_to_sign: 'corrections to sign',
  duty_correction_needs_motion: 'corrections that need a motion',
  duty_correction_applied: 'corrections that have taken effect',
  duty_correction_refused: 'refused corrections',
  duty_correction_lapsed: 'lapsed corrections',
  duty_shipment_corrected: 'incoming shipments changed by the exporting country',
  duty_revision_to_print: 'corrected certificates to print',
  duty_origin_to_add: 're-exports that lack an origin',
  duty_to_attest: 'certificates to confirm as genuine',
  duty_value_does_not_open: 'shipments whose value cannot be read',
  duty_viewing_key_to_register: 'price decryption key to register',
  duty_viewing_key_to_renew: 'price decryption key to renew',
  duty_exports_to_prove: 'quarterly export totals to publish',
  duty_imports_to_prove: 'quarterly import totals to publish',
  duty_duplicate_reported: 'incoming shipments with a reported duplicate',
  duty_report_to_restate: 'trade reports to update',
  duty_presented_twice: 'certificate numbers presented twice',
};
