-- Each exporter's median price and weight over its last 50 certificates that were not voided. They are used to warn
-- about outliers before signing (node/prepare/warnings/warnings.h). The median price uses the known values among them.
-- The column `coverage` is 'partial' if there are also unknown ones.
CREATE VIEW usual AS
SELECT code AS exporter,
       (SELECT price FROM (
          SELECT price, row_number() OVER (ORDER BY price NULLS LAST) AS place, count(price) OVER () AS certificates FROM (
            SELECT value_cents * 100 / weight_centicarats AS price FROM certificates INDEXED BY certificates_by_exporter
            WHERE exporter = code AND state <> 'voided' ORDER BY issued DESC LIMIT 50))
        WHERE place = certificates / 2 + 1) AS carat_cents,
       (SELECT weight FROM (
          SELECT weight, row_number() OVER (ORDER BY weight) AS place, count(*) OVER () AS certificates FROM (
            SELECT weight_centicarats AS weight FROM certificates INDEXED BY certificates_by_exporter
            WHERE exporter = code AND state <> 'voided' ORDER BY issued DESC LIMIT 50))
        WHERE place = certificates / 2 + 1) AS weight_centicarats,
       iif((SELECT is_confidential FROM value_privacy),
           (SELECT iif(count(value_cents) BETWEEN 1 AND count(*) - 1, 'partial', NULL) FROM (
              SELECT value_cents FROM certificates INDEXED BY certificates_by_exporter
              WHERE exporter = code AND state <> 'voided' ORDER BY issued DESC LIMIT 50)), NULL) AS coverage
FROM participants;
