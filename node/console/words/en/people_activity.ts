// The English texts of the activity log's entries about companies, people and invitations.
export const peopleActivityTexts = {
  activity_company_add: 'Added the company {name}',
  activity_company_change: 'Changed the company {name}',
  activity_person_name: 'Named {name} as the holder of a key',
  activity_person_change: 'Changed the details of {name}',
  activity_invitation_send: 'Invited {name}',
  activity_invitation_cancel: 'Cancelled the invitation of {name}',
  activity_invitation_expire: 'Closed the expired invitation of {name}',
  activity_invitation_submit: 'Created a key with the invitation of {name}',
  activity_invitation_match: 'Linked a registered key to the invitation of {name}',
  activity_field_wants_mail: 'Notifications by e-mail',
  activity_field_lost_key: 'Lost key',
  activity_field_new_key: 'New key',
  activity_field_exporting: 'Exports',
  activity_field_importing: 'Imports',
};
