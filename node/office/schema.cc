#include "node/office/schema.h"

namespace kimberlite::office {

const char* const kOfficeTables = R"(
CREATE TABLE companies (
  trader TEXT PRIMARY KEY, name TEXT NOT NULL, address TEXT NOT NULL, email TEXT NOT NULL, phone TEXT NOT NULL,
  wants_mail INTEGER NOT NULL);
CREATE TABLE foreign_parties (number TEXT PRIMARY KEY, name TEXT NOT NULL, address TEXT NOT NULL);
CREATE TABLE invitations (
  id INTEGER PRIMARY KEY AUTOINCREMENT, state TEXT NOT NULL, office TEXT NOT NULL, trader TEXT NOT NULL,
  name TEXT NOT NULL, salt TEXT NOT NULL, replaces TEXT NOT NULL, created_ms INTEGER NOT NULL,
  expires_ms INTEGER NOT NULL, public_key TEXT NOT NULL DEFAULT '', proof TEXT NOT NULL DEFAULT '',
  token_digest TEXT NOT NULL UNIQUE,
  is_name_registered INTEGER NOT NULL DEFAULT 0);  -- 1 once the key on the ledger has the digest of salt and name
CREATE INDEX invitations_by_state ON invitations (state);
CREATE INDEX invitations_by_trader ON invitations (trader);
CREATE INDEX invitations_by_key ON invitations (public_key);
CREATE TABLE applications (
  id INTEGER PRIMARY KEY AUTOINCREMENT, revision INTEGER NOT NULL, state TEXT NOT NULL, trader TEXT NOT NULL,
  submitted_ms INTEGER NOT NULL, reason TEXT NOT NULL, number TEXT NOT NULL, private_digest TEXT NOT NULL,
  salt TEXT NOT NULL, event TEXT NOT NULL, consignee_name TEXT NOT NULL, consignee_address TEXT NOT NULL,
  remark TEXT NOT NULL, request_id TEXT NOT NULL);
CREATE INDEX applications_by_state ON applications (state);
CREATE INDEX applications_by_trader ON applications (trader);
-- The numbers that officers may have signed, each with the revision of the application that the officer saw.
CREATE TABLE reservations (
  application INTEGER NOT NULL, number TEXT NOT NULL, reserved_ms INTEGER NOT NULL, private_digest TEXT NOT NULL,
  salt TEXT NOT NULL, event TEXT NOT NULL, consignee_name TEXT NOT NULL, consignee_address TEXT NOT NULL,
  remark TEXT NOT NULL, PRIMARY KEY (application, number, private_digest));
CREATE TABLE remarks (
  id INTEGER PRIMARY KEY AUTOINCREMENT, number TEXT NOT NULL, trader TEXT NOT NULL, kind TEXT NOT NULL,
  text TEXT NOT NULL, at_ms INTEGER NOT NULL, response TEXT NOT NULL DEFAULT '');
CREATE INDEX remarks_by_number ON remarks (number);
CREATE INDEX open_discrepancies ON remarks (trader) WHERE kind = 'discrepancy' AND response = '';
CREATE TABLE daily_uses (things TEXT NOT NULL, user TEXT NOT NULL, at_ms INTEGER NOT NULL);
CREATE INDEX daily_uses_by_user ON daily_uses (things, user);
)";

const char* const kNotesTables = R"(
CREATE TABLE notes (id INTEGER PRIMARY KEY AUTOINCREMENT, about TEXT, at TEXT, public_key TEXT, text TEXT, picture TEXT);
CREATE INDEX notes_by_about ON notes (about);
)";

const char* const kAddedOfficeTables = R"(
CREATE TABLE IF NOT EXISTS people (
  id INTEGER PRIMARY KEY AUTOINCREMENT, kind TEXT NOT NULL, holder TEXT NOT NULL, name TEXT NOT NULL,
  email TEXT NOT NULL);
CREATE TABLE IF NOT EXISTS person_keys (public_key TEXT PRIMARY KEY, person INTEGER NOT NULL);

CREATE TABLE IF NOT EXISTS activity (
  id INTEGER PRIMARY KEY AUTOINCREMENT, at_ms INTEGER NOT NULL, actor_key TEXT NOT NULL, actor_role TEXT NOT NULL,
  actor_code TEXT NOT NULL, action TEXT NOT NULL, subject TEXT NOT NULL, trader TEXT NOT NULL, person INTEGER NOT NULL,
  actor_name TEXT NOT NULL, subject_name TEXT NOT NULL, old_values TEXT NOT NULL, new_values TEXT NOT NULL,
  reason TEXT NOT NULL, erased_by INTEGER NOT NULL DEFAULT 0);  -- the entry of the latest erasure that blanked a text
CREATE INDEX IF NOT EXISTS activity_by_actor ON activity (actor_key, action, at_ms);
CREATE INDEX IF NOT EXISTS activity_by_subject ON activity (subject);
CREATE TRIGGER IF NOT EXISTS activity_keeps_facts
BEFORE UPDATE OF id, at_ms, actor_key, actor_role, actor_code, action, subject, trader, person ON activity
BEGIN SELECT raise(ABORT, 'the activity log cannot be changed'); END;
CREATE TRIGGER IF NOT EXISTS activity_keeps_texts BEFORE UPDATE ON activity
WHEN NOT EXISTS (SELECT 1 FROM activity WHERE id = new.erased_by AND action LIKE 'erasure.%')
  OR new.actor_name NOT IN ('', old.actor_name) OR new.subject_name NOT IN ('', old.subject_name)
  OR new.old_values NOT IN ('', old.old_values) OR new.new_values NOT IN ('', old.new_values)
  OR new.reason NOT IN ('', old.reason)
BEGIN SELECT raise(ABORT, 'only a logged erasure can blank the activity log'); END;
CREATE TRIGGER IF NOT EXISTS activity_keeps_entries BEFORE DELETE ON activity
WHEN (SELECT action FROM activity ORDER BY id DESC LIMIT 1) != 'erasure.retention'
  OR old.id = (SELECT max(id) FROM activity)
BEGIN SELECT raise(ABORT, 'only the retention period removes entries of the activity log'); END;
-- The first leaf of the ledger's log whose events may still be missing from the activity log.
CREATE TABLE IF NOT EXISTS activity_cursor (id INTEGER PRIMARY KEY, next_leaf INTEGER NOT NULL);
)";

const char* const kAddedNotesTables = R"(
)";

}  // namespace kimberlite::office
