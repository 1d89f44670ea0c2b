// The English texts of statistics and trade charts.
export const statisticsTexts = {
  all_participants: 'All participants',
  all_years: 'All years',
  figures_text: 'Exports are counted when the goods leave. Imports are counted when receipt of the goods is confirmed.',
  figures_export: 'Exported: {carats} carats',
  figures_import: 'Imported: {carats} carats',
  figures_export_unknown: 'No export figures reported',
  figures_import_unknown: 'No import figures reported',
  partial_totals:
      'Some participants do not use this ledger, so their totals are incomplete. These totals include only trade ' +
      'with participants that use the ledger.',
  partial_rows:
      'Rows marked “partial” are incomplete, because the participant was not using this ledger. These rows include ' +
      'only trade with participants that use the ledger.',
  figures_others: 'All others ({count})',
  figures_table: 'View as table',
  figures_map: 'Trade routes',
  figures_map_text: 'Arrows show the direction of trade. Wider lines mean more carats.',
  figures_map_part: 'The map shows the {count} largest routes. The table lists them all.',
  figures_other_tables: 'More statistics',
  figures_no_trade: 'No shipments match this selection.',
  figures_published_lead: 'These figures are reported by the participants and published six months after submission.',
  figures_route: 'Route',
  figures_routes_part: 'Only the {count} largest routes are listed here.',
  list_published: 'Published statistics',
  tab_ledger_trade: 'Trade recorded in the ledger',
  figures_records: 'Reports, certificates and trade routes',
  figures_own_trade: 'These charts include only the certificates that name your company.',
  published_none:
      'Not reported. No figures have been published for this selection. A report is published six months after it ' +
      'is submitted.',
  published_legend:
      '“Not reported” does not mean zero: the participant has submitted no report, or its report is not yet public. ' +
      'Totals add up only the published reports.',
  published_value: 'Value: {status}',
  published_valued: 'The value is for {carats}',
  published_restated: 'The latest reports state {carats}',
  published_part: 'Covers only part of the year',
  published_reporters: 'Reported by {count} participants',
  published_reporters_one: 'Reported by 1 participant',
  published_figure: 'Published figure',
  published_reports: 'Based on the reports for',
  published_certificates: 'View certificates',
  table_of_vintages: 'All versions of the reports',
  table_of_exports: 'Exports by certificate',
  table_of_imports: 'Imports by certificate',
  no_anomalies: 'No anomalies were found for this selection.',
  year: 'year',
  mined: 'mined',
  exported: 'exported',
  imported: 'imported',
};
