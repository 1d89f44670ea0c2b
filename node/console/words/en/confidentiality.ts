// The English texts of confidential values, totals and review findings.
export const confidentialityTexts = {
  foreign_node_title: 'This server can see the prices that you enter',
  foreign_node_text:
      'You are using another government’s server ({who}). It will be able to read any prices that you enter. No ' +
      'price has been sent to it yet.',
  foreign_node_advice:
      'To keep prices confidential, use your own government’s website. If that website is unavailable, you can work ' +
      'from your own computer instead. Ask your IT support to help you run this command:',
  foreign_node_accept: 'Use this server and let it see the prices',
  encryption_differs:
      'Nothing was signed, because the value that the server encrypted is not the value you entered. Tell the ' +
      'server’s operator. Until the problem is fixed, use the local console, a version of this website that runs on ' +
      'your own computer.',
  encryption_other_keys:
      'Nothing was signed, because the value was encrypted with the wrong keys. Try again in a minute. If this ' +
      'happens again, tell the server’s operator.',
  encryption_missing:
      'Nothing was signed, because this entry contains a price that is not encrypted. Fill in the form again.',
  price_dropped:
      'The US dollar values for individual shipments or trading partners will be left out when you sign, because ' +
      'this entry cannot keep them confidential.',
  viewing_key_help:
      'Your server uses the price decryption key to read confidential prices. The key should be replaced once a ' +
      'year, but you cannot do that on this page. To replace it, ask your server’s operator to run this command:',
  confidential_short: 'Confidential',
  confidential_cells:
      'Confidential: only the exporting and importing governments and their traders can read a certificate’s ' +
      'value. Totals that include such a value are also confidential.',
  confidential_sum: 'no total in US dollars, because some values are confidential',
  value_invalid_short: 'unreadable (encryption error)',
  value_invalid: 'The value cannot be read because of an encryption error',
  value_invalid_received:
      'The value on the receipt cannot be read because of an encryption error. The importing authority should ' +
      'withdraw its confirmation and then confirm receipt again.',
  value_elsewhere: 'To see this value, sign in on your own government’s website.',
  value_key_missing:
      'This confidential value cannot be shown, because the key needed to read it is missing. Ask the server’s ' +
      'operator to restore the price decryption key.',
  observer_no_proof:
      'Observers cannot verify certificates on this page, because verification would reveal confidential prices. To ' +
      'check this certificate, look it up on another participant’s website and compare the details.',
  observer_no_log:
      'Reload this page to see changes. Automatic updates contain confidential prices, so observers do not receive ' +
      'them.',
  total_partial: 'partial',
  total_in_span: 'included in a total for several quarters',
  total_not_reported: 'not reported',
  total_partial_text:
      'Partial: this total has been checked, but it is incomplete. It leaves out confidential values that the ' +
      'reporting participant has no key to read.',
  total_adjusted: 'with adjustments',
  total_adjusted_text:
      'With adjustments: late entries and corrections count in the period in which they were made, and a total can ' +
      'include earlier quarters. These dollars can therefore differ from the value of the period’s own goods.',
  total_see_last_quarter: 'see the total’s last quarter',
  total_exact: 'exact sum',
  total_unchecked: '{count} values unchecked',
  total_unchecked_one: '1 value unchecked',
  total_unchecked_text:
      'Unchecked: no second government could read these values, for example because the trading partner is not ' +
      'connected. The sum is exact, but one wrong value can cancel any amount.',
  total_records_note: 'These totals can include values that no second government could check. To see how many, open:',
  total_record_note: 'This total can include values that no second government could check. To see how many, open:',
  total_late_note:
      'Goods that were entered after their own quarter had closed, such as imports that were recorded as history, ' +
      'count in the quarter in which they were entered. So do late corrections, which can make a total negative.',
  total_no_sum: 'no sum',
  total_no_sum_text:
      'No sum: some of the rows have no such figure, for example because it is withheld or has adjustments.',
  total_proven: 'proven',
  total_reported: 'reported',
  total_held_back: 'withheld',
  total_proven_text:
      'Proven: this figure has been checked automatically and equals the sum of the values recorded for the ' +
      'certificates.',
  total_reported_text:
      'Reported: the participant supplied this figure. It has not been checked against the certificates.',
  total_held_back_text:
      'Withheld: the figure is left out here, for example because it could reveal the price of a single certificate.',
  trade_drafted: 'The figures are filled in from the ledger. Totals in US dollars are marked “proven” if they can be ' +
      'checked automatically against the certificates. You can review the figures before you sign.',
  trade_totals: 'Totals in US dollars',
  trade_status: 'status after signing',
  trade_type: 'Enter the figures manually',
  trade_typed:
      'Figures that you type are marked “reported”, because they are not calculated from the certificates. To ' +
      'keep a value in US dollars private, leave its field empty.',
  trade_own_node:
      'To have this report filled in automatically, sign in on your own government’s website. Here, you can only ' +
      'enter the figures manually.',
  trade_nothing: 'There is nothing more to report for this quarter.',
  trade_overrule: 'Publish withheld totals',
  trade_disclose_warning:
      'From these totals, alone or together with other published totals, other members may be able to work out ' +
      'the price of a single certificate. Publishing them cannot be undone.',
  trade_disclose_agree: 'I accept that prices may become known.',
  trade_disclose: 'Include withheld totals',
  review_confidential: 'Findings are confidential until publication',
  review_confidential_text:
      'The findings are not stored on the ledger yet. If the team leader sent you the findings file, open it ' +
      'here to read it and check that it is genuine. The file stays on your computer.',
  review_stays_here:
      'Your text stays in this browser until the report is published. The ledger records only the text’s digital ' +
      'fingerprint, a code that is used to detect later changes.',
  review_file_saved:
      'When you sign, your text is downloaded as the file {name}. Keep this file: the ledger does not store the ' +
      'text, and you need the file to publish the findings. Send a copy privately to the review team.',
  review_file_open: 'Open the findings file',
  review_file_wanted:
      'Open the findings file that the team leader saved. When you continue, the findings are sent to the ' +
      'server. After you sign, all members can read them.',
  review_file_bad: 'This is not a findings file. Ask the team leader for the file whose name ends in .findings.json.',
  review_file_same: 'This file matches the findings that were signed.',
  review_file_differs:
      'This file does not match the findings that were signed. Ask the team leader for the latest file.',
  review_text_or_digest:
      'Type your comment or enter the document’s digital fingerprint, and leave the other field empty. You cannot ' +
      'submit both until the report is published.',
  review_too_long:
      '“{field}” is too long. The limit is {most} characters, or fewer if you use accents or non-Latin letters.',
  review_too_many: 'A report can have at most {most} findings. Combine some of them.',
};
