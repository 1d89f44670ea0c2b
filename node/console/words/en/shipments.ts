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
  custody_continues: 'Further steps are not shown.',
  origin_unknown: 'unknown origin',
  origin_mixed: 'mixed: {list}',
  origin_derived: 'The certificate will state the origin as “{list}”.',
  shares_title: 'Breakdown of the goods by share',
  shares_method: 'The shares are calculated in proportion to weight. Individual stones are not tracked.',
  shares_share: 'share',
  shares_either: 'any of: {list}',
  mining_title: 'Mine of origin and licence',
  mining_text: 'Each weight shows how much of this certificate’s goods comes from that source. It is calculated in ' +
      'proportion to weight.',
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
  dispute_decided: 'The office {office} decided on {time}:',
  history_on_behalf:
      'Recorded on behalf of another participant ({who}). Only the office {office} has confirmed this step.',
  twice_title: 'This certificate number was presented more than once',
  contest_title: 'The exporter contests this certificate',
  contest_raised: 'The exporter stated on {time}:',
  contest_responded: 'The importer responded on {time}:',
  contest_frozen: 'The remaining goods cannot be re-exported until the exporter confirms the certificate as genuine.',
  state: 'status',
  received: 'received',
  trust_checking: 'Verifying signatures…',
  trust_good:
      '✓ Signatures verified in this browser. Signed by the participants’ servers ({who}; {needed} signatures ' +
      'required), as of {time}.',
  trust_recovery:
      'The ledger was restored after a major failure on {time}. Participants that signed the restoration with ' +
      'their main (root) keys: {who}',
  trust_fingerprint: 'Digital fingerprint of the network: {digits}',
  trust_network: 'This server now shows a different ledger network than on your previous visit.',
  trust_none: 'Not verified: {why}',
  trust_bad: 'DO NOT TRUST THIS PAGE',
  trust_bad_text:
      'This page shows details that the participants did not sign ({fields}). The signed status is: {state}. ' +
      'Open this certificate on another participant’s server.',
};
