// English texts for the stock page, write-offs, allocated sources and added stock.
export const stockTexts = {
  // The stock page
  stock_lead: 'Rough diamonds that your traders hold according to the ledger, on {day}',
  stock_lead_trader: 'Your confirmed imports, and what remains of them on {day}',
  stock_new_reexport: 'New re-export',
  stock_reexport_for: 'Re-export',
  stock_received: 'Received',
  stock_received_all: 'Received, including declared stock',
  stock_reexported: 'Re-exported',
  stock_written_off: 'Polished or written off',
  stock_closed: 'Closed on returning to paper',
  stock_remaining: 'Remaining',
  stock_remaining_most: 'Remaining, at most',
  stock_in_carats: '{label} (ct)',
  stock_is_upper_bound: 'Upper bound',
  stock_upper_bound: 'The remaining weights are an upper bound.',
  stock_upper_bound_text: 'This network cannot record polishing or losses until it adopts rules version 5.',
  stock_balances: 'By trader and origin',
  stock_balances_trader: 'By origin',
  stock_write_offs: 'Polishing and losses',
  stock_owner_and_origin: 'Trader and origin',
  stock_no_owner: 'No trader recorded',
  stock_only_origins: 'Only “{list}”',
  stock_mixed_or_not: '{name}, mixed or not',
  stock_in_lots: '{weight} in {count} lots',
  stock_in_lots_one: '{weight} in 1 lot',
  stock_view_lots: 'View {count} lots',
  stock_view_lots_one: 'View 1 lot',
  stock_view_all_lots: 'View lots',
  stock_unchecked: '{count} lots not checked',
  stock_unchecked_one: '1 lot not checked',
  stock_oldest_checked:
      'Stops appear here only for the {count} oldest lots. The list of lots checks each lot that it shows.',
  stock_do_not_reexport: 'Do not re-export lot {number}.',
  stock_view_concerns: 'View concerns',
  stock_no_sales:
      'The ledger does not record sales within the country. Carats count for the trader that imported them, so ' +
      'these balances can differ from a trader’s actual stock.',
  stock_declared: 'Declared stock',
  stock_added: 'Declared stock, added by motion {motion} on {day}',

  // Named and allocated sources
  sources_question: 'Which lots do the goods come from?',
  sources_question_hint: 'A lot is a confirmed import or declared stock.',
  sources_named: 'Choose the source lots',
  sources_named_hint: 'Use this if the papers name the imports that these stones came from.',
  sources_allocated: 'Allocate the oldest matching lots',
  sources_allocated_hint:
      'Use this if only the origin is declared. The carats are deducted from the oldest lots of that origin, the ' +
      'trader’s own first.',
  sources_method_missing: 'Select whether you choose the lots or have them allocated.',
  declared_origins: 'Declared countries of origin',
  declared_none: 'Mixed, with no countries declared',
  declared_missing: 'Enter the declared countries of origin, or tick one of the boxes below that field.',
  allocated_mark: 'Allocated, not tracked',
  field_allocated: 'Allocated, not tracked',
  allocated_text: 'The allocation balances the stock. It does not show which lots these stones came from.',
  allocation_received: 'Received on {day}',
  allocation_taken: 'Allocated (ct)',
  allocation_after: 'Afterwards (ct)',
  allocation_left_out: 'Left out',
  allocation_matching: 'Matching stock: {stock}.',
  allocation_matching_least: 'Matching stock: at least {stock}.',
  allocation_scope: 'If the trader’s own lots suffice, only those are counted. Otherwise, all matching lots are.',
  allocation_excluded: 'This excludes {weight} that are stopped or blocked.',
  allocation_short:
      'The matching stock is {missing} short: only {weight} can be allocated. Check the weight and the date, and ' +
      'that every import is confirmed. A lot gives at most the weight that was received. It is allocated only if you ' +
      'declare all of its origins, but you can also name it as a source.',
  allocation_too_many:
      'This weight needs more lots than one entry can list. Enter at most {weight} now, and the rest separately.',
  allocation_needs_input: 'Enter the weight and the origin to see the lots.',
  allocation_by_office:
      'The office allocates the lots when it approves your application. The certificate will say “Allocated, not ' +
      'tracked”.',
  allocation_changed:
      'The stock has changed, so the lots were allocated again. Nothing was signed. Check this page before you ' +
      'sign.',
  correct_allocated_hint:
      'The certificate keeps the lots that still match, and any further weight is allocated. You see the changes ' +
      'before you sign.',
  doubt_lots_left_out: 'The allocation leaves out {carats} ct that are stopped or blocked: {lots}.',
  doubt_own_production:
      'Your country’s own production is not in the ledger’s stock, which has only imports and declared lots. Enter ' +
      'only the share of the goods that came from those.',
  doubt_write_off_moved:
      'Signing also moves {carats} ct of the write-off {id} ({date}) from {from} to {to}. Its weight, date and ' +
      'trader stay the same.',
  write_off_move_fields: 'Show the entries that move the write-offs',
  doubt_small_lots_skipped: 'A certificate can list at most {limit} lots, so the smallest lots were skipped.',
  doubt_other_traders_lots:
      '{carats} ct come from lots that other traders imported ({owners}). Check that {trader} bought these goods.',

  // Write-offs
  do_stock_write_off: 'Record polishing or a loss',
  sign_stock_write_off: 'Sign and remove from stock',
  kind_write_off: 'Write-off',
  write_off_lead: 'This removes rough diamonds from stock. Your office can undo the entry later.',
  field_stock_trader: 'Trader',
  record_trader: 'Trader',
  hint_stock_trader: 'The company that had the goods.',
  field_stock_kind: 'What happened to the goods?',
  name_polished: 'polished',
  name_used_in_industry: 'used in industry',
  name_lost_in_processing: 'lost in processing',
  name_lost_or_stolen: 'lost or stolen',
  name_never_there: 'stock declared in error',
  field_stock_write_off_carats: 'Rough weight in carats',
  hint_stock_write_off_carats: 'Enter the weight before polishing.',
  field_write_off_date: 'When did it happen?',
  hint_write_off_date: 'For a period, enter its last day.',
  name_write_off_date: 'date of the write-off',
  field_stock_write_off_origins: 'Countries of origin',
  field_stock_add_origins: 'Countries of origin',
  field_stock_write_off_cause: 'Remark',
  hint_stock_write_off_cause: 'This text stays on the ledger. Do not include names or prices.',
  write_off_trader_unknown: '{text} is not a registered trader. Choose one from the list.',
  write_off_kind_missing: 'Select what happened to the goods.',
  write_off_date_missing: 'Enter the date on which it happened.',
  write_off_repeated:
      'A write-off with the same details is already recorded. If this is a further one, add a remark that tells ' +
      'them apart.',
  write_off_signed: 'Write-off {id} is recorded.',
  write_offs_none: 'No polishing or losses are recorded.',
  write_off_undo: 'Undo',
  write_off_undone: 'Undone',
  write_off_undo_pending: 'Undo awaits a signature',
  do_correct_write_off: 'Undo a write-off',
  do_fix_cancel_write_off: 'Undo a write-off',
  fix_cancel_write_off: 'The carats return to their lots. To change a write-off, undo it and enter it again.',
  step_correct_write_off: 'write-off undone',
  doubt_write_off_unchecked: 'The earlier write-offs could not be read. Check that this one repeats none of them.',
  doubt_write_off_similar:
      'The similar write-off {id} ({carats} ct on {date}) is already recorded, and both will count. If they are the same goods, keep only one.',
  doubt_write_off_assumed:
      'This row is not entered, because the write-off {id} has the same details, apart from the reference. If these are two write-offs, list both in one file.',
  doubt_write_off_undone:
      'The same write-off was entered as {id}, and then undone. Check that you want to enter it again.',
  duty_stock_to_settle: 'imports that may count twice in your stock',
  advice_stock_to_settle:
      'If the lot lacks the goods, sign the exact text “not in opening stock” with “Record evidence on the ledger”. If a write-off already covers them, do not repeat it: sign “written off as ID”, with its id in place of ID. Otherwise open “Record polishing or a loss” under Stock. Remove them from the lot as “stock declared in error”, with only this certificate’s number as the remark.',
  stock_phrase_excluded: 'Your opening stock does not include these goods',
  stock_phrase_included: 'Your opening stock includes these goods',
  duty_stock_to_compare: 'shipments to compare with your opening stock',
  advice_stock_to_compare:
      'These goods were shipped before you joined the ledger. Before you confirm them, check whether your opening' +
      ' stock already includes them.',
  adoption_notice:
      'The exporting country has already recorded this receipt. Confirming it adds the goods to your stock. Do so' +
      ' only if you still have them and your opening stock lacks them.',
  changed_receipt_vouched_by: 'Receipt confirmed by',
  doubt_opening_stock:
      'These goods were shipped before your country joined the ledger on {date}, so they may already be in its ' +
      'opening stock. A receipt would then count them twice.',
  doubt_opening_stock_ask_office:
      'If you had the goods before that day, do not confirm them, and tell your importing office.',
  doubt_opening_lot:
      'This re-export of {date} is from before you joined the ledger, and takes carats from {lots}. If the goods left before your opening stock was counted, that deducts them twice. Then leave the certificate out, and ask the importing country, if it is connected, to record it from paper.',
  doubt_opening_lot_name_lot: 'If they left after the count, name the lot as their source.',
  doubt_opening_stock_leave: 'If they are part of it, do not confirm. The shipment is already closed.',
  doubt_opening_stock_write_off:
      'If they are part of it, confirm them with their true date of receipt. Then write the same carats off the ' +
      'opening lot as “stock declared in error”, with this certificate’s number as the reason.',
  doubt_opening_stock_hold: 'If they are part of it, put them on hold, which removes the trader’s receipt.',
  doubt_opening_stock_note:
      'If they are part of it, do not confirm, but sign the exact text “in opening stock” with “Record evidence ' +
      'on the ledger”. Closing the shipment without adding carats needs rules version 5.',
  doubt_recorded_export:
      'The importing country has already recorded this certificate as {id}. Do not issue it again. Open that ' +
      'record, and confirm it as genuine or contest it.',
  doubt_recorded_number:
      'The record {id} has another weight or importing country. If it is the same shipment, do not issue it. Have' +
      ' any mistake corrected, and confirm the record as genuine.',
  doubt_issued_again:
      'You have also issued {id} on the ledger. If both are the same shipment, this step does not remove the ' +
      'duplicate.',
  doubt_issued_again_void: 'Void the certificate that you issued.',
  doubt_issued_again_cancel: 'Cancel the shipment that you entered.',
  doubt_issued_again_void_record:
      'Ask the importing country to void its record, and to confirm your certificate instead. If it has re-' +
      'exported the goods, the repair needs rules version 5.',
  doubt_reexported_before_receipt:
      '{source} was received on {date}, after the date of this re-export. Check the date and the lot.',
  doubt_used_before_supplement:
      'Part of {source} was added on {date}, after the date of this entry. Check that enough had arrived before.',
  doubt_used_receipt_redated:
      '{carats} ct of this import are already re-exported or written off. Check that none of those entries is dated before {date}.',
  doubt_further_supplement:
      'The {carats} ct received so far already include an additional delivery. Check that this is another one, because both will count.',
  doubt_written_off_before_receipt:
      '{source} was received on {date}, after the date of this write-off. Check the date and the lot.',
  record_written_off_carats: 'Carats polished or written off',
  record_body: 'Office',
  record_entered: 'Entered on',

  // Stock that a motion adds
  do_stock_add: 'Add declared stock',
  subject_stock: 'Addition of declared stock',
  hint_stock_add_lot: 'Choose a new name, such as ADDED-AO-2027.',
  field_stock_add_holder: 'Participant that has the goods',
  hint_stock_add_holder: 'It must open, support or carry out the motion.',
  field_stock_add_cause: 'Why are the goods not in the ledger’s stock yet?',
  record_added: 'Declared stock, added by motion on',
};
