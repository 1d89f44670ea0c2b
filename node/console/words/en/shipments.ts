// The English texts that describe a shipment: its goods, custody, disputes, notes and proof.
export const shipmentTexts = {
  notes_title: 'Internal notes',
  notes_help: 'Only your own offices can see these notes. They are not recorded on the ledger.',
  notes_write: 'Add a note',
  notes_text: 'note',
  notes_keep: 'Save note',
  notes_picture_add: 'Add a photo',
  notes_picture: 'photo',
  notes_no_picture: '{name} is not an image that this browser can read.',
  a_carat: 'US dollars per carat',
  parcels: 'parcels',
  goods: 'Goods',
  custody: 'Chain of custody',
  came_from: 'sourced from',
  went_to: 're-exported as',
  custody_continues: 'The chain of custody continues beyond the steps shown.',
  origin_unknown: 'unknown origin',
  origin_mixed: 'mixed: {list}',
  origin_derived: 'The certificate will state the origin as “{list}”.',
  shares_title: 'Composition of the goods',
  shares_method: 'The percentages are calculated by weight. Individual stones are not tracked.',
  shares_share: 'share',
  shares_either: 'could be any of these: {list}',
  mining_title: 'Mine of origin and licence',
  mining_text:
      'The carats shown are each source’s share of the goods on this certificate, calculated in proportion to ' +
      'weight.',
  mining_certificate: 'Certificate',
  mining_purchase: 'Purchase note',
  mining_production: 'Production note',
  mining_zone: 'mining zone',
  mining_revoked: 'licence revoked',
  lot: 'opening stock',
  proof: 'Download proof',
  dispute_open_title: 'The receipt is disputed',
  dispute_closed_title: 'The dispute is closed',
  dispute_raised: 'The importing trader disputed the receipt on {time}:',
  dispute_waiting:
      'The importing office has not yet decided on the dispute. The figures in the confirmed receipt still apply.',
  dispute_decided: 'On {time}, the office {office} made this decision:',
  history_on_behalf:
      'The office {office} recorded this step for another participant ({who}), which has not confirmed it on the ' +
      'ledger.',
  twice_title: 'This certificate number was presented more than once',
  contest_title: 'The exporter contests this certificate',
  contest_raised: 'The exporter stated on {time}:',
  contest_responded: 'The importer responded on {time}:',
  contest_frozen: 'The remaining goods cannot be re-exported until the exporter confirms the certificate as genuine.',
  state: 'status',
  received: 'received',
  trust_checking: 'Verifying signatures…',
  trust_recovery:
      'After a major failure, the ledger was restored on {time}. These participants approved the restoration: ' +
      '{who}',
  trust_fingerprint: 'Ledger ID, which must be the same on every participant’s website: {digits}',
  trust_network: 'This website shows a different ledger from the one that it showed on your previous visit.',
  trust_none: 'Not verified: {why}',
  trust_bad: 'DO NOT TRUST THIS PAGE',
  trust_bad_text:
      'Some details on this page differ from what the participants signed ({fields}). The certificate’s verified ' +
      'status is “{state}”. Check the certificate on another participant’s website.',
};
