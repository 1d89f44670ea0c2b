// The English texts of anomalies.
export const anomalyTexts = {
  odd_title: 'Anomalies',
  odd_all: 'View all as a table',
  odd_text: 'An anomaly is a reason to ask questions. It is not proof of wrongdoing.',
  odd_more: 'See the table for more anomalies ({count}).',
  odd_partly: 'There is too much data to check on this page, so these checks are incomplete: {names}.',
  odd_urgent: 'urgent',
  odd_ask: 'investigate',
  odd_watch: 'monitor',
  odd_A01: '{first} carats were shipped, but {second} carats were received.',
  odd_A02: 'The value was declared as {first} US dollars per carat, but was {second} US dollars per carat on receipt.',
  odd_A02_hidden: 'The value per carat changed by {value}% in transit.',
  odd_A03: 'The statistical report states {first}, but the ledger shows {second} ({what}).',
  odd_A04: 'More carats were taken from this stock than it contained. The balance is {value} carats.',
  odd_A05: 'The participant exported {first} carats as its own production, but reported mining {second} carats.',
  odd_A07: 'The price is {value} US dollars per carat. This exporter’s usual price is {second}.',
  odd_A07_hidden: 'The price per carat is far from this exporter’s usual price.',
  odd_A08: '{first} carats were traded on this route in the month. The usual monthly amount is {second} carats.',
  odd_A09: 'Shipments not confirmed as received in time: {value}.',
  odd_A10: 'Skipped certificate numbers: {value} ({first} – {second}).',
  odd_A13: 'Days in transit: {value}.',
  odd_A14: '{first} of {second} certificates state a round number as the weight. That is more than would be expected ' +
      'by chance.',
  odd_A15: 'The declared values look statistically unusual: some first digits occur more often than expected. ' +
      'Certificates checked: {first}.',
  odd_A16: 'The office took {first} days to confirm receipt after arrival. It usually takes {second}.',
  odd_A17: '{first} of {second} shipments weighed less than declared. In total, {third} carats are missing.',
  odd_A18: '{value} carats were shipped that include diamonds from a country of origin not recently seen on this ' +
      'route ({first}).',
  odd_A19: 'A few traders account for most of this trade ({second} certificates). The number of different ' +
      'seller–buyer pairs is only {first}.',
  odd_A20: '{value} carats came back to the exporting country within 90 days (certificates {first} → {second}).',
  odd_A21: 'This participant has no mines, but exported {value} carats as its own production.',
  odd_A23: '{first} of {second} carats were exported unsorted.',
  odd_A24: 'The number of incidents in this month was {first}. The usual number is {second}.',
  odd_missing_reports: 'Number of trade reports that had not been submitted: {value}.',
  odd_report_days_late: 'The trade report was late. Days overdue: {value}.',
  odd_A27: '{first} of {second} certificates were voided.',
  odd_A28: 'The goods were imported at {first} US dollars per carat and re-exported at {second}.',
  odd_A28_hidden: 'The value per carat changed by {value}% between import and re-export.',
  odd_A29: 'A request for assistance has had no offer for {value} days.',
  odd_A30: '{value} donors have offered assistance for the same request.',
  odd_A31: 'Every offer for this request for assistance has expired ({value} in total).',
  odd_A32: 'The importing trader reports broken seals.',
  odd_A34:
      'The exporting country contests this certificate, which the importing country recorded from paper. {first} ' +
      'of its {second} carats have already been re-exported.',
  odd_A35: '{value} certificates were presented with the same number ({first}, {second}).',
  odd_importer_vs_declared_pct: 'The importer reported {first} carats. The certificate states {second} carats.',
  odd_importer_vs_confirmed_pct: 'The importer reported {first} carats. The office confirmed {second} carats.',
  odd_confidential:
      'Only prices that you are allowed to see were checked. Other governments’ confidential prices were not ' +
      'checked.',
  odd_left_out: 'Confidential values that are not included: {count}.',
};
