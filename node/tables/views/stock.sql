-- The carats in stock: what re-exports and write-offs have left of each receipt and declared lot. The lots grow with
-- history, so triggers keep them in tables, from which a query reads one page or a total without reading the other lots.
-- `stock_lots` has every lot, and feeds `stock` (the open ones) and the running totals `stock_sums` and
-- `stock_totals`. A node fills these tables in the order of their `_counted` views.

-- A merged participant's carats belong to its successor. This copy saves following the mergers for each receipt.
CREATE VIEW stock_holders_counted AS
SELECT code, acting, (SELECT disconnected FROM participants p WHERE p.key = a.code) AS closed FROM acting_participants a;
CREATE TABLE stock_holders (code TEXT PRIMARY KEY, acting TEXT, closed TEXT) WITHOUT ROWID;

-- `frozen` is true if nothing can be drawn. The `owner` is the trader that imported the goods. If the lot closed when its
-- holder returned to paper, as in ledger::is_closed_stock(), its remainder is in `closed_centicarats`, which is otherwise
-- NULL.
CREATE VIEW received_stock AS
SELECT acting AS participant, key AS source, exporter AS partner, origin, received AS since,
       iif(is_closed, 0, left_centicarats) AS left_centicarats, origins, voucher AS vouched_by,
       frozen_centicarats >= left_centicarats AS frozen, importer_trader AS owner,
       iif(is_closed, 0, frozen_centicarats) AS frozen_centicarats, import_date AS received_date, NULL AS motion,
       drawn_centicarats AS reexported_centicarats, coalesce(written_off_centicarats, 0) AS written_off_centicarats,
       iif(is_closed, left_centicarats, NULL) AS closed_centicarats
FROM (SELECT c.*, acting, julianday(received) <= julianday(closed) AS is_closed
      FROM described_certificates c JOIN stock_holders ON code = importer)
WHERE frozen_centicarats IS NOT NULL AND received_centicarats > 0;

-- Unless a motion added it, a lot dates from the start of the ledger or from its holder's admission or connection,
-- whichever is latest.
CREATE VIEW opening_stock AS
SELECT acting AS participant, key AS source, NULL AS partner, origin, since,
       iif(is_closed, 0, left_centicarats) AS left_centicarats,
       coalesce((SELECT group_concat(value, '; ') FROM lots_origins o WHERE o.key = l.key) ||
                  iif(unknown_origin, '; unknown', ''), origin, 'unknown') AS origins,
       'opening_stock' AS vouched_by, 0 AS frozen, NULL AS owner, 0 AS frozen_centicarats,
       substr(since, 1, 10) AS received_date, motion, drawn_centicarats AS reexported_centicarats,
       coalesce(written_off_centicarats, 0) AS written_off_centicarats,
       iif(is_closed, left_centicarats, NULL) AS closed_centicarats
FROM (SELECT *, coalesce(added, max((SELECT at FROM events ORDER BY log_index LIMIT 1),
                                    coalesce((SELECT admitted FROM participants WHERE key = holder), ''),
                                    coalesce((SELECT connected FROM participants WHERE key = holder), ''))) AS since,
             coalesce(julianday(added), 0) <= julianday(closed) AS is_closed
      FROM lots JOIN stock_holders ON code = holder) l
WHERE weight_centicarats > 0;

CREATE VIEW stock_lots_counted AS SELECT * FROM received_stock UNION ALL SELECT * FROM opening_stock;
-- The key includes `vouched_by`, because a lot's name can have the form of a certificate number.
CREATE TABLE stock_lots (participant TEXT, source TEXT, partner TEXT, origin TEXT, since TEXT, left_centicarats INTEGER,
                         origins TEXT, vouched_by TEXT, frozen INTEGER, owner TEXT, frozen_centicarats INTEGER,
                         received_date TEXT, motion TEXT, reexported_centicarats INTEGER, written_off_centicarats INTEGER,
                         closed_centicarats INTEGER, PRIMARY KEY (source, participant, vouched_by)) WITHOUT ROWID;
CREATE INDEX stock_lots_closed ON stock_lots (participant, source) WHERE closed_centicarats IS NOT NULL;

CREATE TRIGGER stock_receipt_with AFTER INSERT ON certificates WHEN NEW.received IS NOT NULL BEGIN
  INSERT INTO stock_lots SELECT * FROM received_stock WHERE source = NEW.key;
END;
CREATE TRIGGER stock_receipt_after AFTER UPDATE ON certificates WHEN coalesce(OLD.received, NEW.received) IS NOT NULL BEGIN
  DELETE FROM stock_lots WHERE source = NEW.key AND vouched_by <> 'opening_stock';
  INSERT INTO stock_lots SELECT * FROM received_stock WHERE source = NEW.key;
END;
CREATE TRIGGER stock_lot_with AFTER INSERT ON lots BEGIN
  INSERT INTO stock_lots SELECT * FROM opening_stock WHERE source = NEW.key;
END;
CREATE TRIGGER stock_lot_after AFTER UPDATE ON lots BEGIN
  DELETE FROM stock_lots WHERE source = NEW.key AND vouched_by = 'opening_stock';
  INSERT INTO stock_lots SELECT * FROM opening_stock WHERE source = NEW.key;
END;
-- The transaction with the ledger's first event gives the lots of the genesis their date.
CREATE TRIGGER stock_start AFTER UPDATE ON tables WHEN (SELECT min(log_index) FROM events) >= coalesce(OLD.log_size, 0) BEGIN
  DELETE FROM stock_lots WHERE source IN (SELECT key FROM lots) AND vouched_by = 'opening_stock';
  INSERT INTO stock_lots SELECT * FROM opening_stock;
END;

-- Inserting a participant's code here recomputes its stock, or its successor's.
CREATE VIEW stock_holder AS SELECT code FROM stock_holders;
CREATE TRIGGER stock_refill INSTEAD OF INSERT ON stock_holder BEGIN
  DELETE FROM stock_holders;
  INSERT INTO stock_holders SELECT * FROM stock_holders_counted;
  DELETE FROM stock_lots WHERE participant IN (NEW.code, (SELECT acting FROM stock_holders WHERE code = NEW.code));
  INSERT INTO stock_lots SELECT * FROM received_stock
  WHERE participant = (SELECT acting FROM stock_holders WHERE code = NEW.code);
  INSERT INTO stock_lots SELECT * FROM opening_stock
  WHERE participant = (SELECT acting FROM stock_holders WHERE code = NEW.code);
END;
CREATE TRIGGER stock_holder_with AFTER INSERT ON participants BEGIN
  INSERT INTO stock_holder VALUES (NEW.key);
END;
-- A merged participant that is admitted again takes its carats back from its successor.
CREATE TRIGGER stock_holder_after AFTER UPDATE ON participants
WHEN (OLD.successor, OLD.admitted, OLD.connected, OLD.disconnected)
  IS NOT (NEW.successor, NEW.admitted, NEW.connected, NEW.disconnected)
BEGIN
  INSERT INTO stock_holder SELECT NEW.key UNION ALL SELECT OLD.successor WHERE OLD.successor IS NOT NULL;
END;

CREATE VIEW stock_counted AS
SELECT participant, source, partner, origin, since, left_centicarats, origins, vouched_by, frozen, owner,
       frozen_centicarats, received_date, motion
FROM stock_lots WHERE left_centicarats > 0;
-- The key includes `participant` so that SQLite prefers it for one participant's lot.
CREATE TABLE stock (participant TEXT, source TEXT, partner TEXT, origin TEXT, since TEXT, left_centicarats INTEGER,
                    origins TEXT, vouched_by TEXT, frozen INTEGER, owner TEXT, frozen_centicarats INTEGER,
                    received_date TEXT, motion TEXT, PRIMARY KEY (source, participant, vouched_by)) WITHOUT ROWID;
-- The columns after `vouched_by` let a search or an allocation skip lots without reading their rows.
CREATE INDEX stock_by_age ON stock (participant, since, source, vouched_by, owner, partner, origins);
CREATE INDEX stock_by_owner ON stock (participant, owner, since);
-- An allocation reads at most one page for each set of origins that fits, and no lot of another set.
CREATE INDEX stock_by_receipt ON stock (participant, origins, received_date, source, vouched_by, frozen, left_centicarats,
                                        frozen_centicarats);
CREATE INDEX stock_by_owners_receipt ON stock (participant, owner, origins, received_date, source, vouched_by, frozen,
                                               left_centicarats);
CREATE INDEX stock_declared ON stock (participant, vouched_by, source) WHERE vouched_by = 'opening_stock';

-- What each lot adds to its row of `stock_sums`. The capped weights still add up.
CREATE VIEW stock_summands AS
SELECT l.participant, coalesce(l.owner, '') AS owner, l.origins, l.left_centicarats > 0 AS lots,
       capped(l.reexported_centicarats) + capped(l.written_off_centicarats) + capped(l.left_centicarats) +
         capped(coalesce(l.closed_centicarats, 0)) AS received,
       capped(l.reexported_centicarats) AS reexported, capped(l.written_off_centicarats) AS written_off,
       capped(l.left_centicarats) AS remaining, capped(l.frozen_centicarats) AS frozen,
       capped(coalesce(l.closed_centicarats, 0)) AS closed
FROM stock_lots l;
CREATE TABLE stock_sums (participant TEXT, owner TEXT, origins TEXT, lots INTEGER, received_centicarats INTEGER,
                         reexported_centicarats INTEGER, written_off_centicarats INTEGER, left_centicarats INTEGER,
                         frozen_centicarats INTEGER, closed_centicarats INTEGER,
                         PRIMARY KEY (participant, owner, origins)) WITHOUT ROWID;

-- During a migration, `stock` may still have the row. It is recomputed afterwards.
CREATE TRIGGER stock_lots_with AFTER INSERT ON stock_lots BEGIN
  INSERT INTO stock SELECT * FROM stock_counted
  WHERE (source, participant, vouched_by) = (NEW.source, NEW.participant, NEW.vouched_by)
  ON CONFLICT (source, participant, vouched_by) DO NOTHING;
END;
CREATE TRIGGER stock_lots_without BEFORE DELETE ON stock_lots BEGIN
  DELETE FROM stock WHERE (source, participant, vouched_by) = (OLD.source, OLD.participant, OLD.vouched_by);
END;

-- Carats count for the trader that imported them, because the ledger has no domestic sales.
CREATE VIEW stock_balances AS
SELECT participant, owner, origins, lots, received_centicarats, reexported_centicarats, written_off_centicarats,
       left_centicarats, frozen_centicarats, (SELECT NOT has_write_offs FROM rules_features) AS upper_bound, closed_centicarats
FROM stock_sums;

-- A lot counts in full for each of its origins, and for the origin 'all'.
CREATE VIEW stock_by_origin AS
SELECT l.participant, value AS origin, coalesce(l.owner, '') AS owner, 1 AS lots,
       capped(l.left_centicarats) AS centicarats, capped(l.frozen_centicarats) AS frozen
FROM stock_lots l, json_each('["all",' || replace(json_quote(l.origins), '; ', '","') || ']') WHERE l.left_centicarats > 0;

CREATE TABLE stock_totals (participant TEXT, origin TEXT, owner TEXT, lots INTEGER, left_centicarats INTEGER,
                           frozen_centicarats INTEGER, PRIMARY KEY (participant, origin, owner)) WITHOUT ROWID;

-- The stock that closed each time that a participant returned to paper, beside the stock that it declared when it
-- connected again. A lot counts in full for each of its origins, and for the origin 'all'.
CREATE VIEW closed_stock AS
WITH absences AS (
  SELECT key AS participant, entry, "from", "to" FROM participants_paper_periods WHERE "from" IS NOT NULL
), lots_of_absences AS (
  SELECT participant, origins, capped(closed_centicarats) AS closed, 0 AS declared,
         (SELECT min(entry) FROM absences a WHERE a.participant = l.participant
            AND (julianday(a."from") >= julianday(since) OR (vouched_by = 'opening_stock' AND motion IS NULL))) AS entry
  FROM stock_lots l INDEXED BY stock_lots_closed WHERE closed_centicarats IS NOT NULL AND closed_centicarats > 0
  UNION ALL  -- A voided certificate gives its carats back, but those that an importer received on its paper have left.
  SELECT participant, origins, -centicarats, 0,
         (SELECT min(entry) FROM absences a WHERE a.participant = t.participant AND julianday(a."from") >= julianday(issued))
  FROM (SELECT l.participant, l.origins, o.issued,
               CAST(round(1.0 * s.weight_centicarats * min(max(r.received_centicarats), o.weight_centicarats)
                          / o.weight_centicarats) AS INTEGER) AS centicarats
        FROM (SELECT DISTINCT participant AS leaver FROM absences)
        CROSS JOIN certificates r INDEXED BY certificates_recorded ON r.exporter = leaver
        CROSS JOIN certificates o ON o.key = r.printed_number CROSS JOIN certificates_sources s ON s.key = o.key
        CROSS JOIN stock_lots l ON l.source = s.number
        WHERE r.printed_number IS NOT NULL AND r.state <> 'voided' AND r.received IS NOT NULL
          AND +o.state IN states_in(unused) AND l.closed_centicarats IS NOT NULL
        GROUP BY s.key, s.entry) t
  UNION ALL
  SELECT a.participant, s.origins, 0, capped(l.weight_centicarats), entry
  FROM absences a CROSS JOIN lots l ON holder = a.participant AND added = a."to" CROSS JOIN stock_lots s ON s.source = l.key
)
SELECT participant, "from" AS closed, "to" AS reconnected, value AS origin, sum(l.closed) AS closed_centicarats,
       iif("to" IS NULL, NULL, sum(declared)) AS declared_centicarats
FROM lots_of_absences l JOIN absences USING (participant, entry),
     json_each('["all",' || replace(json_quote(origins), '; ', '","') || ']')
GROUP BY participant, entry, value;

CREATE INDEX write_offs_by_date ON write_offs (participant, write_off_date);
CREATE INDEX write_offs_by_trader ON write_offs (participant, trader, write_off_date);
CREATE INDEX write_offs_of_declared_stock ON write_offs (participant) WHERE kind = 'never_there';
CREATE INDEX write_offs_by_source ON write_offs_sources (number);

-- One row for each write-off, with its lists as text. An undone one has its weight in the last column, so that a sum
-- does not count it as written off. After a correction of a source, the origins are those that the sources have now, if
-- the reader can see all of them.
CREATE VIEW written_off AS
SELECT key AS id, participant, trader, write_off_date, kind, iif(cancelled, 0, weight_centicarats) AS weight_centicarats,
       coalesce(iif((SELECT max((SELECT corrections FROM certificates c WHERE c.key = s.number)) > 0
                              AND min(EXISTS (SELECT 1 FROM stock_lots WHERE source = s.number))
                     FROM write_offs_sources s WHERE s.key = w.key),
                    (SELECT group_concat(value, '; ') FROM (
                       SELECT DISTINCT value FROM write_offs_sources s CROSS JOIN stock_lots l ON l.source = s.number
                       CROSS JOIN json_each('[' || replace(json_quote(l.origins), '; ', '","') || ']')
                       WHERE s.key = w.key ORDER BY value)), NULL),
                (SELECT group_concat(value, '; ') FROM write_offs_origins o WHERE o.key = w.key) ||
                  iif(unknown_origin, '; unknown', ''), 'unknown') AS origins,
       (SELECT group_concat(printf('%s:%d.%02d', number, s.weight_centicarats / 100, s.weight_centicarats % 100), '; ')
        FROM write_offs_sources s WHERE s.key = w.key) AS sources,
       allocated, cancelled, cause, body, entered, last_correction,
       iif(cancelled, weight_centicarats, 0) AS undone_centicarats
FROM write_offs w;
