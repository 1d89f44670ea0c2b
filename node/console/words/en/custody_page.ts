// The English texts of the page of a chain of custody, apart from those that the standalone verifier also uses.
export const custodyPageTexts = {
  custody_back: 'Certificate {number}',
  custody_download: 'Download evidence',
  custody_saved: 'The evidence file {file} was saved.',
  custody_verified: 'Signatures verified in this browser',
  custody_verified_sources:
      'The evidence covers the sources only, because there are too many re-exports. The re-exports on this page are ' +
      'not verified.',
  custody_unverified: 'The signatures have not been verified yet, because this chain is large.',
  custody_not_verified: 'Your browser has not verified the signatures of this chain.',
  custody_failed_title: 'The signatures could not be verified',
  custody_verify_now: 'Verify signatures',
  custody_differs_title: 'This server’s tables differ from the signed records',
  custody_differs:
      'The page now shows the chain that your browser verified. Do not rely on this server’s other pages, and tell ' +
      'its operator.',
  custody_file: 'An evidence file holds these records and their signatures. Anyone can verify it without a server.',
  custody_no_prices: 'This file reveals no prices.',
  custody_notes: 'The file and this page contain attached notes that traders and banks may not read.',
  custody_prices:
      'The file contains the declared prices of these shipments. Share it only with people who may see them.',
  custody_refused_title: 'You cannot download or verify the evidence',
  custody_refused_anonymous: 'Only members can read the signed records of this ledger. Sign in to continue.',
  custody_refused_trader:
      'The evidence includes other companies’ records, which traders may not read. Ask your authority for the file.',
  custody_refused_observer:
      'The signed records contain prices, which observers may not read on this ledger. Compare this page with the ' +
      'same page on another participant’s website.',
};
