// The English texts of the form that records a printed certificate, and the advice when the ledger refuses one.
export const recordingTexts = {
  recording_lead: 'Copy the certificate exactly as it is printed, even if something on it looks wrong.',
  recording_parties: 'Exporter, importer and origin',
  recording_exporter_missing: 'Enter the exporter’s name as it is printed.',
  recording_exporter_address: 'Exporter’s address',
  recording_exporter_not_stored: 'The exporter’s name cannot be saved on this website.',
  recording_exporter_not_saved: 'The exporter’s name could not be saved: {why}',
  recording_importer_hint: 'Choose an enrolled company, or type the name as it is printed.',
  recording_importer_typed:
      'This is not an enrolled company. Its name stays at your office, and it cannot confirm delivery.',
  recording_importer_unknown:
      '{text} is not in the list of enrolled companies. Check your typing, or enrol the company first.',
  recording_origin_unknown:
      '{text} is not a known country. Check your typing. If the certificate says “mixed” or “unknown”, enter only ' +
      'the countries that it names. If it names none, leave this empty, and the origin will be recorded as unknown.',
  recording_code_missing: 'Put the exporting country’s two-letter code before the digits, as in AO-004512.',
  recording_more: 'Seals, scan and other details',
  recording_total_differs: 'The total on the certificate differs from the sum of its lines',
  recording_total_advice:
      'The ledger records each line as printed, and their sum as the total. After you sign, hold the goods and ask ' +
      'the exporting authority which figure is right.',

  recording_refused_number: 'The ledger cannot accept this number.',
  recording_refused_exporter: 'This number does not belong to another participant, or not to the country entered.',
  recording_refused_dates: 'The ledger cannot accept these dates.',
  recording_refused_goods: 'The ledger cannot accept these figures or HS codes.',
  recording_refused_trade: 'This trade was not allowed on the date of issue.',
  recording_refused_connected: 'The exporting country uses this ledger, and must enter this certificate itself.',
  recording_check_or_ask:
      'Check your typing. If it matches the certificate, do not change it. Do not release the goods, and contact the ' +
      'exporting authority.',
  recording_refused_by_rules:
      'Check your typing. If it matches the certificate, do not change it. Do not release the goods, and tell the ' +
      'Chair that this network’s rules cannot record the certificate.',
  recording_refused_sum:
      'The lines do not add up to the total. Check your typing. If the certificate itself does not add up, record its ' +
      'lines as printed with the form for one certificate, and hold the goods.',
  recording_refused_duplicate:
      'This number is already recorded. Check it against the printed certificate. If a second document has the same ' +
      'number, keep the number and give the reason for recording it again. The goods will be held, and both ' +
      'certificates will be flagged.',
  recording_refused_expired:
      'This certificate has expired. Check your typing. If the goods left in time, keep the dates and give the reason ' +
      'for the late entry. Otherwise, do not release the goods.',
  recording_refused_trader:
      'The importing company is not enrolled, or has no valid key. Enrol it, or record the certificate without it.',
  incident_refused_number:
      'The ledger stores only numbers such as BW-0002601. You may add a missing country code or leading zeros. If ' +
      'the printed number has another form, do not change it. Do not release the goods, and send a copy of the ' +
      'certificate to the exporting authority and the Chair.',
  recording_open_earlier: 'View the earlier record',
};
