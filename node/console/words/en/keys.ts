// The English texts of keys, passphrases and the local console.
export const keyTexts = {
  news_ended: 'This page has stopped updating, because your key no longer has access. Sign in again.',
  key_file_other: 'This is not a key file. Choose the file whose name ends in .key.',
  key_file_damaged: 'This key file is damaged. Use a backup copy.',
  key_lost: 'You were signed out, and nothing was signed. Sign in again.',
  key_unknown: 'This key is not registered. Ask your Kimberley Process authority to register it.',
  key_revoked: 'This key was revoked. Ask your Kimberley Process authority for a new one.',
  key_awaits_approval:
      'This key cannot sign yet. A second office, or the holder of your authority’s main key (root key), must ' +
      'approve it first.',
  key_proof_help:
      'Ask the holder of each new key to run this command and send you the result. The result proves that they ' +
      'hold the key:',
  key_not_kept:
      'This browser cannot remember your key, perhaps because this is a private window. Sign in with your key ' +
      'file each time.',
};
