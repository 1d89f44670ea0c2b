// The English texts about officers, administrators and the people of companies.
export const peopleTexts = {
  // A person
  person_column: 'Person',
  person_name_label: 'Full name',
  person_name_missing: 'Enter the person’s full name.',
  person_email_label: 'Work e-mail address',
  person_email_hint: 'Use the person’s own address, not a shared one.',
  person_unnamed: 'No name recorded',
  person_you: '(you)',
  person_role: 'Role',
  person_last_signature: 'Last signature',
  person_no_signature: 'None',
  person_signs_for: 'Signs for',
  person_administrator: 'Administrator',
  person_status_removed: 'Removed',
  person_status_declined: 'Key rejected',
  person_status_cancelled: 'Invitation cancelled',
  person_link_expires: 'The link expires on {day}',
  person_add_name: 'Add name',
  person_saved: 'The person’s details are saved.',
  person_mail_failing:
      'The e-mail with this link is not getting through. If the address is wrong, cancel the invitation and ' +
      'create a new link with the correct address.',

  // The people of a company
  invite_person: 'Invite a person',
  invitee_title: 'Who will hold the key?',
  office_changes_people:
      'To add someone, contact your office. If someone leaves the company, ask the office to remove them at once.',
  person_name_taken: 'This name is already listed. If this is another person, add a middle name or a job title.',
  company_mail_stopped:
      'No e-mail is sent to the company’s address, because it belongs to a person who was removed. Enter another ' +
      'address.',

  // The list of officers and administrators
  nav_people: 'People',
  people_lead: 'The officers and administrators of your authority. Give each person their own key.',
  people_elsewhere:
      'This server has no list of people for your key. Officers and administrators find it on their own ' +
      'authority’s website.',
  people_current: 'Current',
  people_former: 'Removed',
  people_none: 'There is nobody in this list.',
  people_rules:
      'Two administrators must approve a new officer, and one can remove an officer. Administrators are appointed ' +
      'with your authority’s main key (root key).',
  people_rules_root:
      'Your authority has fewer than two administrators, so new officers are approved with its main key (root ' +
      'key). To keep that key offline, use it to register two administrator keys.',
  people_rules_old: 'Officers are approved and removed with your authority’s main key (root key). You can appoint ' +
      'administrators once the network uses rules version 5.',
  people_appoint: 'Register an administrator’s key',

  // Inviting an officer
  invite_officer: 'Invite an officer',
  invite_officer_lead: 'The officer opens a link and creates their own key. Then two administrators approve it.',
  invite_officer_lead_root:
      'The officer opens a link and creates their own key. Then the holder of the root key approves it.',
  officer_office_label: 'Office code',
  officer_office_hint: 'A new code creates a new office, which other governments can see. In use: {offices}',
  officer_office_missing: 'Enter the code of the officer’s office.',
  officer_role_question: 'What can this officer sign?',
  officer_role_missing: 'Select exports, imports or both.',
  officer_exports: 'Exports',
  officer_exports_hint: 'Issue and correct certificates, and ship goods',
  officer_imports: 'Imports',
  officer_imports_hint: 'Record arrivals, hold goods and confirm receipts',
  officer_exports_imports: 'Exports and imports',
  officer_replace_key: 'Replace key',
  officer_replace_key_text:
      'The old key works until the new one gets its first approval. If it may have been stolen, go back and ' +
      'remove the officer now, and then create a new link.',
  confirmation_code_for_invitee:
      'Each person who approves your key will ask you to read out this code. Never tell anyone your passphrase.',

  // Approving an officer
  approval_needed: '{name} needs your approval',
  approval_review: 'Review the request',
  approval_title: 'Approve {name}',
  approval_first: 'A key was created with the link. It cannot sign until two administrators approve it.',
  approval_root_suffices: 'A key was created with the link. It can sign as soon as you approve it.',
  approval_by_root: 'There is no second administrator. Ask the holder of the root key to approve this officer.',
  approval_by_another:
      'You gave the first approval. Another administrator, or the holder of the root key, must give the second.',
  approval_second: '{name} gave the first approval on {time}. The key cannot sign until it gets the second.',
  approval_code_hint:
      'Ask the officer to read it from their screen, in person or on a telephone number that you know. Do not ' +
      'take it from anyone else.',
  approval_code_differs:
      'This does not match the key. Ask the officer to read it again. If it still differs, reject the key, ' +
      'because it may be someone else’s.',
  approval_outdated: 'This key no longer waits for approval. Reload the page to see its status.',
  officer_approval_meaning:
      'By signing, you confirm that this key belongs to this officer, who may sign for the office and read ' +
      'prices. The ledger does not record the officer’s name.',
  officer_approved: '{name} is approved, and can now sign in.',
  officer_approved_once: 'Your approval is recorded. A second administrator must now approve {name}.',

  // Removing a person
  removal_title: 'Remove {name}',
  removal_meaning:
      '{name} loses access at once, and gets no more e-mail. Everything that they signed stays valid and ' +
      'keeps their name. To return, they need a new invitation.',
  removal_limit:
      'An administrator can revoke at most two keys in 24 hours, so that one stolen key cannot lock out a whole ' +
      'office. To revoke more, ask another administrator or the holder of the root key.',
  sign_removal: 'Sign and remove',
  person_removed: '{name} is removed, and can no longer sign in.',
  signed_out_revoked:
      'You were signed out, because your key was revoked. If you still need access and have no newer key, ask ' +
      'your office for a new link.',
  saved_key_revoked: 'Revoked key: {name}',
  saved_key_new: 'New key: {name}',
};
