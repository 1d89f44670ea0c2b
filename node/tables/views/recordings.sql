-- Certificates that importers recorded from paper. The key of such a certificate is its id, such as AO-0000123-IN.
CREATE INDEX certificates_by_printed_number ON certificates (printed_number) WHERE printed_number IS NOT NULL;

-- The event `cert.record` of each recorded certificate. The event names only the printed number, so its place among the
-- importer's records of that number determines the id.
CREATE VIEW recording_events AS
SELECT c.key AS number, e.log_index, e.position
FROM certificates c CROSS JOIN events e ON e.number = c.printed_number AND e.party = c.importer AND e.action = 'cert.record'
WHERE c.key = e.number || '-' || e.party || (
  SELECT iif(count(*) = 1, '', count(*)) FROM events p
  WHERE p.number = e.number AND p.party = e.party AND p.action = e.action
    AND (p.log_index, p.position) <= (e.log_index, e.position));
