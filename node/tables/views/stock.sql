-- The carats available for re-export: the remainder of each receipt and opening lot. Imports that are never re-exported
-- stay in stock, so it grows with history. Triggers therefore keep it in tables, from which a query reads one page or a
-- total without reading the other lots. A node fills these tables in the order of their `_counted` views.

-- A merged participant's carats belong to its successor. This copy saves following the mergers for each receipt.
CREATE VIEW stock_holders_counted AS SELECT code, acting FROM acting_participants;
CREATE TABLE stock_holders (code TEXT PRIMARY KEY, acting TEXT) WITHOUT ROWID;

-- Nothing can be drawn from a receipt that the exporter recorded, so it is omitted. The whole balance is frozen while the
-- exporter contests the certificate, and otherwise the part that awaits its attestation, as in
-- ledger::frozen_centicarats(). `frozen` is true if nothing can be drawn. The `owner` is the trader that imported the goods.
CREATE VIEW received_stock AS
SELECT acting AS participant, key AS source, exporter AS partner, origin, received AS since,
       received_centicarats - drawn_centicarats AS left_centicarats, origins, voucher AS vouched_by,
       usable <= drawn_centicarats AS frozen, importer_trader AS owner,
       max(received_centicarats - max(usable, drawn_centicarats), 0) AS frozen_centicarats
FROM (SELECT *, CASE WHEN contest_at IS NOT NULL THEN 0
                     WHEN unattested_centicarats > 0 THEN weight_centicarats - unattested_centicarats
                     ELSE received_centicarats END AS usable
      FROM described_certificates)
JOIN stock_holders ON code = importer
WHERE +state IN ('confirmed', 'confirmed_short') AND received_centicarats > drawn_centicarats
  AND receipt_vouched_by IS NOT 'exporter_only';

-- A lot dates from the start of the ledger or from its holder's admission or connection, whichever is latest.
CREATE VIEW opening_stock AS
SELECT acting AS participant, key AS source, NULL AS partner, origin,
       max((SELECT at FROM events ORDER BY log_index LIMIT 1),
           coalesce((SELECT admitted FROM participants WHERE key = holder), ''),
           coalesce((SELECT connected FROM participants WHERE key = holder), '')) AS since,
       weight_centicarats - drawn_centicarats AS left_centicarats,
       coalesce((SELECT group_concat(value, '; ') FROM lots_origins o WHERE o.key = lots.key) ||
                  iif(unknown_origin, '; unknown', ''), origin, 'unknown') AS origins,
       'opening_stock' AS vouched_by, 0 AS frozen, NULL AS owner, 0 AS frozen_centicarats
FROM lots JOIN stock_holders ON code = holder WHERE weight_centicarats > drawn_centicarats;

CREATE VIEW stock_counted AS SELECT * FROM received_stock UNION ALL SELECT * FROM opening_stock;
-- The key includes `participant` so that SQLite prefers it for one participant's lot, and `vouched_by` because a lot's
-- name can have the form of a certificate number.
CREATE TABLE stock (participant TEXT, source TEXT, partner TEXT, origin TEXT, since TEXT, left_centicarats INTEGER,
                    origins TEXT, vouched_by TEXT, frozen INTEGER, owner TEXT, frozen_centicarats INTEGER,
                    PRIMARY KEY (source, participant, vouched_by)) WITHOUT ROWID;
-- The last three columns let a search skip the lots that do not match without reading their rows.
CREATE INDEX stock_by_age ON stock (participant, since, source, vouched_by, owner, partner, origins);
CREATE INDEX stock_by_owner ON stock (participant, owner, since);

CREATE TRIGGER stock_receipt_with AFTER INSERT ON certificates WHEN NEW.received IS NOT NULL BEGIN
  INSERT INTO stock SELECT * FROM received_stock WHERE source = NEW.key;
END;
CREATE TRIGGER stock_receipt_after AFTER UPDATE ON certificates WHEN coalesce(OLD.received, NEW.received) IS NOT NULL BEGIN
  DELETE FROM stock WHERE source = NEW.key AND vouched_by <> 'opening_stock';
  INSERT INTO stock SELECT * FROM received_stock WHERE source = NEW.key;
END;
CREATE TRIGGER stock_lot_with AFTER INSERT ON lots BEGIN
  INSERT INTO stock SELECT * FROM opening_stock WHERE source = NEW.key;
END;
CREATE TRIGGER stock_lot_after AFTER UPDATE ON lots BEGIN
  DELETE FROM stock WHERE source = NEW.key AND vouched_by = 'opening_stock';
  INSERT INTO stock SELECT * FROM opening_stock WHERE source = NEW.key;
END;
-- The transaction with the ledger's first event gives the lots of the genesis their date.
CREATE TRIGGER stock_start AFTER UPDATE ON tables WHEN (SELECT min(log_index) FROM events) >= coalesce(OLD.log_size, 0) BEGIN
  DELETE FROM stock WHERE source IN (SELECT key FROM lots) AND vouched_by = 'opening_stock';
  INSERT INTO stock SELECT * FROM opening_stock;
END;

-- Inserting a participant's code here recomputes its stock, or its successor's.
CREATE VIEW stock_holder AS SELECT code FROM stock_holders;
CREATE TRIGGER stock_refill INSTEAD OF INSERT ON stock_holder BEGIN
  DELETE FROM stock_holders;
  INSERT INTO stock_holders SELECT * FROM stock_holders_counted;
  DELETE FROM stock WHERE participant IN (NEW.code, (SELECT acting FROM stock_holders WHERE code = NEW.code));
  INSERT INTO stock SELECT * FROM received_stock WHERE participant = (SELECT acting FROM stock_holders WHERE code = NEW.code);
  INSERT INTO stock SELECT * FROM opening_stock WHERE participant = (SELECT acting FROM stock_holders WHERE code = NEW.code);
END;
CREATE TRIGGER stock_holder_with AFTER INSERT ON participants BEGIN
  INSERT INTO stock_holder VALUES (NEW.key);
END;
-- A merged participant that is admitted again takes its carats back from its successor.
CREATE TRIGGER stock_holder_after AFTER UPDATE ON participants
WHEN (OLD.successor, OLD.admitted, OLD.connected) IS NOT (NEW.successor, NEW.admitted, NEW.connected)
BEGIN
  INSERT INTO stock_holder SELECT NEW.key UNION ALL SELECT OLD.successor WHERE OLD.successor IS NOT NULL;
END;

-- A lot counts in full for each of its origins, and for the origin 'all'. Weights are capped as in `sums`.
CREATE VIEW stock_by_origin AS
SELECT source, participant, vouched_by, value AS origin, coalesce(owner, '') AS owner,
       min(left_centicarats, 1000000000000) AS centicarats, min(frozen_centicarats, 1000000000000) AS frozen
FROM stock CROSS JOIN json_each('["all",' || replace(json_quote(origins), '; ', '","') || ']');

CREATE VIEW stock_totals_counted AS
SELECT participant, origin, owner, count(*) AS lots, sum(centicarats) AS left_centicarats,
       sum(frozen) AS frozen_centicarats
FROM stock_by_origin GROUP BY participant, origin, owner;
CREATE TABLE stock_totals (participant TEXT, origin TEXT, owner TEXT, lots INTEGER, left_centicarats INTEGER,
                           frozen_centicarats INTEGER, PRIMARY KEY (participant, origin, owner)) WITHOUT ROWID;

-- Inserting a lot here adds it to the totals `times` times.
CREATE VIEW stock_tally AS SELECT source, participant, vouched_by, 1 AS times FROM stock;
CREATE TRIGGER stock_count INSTEAD OF INSERT ON stock_tally BEGIN
  INSERT INTO stock_totals SELECT participant, origin, owner, NEW.times, NEW.times * centicarats, NEW.times * frozen
  FROM stock_by_origin WHERE (source, participant, vouched_by) = (NEW.source, NEW.participant, NEW.vouched_by)
  ON CONFLICT (participant, origin, owner) DO UPDATE
  SET lots = lots + excluded.lots, left_centicarats = left_centicarats + excluded.left_centicarats,
      frozen_centicarats = frozen_centicarats + excluded.frozen_centicarats;
END;
CREATE TRIGGER stock_with AFTER INSERT ON stock BEGIN
  INSERT INTO stock_tally VALUES (NEW.source, NEW.participant, NEW.vouched_by, 1);
END;
CREATE TRIGGER stock_without BEFORE DELETE ON stock BEGIN
  INSERT INTO stock_tally VALUES (OLD.source, OLD.participant, OLD.vouched_by, -1);
END;
CREATE TRIGGER stock_total_gone AFTER UPDATE ON stock_totals WHEN NEW.lots = 0 BEGIN
  DELETE FROM stock_totals WHERE (participant, origin, owner) = (NEW.participant, NEW.origin, NEW.owner);
END;
