#include "node/office/store.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace kimberlite::office {
namespace {

constexpr const char* kOfficeTables = R"(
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

/// SQLite reports a missing table or column as an error of the statement. The statements here are fixed, so it means
/// that the file is not the office's store.
template <typename Value>
Result<Value> with_store_error(Result<Value> result) {
  if (!result && result.error().reason == Reason::BAD_REQUEST) result.error().reason = Reason::STORE_CORRUPT;
  return result;
}

/// Creates a missing file before SQLite does, which would let the umask decide who reads it. SQLite gives the journal
/// the same mode.
void create_private_file(const std::filesystem::path& file) {
  const int descriptor = ::open(file.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR);
  if (descriptor >= 0) ::close(descriptor);
}

Result<void> check_all_pages(const std::filesystem::path& file) {
  TRY_ASSIGN(auto store, Store::open(file));
  TRY_ASSIGN(const auto is_intact, store.number("SELECT quick_check = 'ok' FROM pragma_quick_check LIMIT 1"));
  if (is_intact == 0) return fail(Reason::STORE_CORRUPT, file.string(), "the file is damaged");
  return store.execute("SELECT 1 FROM companies LIMIT 1");
}

}  // namespace

Result<Store> Store::open(const std::filesystem::path& file) {
  create_private_file(file);
  TRY_ASSIGN(auto database, with_store_error(tables::Database::open(file, tables::Database::Mode::kWriteAllowEmpty)));
  Store store(std::move(database));
  // With the default rollback journal, a commit is durable only if the journal's removal is synced too.
  TRY(store.execute("PRAGMA synchronous = EXTRA"));
  TRY_ASSIGN(const auto format, store.number("PRAGMA user_version"));
  if (format > kStoreFormat)
    return fail(Reason::STORE_NEWER_FORMAT, file.string(),
                "the file has format " + std::to_string(format) + ", but this release reads only format " +
                    std::to_string(kStoreFormat));
  if (format == 0) TRY(store.transact([&] { return store.create_tables(); }));
  return store;
}

Result<void> Store::create_tables() {
  // Another thread may have created the tables while this one waited for the lock.
  TRY_ASSIGN(const auto format, number("PRAGMA user_version"));
  if (format != 0) return {};
  TRY_ASSIGN(const auto objects, number("SELECT count(*) FROM sqlite_schema"));
  if (objects != 0) return fail(Reason::STORE_CORRUPT, "sqlite", "the file is a database of another kind");
  TRY(with_store_error(database_.run(kOfficeTables)));
  return execute("PRAGMA user_version = " + std::to_string(kStoreFormat));
}

Result<void> Store::transact(const std::function<Result<void>()>& work) {
  TRY(execute("BEGIN IMMEDIATE"));
  Result<void> result = work();
  if (result) result = execute("COMMIT");
  // The rollback fails only if SQLite has already undone the transaction.
  if (!result) static_cast<void>(execute("ROLLBACK"));
  return result;
}

Result<void> Store::execute(std::string_view sql, Parameters parameters) {
  return for_each_row(sql, parameters, [](const tables::Statement&) {});
}

Result<std::int64_t> Store::number(std::string_view sql, Parameters parameters) {
  std::int64_t found = 0;
  TRY(for_each_row(sql, parameters, [&](const tables::Statement& row) { found = row.number(0); }));
  return found;
}

Result<void> Store::for_each_row(std::string_view sql, Parameters parameters,
                                 const std::function<void(const tables::Statement&)>& visit) {
  TRY_ASSIGN(auto statement, with_store_error(database_.prepare(sql)));
  int index = 0;
  for (const auto& parameter : parameters) std::visit([&](auto value) { statement.bind(index++, value); }, parameter);
  auto more = statement.step();
  for (; more && *more; more = statement.step()) visit(statement);
  TRY(with_store_error(std::move(more)));
  return {};
}

std::string store_file_warning(const std::filesystem::path& file) {
  const std::string subject = "the office's records of companies and applications in " + file.string();
  if (tables::is_inaccessible(file))
    return subject + " cannot be opened: make sure that it is a regular file that the node's user can read and write";
  // A file that was restored from a backup may have a wider mode.
  std::error_code ignored;
  std::filesystem::permissions(file, std::filesystem::perms::owner_read | std::filesystem::perms::owner_write, ignored);
  const auto checked = check_all_pages(file);
  if (checked) return {};
  const std::string problem = subject + " cannot be opened (" + checked.error().message + "): ";
  if (checked.error().reason == Reason::STORE_NEWER_FORMAT) return problem + "install the release that wrote it";
  if (checked.error().reason != Reason::STORE_CORRUPT) return problem + "check the disk";
  return problem + "restore the file from a backup, because it cannot be rebuilt from the ledger";
}

Error error_for_user(const Error& error) {
  if (error.reason != Reason::STORE_IO && error.reason != Reason::STORE_CORRUPT &&
      error.reason != Reason::STORE_NEWER_FORMAT)
    return error;
  return {Reason::UNAVAILABLE, "office",
          "this node cannot read or write the office's records of companies and applications. Ask its operator to run "
          "`kimberlited doctor`."};
}

}  // namespace kimberlite::office
