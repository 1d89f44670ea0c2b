// The English texts of tables and search.
export const tableTexts = {
  csv: 'Download CSV',
  find: 'Search',
  find_what: 'Certificate number, seal or trader',
  find_all: 'All',
  find_month: 'month of issue',
  table_all: 'View as table',
  table_totals: 'Totals in US dollars: proven, reported or withheld',
  table_certificates: 'Certificates',
  table_measures: 'Measures',
  table_published: 'Published statistics',
  table_from: '{name} from {value}',
  table_to: '{name} up to {value}',
  table_earlier: 'Previous page',
  table_more: 'Next page',
  table_signature: 'For the authority: ______________________________ Date: ______________',
  table_part: 'Rows {first} to {last} of {all}',
};
