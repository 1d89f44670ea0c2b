// The English texts of the header and the shared components.
export const frameTexts = {
  nav_queue: 'Work queue',
  nav_stock: 'Stock',
  nav_traders: 'Traders',
  nav_reports: 'Reports',
  nav_indicators: 'Indicators',
  nav_my: 'My shipments',
  nav_scheme: 'Decisions',
  nav_my_stock: 'My stock',
  nav_company: 'Company details',
  notice: 'Result',
  optional_label: '{label} (optional)',
  errors_title: 'Fix {count} errors to continue',
  errors_title_one: 'Fix 1 error to continue',
  errors_other: 'There is a problem',
  actions: 'Actions',
  route: '{exporter} → {importer}',
  more_actions: 'More actions',
  destructive_actions: 'Use with care',
  try_again: 'Try again',
  load_failed: 'This could not be loaded.',
  retry_would_discard: 'Loading it now would discard your input. Finish your work on this page first.',
  page_incomplete: 'Some information on this page could not be loaded.',
  records_restored: 'The office’s records were restored on {to} from a backup of {from}. If anything was ' +
      'entered between these times, it is missing.',
  records_lost: 'The office has lost records. Anything that was entered before {time} may be missing.',
  records_gap_advice: 'Check applications, company details and messages from that period. Applications that ' +
      'were rejected or withdrawn then, and links that were cancelled, may be open again. ' +
      'Certificates on the ledger are not affected.',
  not_reported: 'Not reported',
};
