-- The keys that sign certificates. They are public, so that the holder of a printed certificate can verify its
-- signature.
CREATE VIEW issuing_keys AS
SELECT party AS participant, holder AS body, public_key, "from", "to", revoked FROM keys WHERE kind = 'body' AND exporting;

-- The events that each root key signed in the last 30 days. A participant that keeps its root key offline can detect
-- theft here. Events about certificates are omitted, because they appear in `history`.
CREATE VIEW root_key_uses AS
SELECT e.party AS participant, at, action, e.public_key, envelope_id
FROM tables, events e INDEXED BY events_by_number JOIN keys k ON k.key = e.public_key
WHERE number IS NULL AND k.kind = 'root' AND at > strftime('%Y-%m-%dT%H:%M:%SZ', clock, '-30 days')
UNION ALL
-- Disaster recoveries are signed outside any envelope. On a replay network, a recovery takes the time of the last event
-- before it.
SELECT participant, signed_at, 'recovery', public_key, NULL
FROM tables, (SELECT r.*, iif(replay, (SELECT at FROM events WHERE log_index < r.log_index ORDER BY log_index DESC LIMIT 1), at)
  AS signed_at FROM tables, recovery_signatures r)
WHERE signed_at > strftime('%Y-%m-%dT%H:%M:%SZ', clock, '-30 days');
