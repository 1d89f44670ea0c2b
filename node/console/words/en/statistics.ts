// The English texts of statistics and trade charts.
export const statisticsTexts = {
  all_participants: 'All participants',
  all_years: 'All years',
  figures_text: 'An export counts when the goods leave, an import when their receipt is confirmed.',
  figures_export: 'Exported: {carats} carats',
  figures_import: 'Imported: {carats} carats',
  figures_export_unknown: 'Exported: not reported',
  figures_import_unknown: 'Imported: not reported',
  partial_totals:
      'Totals of a participant that is not connected are partial. They include only its trade with connected ' +
      'participants.',
  partial_rows:
      'Rows marked “partial” include only trade with connected participants, because the participant itself was ' +
      'not connected.',
  figures_others: 'All others ({count})',
  figures_table: 'View as table',
  figures_map: 'Trade routes',
  figures_map_text: 'Arrows show the direction of trade. Wider lines mean more carats.',
  figures_map_part: 'The map shows the {count} largest routes. The table lists them all.',
  figures_other_tables: 'More statistics',
  figures_no_trade: 'No shipments match this selection.',
  figures_published_lead:
      'The figures that participants have reported. They are published six months after submission.',
  figures_route: 'Route',
  list_published: 'Published statistics',
  list_published_empty: 'No statistics have been published yet.',
  no_anomalies: 'No anomalies were found for this selection.',
  year: 'year',
  mined: 'mined',
  exported: 'exported',
  imported: 'imported',
};
