// The English texts of the evidence pages. The standalone verifier bundles them.
export const evidenceTexts = {
  evidence_server_invalid: 'The server sent an evidence file that is not valid ({why}). Try another server.',
  evidence_server_other: 'The server sent the evidence file of another certificate or network. Try another server.',

  evidence_title: 'Verify an evidence file or a proof',
  evidence_lead:
      'An evidence file proves a certificate’s whole chain of custody. A proof shows that one record is, or is not,' +
      ' on the ledger. This page checks both kinds of file.',
  evidence_drop: 'Drop the file here, or select it.',
  evidence_select: 'Select file',
  evidence_select_other: 'Select another file',
  evidence_select_genesis: 'Select the founding document',
  evidence_private: 'Your browser checks the file on this computer. The file is never uploaded.',
  evidence_disclosed:
      'The page asks this server for the current records, so the server learns which ones you are checking. To ' +
      'avoid that, use the standalone verifier.',
  evidence_checking: 'Checking the records…',
  evidence_comparing: 'Comparing the file with this server’s log…',
  evidence_print: 'Print summary',
  evidence_printed: 'This printout is only a summary and proves nothing by itself. To check it, verify the file.',

  evidence_intact: 'The file is intact, but its network is not confirmed yet',
  evidence_intact_text: 'Compare the digital fingerprint below before you rely on the file.',
  evidence_genuine: 'The file is genuine',
  evidence_genuine_text: 'It was signed with keys of the network whose digital fingerprint you entered.',
  evidence_own: 'The file is genuine for this website’s network',
  evidence_own_text:
      'It was signed with keys of this website’s network. If the sender of the file also sent you to this website, ' +
      'compare the digital fingerprint too.',
  evidence_foreign: 'The file is intact, but it is not from this website’s network',
  evidence_foreign_text:
      'Do not rely on it unless its digital fingerprint matches one that you obtained from a source that you trust.',
  evidence_mismatch: 'Do not trust this file: it comes from a different network',
  evidence_mismatch_text:
      'Its digital fingerprint differs from the one that you entered. Check what you entered. If it is correct, the ' +
      'file proves nothing about your network.',
  evidence_chain_signed:
      'The chain of custody of certificate {number} matches its digital signatures, and no source is missing.',
  evidence_proof_signed: 'The proof matches its digital signatures.',
  evidence_reserved_stop: 'The file is unaltered, but it shows goods that must be stopped',
  evidence_reserved_stop_text:
      'A record in this file has a concern marked “Stop”. Read the concerns below before you rely on these goods.',
  evidence_reserved_check: 'The file is unaltered, but it shows concerns',
  evidence_reserved_check_text:
      'A record in this file has a concern marked “Check”. Read the concerns below before you rely on these goods.',
  evidence_reserved_omits: 'The file is unaltered, but it omits the re-exports',
  evidence_reserved_omits_text:
      'These goods were re-exported, but the file does not show the re-exports or their concerns.',
  evidence_reserved_lacks: 'The file is unaltered, but not fully checked',
  evidence_reserved_lacks_text:
      'The file lacks records that could show further concerns. Download a new file from a participant’s website.',
  evidence_reserved_node_stop: 'The file is unaltered, but this server says that the goods must be stopped',
  evidence_reserved_node_stop_text: 'Do not release the goods. Read the result of this server’s check below.',
  evidence_reserved_node_check: 'The file is unaltered, but this server found concerns',
  evidence_reserved_node_check_text:
      'The file does not show every concern. Read the result of this server’s check below.',
  evidence_reserved_node_partial: 'The file is unaltered, but this server’s check is incomplete',
  evidence_reserved_node_partial_text:
      'This server did not give you a complete check, so there may be further concerns.',
  evidence_node_check: 'This server’s check (without proof)',
  evidence_reserved_unusable: 'The file is unaltered, but the certificate is no longer valid for a shipment',
  evidence_reserved_conditions: 'The file is unaltered, but the certificate needs a further check',
  evidence_reserved_not_issued: 'The file shows that this certificate had not been issued on the ledger',
  evidence_reserved_inconclusive: 'The file does not show whether this certificate exists',
  evidence_reserved_absent: 'The file shows that this record did not exist',

  evidence_caveat_unusable:
      'Status in this file: {state}. If goods are presented with this certificate, hold the goods and report them.',
  evidence_caveat_arrived: 'The shipment has already arrived. If it is presented at another office, hold the goods.',
  evidence_caveat_not_cleared: 'The export is waiting for an expert’s approval, so the goods may not leave.',
  evidence_caveat_amended:
      'The certificate was amended. Release the goods only if the printed copy shows revision {detail}.',
  evidence_caveat_not_issued:
      'The ledger did not have this record: {record}. If a shipment is presented with it, hold the goods and check ' +
      'the number online. The exporter may have returned to paper, which this file cannot show.',
  evidence_caveat_absent: 'The ledger did not have this record: {record}',
  evidence_caveat_other_spelling: 'The ledger may have this number as {detail}.',
  evidence_caveat_not_recorded: 'No importer had recorded {detail} from paper.',
  evidence_caveat_other_records: 'No importer’s record had this id, but the number may have other records.',
  evidence_caveat_unconnected:
      'The exporter did not use this ledger when it was founded, and importers record its certificates under other ' +
      'ids.',
  evidence_caveat_printed: '{text} The proof does not show whether a printed certificate with this number is genuine.',
  evidence_caveat_total:
      'This proof does not check whether a second government could open every value in the total. If none could ' +
      'open a value, that value can cancel any amount. The record’s page on a participant’s website shows how many ' +
      'are unchecked.',

  evidence_not_compared: 'Signed by the validators of epoch {epoch}; not compared with the current log',
  evidence_not_compared_text:
      'The file may be outdated, or forged with keys that have been replaced. To find out, verify it on the website' +
      ' of a participant in its network.',
  evidence_failed_text:
      'This server’s log could not be read or verified, so the file may be outdated or forged. Try again, or use ' +
      'another participant’s website.',
  evidence_log_behind_text:
      'The file claims a longer log than this server has. Either the server is behind, or the file is forged. ' +
      'Verify it on another participant’s website.',
  evidence_fork: 'Do not trust this file: it contradicts this server’s log',
  evidence_fork_text:
      'Keys of the validators of epoch {epoch} signed another history of the ledger than this server has. Both ' +
      'cannot be true.',
  evidence_retired_keys: 'Do not trust this file: it was signed with replaced keys',
  evidence_retired_keys_text: 'This file was signed by the validators of epoch {epoch} after they had been replaced.',
  evidence_report: 'Keep the file, and report it to the Chair and to this server’s operator.',
  evidence_outdated: 'Outdated: the ledger now differs from what this file shows',
  evidence_outdated_text:
      'The records or their concerns now differ from those in the file. Do not rely on it. Get a new file.',
  evidence_outdated_contents: 'Show the outdated contents of the file',
  evidence_unknown: 'The file is part of this server’s log, but it may be outdated',
  evidence_unknown_text: 'This page could not tell whether the file’s records have changed since.',
  evidence_partly_read: 'This server did not show you all the current records that the comparison needs.',
  evidence_server_behind: 'This server may lack the latest records. Use another participant’s website.',
  evidence_current_text: 'The file is part of this server’s log, and is up to date with it as of {time}.',
  evidence_compare_again: 'Compare again',
  evidence_open_current: 'Open the current record',
  evidence_now: 'What the ledger shows now',
  evidence_changes: 'Records that have changed since',
  evidence_changes_more: 'Further records: {count}',
  evidence_change_changed: 'Changed',
  evidence_change_added: 'Exists now',
  evidence_change_removed: 'Removed',
  evidence_change_related: 'Used only to find concerns',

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
  evidence_subject: 'Record',
  evidence_no_record: 'Not on the ledger',
  evidence_fields: 'All fields of the record',
  evidence_undecoded:
      'This page cannot display the record’s fields. Use the command “kimberlite verify” of the newest release.',
  evidence_file: 'File',
  evidence_network: 'Network name',
  evidence_time: 'Shows the ledger as of',
  evidence_block: '{time} (ledger block no. {block})',
  evidence_signers: 'Signed by the servers of',
  evidence_needed: 'Signatures required: {count}',
  evidence_epoch: 'Epoch',
  evidence_epoch_text: 'A period with the same validators (voting servers)',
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
  evidence_not_evidence: 'This is not an evidence file or a proof',
  evidence_not_evidence_text:
      'Select a file whose name ends in “.kimberlite-evidence” or “.kimberlite-proof”. If you received a ZIP ' +
      'archive, unpack it first.',
  evidence_fork_file: 'This file reports a fork, and is not the proof of a record',
  evidence_fork_file_text:
      'It claims that validators signed two contradicting histories of the ledger. This page cannot check that. Run' +
      ' the command “kimberlite verify” with the file’s name.',
  evidence_needs_genesis: 'Not verified yet: this proof needs the network’s founding document',
  evidence_needs_genesis_text:
      'Select the file “genesis.json”. Get it from the Audit page of a participant’s website, not from the sender ' +
      'of the proof.',
  evidence_not_genesis: 'Not verified yet: the second file is not a founding document',
  evidence_not_genesis_text: 'Select the file “genesis.json”, exactly as you downloaded it.',
  evidence_other_network: 'Rejected: the proof comes from a different network',
  evidence_other_network_text: 'It does not belong to the founding document against which it was checked.',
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
      'The standalone verifier is a single file that works without the internet. It sends nothing, so it cannot ' +
      'compare a file with the current log.',
  evidence_offline_save: 'Download the standalone verifier',
  evidence_offline_check:
      'A forged verifier could approve anything. Before you open yours, compare its SHA-256 fingerprint with the ' +
      'line for “kimberlite-verifier.html” in the signed file “SHA256SUMS” of the Kimberlite release. The manual ' +
      'has the commands, under “Check the standalone verifier”.',

  // The states of a certificate. All pages use them, and so does the chain of custody in the standalone verifier.
  name_shipped: 'in transit',
  name_issued: 'issued',
  name_arrived: 'arrived',
  name_confirmed: 'received and confirmed',
  name_confirmed_short: 'received, less than declared',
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
