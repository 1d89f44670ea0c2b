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
CREATE INDEX IF NOT EXISTS people_by_holder ON people (holder);
CREATE INDEX IF NOT EXISTS person_keys_by_person ON person_keys (person);
-- It has the columns of `invitations`, and takes its ids from there. Release 0.4.0 takes every row there for a trader's.
CREATE TABLE IF NOT EXISTS officer_invitations (
  id INTEGER PRIMARY KEY, state TEXT NOT NULL, office TEXT NOT NULL, trader TEXT NOT NULL, name TEXT NOT NULL,
  salt TEXT NOT NULL, replaces TEXT NOT NULL, created_ms INTEGER NOT NULL, expires_ms INTEGER NOT NULL,
  public_key TEXT NOT NULL, proof TEXT NOT NULL, token_digest TEXT NOT NULL UNIQUE, is_name_registered INTEGER NOT NULL);
CREATE TABLE IF NOT EXISTS invited_people (
  invitation INTEGER PRIMARY KEY, person INTEGER NOT NULL, invited_by TEXT NOT NULL, exporting INTEGER NOT NULL,
  importing INTEGER NOT NULL);
CREATE INDEX IF NOT EXISTS invited_people_by_person ON invited_people (person);

-- The name under which a company appears on the certificates that were issued up to this ledger time and height.
CREATE TABLE IF NOT EXISTS former_companies (
  trader TEXT NOT NULL, until_ms INTEGER NOT NULL, until_height INTEGER NOT NULL, name TEXT NOT NULL,
  address TEXT NOT NULL, PRIMARY KEY (trader, until_ms, until_height));
-- What an officer entered for the own company on one certificate. It counts while the certificate names this trader.
CREATE TABLE IF NOT EXISTS certificate_companies (
  number TEXT NOT NULL, trader TEXT NOT NULL, name TEXT NOT NULL, address TEXT NOT NULL, PRIMARY KEY (trader, number));
CREATE TABLE IF NOT EXISTS corrected_parties (
  correction TEXT PRIMARY KEY, name TEXT NOT NULL, address TEXT NOT NULL, is_applied INTEGER NOT NULL);
-- The certificates that no longer take a foreign party from a lost certificate, an application or a register.
CREATE TABLE IF NOT EXISTS settled_parties (number TEXT PRIMARY KEY);

-- `entry` is the erasure's entry in the activity log.
CREATE TABLE IF NOT EXISTS erasures (
  entry INTEGER PRIMARY KEY, at_ms INTEGER NOT NULL, kind TEXT NOT NULL, subject TEXT NOT NULL, trader TEXT NOT NULL,
  request_id TEXT NOT NULL, state TEXT NOT NULL DEFAULT 'pending', files TEXT NOT NULL DEFAULT '');
-- The bytes that an erasure masks in a note, or 0 bytes if it deletes the note. They stay for a restored notes file.
CREATE TABLE IF NOT EXISTS erased_notes (
  entry INTEGER NOT NULL, note INTEGER NOT NULL, written TEXT NOT NULL, start INTEGER NOT NULL, bytes INTEGER NOT NULL);

CREATE INDEX IF NOT EXISTS applications_by_number ON applications (number);
CREATE TABLE IF NOT EXISTS attachments (
  id TEXT PRIMARY KEY, trader TEXT NOT NULL, name TEXT NOT NULL, size INTEGER NOT NULL, sha256 TEXT NOT NULL,
  created_ms INTEGER NOT NULL);
-- In the next three tables, the digest names one revision of the application.
CREATE TABLE IF NOT EXISTS application_attachments (
  application INTEGER NOT NULL, private_digest TEXT NOT NULL, attachment TEXT NOT NULL, kind TEXT NOT NULL,
  PRIMARY KEY (application, private_digest, attachment));
CREATE INDEX IF NOT EXISTS applications_by_attachment ON application_attachments (attachment);
CREATE TABLE IF NOT EXISTS application_references (
  application INTEGER NOT NULL, private_digest TEXT NOT NULL, kind TEXT NOT NULL, text TEXT NOT NULL);
CREATE INDEX IF NOT EXISTS references_by_application ON application_references (application);
CREATE TABLE IF NOT EXISTS inspections (
  application INTEGER NOT NULL, number TEXT NOT NULL, private_digest TEXT NOT NULL, officer_key TEXT NOT NULL,
  at_ms INTEGER NOT NULL, weight_centicarats INTEGER NOT NULL, value_cents INTEGER NOT NULL, parcels INTEGER NOT NULL,
  finding TEXT NOT NULL, PRIMARY KEY (application, number, private_digest, officer_key));

CREATE TABLE IF NOT EXISTS original_prints (
  number TEXT NOT NULL, print INTEGER NOT NULL, revision INTEGER NOT NULL, at_ms INTEGER NOT NULL,
  request_id TEXT NOT NULL, PRIMARY KEY (number, print));
CREATE TABLE IF NOT EXISTS letterheads (office TEXT PRIMARY KEY, name TEXT NOT NULL, address TEXT NOT NULL);

CREATE TABLE IF NOT EXISTS activity (
  id INTEGER PRIMARY KEY AUTOINCREMENT, at_ms INTEGER NOT NULL, actor_key TEXT NOT NULL, actor_role TEXT NOT NULL,
  actor_code TEXT NOT NULL, action TEXT NOT NULL, subject TEXT NOT NULL, trader TEXT NOT NULL, person INTEGER NOT NULL,
  actor_name TEXT NOT NULL, subject_name TEXT NOT NULL, old_values TEXT NOT NULL, new_values TEXT NOT NULL,
  reason TEXT NOT NULL, erased_by INTEGER NOT NULL DEFAULT 0);  -- the entry of the latest erasure that blanked a text
CREATE INDEX IF NOT EXISTS activity_by_time ON activity (at_ms);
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
CREATE INDEX IF NOT EXISTS applications_by_number ON applications (number);
-- The first leaf of the ledger's log whose events may still be missing from the activity log.
CREATE TABLE IF NOT EXISTS activity_cursor (id INTEGER PRIMARY KEY, next_leaf INTEGER NOT NULL);
)";

const char* const kAddedNotesTables = R"(
CREATE TABLE IF NOT EXISTS applied_erasures (entry INTEGER PRIMARY KEY);
)";

}  // namespace kimberlite::office
