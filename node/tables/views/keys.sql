-- The keys that sign certificates. Everybody may know them: whoever holds a paper holds its signature against one.
CREATE VIEW issuing_keys AS
SELECT party AS participant, holder AS body, public_key, "from", "to", revoked FROM keys WHERE kind = 'body' AND exporting;

-- What a participant's own key signed in the last 30 days: whoever keeps that key in a safe sees here that somebody has it. What it
-- approves on certificates stands in their history.
CREATE VIEW root_key_uses AS
SELECT e.party AS participant, at, action, e.public_key, envelope_id
FROM tables, events e INDEXED BY events_by_number JOIN keys k ON k.key = e.public_key
WHERE number IS NULL AND k.kind = 'root' AND at > strftime('%Y-%m-%dT%H:%M:%SZ', clock, '-30 days')
UNION ALL
-- A recovery is signed outside any envelope. On a replay network it is dated by the newest event of its block or before.
SELECT participant, signed_at, 'recovery', public_key, NULL
FROM tables, (SELECT r.*, iif(replay, (SELECT at FROM events WHERE log_index < r.log_index ORDER BY log_index DESC LIMIT 1), at)
  AS signed_at FROM tables, recovery_signatures r)
WHERE signed_at > strftime('%Y-%m-%dT%H:%M:%SZ', clock, '-30 days');
