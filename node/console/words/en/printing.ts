// The English texts of printed certificates, receipts and pre-printed forms.
export const printingTexts = {
  print: 'Print',
  paper: 'Print certificate',
  papers_print: 'Print certificates ({count})',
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
      'No QR code can be printed, because this server has no public web address. Verify the certificate number ' +
      'on another participant’s website.',
  paper_confidential: 'confidential',
  paper_code_reveals:
      'The QR code reveals the value to anyone who scans it. If you cover the printed value, cover the QR code too.',
  paper_code_no_value: 'The QR code does not include this value, so a scan cannot confirm it.',
  paper_code_number_only:
      'The QR code contains only the certificate number, so the certificate cannot be verified offline.',
  paper_value_missing:
      'This printout omits the value, because this server cannot decrypt it for you. To print the value, sign in ' +
      'on the exporting or importing participant’s server with one of that participant’s keys.',
  paper_received: 'Received',
  paper_confirmed_by: 'Confirmed by',
  receipt_title: 'Receipt of rough diamonds',
  receipt_declared: 'Declared on the certificate',
  receipt_day: 'Date of receipt',
  receipt_text: 'The importing authority has recorded the receipt of the goods on certificate {number}.',
  receipt_recorded:
      'The exporting country issued the certificate outside this ledger. The importing authority recorded the ' +
      'certificate here as {id}.',
  paper_recorded:
      'This certificate cannot be printed, because the exporter issued it outside this ledger. Use the original. ' +
      'You can print the import receipt after the import is confirmed.',
  paper_recorded_receipt:
      'This receipt cannot be printed, because the importer issued it outside this ledger. Use the original.',
  paper_stamp: 'Stamp',
  paper_weight: 'Weight in carats',
  paper_value: 'Value',
  paper_print: 'Print or save as PDF',
  paper_certificate_page: 'Printed certificate',
  paper_receipt_page: 'Import receipt',
  paper_not_found: 'No certificate with this number is available to you. Check the number.',
  paper_no_receipt: 'There is no receipt to print, because the import is not confirmed.',
  paper_name_unverifiable:
      'With this receipt, a bank can verify the import but not the importer’s name. To make the name verifiable, ' +
      'the importing authority must have enrolled the company. The company or that authority must then print the ' +
      'receipt from that authority’s website.',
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
  form_unset: 'No layout for this participant’s pre-printed form is saved in this browser, so the standard layout is ' +
      'shown. Set up a layout below, or open a colleague’s layout file.',
  form_text:
      'Position each field to match your form: drag it, use the arrows on your keyboard, or enter millimetres. ' +
      'This browser saves the layout for your participant. Download it to share it with colleagues.',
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
      'The file was saved by a newer version of this software and contains an unknown field: {field}. Ask for ' +
      'this server to be updated, or set up the layout again here.',
  form_number: '{what}: {value} is not allowed. Enter a number from {min} to {max}.',
  form_width: 'Page width (mm)',
  form_height: 'Page height (mm)',
  form_points: 'Font size (points)',
  form_right: 'Shift printing to the right (mm)',
  form_down: 'Shift printing down (mm)',
  form_field: 'field',
  form_left: 'from the left',
  form_top: 'from the top',
  form_box: 'width',
  form_exporter_company: 'exporter’s name and address',
  form_importer_company: 'consignee’s name and address',
  form_sample_company: 'Sample Gems NV',
  form_sample_address: '1 Example Street, 1000 Sample City',
  form_exporters_only: 'Only an office that issues certificates can set up a pre-printed form.',
  form_no_companies: 'Your layout does not print company names. To add them, set up the pre-printed form again.',
  form_cannot_fit:
      'The form cannot be printed. These fields do not fit their boxes, even at font size {points}: {fields}. ' +
      'Give them more space in the layout, or print the standard certificate.',
  form_code: 'QR code',
  form_officer: 'officer’s name',
  draft_mark: 'DRAFT',
};
