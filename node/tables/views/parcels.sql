-- Certificates as search results show them: with their seals, and without the technical columns.
CREATE VIEW parcels AS
SELECT number, state, exporter, importer, exporter_trader, importer_trader, weight_centicarats, value_cents, parcels,
       (SELECT group_concat(value, '; ') FROM certificates_seals s WHERE s.key = c.key) AS seals,
       origin, basis, issuing_body, issued, expiry_date, shipped, receiving_body, received, received_centicarats,
       received_value_cents, received_parcels, origins, voucher AS vouched_by, receipt_voucher AS receipt_vouched_by,
       printed_number, arrived, acknowledgement_weight_centicarats, acknowledgement_parcels,
       acknowledgement_seals_intact, acknowledgement_at, dispute_at, dispute_closed
FROM described_certificates c;
CREATE INDEX certificates_by_seal ON certificates_seals (value COLLATE NOCASE);

-- The carats available for re-export: the remainder of each receipt and opening lot. A lot dates from the start of the
-- ledger or from its holder's admission or connection, whichever is latest. A merged participant's carats belong to its
-- successor. Nothing can be drawn from a receipt that the exporter recorded, so it is omitted. A balance is `frozen`
-- while the exporter contests the certificate. The `owner` is the trader that imported the goods.
CREATE VIEW stock AS
SELECT acting AS participant, number AS source, exporter AS partner, origin, received AS since,
       received_centicarats - drawn_centicarats AS left_centicarats, origins, voucher AS vouched_by,
       contest_at IS NOT NULL AS frozen, importer_trader AS owner
FROM acting_participants CROSS JOIN described_certificates ON importer = code
WHERE state IN ('confirmed', 'confirmed_short') AND received_centicarats > drawn_centicarats
  AND receipt_vouched_by IS NOT 'exporter_only'
UNION ALL
SELECT acting, lot, NULL, origin,
       max((SELECT at FROM events ORDER BY log_index LIMIT 1),
           coalesce((SELECT admitted FROM participants WHERE key = holder), ''),
           coalesce((SELECT connected FROM participants WHERE key = holder), '')),
       weight_centicarats - drawn_centicarats,
       coalesce((SELECT group_concat(value, '; ') FROM lots_origins o WHERE o.key = lots.key) ||
                  iif(unknown_origin, '; unknown', ''), origin, 'unknown'),
       'opening_stock', 0, NULL
FROM lots JOIN acting_participants ON code = holder WHERE weight_centicarats > drawn_centicarats;
