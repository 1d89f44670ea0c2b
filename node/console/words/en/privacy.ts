// The list of personal data, and erasures.
export const privacyTexts = {
  nav_privacy: 'Data protection',
  privacy_lead:
      'The personal data that your government’s server keeps. Other governments’ servers have no copy of these files.',
  privacy_forbidden: 'Only administrators can use this page, on their own government’s server.',
  privacy_restored:
      'The office’s records were restored or replaced on {time}. Erased data may be back. Repeat every erasure that this page no longer lists.',
  privacy_inventory: 'Personal data on this server',
  privacy_records: 'Records',
  privacy_contents: 'Personal data',
  privacy_file: 'Kept in',
  personal_companies: 'Companies',
  personal_companies_has: 'Present and earlier names and addresses, e-mail address and telephone number',
  personal_people: 'People',
  personal_people_has: 'Names and e-mail addresses of officers, administrators and companies’ staff',
  personal_invitations: 'Invitations',
  personal_invitations_has: 'Name of the invited company or officer',
  personal_names: 'Names on certificates',
  personal_names_has: 'Names and addresses of consignees and consignors',
  personal_applications: 'Applications',
  personal_applications_has: 'Consignee, price, references, remarks, and the office’s findings and reasons',
  personal_attachments: 'Attachments',
  personal_attachments_has: 'Invoices and other files, with their names',
  personal_remarks: 'Traders’ messages',
  personal_remarks_has: 'Comments, discrepancies and the office’s responses',
  personal_notes: 'Notes and drafts',
  personal_notes_has: 'Officers’ texts and photographs, and names given to keys',
  personal_activity: 'Activity log entries',
  personal_activity_has:
      'Who did what and when, with the values before and after. An erasure leaves the time, the action and the key.',
  personal_mail: 'Unsent e-mail',
  personal_mail_has: 'Recipient and text, for up to three days',
  personal_mentions: 'Mentions in other records',
  retention_title: 'How long it is kept',
  retention_none: 'No limit is set. The server keeps all records until you erase them.',
  retention_years:
      'After {count} years, the server erases closed records, former companies and people, and activity log entries. It keeps open work and everyone who has a valid key.',
  retention_setting:
      'The server’s operator sets the limit with {setting}. The Kimberley Process requires at least three years.',
  privacy_elsewhere: 'What an erasure does not remove',
  elsewhere_backups:
      'Earlier backups keep everything until they are deleted, and restoring one brings erased data back. Ask the server’s operator about backups, replaced servers and old disks.',
  elsewhere_ledger:
      'The ledger is permanent, and every government has a copy. It keeps companies’ pseudonyms and shipments, keys and what they signed, digital fingerprints of names, published contacts, and any name typed into a signed text.',
  elsewhere_documents:
      'Documents in the library, such as scans of certificates, stay on this server and on those that have copied them.',
  elsewhere_mail: 'Sent e-mail stays with its recipients and on mail servers.',
  elsewhere_browsers:
      'Browsers keep saved keys and unfinished forms. Downloaded files and spreadsheets stay on users’ computers.',
  elsewhere_paper:
      'Printed certificates and receipts keep their names, which another government may have entered in its own records.',
  erasure_start: 'Erase a company or person',
  erasure_party: 'Company or person',
  erasure_party_hint: 'Their keys must be revoked first. Erasing a company also erases its people.',
  erasure_party_missing: 'Select a company or person.',
  erasure_name: 'Full name on the certificate',
  erasure_name_unknown:
      'No consignee or consignor has this name. Enter the full name as a certificate or application shows it.',
  erasure_review: 'Review the erasure',
  erasure_needs_revocation:
      'A key is still valid, and must be revoked first. Remove an officer under People, or ask an officer to revoke a company’s keys.',
  erasure_needs_other:
      'Other records mention a name or address that you entered, so you cannot erase it yourself. Ask another administrator or the holder of the root key.',
  erasure_needs_second:
      'One administrator alone cannot erase a person who has signed in the last three years. Ask the holder of the root key. If you removed this person, another administrator can do it too.',
  erasure_signatures:
      'Signatures by this person in the last three years: {number}. They stay valid, but will no longer show the name.',
  erasure_open_discrepancies: 'An officer must first respond to the company’s discrepancies in these shipments:',
  erasure_open_applications: 'An officer must first decide these applications:',
  erasure_three_years:
      'The Kimberley Process requires certificate records to be kept for three years. This also erases the name from recent certificates, and from shipments that are under way or under investigation.',
  erasure_searched:
      'These texts will be removed from everyone’s notes, messages and reasons. Continue only if each is a real name or contact detail:',
  erasure_too_short:
      'These details are too short to search for safely. They stay wherever a note or another text mentions them:',
  erasure_shared:
      'Another company or person also has these details. They stay wherever they could refer to that company or person:',
  erasure_counts: 'Records that will be deleted or blanked',
  erasure_limits:
      'The server cannot find misspelt or partial names, or names inside photographs and attachments. Backups and the ledger do not change.',
  erasure_consent: 'The office may erase these records. I understand that this cannot be undone.',
  erasure_consent_missing: 'Tick the box to confirm the erasure.',
  erasure_confirm: 'Erase permanently',
  erasure_outcome_unknown:
      'The server did not respond, so the records may already have been erased. Try again, or reload the page to see the list of erasures.',
  erasures_title: 'Erasures',
  erased_company: 'Company {subject}',
  erased_person: 'Person #{subject}',
  erased_foreign: 'A foreign consignee or consignor',
  erased_retention: 'Records closed before {subject}',
  erasure_state: 'Status',
  erasure_complete: 'Complete',
  erasure_unfinished: 'Not finished',
  erasure_pending:
      'The server has yet to remove the text from its files. If this takes more than an hour, tell its operator.',
  erasure_copies: 'Earlier copies may still have the text. Ask the server’s operator to delete them:',
  erasure_mail: 'Unsent e-mail may still have the text. The server sends or deletes it within three days.',
  activity_field_masked_texts: 'Other texts changed',
  activity_field_masked_certificates: 'On certificates',
  activity_field_masked_applications: 'In applications',
  activity_erasure_company: 'Erased the company {subject}',
  activity_erasure_person: 'Erased a person',
  activity_erasure_foreign: 'Erased a foreign consignee or consignor',
  activity_erasure_retention: 'Erased records that were closed before {subject}',
};
