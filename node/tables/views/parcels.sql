-- Certificates as search results show them: with their seals, and without the technical columns.
CREATE VIEW parcels AS
SELECT number, state, exporter, importer, exporter_trader, importer_trader, weight_centicarats, value_cents, parcels,
       (SELECT group_concat(value, '; ') FROM certificates_seals s WHERE s.key = c.key) AS seals,
       origin, basis, issuing_body, issued, expiry_date, shipped, receiving_body, received, received_centicarats,
       received_value_cents, received_parcels, origins, voucher AS vouched_by, receipt_voucher AS receipt_vouched_by,
       printed_number, arrived, acknowledgement_weight_centicarats, acknowledgement_parcels,
       iif(acknowledgement_seals_unreported, NULL, acknowledgement_seals_intact) AS acknowledgement_seals_intact,
       acknowledgement_at, dispute_at, dispute_closed, last_correction, acknowledgement_seals_unreported, issue_date,
       receipt_date
FROM described_certificates c;
CREATE INDEX certificates_by_seal ON certificates_seals (value COLLATE NOCASE);
