// The English texts of keys, passphrases and the local console.
export const keyTexts = {
  news_ended: 'This page no longer updates, because you have lost access. Sign in again.',
  key_file_other: 'This is not a key file. Choose the file whose name ends in .key.',
  key_file_damaged: 'This key file is damaged. Use a backup copy.',
  session_lost:
      'You were signed out automatically, because your browser did not keep your key when it loaded this page. ' +
      'This can happen after a reload or in a new tab.',
  key_lost: 'You were signed out, and nothing was signed. Sign in again.',
  key_unknown: 'This key is not registered. Ask your Kimberley Process authority to register it.',
  key_revoked: 'This key was revoked. Ask your Kimberley Process authority for a new one.',
  office_key_awaits_approval: 'This key cannot sign until a second administrator or the root key approves it.',
  key_awaits_approval:
      'You cannot sign with this key until it is approved. Ask for approval from a second office, or from the ' +
      'person who holds your authority’s main key (root key).',
  key_proof_help:
      'The owner of each new key must prove that the key is theirs. Ask them to run this command on their computer ' +
      'and send you the result:',
  key_not_kept:
      'This browser cannot remember your key, perhaps because this is a private window. Sign in with your key ' +
      'file each time.',
  key_file_refused: 'This browser cannot open this particular key. Sign in with Chrome or Firefox.',
};
