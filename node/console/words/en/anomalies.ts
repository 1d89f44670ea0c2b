// The English texts of anomalies.
export const anomalyTexts = {
  odd_title: 'Anomalies',
  odd_all: 'View all as a table',
  odd_text: 'An anomaly is a reason to ask questions. It is not proof of wrongdoing.',
  odd_more: 'More anomalies are listed in the table ({count} not shown here).',
  odd_partly: 'Some anomalies may be missing because this page could not load all the results. Indicators affected: ' +
      '{names}.',
  odd_urgent: 'urgent',
  odd_ask: 'investigate',
  odd_watch: 'monitor',
  odd_A01: '{first} carats were shipped, but {second} carats were received.',
  odd_A02:
      'The declared value was {first} US dollars per carat, but the value on receipt was {second} US dollars per ' +
      'carat.',
  odd_A02_hidden: 'The value per carat changed by {value}% in transit.',
  odd_A03:
      'A figure in the statistical report ({what}) does not match the ledger. The report states {first}, but the ' +
      'ledger shows {second}.',
  odd_A04: 'More carats were taken from this stock than it contained. The balance is {value} carats.',
  odd_A05: 'The participant exported {first} carats as its own production, but reported mining {second} carats.',
  odd_A07: 'The price is {value} US dollars per carat. The usual price for the exporting country is {second}.',
  odd_A07_hidden: 'The price per carat is far from the usual price for the exporting country.',
  odd_A08: '{first} carats were traded on this route in the month. The usual monthly amount is {second} carats.',
  odd_A09: 'Shipments not confirmed as received in time: {value}.',
  odd_A10: 'Skipped certificate numbers: {value} (from {first} to {second}).',
  odd_A13: 'Days in transit: {value}.',
  odd_A14: '{first} of {second} certificates state a weight that is a multiple of {step}. That is more than ' +
      'would be expected by chance.',
  odd_A15: 'The declared values look statistically unusual: too many of them start with certain digits. Certificates ' +
      'checked: {first}.',
  odd_A16: 'The office took {first} days to confirm receipt after arrival. It usually takes {second}.',
  odd_A17: '{first} of {second} shipments weighed less than declared. In total, {third} carats are missing.',
  odd_A18:
      'A shipment of {value} carats includes diamonds from a country of origin that has not appeared on this route ' +
      'recently. See certificate {first}.',
  odd_A19: 'A few traders account for most of the trade on this route. Number of seller–buyer pairs across {second} ' +
      'certificates: {first}.',
  odd_A20: '{value} carats came back to the exporting country within 90 days. See certificates {first} and {second}.',
  odd_A21: 'This participant has no mines, but exported {value} carats as its own production.',
  odd_A23: '{first} of {second} carats were exported unsorted.',
  odd_A24:
      'The participant reported unusually many incidents during the month: {first}. The usual number per month is ' +
      '{second}.',
  odd_missing_reports: 'Missing trade reports: {value}.',
  odd_report_days_late: 'The trade report was late. Days overdue: {value}.',
  odd_A27: '{first} of {second} certificates were voided.',
  odd_A28: 'The goods were imported at {first} US dollars per carat and re-exported at {second}.',
  odd_A28_hidden: 'The value per carat changed by {value}% between import and re-export.',
  odd_A29: 'A request for assistance has had no offer for {value} days.',
  odd_A30: '{value} donors have offered assistance for the same request.',
  odd_A31: 'This request for assistance is still open, but all offers have expired ({value} in total).',
  odd_A32: 'The importing trader did not confirm intact seals.',
  odd_A34:
      'The exporting country contests this certificate. The importing country had entered it in the ledger from a ' +
      'printed copy. {first} of the shipment’s {second} carats have already been re-exported.',
  odd_A35: '{value} certificates were presented with the same number ({first}, {second}).',
  odd_A36: 'Correction {first} changed a weight from {second} to {third} carats.',
  odd_A37: 'Correction {first} was made late. Age of the entry in days: {value}.',
  odd_A38:
      'The participant made unusually many corrections in the quarter: {first}. Number of its shipments: {second}.',
  odd_A39: 'Correction {first} removed an origin from a shipment of {value} carats.',
  odd_cancelled_carats:
      'The exporting country cancelled a shipment of {value} carats without the importing country’s signature.',
  odd_redirected_carats:
      'The exporting country redirected a shipment of {value} carats without the importing country’s signature.',
  odd_A41: 'This re-export of {value} carats lacks an origin of its source {first}.',
  odd_A42:
      'The importing country raised the recorded weight from {first} to {second} carats after the exporting country' +
      ' had joined the ledger.',
  odd_A43:
      '{first} carats, or {value}% of the stock, have been unused for over a year. {second} carats were re-exported' +
      ' in the last twelve months.',
  odd_A44: 'The importing office accepted {value} carats as an exception to its import ban.',
  odd_A45: 'A motion added {value} carats of declared stock, as lot {first}.',
  odd_A46: 'Correction {first} undid a write-off, and returned {value} carats to stock.',
  odd_returned_carats: '{value} carats of {first} returned to stock without a second government’s signature.',
  odd_lost_origin_carats:
      '{value} carats of an embargoed or banned origin left the stock or lost that origin, without a ' +
      'second government’s signature. See {first}.',
  odd_undeclared_origin_carats:
      '{value} carats of the embargoed or banned origin {first} were in stock when this participant returned to ' +
      'paper, and were not declared when it connected again.',
  odd_banned_write_off_carats:
      '{value} carats of {first} were written off as processed. Another participant bans their origin.',
  odd_differing_weights_group: 'Declared and received weights differ',
  odd_round_trips_group: 'Goods came back to their exporter within 90 days',
  odd_unusual_digits_group: 'Declared values have unusual first digits',
  odd_banned_write_offs_group: 'Processed goods whose origin another participant bans',
  odd_came_back: '{value} carats came back within 90 days. Partner: {country}.',
  odd_importer_vs_declared_pct: 'The importing trader reported {first} carats. The certificate states {second} carats.',
  odd_importer_vs_confirmed_pct: 'The importing trader reported {first} carats. The office confirmed {second} carats.',
  odd_confidential:
      'Only prices that you are allowed to see were checked. Other governments’ confidential prices were not ' +
      'checked.',
  odd_left_out: 'Certificates left out because their values are confidential: {count}.',
  odd_origin: 'Origin: {country}.',
  odd_cases: 'Number of such cases: {count}.',
};
