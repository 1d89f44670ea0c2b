// The texts of a certificate's check. The public page bundles them, and loads their translations at the first check.
export const checkTexts = {
  check_report: 'Officers: report this certificate',
  seal_title: 'What the printed certificate must show',
  seal_text:
      'The issuing authority ({who}) signed the details below. If the printed certificate shows different details, ' +
      'hold the goods and report the certificate as altered.',
  code_incomplete: 'NOT FULLY CHECKED',
  code_unreadable: 'The QR code is incomplete. Scan it again.',
  code_signed_text: 'This offline check used the list of authorities’ keys that your browser saved on {time}.',
  code_left_in_time: 'Goods shipped before expiry may still arrive. Verify the certificate again when you are online.',
  code_network:
      'This QR code comes from a different certificate system. No authority in this system ({network}) signed it.',
  code_other: 'The QR code belongs to another certificate, {number}.',
  code_not_taken: 'The certificate in this QR code was never recorded on the ledger.',
  code_corrected: 'The exporting country corrected the certificate on {day}. Earlier printouts show the old details.',
  code_value_absent: 'The printed value cannot be checked: this QR code does not include it.',
  code_value_wrong:
      'The value in this QR code does not match the value that the authority signed. Do not trust the printed ' +
      'value. Report this certificate.',
  code_value_before: 'Before the correction, the value was US$ {usd}.',
  weight_label: 'Weight on the printed certificate, in carats',
  weight_compare: 'Compare',
  weight_same: 'The weight matches the official record.',
  weight_corrected: 'That was the weight before the correction.',
  weight_altered: 'The weight does not match the official record.',
  code_key_unknown:
      'This QR code may be forged. Its digital signature does not match any authority in the list saved for offline ' +
      'checks on {time}. The list may also be out of date. Verify the certificate online before you release the ' +
      'goods.',
  code_key_ended:
      'This QR code may be forged. Its signing key has not been valid since {day}. The key belonged to this ' +
      'authority: {who}. Verify the certificate online before you release the goods.',
  code_number_alone: 'A number alone cannot be verified offline. Scan the certificate’s QR code.',
  records_several: 'These certificates have the same printed number:',
  receipt_holder: 'The advice above is for border officers only. Do you have an import receipt?',
  receipt_signed: 'What the importing authority signed',
  copy_revision: 'Revision {revision}',
  copy_label: 'Revision on the printed certificate (1 if it shows none)',
  copy_latest: 'The current revision is {revision}.',
  copy_current: 'This copy is the current revision ({revision}).',
  copy_earlier: 'This copy is out of date. The current revision is {revision}.',
  copy_unknown: 'The certificate has no such revision.',
  copy_changes: 'Changed since revision {revision}:',
  copy_later_changes: 'The importing authority changed this later, so a genuine copy may show either:',
  code_offline_first: 'This QR code is for revision 1. A later revision may exist.',
  code_offline_amended:
      'This QR code is for revision {revision}. It may not have taken effect, and a later revision may exist.',
};
