// The English texts of keys, passphrases and the local console.
export const keyTexts = {
  news_ended: 'This page has stopped updating, because your key no longer has access. Sign in again.',
  key_file: 'Choose your key file',
  key_file_other: 'This is not a key file. Choose the file whose name ends in .key.',
  key_file_damaged: 'This key file is damaged: the key has the wrong length. Use a backup copy.',
  file_passphrase: 'Passphrase for {name}',
  file_passphrase_wrong: 'The passphrase is incorrect. Enter the one that you chose when the file was created.',
  key_help: 'Your key file ends in .key. It is used for signing in this browser, and is never uploaded.',
  key_close: 'Sign out',
  key_shared: 'On a shared computer, sign out before you leave.',
  key_lost: 'You were signed out, and nothing was signed. Sign in again.',
  key_yours: 'Signed in as: {who}',
  key_unknown: 'This key is not registered. Ask your Kimberley Process authority to register it.',
  key_revoked: 'This key was revoked. Ask your Kimberley Process authority for a new one.',
  key_awaits_approval: 'This key cannot sign yet. A second office or the root key must approve it first.',
  key_proof_help: 'The holder of each new key creates its proof with this command, and sends you the result:',
  key_whose: 'Your key',
  key_unlock: 'Sign in with passphrase',
  key_forget: 'Remove this key from the browser',
  key_keep: 'Save key with a passphrase',
  key_keep_help:
      'Next time, you can sign in here with the passphrase instead of the key file. Otherwise, the browser forgets ' +
      'the key when you close its last window.',
  key_ended:
      'You were signed out automatically. This happens after {minutes} minutes of inactivity, or when you close ' +
      'the last window.',
  key_old: 'An earlier version of this site kept your key unprotected in this browser, so anyone using this computer ' +
      'could sign with it. Sign in with your key file again. From now on, you are signed out automatically. If you ' +
      'no longer have the file, ask your authority for a new key.',
  passphrase: 'Passphrase',
  passphrase_again: 'Confirm passphrase',
  passphrase_short: 'Enter a passphrase of at least {count} characters. Use several words.',
  passphrase_differs: 'The passphrases do not match. Enter both again.',
  passphrase_wrong: 'The passphrase is incorrect. Try again, or sign in with your key file.',
  desk_code: 'Access code shown in the local console’s terminal',
  desk_code_used:
      'This code is incorrect, has expired or was already used. Enter the new code from the local console’s terminal.',
  desk_root_keys: 'To use a root key, start the local console with --root-keys',
  desk_closed: 'The local console was stopped or restarted. Open the address shown in its terminal.',
  desk_key: 'Your key',
  key_browser:
      'This browser cannot sign. Use Chrome or Edge 137, Firefox 129, Safari 17 or later. With an older browser, ' +
      'use the local console (“kimberlite console”).',
  key_not_kept: 'This browser cannot save data, for example in a private window. Sign in with your key file each time.',
};
