-- The open business between participants, such as motions, reviews and plans. The console's page /scheme shows it.

-- The number of supporters that each open motion has and needs. If the motion's record does not store the number
-- needed, the parameter `written_quorum` applies, or else a majority of the connected participants.
CREATE VIEW supports AS
SELECT id, (SELECT count(*) FROM motions_supporters s WHERE s.key = m.key) AS given,
       coalesce(supports_needed, written_quorum, (SELECT count(*) FROM connected_participants) / 2 + 1) AS needed
FROM motions m, parameters_now WHERE state = 'open';

-- The adopted motions that can still authorize an event, each with the time at which that power lapses, if it does.
-- With the feature `motions_lapse`, a motion authorizes only an event that it contains.
CREATE VIEW usable_decisions AS
SELECT id, subject, opened_by, lapses FROM (
  SELECT m.*, clock, iif(motions_lapse, coalesce(
           valid_until, strftime('%Y-%m-%dT%H:%M:%SZ', closes, default_motion_valid_days || ' days')), NULL) AS lapses
  FROM motions m, tables, rules_features, rule_constants
  WHERE state = 'adopted' AND used_for IS NULL AND NOT in_words AND (NOT motions_lapse OR m.key IN (SELECT key FROM proposal))
)
WHERE coalesce(lapses, '9') > clock;

-- The adopted motions that contain an event which has not been submitted yet, and still can be.
CREATE VIEW decisions_to_carry_out AS
SELECT * FROM motions WHERE id IN (SELECT id FROM usable_decisions) AND supports_needed IS NOT NULL;

CREATE VIEW matters AS
SELECT 'motion' AS record, id, opened_by AS participant, state, substr(closes, 1, 10) AS due, subject AS text, given, needed
FROM motions JOIN supports USING (id)
UNION ALL
SELECT 'motion', id, d.opened_by, state, substr(lapses, 1, 10), d.subject, NULL, NULL
FROM decisions_to_carry_out d JOIN usable_decisions USING (id)
UNION ALL
SELECT 'meeting', id, NULL, kind, to_date, place, NULL, NULL FROM meetings, tables WHERE to_date >= substr(clock, 1, 10)
UNION ALL
SELECT 'review', id, participant, state, from_date, NULL, NULL, NULL FROM reviews WHERE state NOT IN ('declined', 'published')
UNION ALL
SELECT 'plan', id, participant, state, (SELECT min(due_date) FROM plans_steps s WHERE s.key = plans.key AND s.state = 'open'),
       cause, NULL, NULL
FROM plans WHERE state IN ('proposed', 'agreed')
UNION ALL
SELECT 'recommendation', id, owner, state, due_date, text, NULL, NULL FROM recommendations
WHERE state NOT IN ('verified', 'rejected')
UNION ALL
SELECT 'indication', id, about, state, NULL, text, NULL, NULL FROM indications WHERE state IN ('raised', 'asked', 'credible')
UNION ALL
SELECT 'application', code, code, coalesce(recommendation, 'received'), NULL, name, NULL, NULL FROM applications
WHERE admitted IS NULL;
