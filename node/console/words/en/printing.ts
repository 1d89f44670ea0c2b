// The English texts of printed certificates, receipts and pre-printed forms.
export const printingTexts = {
  print: 'Print',
  paper: 'Print certificate',
  papers_print: 'Print certificates ({count})',
  papers_print_receipts: 'Print import receipts ({count})',
  paper_exporter: 'Exporter',
  paper_importer: 'Importer',
  paper_title: 'Kimberley Process Certificate',
  paper_origin: 'Country of origin',
  paper_mixed: 'mixed',
  paper_issued: 'Date of issue',
  paper_expiry: 'Date of expiry',
  paper_authority: 'Issuing authority',
  paper_total: 'Total',
  paper_text:
      'The rough diamonds in this shipment have been handled in accordance with the provisions of the Kimberley ' +
      'Process Certification Scheme for rough diamonds.',
  paper_check:
      'Scan the QR code or open {address} to verify this certificate and see its current status. Printed {time}.',
  paper_printed: 'Printed {time}.',
  paper_no_address:
      'The QR code cannot be printed, because no public web address has been set for this website. To verify the ' +
      'certificate, enter its number on another participant’s website.',
  paper_confidential: 'confidential',
  paper_code_reveals:
      'The QR code reveals the value to anyone who scans it. If you cover the printed value, cover the QR code too.',
  paper_code_no_value:
      'Scanning the QR code will not confirm the value of the goods, because the code does not include it.',
  paper_code_number_only:
      'An internet connection is needed to verify this certificate, because its QR code contains only the ' +
      'certificate number.',
  paper_value_missing:
      'The value is confidential and is not printed. Only the exporting or importing participant can print it. To ' +
      'print the value, sign in on that participant’s website with a key registered with that participant.',
  paper_received: 'Received',
  paper_confirmed_by: 'Confirmed by',
  receipt_title: 'Receipt of rough diamonds',
  receipt_declared: 'Declared on the certificate',
  receipt_day: 'Date of receipt',
  receipt_text: 'The importing authority has recorded the receipt of the goods on certificate {number}.',
  receipt_recorded:
      'The exporting country did not use this ledger to issue the certificate. The importing authority recorded the ' +
      'paper certificate on the ledger with the ID {id}.',
  paper_recorded: 'This certificate cannot be printed, because it was not issued through this ledger. Use the paper ' +
      'original. You can print the import receipt once the import is confirmed.',
  paper_recorded_receipt:
      'This receipt cannot be printed, because it was not issued through this ledger. Use the paper original.',
  paper_stamp: 'Stamp',
  paper_weight: 'Weight in carats',
  paper_value: 'Value',
  paper_print: 'Print or save as PDF',
  paper_certificate_page: 'Printed certificate',
  paper_receipt_page: 'Import receipt',
  paper_not_found: 'No certificate with this number is available to you. Check the number.',
  paper_no_receipt: 'There is no receipt to print, because the import is not confirmed.',
  paper_name_unverifiable:
      'A bank can use this receipt to verify the import, but not the importing company’s name. To let the bank ' +
      'verify the name too, the company must first be registered with the importing authority. The company or the ' +
      'authority must then print the receipt from the authority’s website.',
  receipt_check: 'Scan the QR code or open {address} to verify this receipt. Printed {time}.',
  paper_no_exporter: 'The exporting company’s name is missing.',
  paper_no_importer: 'The consignee’s name is missing.',
  paper_edit_exporter: 'Edit the exporter’s name and address',
  paper_edit_importer: 'Edit the consignee’s name and address',
  paper_party_name: 'Company name',
  paper_party_address: 'Address',
  paper_party_name_missing: 'Enter the company’s name',
  paper_party_save: 'Save',
  paper_party_private: 'These details stay on your own server. They are not recorded on the ledger.',
  paper_party_saved: 'The company’s name and address are saved.',
  officer: 'Your name (printed below the signature line)',
  form_title: 'Set up a pre-printed form',
  form_paper: 'Print on a pre-printed form',
  form_unset:
      'The pre-printed form has not been set up in this browser, so the standard certificate is shown. Set up the ' +
      'form below, or open a layout file from a colleague.',
  form_text: 'Move each field to its place on your form: drag it, use the arrows on your keyboard, or enter its ' +
      'position in millimetres. The layout is saved in this browser. To share it with colleagues, download it.',
  form_scan: 'Use a scan of the form as background',
  form_scan_text: 'The scan stays in this browser and is not uploaded.',
  form_scan_wrong: '{name} is not an image that this browser can show. Save the scan as PNG or JPEG.',
  form_trial: 'Print a test page',
  form_trial_text: 'Lay the test page on your form and hold both up to the light to check the alignment.',
  form_print_text: 'In the print dialog, choose 100% scale and no margins.',
  form_save: 'Download layout',
  form_open: 'Open a layout file',
  form_file_other: 'This is not a layout file. Choose a file downloaded from this page, whose name ends in .form.json.',
  form_file_field:
      'This layout file needs a newer version of the software (unknown field: {field}). Ask the server’s ' +
      'operator for an update, or set up the layout again here.',
  form_number: '{what}: {value} is not allowed. Enter a number from {min} to {max}.',
  form_width: 'Page width (mm)',
  form_height: 'Page height (mm)',
  form_points: 'Font size (points)',
  form_right: 'Shift printing to the right (mm)',
  form_down: 'Shift printing down (mm)',
  form_field: 'field',
  form_left: 'distance from left',
  form_top: 'distance from top',
  form_box: 'width',
  form_exporter_company: 'exporter’s name and address',
  form_importer_company: 'consignee’s name and address',
  form_sample_company: 'Sample Gems NV',
  form_sample_address: '1 Example Street, 1000 Sample City',
  form_exporters_only: 'Only an office that issues certificates can set up a pre-printed form.',
  form_no_companies: 'Your layout does not print company names. To add them, set up the pre-printed form again.',
  form_cannot_fit:
      'The form cannot be printed. The text in these fields is too long, even at font size {points}: {fields}. Make ' +
      'these fields wider in the layout, or print the standard certificate.',
  form_code: 'QR code',
  form_officer: 'officer’s name',
  draft_mark: 'DRAFT',
  paper_later_changes: 'Changed by the importing authority, and not in the QR code:',
  paper_just_amended: 'This certificate has just been amended. Reload the page to print the new revision.',
  form_revision: 'Revision and changes (only after a correction)',
  form_no_revision:
      'This certificate must show its revision. Print it on plain paper, or add that field to your preprinted form.',
};
