-- Corrections (rules version 5).
CREATE INDEX corrections_by_record ON corrections (about);
