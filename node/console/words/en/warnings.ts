// The English texts of the warnings that a dry run returns.
export const warningTexts = {
  doubt_price:
      'The price is {price} US dollars per carat, but the usual price for the exporting country is {usual}. Check ' +
      'the decimal points in the weight and the value.',
  doubt_weight:
      'The weight is {carats} carats, but the usual weight for the exporting country is {usual}. Check the decimal ' +
      'point.',
  doubt_price_changed:
      'The price changes from {before} to {price} US dollars per carat. Check the new figures against the invoice.',
  doubt_weight_changed: 'The weight changes from {before} to {carats} carats. Check the decimal point.',
  doubt_ban_lifted:
      'Once the ban is lifted, the goods that are under way or held under it will pass. To change the ban, amend ' +
      'it instead.',
  doubt_ban_lifted_final:
      'Once the ban is lifted, the goods that are under way or held under it will pass. Imposing it again stops ' +
      'neither those goods nor any that are shipped in between. Refuse them first, or keep the ban.',
  doubt_ban_gap:
      'This ban starts later than the lifted one ({date}). Goods that were shipped in between will pass, even if ' +
      'they are held. To cover them, give that date as the start date.',
  doubt_ban_gap_final:
      'This ban starts later than the lifted one ({date}). Goods that were shipped in between will pass, even if ' +
      'they are held. This network cannot backdate a ban, so tell your offices to refuse them.',
  doubt_ban_starts_later:
      'The ban will start later than before ({date}). Goods that were shipped in between will pass, even if they ' +
      'are held.',
  doubt_shipped_before_ban: 'The exporter states that the goods left on {date}, but entered that after the ban ' +
      'began. Check the date against your own evidence.',
  doubt_redated_into_ban: 'With the new date, the import ban of {date} covers these goods. Check the date, because ' +
      'changing it back will not exempt them.',
  doubt_ban_narrowed:
      'This amendment narrows the ban. The goods that it no longer covers will pass, even if they are held.',
  doubt_ban_exceptions: 'Each of your importing offices will be able to confirm banned goods, with a published reason.',
  doubt_office_key:
      '{administrator} registered this key, which will sign for the office {office} and read prices. Confirm the ' +
      'public key with its owner, and not with that administrator.',
  doubt_administrator:
      'Any two administrators can give themselves office keys, which sign certificates and read prices. Never ' +
      'give one person two administrator keys.',
  doubt_less: 'The weight is {less} carats less than declared.',
  doubt_more: 'The weight is {more} carats more than declared.',
  doubt_value: 'The weight differs, but the value received is still the same as the declared value ({usd} US dollars).',
  doubt_value_arrived: 'Enter the value of the goods that arrived, because a later delivery adds its own.',
  doubt_value_exceeds: 'The deliveries would add up to {usd} US dollars, but the certificate declares {declared}.',
  doubt_value_exceeds_remaining: 'Enter the remaining {remaining} US dollars, unless the goods were revalued.',
  doubt_value_exceeds_nominal: 'If the receipt’s value already includes these goods, enter one cent.',
  doubt_value_exceeds_correct:
      'If the receipt’s value already includes these goods, correct it first, or enter one cent for this delivery.',
  doubt_weight_copied:
      'No weight was entered, so the declared weight will be signed as the weight that arrived. Enter the weight ' +
      'that was measured.',
  doubt_value_differs:
      'The value received is {usd} US dollars, but the declared value is {declared}. Check the digits and the decimal ' +
      'point.',
  doubt_parcels: 'The number of parcels received is {parcels}, but the certificate declares {declared}.',
  doubt_seals_unconfirmed:
      'You are not confirming that the seals were intact. Both offices and the observers will see that, and may ' +
      'investigate the shipment.',
  doubt_importer_differs: 'The importing trader reports {reported} carats, but you are confirming {carats}.',
  doubt_weight_measured: 'The office weighed {measured} carats, but you are confirming {carats}.',
  doubt_parcels_counted: 'The office’s count of parcels was {counted}, but you are confirming {parcels}.',
  doubt_parcels_reported:
      'The importing trader reports {reported} as the number of parcels, but you are confirming {parcels}.',
  doubt_repeat: 'Certificate {number} has the same goods, traders and destination. Check that this is a different ' +
      'shipment.',
  doubt_repeat_digest:
      'Certificate {number} was already issued for the same application or file. Do not sign a second ' +
      'certificate unless you void that one.',
  doubt_repeat_record:
      'Your import {number} has the same goods and trader, and both will count. If they are one shipment, cancel the record with the wrong number.',
  doubt_repeat_row: 'The earlier row for {number} describes the same shipment. Check that these are different goods.',
  doubt_similar_certificate:
      'Certificate {number} has the same weight, and the same value or issue date. Both will count, so check that this is a different shipment.',
  doubt_repeat_unchecked: 'The check for repeated certificates could not be completed. Make sure that the same ' +
      'goods have no certificate yet.',
  doubt_no_exporter: 'The certificate names no exporter, but the Kimberley Process requires it to identify one.',
  doubt_no_importer:
      'The certificate does not identify the consignee, but the Kimberley Process requires that. Enter the ' +
      'consignee’s name before you print the certificate.',
  doubt_importer_not_enrolled:
      'The importing company has no trader ID here, so it cannot see the shipment or confirm delivery.',
  doubt_unknown_country:
      '{code} is not the code of any country. Check it, because bans, embargoes and statistics depend on the exact ' +
      'code.',
  doubt_origin_not_participant:
      'The origin {code} is a country ({country}) that the ledger does not list as a participant. Check that the ' +
      'diamonds were mined there.',
  doubt_origin_community: 'On this ledger, the origin EC is the European Community, not Ecuador.',
  doubt_unregistered_trader:
      'The trader ID {trader} is not registered in the trader’s country, so no company can use it to sign ' +
      'in. Correct it, or leave it out.',
  doubt_possible_name:
      '{trader} is not known as a registered trader ID in the trader’s country. It may be a company’s name,' +
      ' which must never go on the ledger. Enter a registered ID, or leave it out.',
  doubt_new_pseudonym:
      'The trader ID {trader} stays on the ledger permanently. If it reveals the company’s name, choose one such as' +
      ' BW-TRADER-01.',
  malformed_trader: 'Enter a registered trader ID, such as BW-TRADER-01. Never enter a company’s name here.',
  doubt_ambiguous: 'Several certificates have the number {number}. Enter one of these IDs instead: {ids}.',
  doubt_unknown_origin:
      'Some or all of these diamonds have no country of origin, so their origin will be recorded as unknown.',
  doubt_before_shipment:
      'The receipt would be dated before the shipment of {date}. Check both dates. The exporter can correct the ' +
      'date of shipment.',
  doubt_receipt_value_stays:
      'The receipt and the import statistics keep the earlier value, because each delivery has its own confidential ' +
      'value. If that is wrong too, correct the receipt next.',
  doubt_no_parcel_left: 'No parcel is left for the first delivery. Check the number, unless one parcel came in parts.',
  doubt_several_deliveries:
      'The statistics apply this change to the first delivery, of {date}. The figures are the totals of all ' +
      'deliveries. If the mistake is in a later delivery, correct that one instead.',
  doubt_deliveries_merged:
      'The statistics will count all deliveries of these goods on {date}. To keep their dates, change the receipt ' +
      'separately, at your own government’s node.',
  doubt_report_stays:
      'The importing trader’s report of delivery stays. If the goods have not arrived, undo that report next.',
  doubt_price_in_text:
      'The reason seems to contain a price. Every participant and observer can read the reason, and it cannot be ' +
      'removed. Give the reason without the amount.',
  doubt_replaces_pending: 'This replaces the pending correction {correction}, whose signatures will no longer count.',
  doubt_drops_changes:
      'These changes of {correction} will be dropped: {changes}. To keep them, include them in this correction, or ' +
      'have that one signed first.',
  doubt_document_quota:
      'This leaves only {left} MB of your allowance for documents, which grows by {yearly} MB a year. Keep the rest ' +
      'for reports, such as the annual report. For scans, record only the fingerprint.',
  doubt_licence_uncovers:
      'After this correction, any records under the licence {licence} can no longer be drawn from, until each is ' +
      'corrected to its true licence.',
  doubt_revoked_source:
      'The goods include diamonds mined under the revoked licence {licence}. Check why it was revoked.',
  doubt_area_has_closure: 'The area {area} is or was closed. After this correction, certificates will show ' +
      'a concern if these goods were mined or shipped during the closure.',
  doubt_unknown_area:
      'None of your licences or certificates names exactly the area {zone}. Check the spelling, or the intended area ' +
      'may stay open.',
  doubt_report_differs:
      'The report states {reported} where the ledger has {recorded}. Check all figures of the exports and imports.',
  doubt_old_production: 'The date of mining, {date}, is more than a year ago. Check the year.',
  doubt_notes_stay_drawn:
      'The carats stay drawn from their production or purchase notes. To export the goods under another ' +
      'certificate, release them afterwards.',
  doubt_repeat_note:
      'The production note {record} has the same licence, weight and date. Check that these are different goods.',
  doubt_licence_shortened:
      'After this correction, any records under the licence {licence} for goods mined or bought after {date} can no ' +
      'longer be drawn from, until each is corrected to its true licence.',
  doubt_motion_expired:
      'This motion could be carried out only until {date}. Closing it only records the result. To act on it, propose ' +
      'a new motion.',
  doubt_undated_receipt:
      'No date was given, so the goods will count as received today. The entry that was undone was dated {date}. If ' +
      'today is wrong, give the true date and the reason for the delay.',
  doubt_undated_shipment:
      'No date was given, so the goods will count as shipped today. The entry that was undone was dated {date}. If ' +
      'today is wrong, give the true date and the reason for the delay.',
  doubt_expired_record:
      'This certificate expired on {date}. Check that the goods left by that date. If they did not, do not release ' +
      'them, and contact the exporting authority.',
  doubt_no_production: 'This reports that no carats were mined in {period}. If that is wrong, enter the whole weight.',
  doubt_replaces_report: 'This replaces the whole report for {period}. Any value, document or infringement that you ' +
      'do not enter again is dropped.',
  doubt_empty_report: 'This annual report is empty. Attach the report or its sections.',
  doubt_undated_late_record:
      'No date was given, so the goods will count as received today. The certificate was issued on {date}, and was ' +
      'recorded late. If today is wrong, give the true date and the reason for the delay.',
  doubt_value_unopened:
      'The proposed value cannot be read here. Check it on your own government’s website before you sign. If it ' +
      'cannot be read there, refuse the correction.',
  doubt_unopened:
      'The declared value cannot be read, so the ledger will record the value that this receipt states. Check that ' +
      'it matches the value on the printed certificate.',
  doubt_dollars_differ:
      'These values in US dollars differ from those already reported or proven for this quarter. All members and ' +
      'observers can subtract the two, which permanently reveals the price of a corrected shipment. Sign the report ' +
      'that your node prepares instead.',
  doubt_unproven:
      'These values in US dollars will be permanently visible to all members and observers. If there are only a ' +
      'few certificates, the totals could reveal the price of a single shipment.',
  doubt_held: 'The goods will be held. Reason: {cause}',
  doubt_presented: 'A certificate with this number has already been presented: {ids}.',
  doubt_final_step: 'This network’s rules cannot undo this step. Check that {number} is the right certificate.',
  doubt_past_trade: 'A restriction or a ban covers these goods today. Sign only if your own evidence shows that they ' +
      'left on {date}, with the corrected details.',
  doubt_not_recordable:
      'This certificate can no longer be recorded again, so you could never re-export its {carats} ct. If the goods' +
      ' exist, keep the record, and attach a note with the true details.',
  doubt_first_draw:
      'Once this re-export is shipped, this network cannot correct the record {number}. Compare its weight ' +
      '({carats} ct) and origins with the printed certificate first.',
  doubt_long_validity:
      'The certificate is valid for {days} days, which is unusually long. Compare both dates with the printed certificate, and keep them if they match.',
  doubt_receipt_withdrawn:
      'An earlier receipt was withdrawn ({cause}). Check that this one does not repeat the mistake.',
  doubt_further_origins:
      'You declare origins that none of the sources has: {origins}. Check the origins and the sources, because ' +
      'every later re-export keeps them.',
  doubt_restricted: 'After this correction, a restriction covers the goods: {cause}.',
  doubt_receipt_removed:
      'The amendment removes the receipt of {day}, so you must confirm it again. If that date is too old for a late ' +
      'entry, the new receipt needs a later one, and the goods can count in two quarters.',
  doubt_last_key:
      'This is the company’s only valid key. If you revoke it, the company cannot sign in until it has a new key. ' +
      'Until then, new certificates that name the company are refused.',
  doubt_leaving:
      'This returns {participant} to paper. Its keys are suspended, and only its own root key can connect it again. ' +
      'It keeps its copy of the ledger, with every price that it can read now.',
  doubt_leaving_seat:
      'The validator of {participant} must stay until another one has joined, and receives every new block until ' +
      'then. If it is switched off, one more failure stops the network.',
  doubt_leaving_margin:
      'The validator of {participant} leaves. Validators that remain: {validators}. Failures that the network then ' +
      'survives: {faulty}.',
  doubt_leaving_shipments:
      'Its partners must finish the open shipments. From {participant}: {exports}. To {participant}: {imports}.',
  doubt_leaving_unshipped:
      'Certificates that {participant} has issued but not shipped: {certificates}. Unless it ships or voids them ' +
      'first, their importers must record them again from paper.',
  doubt_leaving_stock:
      'The stock of {participant} closes permanently: {carats} ct. By origin: {list}. If it connects again, it ' +
      'declares its stock afresh.',
  doubt_leaving_totals:
      '{participant} has not proven its dollar totals of {list}. It cannot prove them after it has left.',
  doubt_returning_stock:
      'Compare the carats that closed when {participant} left with those that it declares now. By origin, closed / ' +
      'declared: {list}. Ask what became of any restricted origin that has gone.',
  doubt_departure_unchecked:
      'The shipments, stock and totals of {participant} were not all checked, because the node’s tables are ' +
      'unavailable to you.',
  doubt_member_states: 'The number of member states of {participant} changes from {before} to {after}.',
  doubt_address_used: 'The node of {participant} already has the address {address}. Each node needs its own address.',
  doubt_no_proof:
      'The root key has no proof of possession, so a new applicant cannot sign or read with it. Ask the applicant ' +
      'for the proof.',
  doubt_quorum:
      'This change stops the network. It leaves {online} of {validators} validators online, but {quorum} are needed. ' +
      'These would be offline: {offline}. Nothing can be recorded until enough validators are online.',
  doubt_cancelled_valid:
      'This certificate is cancelled in your file, but still valid on the ledger. Open it and void it, or correct' +
      ' the file.',
  doubt_cancelled_shipped:
      'This certificate is cancelled in your file, but the ledger shows that its goods were shipped. Check the ' +
      'number in the file.',
  doubt_withdrawn: 'The ledger still counts {carats} ct for this row.',
  doubt_row_voided: 'The certificate {number} is void on the ledger. Mark its row as cancelled.',
  doubt_exporter_differs:
      'The exporting country that you entered ({exporter}) differs from the one on the certificate ({declared}). ' +
      'Check the certificate number.',
};
