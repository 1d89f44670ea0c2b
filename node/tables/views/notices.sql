-- The notices in the view `today`. A notice tells a party about something that concerns it, and needs no event if the
-- party agrees. Notices have the same columns as the duties in duties.sql, and are never overdue.

-- A motion concerns the party that its subject names, as in "key:NO" or "removal:VE", or the target of the measure that
-- its subject names. The notice stays after the party has voted, and until the motion can no longer be carried out.
CREATE VIEW notice_of_motion(participant, duty_id, about, due, partner, record, remarks) AS
SELECT concerned, duty_id, id, iif(until > clock, substr(until, 1, 10), NULL), opened_by, 'motion', subject
FROM tables, (
  SELECT *, iif(kind IN ('lift:', 'amend:', 'renew:'), (SELECT target FROM measures WHERE key = named), named) AS concerned
  FROM (
    SELECT *, substr(subject, 1, instr(subject, ':')) AS kind, substr(subject, instr(subject, ':') + 1) AS named
    FROM (SELECT 'motion_about_you' AS duty_id, id, subject, opened_by, closes AS until FROM motions WHERE state = 'open'
          UNION ALL SELECT 'decision_about_you', id, subject, opened_by, lapses FROM usable_decisions)
  )
)
WHERE kind <> '' AND (concerned IN connected_participants OR concerned IN (SELECT key FROM observers WHERE "left" IS NULL)
                      OR concerned IN ('UNSC', 'CLOCK'));

-- A key that a motion has assigned can be refused until it takes effect.
CREATE VIEW notice_of_assigned_key(participant, duty_id, about, due, partner, record, remarks) AS
SELECT party, 'key_assigned', public_key, substr("from", 1, 10), NULL, 'key', NULL FROM tables, keys
WHERE replaces IS NOT NULL AND revoked IS NULL AND "from" > clock;

-- The next two notices are about acts of the party's own root key, which a thief may have signed.
CREATE VIEW notice_of_withdrawal(participant, duty_id, about, due, partner, record, remarks) AS
SELECT key, 'withdrawal', key, substr(withdrawn, 1, 10), NULL, 'participant', decision FROM tables, participants
WHERE withdrawn > clock;

CREATE VIEW notice_of_recovery_key(participant, duty_id, about, due, partner, record, remarks) AS
SELECT party, 'recovery_key_change', public_key, substr(later_from, 1, 10), NULL, 'key', NULL FROM tables, keys
WHERE later_from > clock AND revoked IS NULL AND coalesce("to", '9') > clock;

-- A party is warned when its write quota holds less than it gains in 30 days. The stored figure has grown since `at`.
CREATE VIEW notice_of_write_quota(participant, duty_id, about, due, partner, record, remarks) AS
SELECT key, 'write_quota', key, NULL, NULL, 'balance', bytes_left || ' bytes left'
FROM (
  SELECT b.key, daily, bytes + CAST((julianday(clock) - julianday(at)) * daily AS INTEGER) AS bytes_left
  FROM balance b, tables,
       (SELECT 1000 * coalesce(daily_kilobytes, iif(development OR replay, 0, default_daily_kilobytes)) AS daily
        FROM parameters_now, rule_constants, network, tables)
)
WHERE bytes_left < 30 * daily AND key NOT IN (SELECT key FROM participants WHERE successor IS NOT NULL);
