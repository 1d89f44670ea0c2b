-- The duties of participants and observers, apart from those about certificates and periodic reports (today.sql).
--
-- Each duty is an internal view, and `scheme_duties` at the end of this file is their union. To add a duty, write its
-- view, add the view to `scheme_duties` and to policy_views.cc, and list the duty's id with the event that ends it in
-- schema_views.cc.

-- The participants that have been admitted, are connected and have not left. Only they have duties and count for a
-- quorum. A participant whose withdrawal is pending is still one.
CREATE VIEW connected_participants AS
SELECT key FROM participants, tables WHERE coalesce(withdrawn, '9') > clock AND coalesce(admitted, '') <= clock
  AND unconnected IS NOT 1;

-- A single row that shows who acts as Chair. The column `presides` holds the Chair, or the Vice-Chair if the Chair has
-- left, or NULL if both have left. It is the only copy of ledger::acting_chair(), and a test compares the two.
CREATE VIEW presidency AS
SELECT chair, vice_chair,
       CASE WHEN chair IN connected_participants OR NOT vice_chair_presides_after_chair_leaves THEN chair
            WHEN vice_chair IN connected_participants THEN vice_chair END AS presides
FROM chair, rules_features;

-- For each party (column `concerned`), the participants that handle a case about it. A party never handles its own
-- case.
-- - The column `leads` holds the chair of the Working Group on Monitoring.
-- - The column `decides` holds the acting Chair, or the Vice-Chair if the case is about the Chair.
CREATE VIEW case_handlers AS
SELECT concerned, g.chair AS leads,
       iif(presides <> concerned, presides, iif(presidency.chair = concerned, vice_chair, NULL)) AS decides
FROM (SELECT key AS concerned FROM participants UNION SELECT key FROM applications)
JOIN presidency LEFT JOIN groups g ON g.key = 'WGM' AND g.chair <> concerned;

-- The governments and observers on the team of each review.
CREATE VIEW review_team_members AS
SELECT key, value AS member FROM reviews_governments UNION ALL SELECT key, value FROM reviews_observers;

-- The open reports of false certificates and of duplicates, with the reporter and the claimed exporter. Without the
-- feature `incident_reports_closed_separately`, only the last report of an incident counts.
CREATE VIEW open_incident_reports AS
SELECT i.key, r.reporter, r.at, coalesce(r.claimed_exporter, p.participant) AS exporter
FROM tables, incidents i JOIN incidents_reports r ON r.key = i.key
LEFT JOIN prefixes_holders p ON p.key = substr(i.key, 1, instr(i.key, '-') - 1) AND coalesce(p."from", '') <= clock
                                AND coalesce(p."to", '9') > clock
WHERE i.closed IS NULL AND r.closed IS NULL
  AND ((SELECT incident_reports_closed_separately FROM rules_features)
       OR r.entry = (SELECT max(entry) FROM incidents_reports n WHERE n.key = i.key));

-- The indications of non-compliance on which the participant concerned was asked to comment. The column `has_answered`
-- is true if it has replied to the latest request.
CREATE VIEW asked_indications AS
SELECT i.*, EXISTS (
  SELECT 1 FROM event_indication_note n JOIN events e USING (log_index, position)
  WHERE n.id = i.id AND party = about
    AND log_index > (SELECT max(log_index) FROM event_indication_weigh w WHERE w.id = i.id)
) AS has_answered
FROM indications i WHERE state = 'asked';

-- Every participant that has neither supported nor objected to an open motion may still do so.
CREATE VIEW duty_vote_on_motion(participant, duty_id, about, due, partner, record, remarks) AS
SELECT p.key, 'motion', id, substr(closes, 1, 10), opened_by, 'motion', given || ' of ' || needed || ' supports'
FROM motions m JOIN supports USING (id), tables, connected_participants p
WHERE state = 'open' AND closes > clock
  AND p.key NOT IN (SELECT value FROM motions_supporters s WHERE s.key = m.key
                    UNION ALL SELECT value FROM motions_objectors o WHERE o.key = m.key);

-- The acting Chair must close a motion whose deadline has passed. The duty falls to every participant if there is no
-- acting Chair, or if the rules have the feature `any_participant_closes_motion`. A motion opened under that feature is
-- recognized by its non-NULL `supports_needed`.
CREATE VIEW duty_close_motion(participant, duty_id, about, due, partner, record, remarks) AS
SELECT p.key, 'motion_to_close', id, substr(closes, 1, 10), opened_by, 'motion', NULL
FROM motions, tables, presidency
JOIN connected_participants p ON supports_needed IS NOT NULL OR p.key = coalesce(presides, p.key)
WHERE state = 'open' AND closes <= clock;

-- Every participant may send the event that an adopted motion allows, but only the motion's author is reminded. If that
-- one has returned to paper, the Chair is.
CREATE VIEW duty_carry_out_decision(participant, duty_id, about, due, partner, record, remarks) AS
SELECT iif(d.opened_by IN (SELECT code FROM partial_coverage WHERE unconnected),
           coalesce((SELECT presides FROM presidency), d.opened_by), d.opened_by),
       'decision_to_carry_out', id, substr(lapses, 1, 10), NULL, 'motion', d.subject
FROM decisions_to_carry_out d JOIN usable_decisions USING (id);

-- Participants and observers may sign in to a meeting until its session ends. With the feature `meeting_notice`, that
-- is after seven days at the latest.
CREATE VIEW duty_attend_meeting(participant, duty_id, about, due, partner, record, remarks) AS
SELECT p.key, 'meeting', id, substr(session_ends, 1, 10), NULL, 'meeting', 'from ' || begins || ' to ' || session_ends
FROM tables, (SELECT key, id, begins,
                     iif(meeting_notice, min(ends, strftime('%Y-%m-%dT%H:%M:%SZ', begins, '7 days')), ends) AS session_ends
              FROM meetings, rules_features WHERE begins IS NOT NULL) m,
     (SELECT key FROM connected_participants UNION SELECT key FROM observers WHERE "left" IS NULL) p
WHERE session_ends > clock AND p.key NOT IN (SELECT value FROM meetings_signed_in s WHERE s.key = m.key);

-- The Chair and the Vice-Chair are reminded of the handover from the last month of the term. The rules set no deadline.
CREATE VIEW duty_hand_over_chair(participant, duty_id, about, due, partner, record, remarks) AS
SELECT p.key, 'handover', vice_chair, NULL, iif(p.key = c.chair, vice_chair, c.chair), 'participant',
       'possible from ' || (term + 1) || '-01-01'
FROM tables, chair c JOIN connected_participants p ON p.key IN (c.chair, vice_chair)
WHERE clock >= printf('%04d-12-01', term) AND vice_chair IN connected_participants;

-- The owner of a recommendation must carry it out. If the owner is a working group, the duty falls to the group's
-- chair.
CREATE VIEW duty_act_on_recommendation(participant, duty_id, about, due, partner, record, remarks) AS
SELECT coalesce(g.chair, owner), 'recommendation', id, due_date, made_by, 'recommendation', text
FROM recommendations LEFT JOIN groups g ON g.key = owner
WHERE state IN ('open', 'accepted', 'in_progress');

-- A recommendation that is reported as done must be verified by a participant other than the one that carried it out.
CREATE VIEW duty_verify_recommendation(participant, duty_id, about, due, partner, record, remarks) AS
SELECT coalesce(leads, presides), 'recommendation_to_verify', id, NULL, owner, 'recommendation', text
FROM recommendations LEFT JOIN groups g ON g.key = owner
JOIN case_handlers ON concerned = coalesce(g.chair, owner) JOIN presidency
WHERE state = 'done' AND coalesce(leads, presides) <> concerned;

-- A participant must accept or decline a review that was called on it.
CREATE VIEW duty_answer_mission(participant, duty_id, about, due, partner, record, remarks) AS
SELECT participant, 'mission_to_answer', id, from_date, NULL, 'review', NULL FROM reviews WHERE state = 'called';

-- The team of a review must be named before the review starts.
CREATE VIEW duty_name_review_team(participant, duty_id, about, due, partner, record, remarks) AS
SELECT decides, 'team_to_name', id, from_date, participant, 'review', NULL
FROM reviews JOIN case_handlers ON concerned = participant WHERE state = 'invited';

-- The leader of a review team must submit the report.
CREATE VIEW duty_write_review_report(participant, duty_id, about, due, partner, record, remarks) AS
SELECT leader, 'review_report', id, date(to_date, report_days || ' days'), participant, 'review', 'on ' || participant
FROM reviews JOIN review_terms USING (kind) WHERE state = 'team_named';

-- Every member of a review team must sign the report.
CREATE VIEW duty_sign_review_report(participant, duty_id, about, due, partner, record, remarks) AS
SELECT member, 'report_to_sign', id, date(reported, comment_days || ' days'), leader, 'review', NULL
FROM reviews r JOIN review_terms USING (kind) JOIN review_team_members m ON m.key = r.key
WHERE state = 'reported' AND member NOT IN (SELECT party FROM reviews_signatures s WHERE s.key = r.key);

-- The reviewed party may comment on the report. An applicant can comment only if it applied with a key.
CREATE VIEW duty_comment_on_review_report(participant, duty_id, about, due, partner, record, remarks) AS
SELECT participant, 'report_to_comment_on', id, date(reported, comment_days || ' days'), leader, 'review', NULL
FROM reviews JOIN review_terms USING (kind) WHERE state = 'reported' AND NOT commented
  AND (participant IN connected_participants
       OR participant IN (SELECT key FROM applications WHERE admitted IS NULL AND root_key IS NOT NULL));

-- The leader of a review team must publish the report when the comment period ends.
CREATE VIEW duty_publish_review_report(participant, duty_id, about, due, partner, record, remarks) AS
SELECT leader, 'report_to_publish', id, date(reported, comment_days || ' days'), participant, 'review', NULL
FROM reviews JOIN review_terms USING (kind) WHERE state = 'reported';

-- A past review must be confirmed by its leader. The Chair may confirm it too, and is reminded if the leader cannot.
CREATE VIEW duty_confirm_review(participant, duty_id, about, due, partner, record, remarks) AS
SELECT iif(leader IN connected_participants, leader, decides), 'review_to_confirm', id, NULL, participant, 'review', NULL
FROM reviews JOIN case_handlers ON concerned = participant WHERE state = 'unconfirmed';

-- An indication of non-compliance must be assessed within 14 days after it was raised, and again after the participant
-- concerned has answered.
CREATE VIEW duty_weigh_indication(participant, duty_id, about, due, partner, record, remarks) AS
SELECT coalesce(leads, decides), 'indication_to_weigh', id, date(raised, '14 days'), about, 'indication', NULL
FROM indications JOIN case_handlers ON concerned = about WHERE state = 'raised'
UNION ALL
SELECT coalesce(leads, decides), 'indication_to_weigh', id, NULL, about, 'indication', NULL
FROM asked_indications JOIN case_handlers ON concerned = about WHERE has_answered;

-- A participant that was asked about an indication of its non-compliance must answer.
CREATE VIEW duty_answer_indication(participant, duty_id, about, due, partner, record, remarks) AS
SELECT about, 'indication_to_answer', id, NULL, raised_by, 'indication', NULL FROM asked_indications
WHERE NOT has_answered;

-- A proposed plan needs the agreement of the Chair and of the chair of the monitoring group. If one participant holds
-- both offices, its signature counts for both, so it gets only one row.
CREATE VIEW duty_agree_to_plan(participant, duty_id, about, due, partner, record, remarks) AS
SELECT decides, 'plan_to_agree', id, NULL, participant, 'plan', NULL
FROM plans JOIN case_handlers ON concerned = participant WHERE state = 'proposed' AND NOT chair_agrees
UNION ALL
SELECT leads, 'plan_to_agree', id, NULL, participant, 'plan', NULL
FROM plans JOIN case_handlers ON concerned = participant
WHERE state = 'proposed' AND NOT group_agrees AND (leads <> decides OR chair_agrees);

-- A participant must complete each open step of its agreed plan.
CREATE VIEW duty_complete_plan_step(participant, duty_id, about, due, partner, record, remarks) AS
SELECT participant, 'plan_step', id, due_date, NULL, 'plan', NULL
FROM plans JOIN plans_steps s ON s.key = plans.key WHERE plans.state = 'agreed' AND s.state = 'open';

-- The monitors of a plan must verify each step that is reported as done.
CREATE VIEW duty_verify_plan_step(participant, duty_id, about, due, partner, record, remarks) AS
SELECT m.value, 'step_to_verify', id, NULL, participant, 'plan', NULL
FROM plans JOIN plans_steps s ON s.key = plans.key JOIN plans_monitors m ON m.key = plans.key
WHERE plans.state = 'agreed' AND s.state = 'done';

-- The addressee of a question about statistics must answer within 30 days.
CREATE VIEW duty_answer_statistics_query(participant, duty_id, about, due, partner, record, remarks) AS
SELECT coalesce(g.chair, addressee), 'question_on_statistics', id, date(at, '30 days'), asked_by,
       'statistics-query', NULL
FROM statistics_queries q LEFT JOIN groups g ON g.key = q.addressee WHERE answered IS NULL;

-- The participant named as the exporter of a forged certificate must answer within 14 days, counted at the
-- earliest from its connection.
CREATE VIEW duty_answer_incident(participant, duty_id, about, due, partner, record, remarks) AS
SELECT exporter, 'incident_to_answer', key, date(min(max(at, coalesce(connected, ''))), '14 days'), reporter, 'incident', NULL
FROM open_incident_reports p LEFT JOIN partial_coverage ON code = exporter
WHERE exporter IN connected_participants
  AND exporter NOT IN (SELECT "by" FROM incidents_answers a WHERE a.key = p.key AND a.at >= p.at)
GROUP BY key, exporter;

-- The reporter closes an incident after the claimed exporter has answered, or at once if that exporter is not a
-- connected participant.
CREATE VIEW duty_close_incident(participant, duty_id, about, due, partner, record, remarks) AS
SELECT reporter, 'incident_to_close', key, NULL, exporter, 'incident', NULL
FROM open_incident_reports p
WHERE reporter NOT IN (SELECT "by" FROM incidents_answers a WHERE a.key = p.key AND a.at >= p.at)
  AND (exporter IS NULL OR exporter NOT IN connected_participants
       OR exporter IN (SELECT "by" FROM incidents_answers a WHERE a.key = p.key AND a.at >= p.at))
GROUP BY key, reporter;

-- A measure with an end date is up for renewal by the party that is responsible for it. Without a sanctions key, a
-- motion must renew the Security Council's measures.
CREATE VIEW duty_renew_measure(participant, duty_id, about, due, partner, record, remarks) AS
SELECT CASE WHEN imposed_by = 'UNSC' AND (NOT (SELECT embargo_by_motion FROM rules_features) OR EXISTS (
              SELECT 1 FROM tables, keys k WHERE party = 'UNSC' AND revoked IS NULL AND coalesce(k."to", '9') > clock))
              THEN imposed_by
            WHEN kind = 'self_suspension' THEN target ELSE presides END,
       'measure', id, substr(until, 1, 10), target, 'measure', 'on ' || target
FROM measures, presidency WHERE "to" IS NULL AND until IS NOT NULL
  AND NOT (kind = 'self_suspension' AND target IN (SELECT code FROM partial_coverage WHERE unconnected));

-- The chair of the Participation Committee, or else the presiding participant, must assess an application within 90
-- days.
CREATE VIEW duty_assess_application(participant, duty_id, about, due, partner, record, remarks) AS
SELECT coalesce(g.chair, presides), 'application_to_assess', code, date(received, '90 days'), NULL, 'application', NULL
FROM applications JOIN presidency LEFT JOIN groups g ON g.key = 'PC' WHERE admitted IS NULL AND recommendation IS NULL;

-- A participant with an open need for assistance may accept each offer that has not lapsed.
CREATE VIEW duty_accept_offer(participant, duty_id, about, due, partner, record, remarks) AS
SELECT participant, 'offer_to_accept', id, until_date, donor, 'need', NULL
FROM tables, (SELECT n.id, n.participant, o.donor, o.until_date FROM needs n JOIN needs_offers o ON o.key = n.key
              WHERE n.state = 'open')
WHERE until_date >= substr(clock, 1, 10);

-- Both merging participants and the presiding participant must agree to a merger.
CREATE VIEW duty_agree_to_merger(participant, duty_id, about, due, partner, record, remarks) AS
SELECT p.key, 'merger_to_agree', code, NULL, iif(p.key = code, "into", code), 'merger', NULL
FROM mergers m, presidency JOIN connected_participants p ON p.key IN (code, "into", presides)
WHERE done IS NULL AND code IN connected_participants AND "into" IN connected_participants
  AND p.key NOT IN (SELECT value FROM mergers_agreed a WHERE a.key = m.key);

-- A key of an office, a trader or an administrator must be renewed if it expires within 30 days and its holder has no
-- key that lasts longer.
CREATE VIEW duty_renew_key(participant, duty_id, about, due, partner, record, remarks) AS
SELECT party, 'key_to_renew', public_key, substr("to", 1, 10), NULL, 'key', holder
FROM tables, keys k
WHERE (kind IN ('body', 'trader')
       OR (kind = 'administrator' AND root_replacements = (SELECT root_replacements FROM participants WHERE key = party)))
  AND revoked IS NULL AND "to" > clock AND substr("to", 1, 10) <= date(clock, '30 days')
  AND NOT awaits_approval AND party IN connected_participants
  AND NOT EXISTS (SELECT 1 FROM keys n WHERE n.party = k.party AND n.holder = k.holder AND n.kind = k.kind
                    AND n.revoked IS NULL AND NOT n.awaits_approval AND coalesce(n."to", '9') > k."to"
                    AND (n.kind <> 'administrator' OR n.root_replacements = k.root_replacements));

-- A further key of a trader needs a second approval. It cannot get one if the key that registered it has been revoked.
CREATE VIEW duty_approve_key(participant, duty_id, about, due, partner, record, remarks) AS
SELECT party, 'key_to_approve', public_key, NULL, NULL, 'key', holder FROM tables, keys k
WHERE awaits_approval AND kind = 'trader' AND revoked IS NULL AND coalesce("to", '9') > clock AND party IN connected_participants
  AND NOT EXISTS (SELECT 1 FROM keys r WHERE r.key = k.registered_by AND r.revoked IS NOT NULL);

-- An office key that an administrator registered needs a second one, or the root key, while the first is in force.
CREATE VIEW duty_approve_office_key(participant, duty_id, about, due, partner, record, remarks) AS
SELECT party, 'office_key_to_approve', public_key, NULL, NULL, 'key', holder FROM tables, keys
WHERE awaits_approval AND kind = 'body' AND revoked IS NULL AND coalesce("to", '9') > clock AND party IN connected_participants
  AND registered_by IN (SELECT public_key FROM key_status WHERE kind = 'administrator' AND status = 'in force');

-- All duties and notices of this file, totals.sql, correction_duties.sql and notices.sql. The view `today` includes them.
CREATE VIEW scheme_duties AS
SELECT participant, replace(duty_id, '_', ' ') AS duty, about, due, partner, record, remarks, duty_id FROM (
  SELECT * FROM duty_vote_on_motion
  UNION ALL SELECT * FROM duty_close_motion
  UNION ALL SELECT * FROM duty_carry_out_decision
  UNION ALL SELECT * FROM duty_act_on_recommendation
  UNION ALL SELECT * FROM duty_verify_recommendation
  UNION ALL SELECT * FROM duty_answer_mission
  UNION ALL SELECT * FROM duty_name_review_team
  UNION ALL SELECT * FROM duty_write_review_report
  UNION ALL SELECT * FROM duty_sign_review_report
  UNION ALL SELECT * FROM duty_comment_on_review_report
  UNION ALL SELECT * FROM duty_publish_review_report
  UNION ALL SELECT * FROM duty_weigh_indication
  UNION ALL SELECT * FROM duty_answer_indication
  UNION ALL SELECT * FROM duty_agree_to_plan
  UNION ALL SELECT * FROM duty_complete_plan_step
  UNION ALL SELECT * FROM duty_verify_plan_step
  UNION ALL SELECT * FROM duty_answer_statistics_query
  UNION ALL SELECT * FROM duty_answer_incident
  UNION ALL SELECT * FROM duty_close_incident
  UNION ALL SELECT * FROM duty_renew_measure
  UNION ALL SELECT * FROM duty_assess_application
  UNION ALL SELECT * FROM duty_accept_offer
  UNION ALL SELECT * FROM duty_agree_to_merger
  UNION ALL SELECT * FROM duty_renew_key
  UNION ALL SELECT * FROM duty_approve_key
  UNION ALL SELECT * FROM duty_approve_office_key
  UNION ALL SELECT * FROM duty_attend_meeting
  UNION ALL SELECT * FROM duty_hand_over_chair
  UNION ALL SELECT * FROM duty_confirm_review
  UNION ALL SELECT * FROM duty_register_viewing_key
  UNION ALL SELECT * FROM duty_prove_total
  UNION ALL SELECT * FROM duty_restate_report
  UNION ALL SELECT * FROM duty_sign_correction
  UNION ALL SELECT * FROM notice_of_failed_correction
  UNION ALL SELECT * FROM notice_of_corrected_shipment
  UNION ALL SELECT * FROM notice_of_applied_correction
  UNION ALL SELECT * FROM notice_of_motion
  UNION ALL SELECT * FROM notice_of_assigned_key
  UNION ALL SELECT * FROM notice_of_withdrawal
  UNION ALL SELECT * FROM notice_of_recovery_key
  UNION ALL SELECT * FROM notice_of_write_quota
);
