// The English texts of the flows by origin, of the page that follows stones forward, and of filters by origin.
export const flowTexts = {
  flows_lead:
      'Where each country’s diamonds went, including those in mixed goods. The shares are calculated, not measured.',
  flows_period: 'Period of shipment',
  flows_all: 'All shipments on this ledger',
  flows_shipped: 'Shipped',
  flows_confirmed: 'Of which receipt confirmed',
  flows_shipped_ct: 'Shipped (ct)',
  flows_confirmed_ct: 'Receipt confirmed (ct)',
  flows_each_border: 'Stones count again each time that they are re-exported.',
  flows_allocated_part: 'Of which allocated, not tracked: {weight}',
  flows_possible_part: 'Up to {weight} more in undivided groups',
  flows_unknown: 'Unknown origin on the selected routes',
  flows_unknown_share: '{percent} of the {weight} shipped from all origins',
  flows_presented_twice:
      'Goods may count twice. These figures include {weight} on certificates whose number was presented twice:',
  flows_undivided: 'Undivided group',
  flows_groups: 'Undivided groups of origins ({count})',
  flows_by_origin: 'By origin',
  flows_by_importer: 'By importer',
  flows_by_exporter: 'By exporter',
  flows_by_period: 'By quarter',
  flows_table: 'Flows by route and quarter',
  flows_partial: 'Its exports are only partly recorded',
  flows_certificates: 'View the certificates of all periods',
  flows_view_unknown: 'Compare with goods of unknown origin',
  flows_none: 'This ledger has no shipments yet. Flows appear when the first goods are shipped.',
  flows_bad_address: 'A filter in this page’s address is not valid.',
  flows_unconnected:
      'Some participants do not use this ledger, or began later. Trade between them is missing, and stones cannot ' +
      'be followed through them.',

  flows_notes: 'Before you quote these figures',
  flows_note_calculated:
      'The shares are calculated from what the authorities recorded, not measured. Mixed goods are divided in ' +
      'proportion to the weights of their sources: the ledger follows weights, not individual stones.',
  flows_note_counted:
      'All figures use the declared weight, after corrections, even if another weight was received. “Shipped” ' +
      'includes goods that are in transit, or were returned or seized.',
  flows_note_undivided:
      'An undivided group is goods whose record names several origins without their weights, so it is not added to ' +
      'any one country. Goods of unknown origin may come from any country.',
  flows_note_allocated:
      '“Allocated, not tracked” means that a re-exporter declared the origin, and the goods were booked against its' +
      ' stock only to balance it. The stones may come from other lots.',
  flows_note_allocated_lots:
      'An allocation counts with the origins that it declares, but with the zones and licences of its allocated ' +
      'lots. If those lots have an origin that it does not declare, it is listed under that origin with 0 carats.',
  flows_note_unverified:
      'This server calculated the figures at block {height}, and your browser has not verified them. Compare them ' +
      'with the same page on another participant’s website.',

  stones_of_origin: '{name}: where the stones went',
  stones_of_zone: 'Mining zone {name}: where the stones went',
  stones_of_licence: 'Licence {name}: where the stones went',
  stones_lead:
      'Every certificate and stock that the records link to these stones, mixed or not. The shares are calculated, ' +
      'not measured.',
  stones_in_stock: 'In stock, according to the ledger',
  stones_written_off: 'Written off',
  stones_on_notes: 'Mined, and linked to no export',
  stones_allocated: 'Wholly or partly allocated, not tracked',
  stones_by_state: 'On certificates, counting each re-export',
  stones_records: 'Records with these stones',
  stones_remaining: 'With carats remaining',
  stones_place: 'Route or country',
  stones_whole_ct: 'Whole weight (ct)',
  stones_share_ct: 'These stones (ct)',
  stones_left_ct: 'Of which remaining (ct)',
  stones_none:
      'No record on this ledger is linked to these stones. They may still be in goods whose origin or mine was not ' +
      'recorded.',
  stones_note_counted:
      'Stones appear in every record that they passed through, so only the remaining carats can be added up. Cut ' +
      'stones stay in stock until they are written off. Goods without a mine record may hold further stones. Void, ' +
      'expired, returned and replaced certificates are not listed, unless they still hold carats from mine records. ' +
      'Nothing counts as remaining in transit, under seizure, or where only the exporter recorded the receipt.',

  origin_filter_declared:
      'This filter includes mixed goods that declare this origin, with their whole weight. Goods that declare no ' +
      'origin, such as older mixed certificates, may also hold these stones.',
  origin_filter_exact: 'This filter omits goods that are mixed with other origins.',
  origin_filter_widen: 'Include mixed goods',
  name_mined_in: 'origin, mixed or not',
};
