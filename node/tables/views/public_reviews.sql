-- The parts of peer review that anybody may read, also on a members-only network. The Kimberley Process announces
-- which participants it has visited and how its recommendations stand, but keeps reports and compliance matters on its
-- restricted site. These views therefore have no free text apart from ids: no finding, comment, cause or terms, and not
-- the text of a recommendation, which would repeat a finding.

-- A routine visit is listed from its invitation. Any other kind of review implies a concern about the participant, so
-- it is listed only once its report is published. A past review is listed only once it is confirmed.
CREATE VIEW public_reviews AS
SELECT id, participant, kind, nullif(round, 0) AS round, state, from_date, to_date, leader, published
FROM reviews
WHERE state = 'published' OR (kind = 'visit' AND state IN ('invited', 'team_named', 'reported'));

-- The recommendations of published reviews, and those that the public record of a meeting lists, unless they come from
-- a review that is not published. The column `review` is NULL if the recommendation names another occasion, `meeting`
-- is the latest meeting that listed it, and `updated` is the time of its latest progress.
CREATE VIEW public_recommendations AS
SELECT * FROM (
  SELECT r.id, v.id AS review,
         (SELECT m.id FROM meetings_stock s JOIN meetings m USING (key) WHERE s.recommendation = r.id
          ORDER BY m.to_date DESC LIMIT 1) AS meeting,
         r.owner, r.state, r.due_date, (SELECT max(at) FROM recommendations_progress p WHERE p.key = r.key) AS updated
  FROM recommendations r LEFT JOIN reviews v ON v.key = r.review
  WHERE v.key IS NULL OR v.state = 'published'
)
WHERE review IS NOT NULL OR meeting IS NOT NULL;
