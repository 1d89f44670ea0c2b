-- The keys that sign certificates. They are public, so that the holder of a printed certificate can verify its
-- signature.
CREATE VIEW issuing_keys AS
SELECT party AS participant, holder AS body, public_key, "from", "to", revoked FROM keys
WHERE kind = 'body' AND exporting AND awaits_approval IS NOT 1;

-- Whether each key can sign now, and why not. Unlike the table `keys`, this view shows the keys that ended with a
-- replaced root key as revoked, as in ledger::ends_with_root_key(). The column `recovery_key` states whether a key has a
-- recovery key, and `recovery_from` is the time at which a pending one takes effect.
CREATE VIEW key_status AS
SELECT public_key, party AS participant, kind, holder,
       CASE WHEN revoked_at IS NOT NULL THEN 'revoked' WHEN has_expired THEN 'expired'
            WHEN awaits_approval THEN 'awaits approval' WHEN is_early THEN 'not yet valid'
            WHEN is_suspended THEN 'suspended' ELSE 'in force' END AS status,
       revoked_at AS revoked,
       CASE WHEN has_lost_recovery THEN NULL WHEN is_pending THEN iif(next_digest IS NULL, 'pending', 'change pending')
            WHEN coalesce(later_digest, next_digest) IS NOT NULL THEN 'in force' END AS recovery_key,
       iif(is_pending AND NOT has_lost_recovery, later_from, NULL) AS recovery_from
FROM (
  SELECT *, revoked IS NOT NULL OR (has_expired AND recovery_key_ends_with_its_key) AS has_lost_recovery
  FROM rules_features, (
    SELECT k.*, coalesce(julianday(k."to") <= julianday(clock), 0) AS has_expired,
           julianday(k."from") > julianday(clock) AS is_early, julianday(later_from) > julianday(clock) AS is_pending,
           p.unconnected AND p.disconnected IS NOT NULL AND kind NOT IN ('root', 'node') AS is_suspended,
           coalesce(revoked, iif((kind IN ('delegate', 'administrator') OR (kind = 'body' AND awaits_approval))
                                 AND k.root_replacements <> p.root_replacements, root_replaced, NULL)) AS revoked_at
    FROM tables, keys k LEFT JOIN participants p ON p.key = k.party
  )
);

-- When each key of an office or administrator last signed. Administrators cannot read the events themselves.
CREATE VIEW last_signatures AS
SELECT k.public_key, k.party AS participant, k.holder,
       (SELECT at FROM events e WHERE substr(e.public_key, 1, 8) = substr(k.key, 1, 8) AND e.public_key <> ''
          AND e.public_key = k.key ORDER BY log_index DESC, position DESC LIMIT 1) AS at
FROM keys k WHERE kind IN ('body', 'administrator');

-- The events that each root key signed in the last 30 days. A participant that keeps its root key offline can detect
-- theft here. Events about certificates are omitted, because they appear in `history`.
CREATE VIEW root_key_uses AS
SELECT e.party AS participant, at, action, e.public_key, envelope_id
FROM tables, events e INDEXED BY events_by_number JOIN keys k ON k.key = e.public_key
WHERE number IS NULL AND k.kind = 'root' AND at > strftime('%Y-%m-%dT%H:%M:%SZ', clock, '-30 days')
UNION ALL
-- A signature or refusal of a correction is not part of that history.
SELECT e.party, at, action, e.public_key, envelope_id
FROM (SELECT log_index, position FROM event_correct_sign UNION ALL SELECT log_index, position FROM event_correct_reject)
CROSS JOIN events e USING (log_index, position) CROSS JOIN keys k ON k.key = e.public_key, tables
WHERE number IS NOT NULL AND k.kind = 'root' AND at > strftime('%Y-%m-%dT%H:%M:%SZ', clock, '-30 days')
UNION ALL
-- Disaster recoveries are signed outside any envelope. On a replay network, a recovery takes the time of the last event
-- before it.
SELECT participant, signed_at, 'recovery', public_key, NULL
FROM tables, (SELECT r.*, iif(replay, (SELECT at FROM events WHERE log_index < r.log_index ORDER BY log_index DESC LIMIT 1), at)
  AS signed_at FROM tables, recovery_signatures r)
WHERE signed_at > strftime('%Y-%m-%dT%H:%M:%SZ', clock, '-30 days');
