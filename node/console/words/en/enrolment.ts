// The English texts of sign-in, enrolment and the list of traders.
export const enrolmentTexts = {
  // Sign-in
  sign_out: 'Sign out',
  root_key_holder: '{code} (root key)',
  sign_in_lead: 'For officers, traders and observers. You can verify a certificate without signing in.',
  sign_in_as: 'Sign in as',
  passphrase_label: 'Passphrase',
  passphrase_incorrect: 'The passphrase is incorrect. Enter it again.',
  key_file_title: 'Sign in with a key file',
  key_file_hint: 'The file’s name ends in .key. The file stays on this device and is never uploaded.',
  select_key_file: 'Select a key file',
  key_file_passphrase: 'Passphrase for {name}',
  no_key_title: 'If you have no key',
  no_key_traders: 'Traders',
  no_key_traders_text:
      'Ask your Kimberley Process office for an enrolment link. If you lost your key or passphrase, ask for a new link.',
  no_key_officers: 'Officers and observers',
  no_key_officers_text: 'Ask your organisation’s administrator for a key file.',
  shared_computer: 'If other people use this computer, sign out before you leave.',
  session_ended:
      'You were signed out automatically. This happens after {minutes} minutes without activity, or when you close the last tab.',
  connection_insecure:
      'You cannot sign in because this connection is not secure. Use an address that starts with https://, or open this page on the computer that runs the node.',
  browser_unsupported:
      'This browser cannot create digital signatures. Use Chrome or Edge 137, Firefox 129, Safari 17 or a later version. With an older browser, use the command “kimberlite console”.',
  approval_pending: 'Your office has not approved your key yet. Try again later, or contact the office.',
  enrolment_started: 'You started an enrolment in this browser. You can sign in after your office approves it.',
  view_enrolment: 'Check the status',
  remove_key: 'Remove this key from this browser',
  remove_key_warning:
      'After you remove the key, you need its key file or backup file to sign in. If you have neither, you must ask for a new key.',
  remove_key_button: 'Remove key',

  // The signed-in key
  own_key_title: 'Your key',
  signed_in_with_file: 'You are signed in with a key file.',
  save_key: 'Save this key in this browser',
  save_key_hint: 'Next time, you can sign in with a passphrase instead of the key file.',
  save_key_button: 'Save key',
  key_saved: 'Your key is saved in this browser, protected by your passphrase.',
  new_passphrase: 'Choose a passphrase',
  new_passphrase_hint: 'Use at least {count} characters, such as four unrelated words. Nobody can reset it for you.',
  new_passphrase_again: 'Repeat the passphrase',
  new_passphrase_short: 'Enter a passphrase of at least {count} characters.',
  new_passphrase_differs: 'The two passphrases are different. Enter the same passphrase twice.',
  unprotected_key_title: 'Anyone who uses this browser can sign with your key.',
  unprotected_key_link: 'Protect your key',
  unprotected_key_text:
      'An earlier version of Kimberlite stored your key without a passphrase. Select your key file again to delete that copy. If you no longer have the file, ask for a new key.',

  // The local console
  local_console_code: 'Sign-in code',
  local_console_code_hint: 'The code is shown in the terminal in which you started “kimberlite console”.',
  local_console_code_invalid:
      'This code is incorrect, expired or already used. Enter the latest code from the terminal.',
  local_console_stopped:
      'The local console has stopped or restarted. Start it if necessary, and open the address that it shows.',
  local_console_select_key: 'Select a key',
  local_console_key_hint: 'These keys are in the local console’s home folder.',
  local_console_root_keys: 'To use a root key, restart with --root-keys',
};
