// The English texts of the spreadsheet import.
export const registerTexts = {
  register_title: 'Import spreadsheet',
  register_lead: 'Issue certificates or confirm receipts by importing your office’s own spreadsheet.',
  register_lead_statistics: 'Submit statistics by importing your own spreadsheet.',
  register_key_wanted:
      'To import a spreadsheet, sign in with your office’s key or the root key (the authority’s main key).',
  register_asks: 'Questions about the file',
  register_answer: 'Answer question {number}',
  register_column: 'Column in the file',
  register_example: 'Example',
  register_imported_as: 'Imported as',
  register_review: 'Review rows',
  register_left_out: 'Skipped lines:',
  register_nothing_to_sign: 'The file has no rows that can be signed.',
  register_omitted: '{count} rows have errors and will not be signed',
  register_omitted_one: '1 row has an error and will not be signed',
  register_refused: '{count} rows were not recorded',
  register_refused_one: '1 row was not recorded',
  register_more_faults: 'Additional rows with errors: {count}',
  register_correct_title: 'What to do',
  register_correct_text: 'Download the rows with errors, correct any typing mistakes, and import that file. ' +
      'Never change what a printed certificate states.',
  register_line: 'Line {line}',
  register_line_subject: '{subject}, line {line}',
  register_rows: '{count} new rows to sign',
  register_rows_one: '1 new row to sign',
  register_only_new: 'You sign only new rows. Nothing has been recorded yet.',
  register_new: 'New',
  register_new_note: '{ready} to sign, {omitted} left out',
  register_unchanged: 'Unchanged',
  register_unchanged_note: 'Already on the ledger',
  register_changed_rows: 'Changed',
  register_changed_note: 'Not signed again',
  register_missing: 'Missing from the file',
  register_missing_unchecked: 'Not checked',
  register_missing_note: 'Still counted on the ledger',
  register_missing_list: 'Show the {count} missing entries',
  register_missing_list_one: 'Show the missing entry',
  register_missing_text:
      'Your office made these entries for the months of this file. If they belong to another file, do nothing. If one is wrong, open it and correct it.',
  register_edit_shipment: 'Is line {line} the same shipment as {id}?',
  register_edit_write_off: 'Is line {line} the same write-off as {id}?',
  register_edits: 'Are these {count} rows already on the ledger?',
  register_edit_text:
      'A new row that resembles an entry which the file lacks may be an edit of it. Such a row is left out until you answer.',
  register_other_reference: 'Only the reference differs',
  register_source: 'Source',
  register_in_file: 'In the file',
  register_in_file_line: 'In the file, line {line}',
  register_on_ledger: 'On the ledger',
  register_same_shipment: 'The same shipment',
  register_same_write_off: 'The same write-off',
  register_same_text: 'Opens the entry for correction. Then import the file again.',
  register_different_shipment: 'A different shipment',
  register_different_write_off: 'A different write-off',
  register_different_all: 'All {count} listed rows are different',
  register_different_text: 'You sign the row too, and both entries count.',
  register_answered: '{lines}: You answered that these are different goods.',
  register_unanswered: 'Left out until you answer: {lines}.',
  register_changed_title: '{count} changed rows',
  register_changed_title_one: '1 changed row',
  register_changed_text:
      'An import never changes these entries. If the file is right, correct the ledger. Otherwise, edit the file.',
  register_changed_pending: 'If the pending correction covers this difference, wait for its signatures.',
  register_line_heading: 'Line',
  register_differs: 'What differs',
  register_listed: 'Listed',
  register_undone: 'Undone or changed',
  register_skipped: 'Skipped',
  register_still_counts: 'Still counts',
  register_late: 'Late entry',
  register_late_hint: 'It is recorded only with the late rows ({lines}). Other governments can read it.',
  register_unshipped: 'Issued, not shipped yet:',
  register_records_export:
      'When you sign, each new certificate with a date of shipment is issued, and then its shipment is recorded.',
  register_records_only_export: 'When you sign, the certificate will be issued, but its shipment will not be recorded.',
  register_recorded_only_export: 'The certificate was issued, but its shipment was not recorded.',
  register_receipt_changed_export: 'Import the file again to check and sign the shipment.',
  register_records: 'When you sign, both the paper certificate and the receipt of the goods will be recorded.',
  register_total_weight: 'Total weight',
  register_total_value: 'Total value',
  register_price: 'US$ per carat',
  register_check: 'Checks',
  register_passed: 'Passed',
  register_has_warning: 'Warning',
  register_sign: 'Sign {count} certificates',
  register_sign_one: 'Sign 1 certificate',
  register_sign_reports: 'Sign {count} reports',
  register_sign_reports_one: 'Sign 1 report',
  register_done: 'Signed {count} certificates.',
  register_done_one: 'Signed 1 certificate.',
  register_write_offs: 'Write-offs',
  register_sign_write_offs: 'Sign {count} write-offs',
  register_sign_write_offs_one: 'Sign 1 write-off',
  register_write_offs_done: 'Signed {count} write-offs.',
  register_write_offs_done_one: 'Signed 1 write-off.',
  register_found_write_offs: 'Write-offs in the file: {count} ({carats} carats of rough diamonds).',
  register_allocated:
      'Rows without sources: {count}. They take the oldest lots of their origins, and are marked as allocated, not tracked.',
  register_waiting:
      'Further rows: {count}. You review them after signing these, because they depend on the stock that is left.',
  register_next_part: 'Now check and sign the next part of the file.',
  register_write_off_undone:
      'The write-off {id} was undone. Correct or remove this row. If it is right, enter it on the stock page.',
  register_write_off_edited: 'If the write-off {id} is wrong, undo it, and give the row a new reference.',
  register_write_off_undo_pending:
      'Undoing the write-off {id} still needs a signature. Import the file again afterwards.',
  register_exists:
      'This is already recorded, and an import never changes it. If you have edited the row, correct the entry on its own page.',
  register_no_sources: 'This re-export names no sources. Add them, or go back and choose to allocate them.',
  register_no_allocation: 'This re-export names no sources. Add them, because allocation needs rules version 5.',
  why_no_sources:
      'The re-export on line {line} names no sources. Should such rows take the oldest lots of their origins? They are then marked as allocated, not tracked.',
  choice_allocate: 'Allocate the oldest lots',
  choice_reference: 'your own reference',
  answered_rows_without_sources: 'Re-exports without sources',
  register_reports_done: 'Signed {count} reports.',
  register_reports_done_one: 'Signed 1 report.',
  register_recorded: 'Signed certificates',
  register_text:
      'Drop an Excel or CSV file here, with one row for each certificate. Nothing is recorded until you sign.',
  register_text_statistics:
      'Drop an Excel or CSV file of production or trade statistics here. Nothing is recorded until you sign.',
  register_text_write_offs: 'A sheet of write-offs needs the columns Month (or Date), Reason and Rough carats.',
  register_empty: 'Download template',
  register_one: 'You can import one file at a time. Only {name} was opened.',
  register_sheet: 'Sheet',
  why_missing_field: 'The file has no column for “{field}”. Which value should be used for all rows?',
  register_read: 'How the columns will be imported',
  register_unread: 'not imported',
  register_defaults: 'Default values for empty cells',
  register_judging: 'Checking the rows ({count})…',
  register_found: 'Certificates in the file: {count} ({carats} carats, {usd} US dollars).',
  register_agrees: '✓ This matches the total in the file.',
  register_held:
      'The certificate is recorded, but the goods are being held. Open the certificate to decide what to do with ' +
      'them. Reason: {cause}',
  register_correctable:
      'This row differs from certificate {id}. Correct the row. If the ledger is wrong, open the certificate and ' +
      'choose “Correct a mistake”.',
  register_several_deliveries:
      'This row differs from the total received for {id}. If it is one of several deliveries, remove the row, and ' +
      'enter any new delivery on the certificate with “Record the remaining goods”. Otherwise, correct the row or ' +
      'the receipt.',
  register_corrected:
      'This row repeats an entry that correction {correction} undid or changed. Correct or remove the row. If the ' +
      'row is right, enter it by hand.',
  register_pending: 'Correction {correction} is waiting for a signature, and has not taken effect.',
  register_not_applied:
      'Correction {correction} was refused or withdrawn, or has lapsed. If it is still needed, propose it again ' +
      'with “Correct a mistake”.',
  register_needs_signatures:
      'This correction of {id} needs further signatures, so a file cannot complete it. Use “Correct a mistake”.',
  register_voided:
      'A certificate with the same details ({id}) was recorded earlier and then voided. Correct or remove this ' +
      'row.',
  register_records_only:
      'When you sign, the paper certificate will be recorded, but the receipt will not be confirmed.',
  register_recorded_only: 'The paper certificate was recorded, but the receipt was not confirmed.',
  register_stopped: '{count} rows will not be signed',
  register_stopped_one: '1 row will not be signed',
  register_stopped_text:
      'Decide on each stopped row separately. You can also download these rows, correct them and import them later.',
  register_changed: 'The ledger has changed since these rows were checked. Check them again, then sign.',
  register_node_behind: 'The node does not show the recorded certificates yet. Wait a moment, then sign again.',
  register_correct: 'Download rows with errors',
  register_actor: 'This row must be signed by another participant: {who}.',
  register_all: 'Show all ({count})',
  why_two_columns: 'More than one column could contain “{field}”. Is “{name}” the right column?',
  why_other_unit:
      'The column “{name}” uses a unit that certificates do not use ({unit}). What does this column contain?',
  why_unread_days: 'What do the dates in the column “{name}” mean?',
  why_unread_amounts: 'What do the amounts in the column “{name}” mean?',
  why_unread_countries: 'The column “{name}” lists countries. What is their role in the shipment?',
  why_unread_cancelled:
      'The column “{name}” seems to mark some rows as cancelled or detained. What does this column contain?',
  why_either_day:
      'The column “{name}” has dates such as {text}, where the order of day and month is not clear. How would 31 ' +
      'December be written in this file?',
  why_either_amount: 'The column “{name}” has amounts such as {text}. Which number format does it use?',
  why_turned_days:
      'The spreadsheet may have swapped day and month in the column “{column}”. For example, {stored} may have ' +
      'been meant as {swapped}. Are the dates in this file correct?',
  why_empty_cells: 'The column “{name}” has empty cells. What do they mean?',
  why_empty_dates:
      'The column “{name}” has no date on line {line}. What does an empty date mean? Your answer also applies to later imports.',
  why_alarming_remark:
      'Line {line} has “{text}” in the column “{column}”, which is not imported. What should happen to rows with this text?',
  why_unknown_country: 'Which country is “{name}”?',
  why_unknown_code: 'The code “{name}” was not recognized. Which code should be used for “{field}”?',
  why_ambiguous_company: 'Several companies are named “{name}”. Which trader is meant?',
  why_unknown_company:
      '“{name}” is not in your office’s list of companies. Has your office registered a trader ID for it?',
  why_foreign_company: 'Has the foreign company “{name}” given you its trader ID?',
  why_total_differs:
      'The total for “{field}” on line {line} is {total}, but the rows above it add up to {sum}. Is a row missing ' +
      'or wrong?',
  why_several_sheets: 'Several sheets contain tables. Which one do you want to import?',
  choice_above: 'the same as the row above',
  choice_today: 'the day of the import',
  choice_empty_dates_skip: 'not received or shipped yet (skip these rows)',
  choice_none: 'no value',
  choice_differs: 'The rows are correct and the total is wrong',
  choice_cancelled: 'shows which rows are cancelled or which goods are detained',
  left_cancelled: 'cancelled or detained',
  left_heading: 'column headings',
  left_note: 'notes',
  left_number: 'lines that contain only a number',
  left_total: 'totals',
  register_joined: 'Lines combined into one row:',
  register_ignored_columns: 'Columns that are not imported:',
  register_ignored_texts: 'Text that is not imported:',
  register_marks: 'Values that do not come from the row’s own cells',
  register_marks_text: 'They are signed like all other values. Select a field to see only the rows where it is marked.',
  register_search: 'Search by number, country or company',
  register_filtered: 'Matching rows: {shown} of {count}. The other rows will be signed too.',
  register_encrypted: 'The values in US dollars go on the ledger in encrypted form.',
  register_public_remarks:
      'The remarks go on the ledger permanently. Other governments can read them, and on a public network anyone can. Leave out names and prices.',
  register_lines: 'Lines {lines}',
  register_foreign_party: 'Foreign company (stays at your office)',
  register_names: 'Names and addresses stay at your office',
  register_names_text:
      'They are used for the printed certificates, and do not go on the ledger. Your own server saves a name or ' +
      'address only where your office has none yet.',
  register_names_elsewhere:
      'The names and addresses in this file will not be saved, because this is not your office’s server. To save ' +
      'them, import the file again on your own server.',
  register_names_save: 'Save names and addresses',
  register_names_saved: 'The names and addresses are saved at your office.',
  register_names_not_saved: 'The names and addresses could not be saved: {why}',
  register_name_refused: 'The name and address for {subject} were not saved: {why}',
  register_name_kept: 'Your office already has other details for {subject}, and keeps them: {kept}',
  register_contradicts:
      'This row differs from what was recorded for certificate {id}. Correct the row or the recorded certificate.',
  register_history_matching: 'Rows that match',
  register_history_differing: 'Rows that conflict',
  register_history_in_file: 'Only in your file',
  register_history_on_ledger: 'Missing from your file',
  register_history_attests:
      'A matching row confirms the importing country’s record as genuine. It issues no new certificate.',
  register_history_receipts:
      'Receipts that the exporting country recorded add nothing to your stock. If your opening stock lacks those ' +
      'goods, open their certificate.',
  register_history_missing: 'Check whether your file has these certificates under another number:',
  register_undrawn:
      'These exports take nothing out of your opening stock, although their origin fits it. If the goods left before that stock was counted, do nothing. If they were counted and then left, your stock is too high.',
  register_undrawn_write_off:
      'Write off only the counted goods, each from its lot, as “{kind}”. Give the certificate’s number as the remark. Do not repeat a write-off quoted here that already covers them.',
  register_undrawn_wait: 'Removing the counted goods needs rules version 5. Until then, do not re-export those carats.',
  register_history_ship:
      'Issuing a certificate does not record its shipment. If the goods have left, record that with the true date.',
  register_history_all: 'Show all that partners recorded',
  register_contradicts_recorded:
      'This row differs from what the importing country recorded as {id}. Correct the row, or ask that country to ' +
      'correct its record. If you did not issue that certificate, contest it.',
  register_contradicts_receipt:
      'This row differs from the receipt that the exporting country recorded for {id}. Correct the row. If the row ' +
      'is right, contact that country.',
  register_contested:
      'You contest {id}. Once that record is right, open it and confirm it as genuine. If it is of other goods, ' +
      'issue your own certificate with the form.',
  register_issued_again:
      'You issued this certificate, and the importing country also recorded it as {id}. If they are one export, ' +
      'have one of them cancelled. Otherwise contest the record.',
  register_recorded_twice:
      'This row fits several records, such as {id}. Ask the importing country which is genuine. Confirm that one, ' +
      'and contest the others.',
  register_contradicts_certificate:
      'This row differs from certificate {id}. Correct the row. If the row is right, contact the office that ' +
      'entered the certificate.',
  register_difference: '{column}: the file has “{row}”, but the ledger has “{recorded}”.',
  register_uncompared:
      'The column “{column}” was not checked, because the ledger shows you no value to compare it with. Lines: ' +
      '{lines}.',
  register_receipt_changed:
      'The receipt is no longer the one that you checked. Import the file again to check and sign it.',
  register_suggested: 'For a file with other columns, you answered “{answer}”.',
  register_use_suggested: 'Use this answer here too',
  register_trader_hint:
      'Enter only a registered trader ID, such as BW-TRADER-01. Never enter a company’s name: other governments ' +
      'can read the ledger, and nothing can be removed from it.',
  register_no_trader: 'Continue without a trader ID',
  register_use_all_suggested: 'Use all suggested answers',
  register_no_traders: 'Leave the remaining companies without a trader ID',
  register_answers: 'Remembered answers',
  register_answers_text:
      'These answers apply to every file with these column headings. If you remove one, its question is asked ' +
      'again. Rows that are already signed do not change.',
  register_answers_used: 'Remembered answers for these column headings: {count}. Go back to see or remove them.',
  register_forget: 'Remove answer',
  register_question: 'Question',
  register_your_answer: 'Your answer',
  register_answer_refused:
      '“{answer}” is not a valid answer to this question. Check the spelling, or give another answer.',
  register_unread_hint: 'The answer “not imported” also applies to later files with these column headings.',
  register_contradicts_issued:
      'This row differs from the certificate that was issued with this number. Correct the row. If the ' +
      'certificate is wrong, void it before you issue another.',
  register_number_used:
      'This number has already been used. Check whether these goods already have a certificate, then correct or ' +
      'remove the row.',
  register_needs_cause:
      'The importing trader has not confirmed delivery. Wait for that, or add a column headed “cause” with your ' +
      'reason for continuing. Then import the file again.',
  register_correct_cell: 'Correct the cell in the column “{column}”.',
  register_correct_row: 'Correct this row in the file.',
  register_found_unread: 'The totals omit the rows that could not be read ({count}).',
  register_all_skipped: 'All rows in this file were skipped, so there is nothing to sign.',
  register_unfinished: '{count} rows were not completed',
  register_unfinished_one: '1 row was not completed',
  register_name_other: 'Your office keeps “{kept}” instead.',
  register_names_change:
      'To change a foreign company’s details, open the certificate or its receipt for printing, and edit them ' +
      'there. Change your own companies under “Traders”.',
  register_contradicts_used:
      'This row differs from the certificate that was issued with this number, which can no longer be voided. ' +
      'Correct or remove the row. Use a new number only for other goods.',
  why_unread_column:
      'The column “{name}” was not recognized. It has entries such as “{text}”. Choose what the column contains, or ' +
      'choose “not imported” to skip it.',
  why_changed_column:
      'The column “{name}” was skipped in earlier imports, but its contents have changed. It has entries such as ' +
      '“{text}”. What does this column contain?',
  why_unread_unit:
      'Amounts are always imported as carats and US dollars, but the column “{name}” mentions the unit “{text}”. ' +
      'What does this column contain?',
  why_received_weight:
      'Several columns contain weights. Does the column “{name}” show the weight measured on arrival? If so, choose ' +
      '“carats” to import it as the weight received. To skip the column, choose “not imported”.',
  why_long_amount:
      'The column “{name}” has amounts with more than two decimals, such as {text} on line {line}. What should ' +
      'happen to them?',
  why_no_prefix:
      'Some certificate numbers in the column “{name}” have no country code, such as {digits}. Which two letters ' +
      'should be added in front? For example, BW gives BW-{digits}.',
  why_unknown_status: 'Line {line} has “{text}” in the column “{column}”. What should happen to such rows?',
  why_struck_rows: 'Text on line {line} is struck through. What should happen to rows with such text?',
  why_row_without_number: 'Line {line} looks like a certificate, but has no number. What should happen to such rows?',
  why_note:
      'The text “{name}” on line {line} will not be imported. If this text affects the data in the rows, correct ' +
      'the file first.',
  why_comment:
      'The cell comment “{name}” on line {line} will not be imported. If this comment affects the data in the ' +
      'row, correct the file first.',
  why_note_unit:
      'The text “{name}” mentions another unit ({unit}), but amounts are always imported as carats and US dollars. ' +
      'If your amounts are in other units, convert them in the file first.',
  why_note_cancelled:
      'The text “{name}” mentions a cancellation. The import cannot see colours. If the text refers to single rows, add a column headed “Cancelled”, and enter “yes” in those rows.',
  why_note_flow:
      'All rows will be imported as {field}, but the file also contains the text “{name}”. If some rows are of ' +
      'another type, add a column headed “Flow”. In each row of that column, enter “production”, “import” or ' +
      '“export”.',
  why_second_table:
      'A second table seems to start on line {line}, because the column headings change. To import that table, move ' +
      'it to a separate sheet. If its columns and units are the same as in the first table, you can choose “Ignore ' +
      'it” to import both as one table.',
  why_other_sheet:
      'The sheet “{name}” is not empty, but will not be imported. If that sheet affects the rows you are ' +
      'importing, correct the file first.',
  why_several_events: 'The table contains both production figures and trade figures. Which do you want to import now?',
  why_yearly_trade:
      'The trade figures in this table cannot be imported, because they are yearly, not quarterly. Do you want ' +
      'to import only the production figures?',
  why_reporter_or_partner: 'Does the column “{name}” show the reporting country or the trading partner?',
  why_note_country:
      'The text “{name}” mentions a country, but all rows will be imported as your own figures. If the figures ' +
      'belong to another country, add a column headed “Participant”. If that country is a trading partner, add a ' +
      'column headed “Partner”.',
  why_row_is_sum:
      'Line {line} equals the sum of the other rows for {period}. If this line is a total, remove it from the file. ' +
      'If it is not a total, choose “Add them to the earlier row” to include its figures.',
  why_no_flow: 'What do the figures in this table show?',
  why_no_figure:
      'No column was found for “{field}”. If the file has such a column, select it under “How the columns will be ' +
      'imported”. Otherwise, add the column to the file, or choose 0 to report zero.',
  why_halves_or_quarters:
      'Production is reported by half-year. Do the numbers 1 and 2 in the column “{name}” mean half-years or ' +
      'quarters?',
  why_repeated_period:
      'Line {line} has a second set of figures for the same item and period ({period}). What should happen to ' +
      'such rows?',
  why_empty_figures: 'The column “{name}” has empty cells. Should they be reported as zero?',
  why_no_imports:
      'The table has exports, but no imports. Add the imports to the file, or confirm that there were none.',
  why_no_exports:
      'The table has imports, but no exports. Add the exports to the file, or confirm that there were none.',
  why_hidden_rows: 'Line {line} is hidden in the spreadsheet. What should happen to hidden rows?',
  why_other_dollar:
      'The column “{column}” is formatted in another currency ({unit}), but amounts are always imported as US ' +
      'dollars. If they are not US dollars, convert them in the file first.',
  why_unknown_choice: '“{name}” was not recognized as a value for “{field}”. What does it mean?',
  why_empty_measurement:
      'The column “{name}” has empty cells, for example on line {line}. What should happen to such rows?',
  why_text_in_column:
      'Line {line} has no figures, but has “{name}” in the column “{column}”. What should happen to this text?',
  why_constant_column:
      'Every row has “{text}” in the column “{name}”. If this changes what the rows mean, correct the file first.' +
      ' Otherwise choose what the column contains, or choose “not imported”.',
  choice_unit: 'unit of measurement (only rows in carats or US dollars are imported)',
  choice_ignore: 'Ignore it',
  choice_skip_below: 'Skip all rows below it',
  choice_skip: 'Treat them as cancelled and skip them',
  choice_import: 'Import them',
  choice_join: 'Add them to the earlier row',
  choice_reject: 'Reject these rows',
  choice_zero: 'There were none',
  choice_nearest: 'Round to two decimal places',
  choice_down: 'Round down',
  choice_correct: 'Yes, keep them',
  choice_swapped: 'No, swap day and month',
  choice_half_years: 'half-years',
  choice_quarters: 'quarters',
  choice_production: 'production',
  choice_exports: 'exports',
  choice_imports: 'imports',
  choice_stats_production: 'production',
  choice_stats_trade: 'trade',
  choice_actor: 'the reporting country',
  choice_partner: 'the trading partner',
  choice_half_year: 'half-year',
  choice_category: 'type of production',
  choice_certs: 'number of certificates',
  choice_declared_carats: 'carats on the certificate',
  choice_declared_usd: 'value on the certificate, in US dollars',
  choice_declared_parcels: 'parcels on the certificate',
  choice_other_dollar_ignore: 'The amounts are US dollars',
  choice_unknown_choice_skip: 'No write-off, such as a domestic sale (skip these rows)',
  choice_hidden_rows_skip: 'Skip them',
  choice_text_in_column_join: 'Add it to the cell above',
  choice_declared: 'Use the figure on the certificate',
  choice_exporter_name: 'exporter’s name (stays at your office)',
  choice_exporter_address: 'exporter’s address (stays at your office)',
  choice_importer_name: 'consignee’s name (stays at your office)',
  choice_importer_address: 'consignee’s address (stays at your office)',
  choice_source_carats: 'carats drawn from the source',
  choice_importer: 'importing country',
  choice_exporter: 'exporting country',
  left_no_receipt: 'rows without a date of receipt',
  left_section: 'rows that you chose to skip, below a heading or note',
  left_no_write_off: 'rows without a write-off',
  left_no_figures: 'rows without figures',
  left_other_event: 'statistics that you chose not to import',
  left_other_party: 'figures of other countries',
  left_hidden: 'hidden rows',
  left_information: 'listed only for information',
  left_no_shipment: 'rows without a date of shipment',
  mark_default: 'default',
  mark_default_text: 'Used for every row that has no value of its own.',
  mark_above: 'row above',
  mark_above_text: 'Repeated from a row above or from a merged cell.',
  mark_answer: 'your answer',
  mark_answer_text: 'Changed by your answer to a question.',
  mark_company: 'company list',
  mark_company_text: 'The trader ID that your office has for the company in the cell.',
  mark_derived: 'derived',
  mark_derived_text: 'Worked out from other cells.',
  mark_filled: 'automatic',
  mark_filled_text: 'Filled in or completed from the ledger, your key or today’s date.',
  answered_columns: 'The column “{name}”',
  answered_default: 'Default value for “{name}”',
  answered_values: 'Meaning of “{name}”',
  answered_notation: 'Format of the column “{name}”',
  answered_empty: 'Empty cells in the column “{name}”',
  answered_totals: 'The total {name}',
  answered_rounding: 'More than two decimals in the column “{name}”',
  answered_swapped: 'Are the dates in the column “{name}” correct?',
  answered_prefix: 'Letters before the numbers in the column “{name}”',
  answered_status: 'Rows with “{name}”',
  answered_notes: 'The text “{name}”',
  answered_sheets: 'The sheet “{name}”',
  answered_sums: 'Rows that equal the sum of the others for {period}',
  answered_rows_hidden: 'Hidden rows',
  answered_rows_struck_through: 'Rows that are struck through',
  answered_rows_without_a_number: 'Rows without a number',
  answered_rows_repeated_periods: 'Further rows for the same period',
  answered_rows_no_imports: 'Missing imports',
  answered_rows_no_exports: 'Missing exports',
};
