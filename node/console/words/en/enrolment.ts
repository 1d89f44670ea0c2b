// The English texts of sign-in, enrolment and the list of traders.
export const enrolmentTexts = {
  // Sign-in
  sign_out: 'Sign out',
  root_key_holder: '{code} (authority’s main key)',
  sign_in_lead: 'For officers, traders and observers. You can verify a certificate without signing in.',
  sign_in_as: 'Sign in as',
  passphrase_label: 'Passphrase',
  passphrase_incorrect: 'The passphrase is incorrect. Enter it again.',
  key_file_title: 'Sign in with a key file',
  key_file_hint:
      'Select your key file or its backup (its name ends in “.key”). The file stays on this device and is never ' +
      'uploaded.',
  select_key_file: 'Select a key file',
  key_file_passphrase: 'Passphrase for {name}',
  no_key_title: 'If you have no key',
  no_key_traders: 'Traders',
  no_key_traders_text:
      'Ask your Kimberley Process office to send you a link for creating your key. If you have lost your key or ' +
      'passphrase, ask for a new link.',
  no_key_officers: 'Officers and observers',
  no_key_officers_text: 'Ask your organisation’s administrator for an invitation or a key file.',
  shared_computer: 'If other people use this computer, sign out before you leave.',
  session_ended:
      'You were signed out automatically. This happens after {minutes} minutes without activity, or when you ' +
      'close all of this website’s tabs.',
  connection_insecure:
      'You cannot sign in, because the connection is not secure. Use a web address that starts with https://, or ' +
      'use a browser on the computer that hosts this website.',
  browser_unsupported: 'This browser cannot create digital signatures. Use a current version of Chrome or Firefox. ' +
      'If you cannot update your browser, ask your administrator for the “kimberlite console” program, ' +
      'which can create the signatures instead.',
  approval_pending: 'Your office has not approved your key yet. Try again later, or contact the office.',
  enrolment_started: 'You created a key in this browser. You can sign in once your office has approved it.',
  view_enrolment: 'Check enrolment status',
  remove_key: 'Remove this key from this browser',
  remove_key_warning:
      'This browser will no longer store your key. To sign in again, you will need a copy of the key (your key file ' +
      'or backup file). If you have no copy, you will have to ask for a new key.',
  remove_key_button: 'Remove key',

  // The signed-in key
  own_key_title: 'Your key',
  signed_in_with_file: 'You are signed in with a key file.',
  save_key: 'Save this key in this browser',
  save_key_hint:
      'Next time, you can sign in with a passphrase instead of the key file. Keep the key file too, because the ' +
      'browser may delete its copy.',
  save_key_button: 'Save key',
  key_saved: 'Your key is saved in this browser, protected by your passphrase.',
  new_passphrase: 'Choose a passphrase',
  new_passphrase_hint:
      'Use at least {count} characters, for example four unrelated words. If you forget your passphrase, nobody ' +
      'can reset it.',
  new_passphrase_again: 'Repeat the passphrase',
  new_passphrase_short: 'Enter a passphrase of at least {count} characters.',
  new_passphrase_differs: 'The two passphrases are different. Enter the same passphrase twice.',
  unprotected_key_title: 'Anyone who uses this browser can sign with your key.',
  unprotected_key_link: 'Protect your key',
  unprotected_key_text:
      'Your key is saved in this browser without a passphrase. To remove this unprotected copy, sign in again with ' +
      'your key file below. If you no longer have the file, ask for a new key.',

  // The local console
  local_console_code: 'Sign-in code',
  local_console_code_hint: 'The code is shown in the command window where you started “kimberlite console”.',
  local_console_code_invalid:
      'This code is incorrect, has expired or has already been used. Enter the latest code shown in the command ' +
      'window.',
  local_console_stopped:
      'The “kimberlite console” program on this computer has stopped or restarted. Make sure it is running, then ' +
      'open the web address that it shows.',
  local_console_select_key: 'Select a key',
  local_console_key_hint: 'This list shows the keys that the “kimberlite console” program found on this computer.',
  local_console_root_keys:
      'To use a root key (the authority’s main key), restart the “kimberlite console” program with the option ' +
      '--root-keys',

  // The trader's enrolment
  enrol_title: 'Create your key',
  enrol_replace_title: 'Replace your key',
  enrol_lead: 'You will use this digital key to sign in and to sign records. Do not share it with your colleagues.',
  invited_by: 'Invited by',
  create_key: 'Create key',
  enrol_footnote:
      'The key is saved only in this browser. Use your own device, and do not use a private browsing window. ' +
      'This link expires on {time}.',
  enrol_not_for_officers:
      'This link is for the invited person and works only once. Do not create a key for someone else.',
  enrol_not_on_local_console:
      'You cannot enrol through the “kimberlite console” program. Open the enrolment link on your office’s public ' +
      'website instead.',
  enrol_cannot_store:
      'This browser cannot save your key, perhaps because you are using private browsing. Your link is still ' +
      'valid. Open the link in a normal window or in another browser.',
  enrol_waiting_title: 'Waiting for approval',
  enrol_waiting: 'Your key is saved in this browser and is waiting for your office’s approval. This page will update ' +
      'automatically once the key is approved.',
  enrol_waiting_second:
      'Your key has the first of two approvals. This page will update automatically after the second.',
  enrol_come_back:
      'You can close this page. To continue later, open your link again in this browser, or sign in with your passphrase.',
  confirmation_code: 'Confirmation code',
  confirmation_code_for_trader: 'Your office may call you and ask for this code. Never tell anyone your passphrase.',
  enrol_approved_title: 'Your key is approved',
  enrol_approved_lead: 'Enter your passphrase to sign in.',
  enrol_complete: 'Your office approved your key, and you are signed in.',
  back_up_key: 'Back up your key',
  backup_title: 'Key backup',
  backup_text:
      'Keep the backup file in a safe place. You will need the file and your passphrase to sign in on another ' +
      'device, or if this browser’s data is deleted.',
  download_backup: 'Download backup file',
  backup_required_title: 'Save a backup of your key',
  backup_required_text:
      'This browser has not promised to keep your key. It may delete the key without warning, for example after ' +
      'a week without a visit. Your enrolment continues once you have a backup.',
  backup_select_text:
      'Then select the file that you downloaded, to check that it is saved. The file is never uploaded.',
  backup_select: 'Select the backup file',
  backup_differs: 'This file is not the backup of your new key. Download the backup file, and select the newest file.',
  already_enrolled: 'Do you already have a key?',
  link_incomplete: 'This link is incomplete',
  link_incomplete_advice:
      'Part of the link is missing. Copy the whole link from your office’s message into the address bar, or ask your office for a new link.',
  link_unknown: 'This link is not valid',
  link_unknown_advice:
      'Check that you opened the link exactly as your office sent it. If it still does not work, ask your office for a new link.',
  link_expired: 'This link has expired',
  link_expired_advice: 'Ask your office for a new link.',
  link_cancelled: 'This enrolment was cancelled',
  link_cancelled_advice:
      'This link no longer works. If your office has sent you a newer link, use that one. Otherwise, contact ' +
      'your office.',
  link_used: 'This link has already been used',
  link_used_advice:
      'If you used this link yourself, continue in the browser where you created your key, or sign in with your ' +
      'backup file. If you did not use the link, tell your office immediately.',

  // The list of traders
  traders_lead: 'The companies that export and import through your authority.',
  traders_for_officers: 'This page is for officers. Sign in with an office key.',
  trader_not_found: 'No trader has the ID {id}.',
  view_all_traders: 'View all traders',
  no_office_records:
      'This website shows only trader IDs and keys. To see company names or invite traders, use your own ' +
      'authority’s website.',
  no_traders: 'There are no traders yet. Invite a trader to add the first one.',
  no_traders_match: 'No traders match. Check the spelling or clear the filters.',
  traders_shown: 'Traders shown: {shown} of {total}',
  filter_traders: 'Filter by name, ID or contact',
  all_trader_statuses: 'All statuses',
  contact_column: 'Contact',
  company_name_unknown: 'No company name recorded',
  trader_status_submitted: 'Needs approval',
  trader_status_second_approval: 'Needs second approval',
  trader_status_link_expired: 'Link expired',
  trader_status_invited: 'Invited',
  trader_status_active: 'Active',
  trader_status_not_yet_valid: 'Key not valid yet',
  trader_status_no_key: 'Not enrolled',
  trader_status_key_expired: 'Key expired',
  trader_status_key_revoked: 'Key revoked',

  // A company's details
  company_name_hint: 'Enter the legal name. It appears on printed certificates and receipts.',
  company_name_missing: 'Enter the company name.',
  company_email_label: 'E-mail address',
  company_email_invalid: 'Enter an e-mail address such as name@example.org.',
  mail_notifications: 'Send notifications by e-mail',
  mail_notifications_hint: 'Notifications are about shipments and applications. They never contain prices.',
  mail_notifications_label: 'E-mail notifications',
  notifications_on: 'On',
  notifications_off: 'Off',
  detail_not_given: 'Not provided',
  trader_id_lead: 'Trader ID: {id}',
  trader_id_hint:
      'Other governments see this ID instead of the company’s name. Choose an ID that does not reveal the name.',
  trader_id_invalid: 'Enter a trader ID of up to 32 letters (A to Z), digits and hyphens.',
  trader_id_taken: 'Another trader has this ID. Enter a different one.',
  details_stay_here:
      'The name and contact details are stored only on your authority’s server. They are not recorded on the ' +
      'ledger.',
  no_company_details: 'No name or contact details are recorded for this trader.',
  add_details: 'Add details',
  edit_details: 'Edit details',
  save_details: 'Save details',
  company_saved: 'The company’s details are saved.',
  address_change_cancels_link:
      'If you change the e-mail address, the company’s link stops working, and any key that was created with it is ' +
      'rejected. You can then create a new link.',
  address_change_cancelled_link:
      'Because the e-mail address has changed, the earlier link no longer works. Any key that was created with it ' +
      'and was waiting for approval is rejected.',
  address_change_keeps_key:
      'A key is waiting for its second approval, and changing the e-mail address does not stop it. If its link went ' +
      'to a wrong address, go back and reject the key.',
  submitted_key_cancelled:
      'This key cannot be approved, because its invitation was cancelled or the company’s e-mail address has ' +
      'changed. Reload the page, and create a new link.',
  company_mail_failing:
      'E-mail to this company is not getting through. The server tries again for up to 3 days. Check the e-mail ' +
      'address. If it is correct, tell the server’s administrator.',
  view_trader_exports: 'View exports',
  view_trader_imports: 'View imports',

  // Invitations
  invite_trader: 'Invite a trader',
  invite_lead:
      'Create a link and send it to the company. The company opens the link and creates a digital key. After you ' +
      'approve the key, the company can sign in and confirm shipments.',
  create_link: 'Create link',
  create_new_link: 'Create a new link',
  enrolment_link_title: 'Enrolment link',
  link_send_yourself: 'Send this link to {name}. Copy it now, because it cannot be shown again later.',
  link_mailed:
      'This link is being e-mailed to {name}. The link will not be shown again, so copy it now if you need it.',
  link_not_shown_again: 'The link has not been used yet, and cannot be shown again. If it is lost, create a new one.',
  link_expiry: 'The link can be used only once. It expires on {time}.',
  copy_link: 'Copy link',
  clipboard_copied: 'Copied.',
  clipboard_forbidden: 'The text could not be copied automatically. It is now selected, so you can copy it yourself.',
  no_public_address:
      'People may not be able to open these links, because this server has no public web address. Ask the server’s ' +
      'administrator to add one (setting: “listen.public_address”).',
  public_address_is_local:
      'People cannot open links to {address}, because that address works only on the server itself. Ask the ' +
      'server’s administrator to change it to a public HTTPS address (setting: “listen.public_address”).',
  public_address_insecure:
      'People cannot create a key at {address}, because it is not a secure (HTTPS) address. Ask the server’s ' +
      'administrator to change it to an HTTPS address (setting: “listen.public_address”).',
  cancel_invitation: 'Cancel invitation',
  cancel_invitation_text: 'The link will stop working. You can create a new link later.',
  invitation_cancelled: 'The invitation is cancelled.',

  // The keys of traders
  submitted_key_title: 'The company’s key needs your approval',
  replacement_key_title: 'The company’s replacement key needs your approval',
  second_approval_title: 'The company’s new key needs a second approval',
  second_approval_text: 'Another officer registered this key. The company can use it after you approve it.',
  second_approval_by_another:
      'You gave the first approval, so someone else must give the second. Ask another officer to open this page and ' +
      'approve with their own key. The holder of your authority’s main key (root key) can also approve.',
  confirmation_code_for_officer:
      'Call the company on a number that you already know, and ask for the confirmation code on its screen. If the ' +
      'company cannot give you the code shown here, reject the key, because someone else may have used the link.',
  root_key_approves:
      'A trader’s key can currently be approved only with your authority’s root key (its main key). Ask the ' +
      'person who holds that key to sign in and open this page.',
  root_key_revokes: 'A trader’s key can currently be revoked only with your authority’s root key (its main key).',
  approve_key: 'Approve key',
  reject_key: 'Reject key',
  reject_key_text: 'The key will not be registered, and the link will stop working. You can create a new link later.',
  key_rejected: 'The key is rejected.',
  new_key_title: 'Key to approve',
  lost_key_title: 'Lost key that will be revoked',
  revoked_key_title: 'Key to revoke',
  name_digest_differs:
      'You cannot approve this key, because your browser could not verify the company’s name. Reject the key and ' +
      'tell the server’s administrator.',
  company_renamed:
      'The company’s name was changed to “{company}” after the link was created. If you approve this key, receipts ' +
      'will show the old name (see below). To use the new name, reject the key and create a new link.',
  approval_meaning:
      'By signing, you confirm that this key belongs to this company. The ledger records the trader ID, but not ' +
      'the company’s name.',
  revocation_meaning: 'Nobody will be able to sign with this key again. Signatures already made with it remain valid.',
  sign_trader_approval: 'Sign approval',
  sign_key_replacement: 'Sign and replace key',
  sign_trader_revocation: 'Sign and revoke key',
  trader_key_approved: 'The key is approved. The company can now sign in.',
  key_needs_second_approval: 'The key is registered. A second officer must approve it before the company can sign in.',
  trader_key_revoked: 'The key is revoked.',
  trader_keys_title: 'Keys',
  key_registered_column: 'Registered',
  no_trader_keys: 'This company has no approved key yet.',
  replace_lost_key: 'Replace a lost key',
  replace_lost_key_text:
      'Send the company a link to create a new key. When you approve the new key, the lost key stops working. The ' +
      'new key also needs a second officer’s approval, unless you sign with your authority’s main key (root key).',
  stolen_key_warning:
      'If the key may have been stolen, go back and remove its holder now, which revokes the key. Also check the ' +
      'e-mail addresses and the telephone number, because anyone who has the key could have changed them.',
  revoke_trader_key: 'Revoke key',

  // The trader's own company
  company_for_traders: 'This page is for traders. Sign in with your company’s key.',
  own_details_missing:
      'Your office has not recorded your company’s name and contact details. Ask the office to add them.',
  own_details_elsewhere:
      'To see your company’s details, sign in on the website of the office that registered your company. They ' +
      'are not stored on this website.',
  office_changes_name: 'To change the name or address, contact your office.',
  trader_id_for_exporters:
      'Give this ID to your suppliers abroad. A shipment appears in your list if its certificate includes this ID.',
  copy_trader_id: 'Copy ID',
  contacts_title: 'Contact details',
  save_contacts: 'Save contact details',
  contacts_saved: 'Your contact details are saved.',
  keep_key_file: 'Your key file is also your backup. Keep a copy of the file in a safe place.',
  if_key_lost_title: 'If you lose your key',
  if_key_lost_text:
      'If you lose your device or forget your passphrase, contact your office immediately. The office revokes the old key and sends you a link to create a new one. You keep your trader ID and your shipments.',
};
