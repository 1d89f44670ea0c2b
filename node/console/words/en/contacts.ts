// The English texts of the directory of contact details, and of the events that change it.
export const contactsTexts = {
  contacts_lead: 'Ask these authorities if you have doubts about a certificate or a shipment.',
  contacts_empty: 'No contact details have been published yet.',
  contacts_missing: 'Participants that have published no contact details',
  contact_authority: 'Authority',
  contact_published: 'Published on {day}',
  contact_published_by: 'Entered by the Chair ({who}) on {day}',
  contact_withdraw: 'Withdraw',
  contact_for_unconnected: 'Publish for a participant that is not connected',
  contact_is_public:
      'Anyone can read these details, and the ledger’s history keeps them permanently. Give the details of a ' +
      'department, not of a person. Enter at least a telephone number, an e-mail address or a website.',
  contact_withdrawal:
      'These details will no longer appear in the directory or in certificate checks. The ledger’s history keeps them.',
  do_contact_publish: 'Publish contact details',
  do_contact_withdraw: 'Withdraw contact details',
  field_contact_holder: 'Office code',
  hint_contact_holder: 'Leave this empty for the general contact details of the participant.',
  field_contact_name: 'Name of the authority or department',
  field_contact_phone: 'Telephone number',
  hint_contact_phone: 'Start with + and the country code, such as +267 555 0100.',
  field_contact_email: 'E-mail address',
  field_contact_website: 'Website',
  hint_contact_website: 'Start with https://',
  malformed_phone: 'Enter + and the country code, followed by digits, without brackets.',
  malformed_email: 'Enter one e-mail address, such as kp@example.org.',
  malformed_website: 'Enter an address such as https://example.org/kp.',
  kind_contacts: 'Contact details',
};
