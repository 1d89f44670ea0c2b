// The English texts of confidential values, totals and review findings.
export const confidentialityTexts = {
  foreign_node_title: 'This server can see the prices that you enter',
  foreign_node_text:
      'This page comes from another government’s server ({who}). That server encrypts the prices for you, so it ' +
      'can read them. No price has been sent to it yet.',
  foreign_node_advice:
      'To keep prices confidential, open this page on your own government’s server. If that server is offline, ' +
      'run this command to encrypt prices on your own computer:',
  foreign_node_accept: 'Use this server and let it see the prices',
  encryption_checked:
      'The value is encrypted. This browser has checked that the encrypted value matches the amounts shown here.',
  encryption_differs:
      'Nothing was signed, because the value that the server encrypted does not match the amounts that you ' +
      'typed. Tell the server’s operator. Until this is fixed, use the local console (this application, run on ' +
      'your own computer).',
  encryption_other_keys:
      'Nothing was signed, because the value was not encrypted for the current price decryption keys. Try again ' +
      'in a minute. If this happens again, tell the server’s operator.',
  encryption_missing:
      'Nothing was signed, because this entry contains a price that is not encrypted. Fill in the form again.',
  price_dropped:
      'This type of entry cannot include confidential prices. It will be signed without the values in US dollars ' +
      'for individual shipments or trading partners.',
  viewing_key_help:
      'A new price decryption key must be created on your server, not on this page. Ask your server’s operator ' +
      'to run this command once a year:',
  confidential_short: 'Confidential',
  confidential_cells:
      'Confidential: only the exporting and importing governments and their traders can read a certificate’s ' +
      'value. Totals that include such a value are also confidential.',
  confidential_sum: 'no total in US dollars, because some values are confidential',
  value_invalid_short: 'cannot be decrypted',
  value_invalid: 'The value cannot be decrypted',
  value_invalid_received:
      'The value in the receipt was encrypted incorrectly. The importer should withdraw the receipt and confirm ' +
      'the import again.',
  value_elsewhere: 'To see this value, open this page on your own government’s server.',
  value_key_missing:
      'This value cannot be shown, because this server does not have its price decryption key. Ask the server’s ' +
      'operator to restore that key.',
  observer_no_proof:
      'Observers cannot verify certificates on this network, because the proofs contain unencrypted prices that ' +
      'only participants may read. To check the details on this page, compare them with those on another ' +
      'participant’s server.',
  observer_no_log:
      'Reload this page to see changes. It does not update automatically for observers, because this network’s ' +
      'updates contain unencrypted prices.',
  total_partial: 'partial',
  total_in_span: 'included in a total for several quarters',
  total_not_reported: 'not reported',
  total_partial_text:
      'Partial: this total has been checked, but it leaves out values that this participant cannot decrypt.',
  total_proven: 'proven',
  total_reported: 'reported',
  total_held_back: 'withheld',
  total_proven_text: 'Proven: every server has checked that this figure is the sum of the signed values.',
  total_reported_text:
      'Reported: the participant states this figure. It has not been checked against the signed values.',
  total_held_back_text:
      'Withheld: the figure is not published yet, because it could reveal the price of a single certificate.',
  trade_drafted:
      'The figures are filled in from the ledger. Where possible, the totals in US dollars come with proof that ' +
      'they are correct. You can review the figures before you sign.',
  trade_totals: 'Totals in US dollars',
  trade_status: 'status after signing',
  trade_type: 'Enter the figures manually',
  trade_typed:
      'Figures entered manually are marked “reported”, not “proven”. To withhold a value in US dollars, leave it ' +
      'empty.',
  trade_own_node:
      'This report can be filled in automatically only on your own government’s server. Open this page there, or ' +
      'enter the figures manually.',
  trade_nothing: 'No figures for this quarter remain to be reported or proven.',
  trade_overrule: 'Publish withheld totals',
  trade_disclose_warning:
      'These totals cover only a few certificates or trading partners, so other members may be able to work out ' +
      'the price of a single certificate. Publishing them cannot be undone.',
  trade_disclose_agree: 'I accept that prices may become known.',
  trade_disclose: 'Include the totals',
  review_confidential: 'Findings are confidential until publication',
  review_confidential_text:
      'The ledger holds only a digital fingerprint of the findings. If the team leader sent you the findings ' +
      'file, open it here to read and verify the findings. The file stays on your computer.',
  review_stays_here:
      'Until the report is published, the text that you enter stays in this browser. The ledger records only a ' +
      'digital fingerprint of the text.',
  review_file_saved:
      'The ledger records only a digital fingerprint of the text. When you sign, the text is downloaded as the ' +
      'file {name}. Keep this file: the findings cannot be published without it. Send a copy privately to the ' +
      'review team.',
  review_file_open: 'Open the findings file',
  review_file_wanted:
      'Open the findings file that the team leader saved. When you continue, the findings are sent to the ' +
      'server. After you sign, all members can read them.',
  review_file_bad: 'This is not a findings file. Ask the team leader for the file whose name ends in .findings.json.',
  review_file_same: 'These findings match the digital fingerprint on the ledger.',
  review_file_differs:
      'These findings do not match the digital fingerprint on the ledger. Ask the team leader for the latest ' +
      'file.',
  review_text_or_digest:
      'While the report is unpublished, enter either the text or a document’s digital fingerprint, but not both.',
  review_too_long:
      '“{field}” is too long. Shorten it to {most} bytes or fewer (an unaccented English letter is one byte).',
  review_too_many: 'A report can have at most {most} findings. Combine some of them.',
};
