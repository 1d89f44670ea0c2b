// The English texts of documents: attaching files, a document's page and the library.
export const documentTexts = {
  // Choosing a file.
  file_choose: 'Choose a file',
  file_missing: 'Choose a file.',
  file_reading: 'Reading the file…',
  file_still_reading: 'Your browser is still reading the file. Try again in a moment.',
  file_unreadable: 'Your browser cannot read this file. Choose a single file, not a folder.',
  file_empty: 'This file is empty. Check that you chose the right file.',
  file_is_key:
      'This file contains a secret key, so it cannot be a document. Nothing was sent. Never give this file to ' +
      'anyone.',
  file_too_large: 'This file is too large to upload. The limit is {size}. Compress the file, or split it into parts.',
  file_too_large_to_hash:
      'This page cannot read a file larger than {size}. Calculate its digital fingerprint with the command ' +
      '“sha256sum FILE”.',
  file_differs:
      'This is not the recorded file: its digital fingerprint is different. Choose the original. Saving a file ' +
      'again can change its fingerprint.',

  // Attaching a file to an event.
  attach_hint: 'Choose the file, and your browser calculates this code. Choosing a file does not upload it.',
  attach_or_type: 'Or type the code',
  attach_private: 'Keep the file private, and record only its fingerprint',
  attach_unchanged: 'Do not change who can read it',
  attach_stays_here: 'The file stays on your computer. Only its digital fingerprint will be recorded.',
  attach_scan_caution:
      'A scan may show prices and company names that are confidential. If you upload it, its readers will see them.',
  attach_conflict:
      'You chose the same file twice, with different readers: {name}. Choose the same readers in both places.',
  attach_card: 'File to upload when you sign',
  attach_uploading: 'Uploading: {done} of {total}',
  audience_question: 'Who may read this file?',
  audience_missing: 'Choose who may read the file.',
  audience_now: 'This file is already stored. Its readers now: {audience}.',
  audience_participants: 'The participants’ governments',
  audience_members: 'The participants’ governments and the observers',
  audience_public: 'Anyone (public)',
  audience_participants_warning: 'The governments of all participants will be able to read this file.',
  audience_members_warning:
      'The governments of all participants, and all observers from industry and civil society, will be able to read' +
      ' this file.',
  audience_public_warning: 'Anyone in the world will be able to read this file, without signing in.',
  readers_warning: 'These will also be able to read it: {names}.',
  copies_cannot_be_recalled:
      'You can withdraw the document later, but you cannot recall the copies that readers have saved.',
  copies_keep_file: 'The file is on one server only. Keep your own copy until other servers have it.',
  copies_stored: 'The file is stored on at least {count} servers.',

  // Publishing the report of a review.
  publish_question: 'Do you also want to make the report’s file public?',
  publish_yes: 'Yes, anyone may read the report and see who signed it',
  publish_no: 'No, do not change who can read the file',
  publish_missing: 'Choose whether to make the report’s file public.',
  publish_file: 'Choose the file that the team signed.',
  publish_copy:
      'The stored report will be copied and published in your name. You can choose your own copy of the file ' +
      'instead.',
  report_of_review: 'Report of the review {id}',
  report_open: 'Open the report',
  report_signatures: 'Signatures of the review team',
  report_signed: 'This is the report that the review team signed.',
  report_signers_count: 'Team members that signed it without dissent: {count} of {all}.',
  report_signers: 'Signed without dissent by',
  report_reviewed: 'Country under review',
  report_before_ledger:
      'This file is the recorded report of the review. The review took place before this ledger was in use, so the ' +
      'ledger has no signatures of its team.',
  report_file_matches: 'Your browser has checked the file: it is exactly the report that the review team signed.',

  // A document's page, links and forms.
  kind_document: 'Document',
  do_document_add: 'Add a document',
  do_document_withdraw: 'Withdraw the document',
  document_untitled: '{who}: document of {day}',
  document_lead: 'Your browser checks the file’s digital fingerprint before it saves the file.',
  document_open: 'Open the document',
  document_none: 'No file is available to you.',
  document_readers_only: 'Only this document’s readers can download the file. Sign in with a key of one of them.',
  document_not_found: 'This document does not exist, or you are not among its readers.',
  document_file_only:
      'A delegate’s key can download this file, but cannot read its details or change it here. To do that, sign in ' +
      'with an office key.',
  document_file: 'File',
  document_added: 'Added on',
  document_added_by: 'Added by',
  document_added_by_party: 'Added by: {who}',
  document_copies: 'Servers known to have a copy',
  document_public: 'Public',
  document_restricted: 'Not public',
  document_withdrawn: 'Withdrawn',
  document_withdrawn_on: 'This document was withdrawn on {day}.',
  document_restricted_on: 'This document was public until its readers were restricted on {day}.',
  document_withdraw_public:
      'If the document is public, it stays listed in the library, and anyone can read your reason.',
  document_withdrawn_text:
      'The servers no longer give the file to its readers, and delete it 30 days after the withdrawal.',
  document_withdraw_notice:
      'The servers will stop giving out the file, and will delete it after 30 days. Its digital fingerprint stays ' +
      'on the ledger. You cannot recall the copies that readers have saved.',
  document_refused:
      'The operator of this server has chosen not to keep this file. Open this page on another participant’s ' +
      'server.',
  document_on_its_way:
      'This server does not have the file yet, and is fetching it from another server. Reload this page in a few ' +
      'minutes.',
  document_missing:
      'This server does not have the file at the moment. Try again later, or use another server. If no server has ' +
      'it, the government or observer that added it must upload it again.',
  document_download: 'Download the file',
  document_downloading: 'Downloading: {done} of {total}',
  document_matches: 'Your browser has checked the file: it is exactly the one on the ledger.',
  document_saved_as: 'Name of the saved file:',
  document_altered:
      'The file that arrived is not the one on the ledger, so it was not saved. It was damaged or changed on the ' +
      'way. Try again, or use another server.',
  document_wrong_format:
      'The file does not have the format that was declared for it. It was saved with the ending “.bin”, so that no ' +
      'program opens it by itself. Treat it with care.',
  document_show_image: 'Show the image',
  document_image: 'The image in this document',
  document_not_an_image: 'This file was declared as an image, but it is not a valid one, so it is not shown.',
  document_add_lead: 'Every participant’s server keeps a copy of the file. The file’s name is not recorded.',
  document_add_expected: 'Choose the original file. Your browser checks that it has the right digital fingerprint.',
  document_add_file: 'Add the file',
  document_add_again: 'Add the document again',
  document_change: 'Change who can read it',
  document_upload_again: 'Upload the file again',
  document_uploaded: 'The file is uploaded.',
  format_pdf: 'PDF',
  format_jpeg: 'JPEG image',
  format_png: 'PNG image',
  format_text: 'Text',
  format_other: 'Other format',

  // The role of a file in a record, by the first word of its field or by the verb of its event.
  file_role_agenda: 'Agenda',
  file_role_answer: 'Answer',
  file_role_comment: 'Comment',
  file_role_communique: 'Communiqué',
  file_role_dissent: 'Dissenting opinion',
  file_role_evidence: 'Evidence',
  file_role_laws: 'Laws and procedures',
  file_role_photos: 'Photographs',
  file_role_scan: 'Scan',
  file_role_sections: 'Section',
  file_role_specimen: 'Specimen',
  scan_of_certificate: 'Scan of the printed certificate',
  scan_of_confirmation: 'Scan of the import confirmation',
  citations_title: 'Records that cite this file',
  citations_none: 'No record that you may read cites this file.',
  citation_record: 'Record',

  // The library, and the check of a file.
  library_lead:
      'Review reports, annual reports, minutes and other documents that participants and observers have published.',
  library_published: 'Published',
  library_own: 'Your documents',
  library_readable: 'All that you may read',
  library_all: 'All',
  library_empty: 'No document has been published yet.',
  library_none: 'There are no documents in this list.',
  library_more: 'Further documents: {count}. Choose a participant or a year to see them.',
  library_unsupported:
      'This network does not store documents yet. Its participants must first adopt a newer version of the rules.',
  check_file: 'Check a file',
  check_file_text:
      'Choose a file, or drop it on any page, to see which record cites it and who signed that record. The file is ' +
      'not uploaded.',
  check_file_cited: 'The ledger cites exactly this file.',
  check_file_only_stored: 'This file is stored as a document, but no record that you may read cites it.',
  check_file_unknown_text:
      'The file may never have been recorded, or its record may be confidential. It may also differ from the ' +
      'original: any change, even saving it again, gives it another digital fingerprint.',
  check_file_documents: 'Stored copies',
  check_file_private: 'The file was not uploaded. Your browser sent only its digital fingerprint to the server.',

  // Tables and settings.
  table_of_documents: 'Documents',
  table_of_citations: 'Records that cite files',
  table_of_library: 'Published documents',
  name_document_megabytes: 'yearly allowance for documents, in megabytes',
};
