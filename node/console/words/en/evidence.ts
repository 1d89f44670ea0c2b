// The English texts of the evidence pages. The standalone verifier bundles them.
export const evidenceTexts = {
  evidence_server_invalid: 'The server sent an evidence file that is not valid ({why}). Try another server.',
  evidence_server_other: 'The server sent the evidence file of another certificate or network. Try another server.',

  evidence_title: 'Verify an evidence file',
  evidence_lead:
      'An evidence file contains a certificate’s chain of custody, with proof that each record is on the ledger. ' +
      'This page checks the proofs and recalculates the shares.',
  evidence_drop: 'Drop an evidence file here, or select it.',
  evidence_select: 'Select file',
  evidence_select_other: 'Select another file',
  evidence_private: 'Your browser checks the file on this computer. The file is never uploaded.',
  evidence_checking: 'Checking the records…',
  evidence_print: 'Print summary',
  evidence_printed: 'This printout is only a summary and proves nothing by itself. To check it, verify the file.',

  evidence_intact: 'The file is intact, but its network is not confirmed yet',
  evidence_intact_text:
      'The records in the chain of custody of certificate {number} match their digital signatures, and no source is ' +
      'missing. Compare the digital fingerprint below before you rely on them.',
  evidence_genuine: 'The file is genuine',
  evidence_genuine_text:
      'The records in the chain of custody of certificate {number} are unaltered, and no source is missing. They ' +
      'come from the network whose digital fingerprint you entered.',
  evidence_own: 'The file is genuine for this website’s network',
  evidence_own_text:
      'The records in the chain of custody of certificate {number} are unaltered, and no source is missing. They ' +
      'come from this website’s network. If the sender of the file also sent you to this website, compare the ' +
      'digital fingerprint too.',
  evidence_foreign: 'The file is intact, but it is not from this website’s network',
  evidence_foreign_text:
      'Do not rely on it unless its digital fingerprint matches one that you obtained from a source that you trust.',
  evidence_mismatch: 'Do not trust this file: it comes from a different network',
  evidence_mismatch_text:
      'Its digital fingerprint differs from the one that you entered. Check what you entered. If it is correct, the ' +
      'file proves nothing about your network.',
  evidence_reserved_stop: 'The file is unaltered, but it shows goods that must be stopped',
  evidence_reserved_stop_text:
      'A record in this chain has a concern marked “Stop”. Read the concerns below before you rely on these goods.',
  evidence_reserved_check: 'The file is unaltered, but it shows concerns',
  evidence_reserved_check_text:
      'A record in this chain has a concern marked “Check”. Read the concerns below before you rely on these goods.',
  evidence_reserved_omits: 'The file is unaltered, but it omits the re-exports',
  evidence_reserved_omits_text:
      'These goods were re-exported, but the file does not show the re-exports or their concerns.',
  evidence_reserved_lacks: 'The file is unaltered, but not fully checked',
  evidence_reserved_lacks_text:
      'The file lacks records that could show further concerns. Download a new file from a participant’s website.',

  evidence_fingerprint: 'The network’s digital fingerprint',
  evidence_fingerprint_text:
      'Anyone can set up a network with the same name and sign invented records. The file proves nothing about the ' +
      'real network until you have compared this fingerprint with a trusted one.',
  evidence_trusted: 'Trusted fingerprint (optional)',
  evidence_trusted_hint:
      'Get it from a participant’s authority or from the Audit page of its website, not from the sender of the file.',
  evidence_trusted_same: 'The fingerprints match',
  evidence_trusted_different: 'The fingerprints differ',
  evidence_trusted_partial: 'Enter all {all} characters. You have entered {count}.',
  evidence_trusted_invalid:
      'A fingerprint has {all} characters, and uses only the digits 0 to 9 and the letters a to f.',

  evidence_facts: 'What the file shows',
  evidence_certificate: 'Certificate',
  evidence_file: 'File',
  evidence_network: 'Network name',
  evidence_time: 'Shows the ledger as of',
  evidence_block: '{time} (ledger block no. {block})',
  evidence_signers: 'Signed by the servers of',
  evidence_needed: 'Signatures required: {count}',
  evidence_records: 'Proofs checked',
  evidence_prices: 'Prices',
  evidence_has_prices: 'The file contains prices. Share it only with people who may see them.',
  evidence_no_prices: 'The file contains no readable prices.',
  evidence_later:
      'Later events are not in the file. Since that time, a certificate may have been corrected or contested, or ' +
      'its goods may have been re-exported.',
  evidence_scope: 'The file proves what the authorities recorded. It cannot prove that their statements are true.',
  evidence_replay: 'This file comes from a ledger that is for practice only. The dates in its records are simulated.',
  trust_recovery:
      'After a major failure, the ledger was restored on {time}. These participants approved the restoration: ' +
      '{who}',

  evidence_ask_again:
      'Do not rely on this file. Ask the sender for the original, or download a new one from a participant’s website.',
  evidence_detail: 'Technical detail: {detail}',
  evidence_unreadable: 'The file could not be read',
  evidence_unreadable_text: 'Copy the file to this computer, and select it again.',
  evidence_not_evidence: 'This is not an evidence file',
  evidence_not_evidence_text:
      'Select a file whose name ends in “.kimberlite-evidence”. If you received a ZIP archive, unpack it first.',
  evidence_single_proof: 'This file proves a single record, not a chain of custody',
  evidence_single_proof_text:
      'Verify it with the command “kimberlite verify”, or ask the sender for the certificate’s evidence file.',
  evidence_newer_format: 'This page cannot read the file’s format',
  evidence_newer_format_text:
      'The file may come from a newer version of Kimberlite. Get the current standalone verifier from a ' +
      'participant’s website. Do not rely on the file until it is verified.',
  evidence_damaged: 'Rejected: the file is damaged or cut off',
  evidence_damaged_text: 'The download may have been interrupted, or the file was edited.',
  evidence_signatures: 'Rejected: the digital signatures are not valid',
  evidence_signatures_text:
      'The servers of the network that the file names did not sign its contents. The file was changed or forged.',
  evidence_altered: 'Rejected: a record was altered',
  evidence_altered_text: 'This record, or its proof, differs from what the network’s servers signed: {record}',
  evidence_source_omitted: 'Rejected: a source is missing',
  evidence_source_omitted_text: 'The chain of custody depends on this record, but the file omits it: {record}',
  evidence_reexport_omitted: 'Rejected: a re-export is missing',
  evidence_reexport_omitted_text: 'The file omits at least one re-export of the goods of this record: {record}',
  evidence_surplus: 'Rejected: a record was added',
  evidence_surplus_text: 'This record does not belong in the file, or it appears twice: {record}',
  evidence_record_certificate: 'certificate {name}',
  evidence_record_lot: 'declared stock {name}',
  evidence_record_export_note: 'export note of certificate {name}',
  evidence_record_trade_note: 'production or purchase note {name}',
  evidence_record_licence: 'licence {name}',

  evidence_offline: 'Verify without a connection',
  evidence_offline_text:
      'You can save this page as a single file that works without the internet. Get that page from a source other ' +
      'than the sender of the evidence file, because a forged page could approve anything.',
  evidence_offline_save: 'Download the standalone verifier',

  // The states of a certificate. All pages use them, and so does the chain of custody in the standalone verifier.
  name_shipped: 'in transit',
  name_issued: 'issued',
  name_arrived: 'arrived',
  name_confirmed: 'received and confirmed',
  name_confirmed_short: 'received, weight less than declared',
  name_held: 'held',
  name_refused: 'refused',
  name_returning: 'being returned',
  name_returned: 'returned',
  name_voided: 'void',
  name_expired: 'expired',
  name_lost: 'lost',
  name_replaced: 'replaced',
  name_seized: 'seized',
  name_forfeited: 'forfeited',
  name_pending_coapproval: 'awaiting expert approval',
  name_closed_by_review: 'closed as undelivered',
};
