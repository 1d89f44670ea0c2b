-- Indicator A47: what one government alone did to stock. These views compare a record's earlier versions with its
-- present state, so neither the form nor the number of the changes matters. Nothing is stored, because a restriction or
-- a signature can follow at any time. The work grows with the corrections, returns and write-offs, and not with trade.

-- The origins under an embargo or a ban, with the times at which losing them counts. A restriction can be foreseen, so
-- the year before it counts too. `importer` is NULL for an embargo.
CREATE VIEW restricted_origins AS
SELECT origin, importer, date("from", '-1 year') AS since, coalesce("to", '9999') AS until
FROM (SELECT target AS origin, NULL AS importer, "from", "to" FROM measures WHERE kind = 'embargo_origin'
      UNION ALL SELECT origin, importer, "from", "to" FROM bans
      UNION ALL SELECT 'unknown', importer, "from", "to" FROM bans WHERE covers_unknown);

-- The versions of shipped certificates that a correction ended at the time `at`, unless a second government has agreed
-- since. It agrees by signing that correction or a later one, by receiving or returning the goods, or by attesting the
-- amended record. A motion counts as its signature. `number` is the certificate under which the goods travel now.
CREATE VIEW overwritten_versions AS
WITH RECURSIVE successors(number) AS (
  SELECT about FROM corrections WHERE state = 'applied' AND before_shipped IS NOT NULL
  UNION
  SELECT replaced_by FROM successors s CROSS JOIN certificates c ON c.key = s.number WHERE replaced_by IS NOT NULL
), papers(number, paper, age) AS (
  SELECT c.key, c.key, 0 FROM successors s CROSS JOIN certificates c ON c.key = s.number WHERE replaced_by IS NULL
  UNION ALL
  SELECT p.number, replaces, age + 1 FROM papers p CROSS JOIN certificates c ON c.key = paper WHERE replaces IS NOT NULL
)
SELECT number, at, origins, weight, received, sources
FROM (
  SELECT number, ended AS at, action, participant, before_state, before_shipped, before_sources AS sources,
         before_weight_centicarats AS weight, iif(before_received IS NULL, NULL, before_received_centicarats) AS received,
         coalesce(nullif(before_origins, '') || iif(before_unknown_origin, '; unknown', ''), before_origin, 'unknown') AS origins,
         max(EXISTS (SELECT 1 FROM corrections_signatures s WHERE s.key = k.key AND (s.motion IS NOT NULL
                       OR (s.party <> k.participant AND EXISTS (SELECT 1 FROM participants WHERE key = s.party)))))
           OVER (PARTITION BY number ORDER BY age, CAST(substr(k.key, length(about || '-C') + 1) AS INTEGER) DESC) AS is_agreed
  FROM papers CROSS JOIN corrections k ON about = paper WHERE +state = 'applied' AND before_state IS NOT NULL
) v
WHERE NOT is_agreed AND before_shipped IS NOT NULL AND before_state NOT IN states_in(unused, returned)
  AND NOT EXISTS (SELECT 1 FROM certificates_history h WHERE h.key = v.number AND h."by" <> participant AND on_behalf_of IS NULL
                    AND (event IN ('receipt.confirm', 'tech.issue')
                         OR (event = 'cert.attest' AND action IN ('correct.certificate', 'cert.amend_record'))));

-- The same for imports that were changed before rules version 5, with the highest weights that their events stated.
-- Those changes left no copy of the record, and could remove no origin.
CREATE VIEW overwritten_imports AS
SELECT c.key AS number, at, origins,
       iif(voucher = 'importer_only',
           max(amended, (SELECT p.weight_centicarats FROM recording_events r JOIN event_cert_record p USING (log_index, position)
                         WHERE r.number = c.key)), weight_centicarats) AS weight,
       (SELECT max(r.weight_centicarats) FROM events e CROSS JOIN event_receipt_confirm r USING (log_index, position)
        WHERE e.number = c.key AND e.log_index <= last_index) AS received
FROM (
  SELECT e.number, max(at) AS at, max(log_index) AS last_index, max(weight_centicarats) AS amended
  FROM (SELECT log_index, position, weight_centicarats FROM event_cert_amend_record
        UNION ALL SELECT log_index, position, 0 FROM event_cert_void_record
        UNION ALL SELECT log_index, position, 0 FROM event_receipt_withdraw) CROSS JOIN events e USING (log_index, position)
  WHERE NOT EXISTS (SELECT 1 FROM corrections_signatures s WHERE s.envelope_id = e.envelope_id) GROUP BY e.number
) changed CROSS JOIN described_certificates c ON c.key = changed.number;

-- Each of the next three views has at most one row for a record, with the time of its latest change, its weight, the
-- centicarats that `returned` to stock, and those that `lost` a restricted origin.

-- Re-exports that take less from stock than when they had left, or more from restricted stock. Lots with the same origins
-- count as one, so that naming the wrong one is harmless. Goods on their way to a connected importer are left to it.
CREATE VIEW one_sided_draws AS
WITH versions AS (
  SELECT *, row_number() OVER same AS version, count(*) OVER same AS versions
  FROM (SELECT number, at, weight, sources FROM overwritten_versions WHERE sources IS NOT NULL
        UNION ALL  -- The exporter entered the return for an importer that is not connected.
        SELECT c.key, at, weight_centicarats,
               (SELECT json_group_array(json_array(s.number, s.weight_centicarats)) FROM certificates_sources s WHERE s.key = c.key)
        FROM certificates c CROSS JOIN certificates_history h ON h.key = c.key
        WHERE state = 'returned' AND event = 'tech.issue' AND on_behalf_of IS NOT NULL) v
  WHERE NOT EXISTS (SELECT 1 FROM certificates c CROSS JOIN participants p ON p.key = c.importer
                    WHERE c.key = v.number AND +c.state IN states_in(under_way) AND p.unconnected IS NOT 1)
  WINDOW same AS (PARTITION BY number)
), taken AS (  -- The present draws are read once, beside the first version.
  SELECT number, at, weight, versions, is_now, sum(line.value ->> 1) AS centicarats,
         coalesce((SELECT origins FROM stock_lots WHERE source = line.value ->> 0),
                  (SELECT origins FROM described_certificates s WHERE s.key = line.value ->> 0)) AS lot_origins
  FROM versions v CROSS JOIN (SELECT 0 AS is_now UNION ALL SELECT 1) ON NOT is_now OR version = 1
  CROSS JOIN json_each(iif(is_now, (SELECT json_group_array(json_array(source, centicarats)) FROM draws d
                                    WHERE d.number = v.number), sources)) line
  GROUP BY number, version, is_now, lot_origins
)
SELECT number AS record, max(at) AS at, max(weight) AS weight, min(sum(max(most - now, 0)), max(weight)) AS returned,
       sum(iif(now > least AND EXISTS (SELECT 1 FROM restricted_origins WHERE instr(lot_origins, origin)
                                         AND at BETWEEN since AND until), now - least, 0)) AS lost
FROM (SELECT number, lot_origins, max(at) AS at, max(weight) AS weight, sum(is_now * centicarats) AS now,
             max(centicarats) AS most, iif(sum(NOT is_now) = versions, min(centicarats), 0) AS least
      FROM taken GROUP BY number, lot_origins)
GROUP BY number;

-- Certificates that dropped a restricted origin, and imports of one that were lowered, voided or sent back on paper. A
-- record with a mistyped number lives on in the one with the same importer, date, weight and origin.
CREATE VIEW one_sided_origins AS
SELECT c.key AS record, max(at) AS at, max(weight) AS weight, 0 AS returned,
       max(coalesce(v.received, weight) - CASE
         WHEN NOT instr(c.origins, r.origin) THEN 0
         WHEN printed_number IS NOT NULL AND state = 'voided' THEN
           (SELECT coalesce(max(iif(t.received IS NULL, t.weight_centicarats, t.received_centicarats)), 0)
            FROM described_certificates t
            WHERE t.issue_date = c.issue_date AND +t.importer = c.importer AND t.weight_centicarats = c.weight_centicarats
              AND +t.state IN states_in(under_way, received) AND instr(t.origins, r.origin))
         WHEN v.received IS NOT NULL AND receipt_voucher = 'importer' THEN received_centicarats
         WHEN printed_number IS NULL THEN coalesce(v.received, weight)
         WHEN v.received IS NOT NULL AND state IN states_in(stopped, returned) THEN 0
         ELSE weight_centicarats END) AS lost
FROM (SELECT number, at, origins, weight, received FROM overwritten_versions UNION ALL SELECT * FROM overwritten_imports) v
CROSS JOIN restricted_origins r ON instr(v.origins, r.origin) AND at BETWEEN since AND until
CROSS JOIN described_certificates c ON c.key = v.number
GROUP BY c.key;

-- The write-offs of each import or declared lot. An undone one returns its carats, unless it is entered again. Polishing
-- goods that only other participants ban is ordinary business, so those carats are `banned_elsewhere` instead of `lost`.
CREATE VIEW one_sided_write_offs AS
SELECT source AS record, max(iif(cancelled, undone, iif(is_bound IS NULL, NULL, entered))) AS at, weight,
       sum(CASE WHEN undone IS NOT NULL THEN centicarats
                WHEN id IN (SELECT new_id FROM moved_write_offs) THEN 0
                WHEN julianday(entered) >= julianday(first_undone) AND write_off_date <= last_undone THEN -centicarats
                ELSE 0 END) AS returned,
       sum(iif(NOT cancelled AND is_bound, centicarats, 0)) AS lost,
       sum(iif(NOT cancelled AND NOT is_bound, centicarats, 0)) AS banned_elsewhere
FROM (
  SELECT w.id, source, entered, write_off_date, cancelled, undone, s.weight_centicarats AS centicarats,
         left_centicarats + reexported_centicarats + written_off_centicarats + coalesce(closed_centicarats, 0) AS weight,
         min(undone) OVER lot AS first_undone, max(undone) OVER lot AS last_undone,
         (SELECT max(r.importer IS NULL OR r.importer = l.participant
                       OR w.kind NOT IN ('polished', 'used_in_industry', 'lost_in_processing'))
          FROM restricted_origins r WHERE instr(l.origins, r.origin) AND entered BETWEEN r.since AND r.until) AS is_bound
  FROM (SELECT *, (SELECT ended FROM corrections k WHERE k.key = last_correction
                     AND k.key NOT IN (SELECT correction FROM moved_write_offs)) AS undone FROM write_offs) w
  CROSS JOIN write_offs_sources s ON s.key = w.key CROSS JOIN stock_lots l ON l.source = s.number
  WHERE +l.origins IN (SELECT origins FROM restricted_origins CROSS JOIN stock_sums WHERE instr(origins, origin))
     OR +s.number IN (SELECT number FROM write_offs CROSS JOIN write_offs_sources USING (key) WHERE cancelled)
  WINDOW lot AS (PARTITION BY source)
)
GROUP BY source HAVING at IS NOT NULL;

-- A47: the carats of one record that returned to stock, or lost a restricted origin, without a second government's
-- signature. Exchanging a source can do both to the same carats, so only the larger effect is listed. The subject of a
-- declared lot is its holder. Restricted stock that closed, and that its holder did not declare again, counts by origin.
CREATE VIEW a47 AS
SELECT 'A47' AS indicator, coalesce((SELECT holder FROM lots WHERE key = record), record) AS subject,
       quarter_of(at) AS period,
       CASE WHEN is_polishing THEN 'banned_write_off_carats' WHEN lost >= returned THEN 'lost_origin_carats'
            ELSE 'returned_carats' END AS quantity,
       printf('%.2f', centicarats / 100.0) AS value,
       record || CASE WHEN is_polishing THEN ': written off, and banned elsewhere'
                      WHEN lost >= returned THEN ': lost a restricted origin' ELSE ': returned to stock' END AS detail,
       record AS first_number
FROM (
  SELECT *, iif(is_polishing, banned_elsewhere, max(lost, returned)) AS centicarats
  FROM (SELECT record, max(at) AS at, max(weight) AS weight, total(max(returned, 0)) AS returned,
               total(max(lost, 0)) AS lost, total(banned_elsewhere) AS banned_elsewhere
        FROM (SELECT * FROM one_sided_write_offs UNION ALL SELECT *, 0 FROM one_sided_draws
              UNION ALL SELECT *, 0 FROM one_sided_origins)
        WHERE max(returned, lost, banned_elsewhere) > 0 GROUP BY record)
  CROSS JOIN (SELECT 0 AS is_polishing UNION ALL SELECT 1)
)
WHERE centicarats >= (SELECT 100 * CAST(minimum AS INTEGER) FROM indicators WHERE indicator = 'A47') OR 2 * centicarats >= weight
UNION ALL
SELECT 'A47', participant, quarter_of(reconnected), 'undeclared_origin_carats',
       printf('%.2f', (closed_centicarats - declared_centicarats) / 100.0),
       printf('%s: %.2f carats closed, %.2f declared on reconnecting', origin, closed_centicarats / 100.0,
              declared_centicarats / 100.0), origin
FROM closed_stock s
WHERE closed_centicarats > declared_centicarats
  AND EXISTS (SELECT 1 FROM restricted_origins r WHERE r.origin = s.origin AND reconnected >= since AND closed <= until);
