// The English texts that describe a shipment: its goods, custody, disputes, notes and proof.
export const shipmentTexts = {
  notes_title: 'Internal notes',
  notes_help: 'Only your own offices can see these notes. They are not recorded on the ledger.',
  notes_write: 'Add an internal note',
  notes_text: 'note',
  notes_keep: 'Save note',
  notes_picture_add: 'Add a photo',
  notes_picture: 'photo',
  notes_no_picture: '{name} is not an image that this browser can read.',
  a_carat: 'US dollars per carat',
  goods: 'Goods',
  origin_derived: 'The certificate will state the origin as “{list}”.',
  proof: 'Download proof',
  history_on_behalf:
      'Office {office} recorded this step on behalf of another participant ({who}). That participant has not ' +
      'confirmed the step on the ledger.',
  contest_responded: 'On {time}, the importing authority responded:',
  state: 'status',
  received: 'received',
  trust_checking: 'Verifying signatures…',
  trust_fingerprint:
      'The network’s digital fingerprint begins with {digits}. Every participant’s website must show the same one.',
  trust_network: 'This website now shows a different ledger than it did on your last visit.',
  trust_none: 'Not verified: {why}',
  trust_bad: 'DO NOT TRUST THIS PAGE',
  trust_bad_text:
      'Some details on this page differ from what the participants signed ({fields}). The certificate’s verified ' +
      'status is “{state}”. Check the certificate on another participant’s website.',
};
