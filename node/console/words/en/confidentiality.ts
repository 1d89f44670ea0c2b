// The English texts of confidential values, totals and review findings.
export const confidentialityTexts = {
  foreign_node_title: 'This node can see the prices that you enter',
  foreign_node_text:
      'The node that serves this page belongs to another government ({who}). It encrypts the value for you, so it ' +
      'can read the value. No price has been sent to it yet.',
  foreign_node_advice:
      'To keep prices confidential, open this page on your own government’s node. If that node is offline, run the ' +
      'local console, which encrypts on your computer:',
  foreign_node_accept: 'Use this node and let it see the prices',
  encryption_checked: 'The value is encrypted. This browser has checked that it contains the amounts shown here.',
  encryption_differs:
      'The encrypted value from the node does not contain the amounts that you typed, so nothing was signed. Tell ' +
      'the node’s operator, and use the local console meanwhile.',
  encryption_other_keys:
      'The value was not encrypted to the current viewing keys, so nothing was signed. Try again in a minute. If ' +
      'this happens again, tell the node’s operator.',
  encryption_missing:
      'This event contains a price that is not encrypted, so nothing was signed. Fill in the form again.',
  price_dropped:
      'This event cannot carry a confidential price. It is signed without the US dollars of individual shipments ' +
      'or partners.',
  viewing_key_help:
      'Your node needs the secret part of the new viewing key, so this page cannot create it. Ask your node’s ' +
      'operator to run this command once a year:',
  confidential_short: 'Confidential',
  confidential_cells:
      'Confidential: only the exporting and importing governments and their traders can read a certificate’s ' +
      'value. A sum is confidential if it includes such a value.',
  confidential_sum: 'no total in US dollars, because some values are confidential',
  value_invalid_short: 'cannot be decrypted',
  value_invalid: 'The value cannot be decrypted',
  value_invalid_received:
      'The value in the receipt was encrypted incorrectly. The importer should withdraw the receipt and confirm it ' +
      'again.',
  value_elsewhere: 'Your government can read this value, but only on its own node. Open this page there.',
  value_key_missing: 'This node lacks the viewing key for this value. Ask the node’s operator to restore that key.',
  observer_no_proof:
      'Observers cannot verify a certificate on this network. Its proof contains the price in plaintext, which ' +
      'only the participants may read. This page shows what the node reports, so compare it with another ' +
      'participant’s node.',
  observer_no_log:
      'Observers cannot read the log of this network, because it contains prices in plaintext. This page therefore ' +
      'does not update by itself. Reload it to see changes.',
  total_partial: 'partial',
  total_in_span: 'included in a multi-quarter total',
  total_not_reported: 'not reported',
  total_partial_text: 'Partial: the sum is proven, but it lacks values that were not encrypted for this participant.',
  total_proven: 'proven',
  total_reported: 'reported',
  total_held_back: 'withheld',
  total_proven_text: 'Proven: every node has checked that this is the sum of the signed values.',
  total_reported_text: 'Reported: the participant states this figure, and the nodes have not checked it.',
  total_held_back_text:
      'Withheld: the figure is not published yet, because it could reveal the price of a single certificate.',
  trade_drafted:
      'Your node fills in the figures from the ledger, and proves the totals in US dollars where it can. You see ' +
      'them before you sign.',
  trade_totals: 'Totals in US dollars',
  trade_status: 'status after signing',
  trade_type: 'Enter the figures manually',
  trade_typed:
      'Figures entered manually are marked as reported, not as proven. Leave the US dollars empty to withhold them.',
  trade_own_node:
      'Only your own government’s node can fill in this report. Open this page there, or enter the figures manually.',
  trade_nothing: 'There is nothing more to report or prove for this quarter.',
  trade_overrule: 'Publish withheld totals',
  trade_disclose_warning:
      'These totals cover few certificates or few trading partners. Other members may work out the price of a ' +
      'single certificate from them. This cannot be undone.',
  trade_disclose_agree: 'I accept that prices may become known.',
  trade_disclose: 'Include the totals',
  review_confidential: 'Findings are confidential until publication',
  review_confidential_text:
      'The ledger has only their digital fingerprint (digest). If the team leader sent you the findings file, open ' +
      'it to read and verify it. The file stays on your computer.',
  review_stays_here:
      'Until the report is published, the text that you enter stays in this browser. The ledger records only its ' +
      'digital fingerprint (digest).',
  review_file_saved:
      'The ledger records only the digest of the text. When you sign, the text is downloaded as the file {name}. ' +
      'Keep it, and send it to the review team privately. Findings cannot be published without their file.',
  review_file_open: 'Open the findings file',
  review_file_wanted:
      'Open the findings file that the team leader saved. The node sees the findings when you continue, and all ' +
      'members can read them after you sign.',
  review_file_bad: 'This is not a findings file. Ask the team leader for the file whose name ends in .findings.json.',
  review_file_same: 'These findings match the digest on the ledger.',
  review_file_differs: 'These findings do not match the digest on the ledger. Ask the team leader for the latest file.',
  review_text_or_digest:
      'Before the report is published, give either the text or the digest of a document, but not both.',
  review_too_long: '“{field}” is longer than {most} bytes. Shorten it.',
  review_too_many: 'A report has at most {most} findings. Combine some of them.',
};
