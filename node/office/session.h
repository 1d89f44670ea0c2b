// What the office's rules need for one request: the store, the ledger, the caller and the time. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "node/office/records.h"
#include "node/office/store.h"
#include "proto/base/civil_time.h"
#include "proto/state/state_reader.h"

namespace kimberlite::v1 {
class CertificateRecord;
class KeyRecord;
}  // namespace kimberlite::v1

namespace kimberlite::office {

/// A list has all open records, and this many of the newest closed ones.
inline constexpr std::int64_t kClosedRowsMax = 500;
/// An officer's signature may reach the ledger long after it was prepared, for example as a draft. The ledger is
/// searched for this long for the key of a cancelled invitation, and for the certificate of a reserved number.
inline constexpr std::int64_t kLateSignatureMs = 90 * kDayMs;

/// The caller, whose key the node has already authenticated as a valid key of its own participant.
struct User {
  enum class Role { kAnonymous, kTrader, kOfficer, kAdministrator };
  Role role = Role::kAnonymous;
  /// The trader's pseudonym, the office's or administrator's code, or the participant's code for a root key.
  std::string code = {};
  std::string public_key = {};  ///< in hex; empty for an anonymous user
  bool is_root = false;         ///< The root key counts as an officer, and may also do what administrators do.

  [[nodiscard]] bool is_officer() const { return role == Role::kOfficer; }
  [[nodiscard]] bool is_trader() const { return role == Role::kTrader; }
  [[nodiscard]] bool administers() const { return role == Role::kAdministrator || is_root; }
};

/// Calls `visit` with the value of each ledger record whose key starts with `prefix`, and that may have changed since
/// follow_ledger() last succeeded on this store. On a store that has just been opened by the node, these are all.
using VisitNewRecords =
    std::function<Result<void>(std::string_view prefix, const std::function<Result<void>(const std::string&)>& visit)>;

/// The newest block of a session's ledger.
struct LedgerPosition {
  TimeMs block_time{};
  std::int64_t height = 0;
  /// Returns the height of the block with this envelope, or 0 if it is unknown.
  std::function<std::int64_t(std::string_view envelope_id)> height_of = [](std::string_view) { return 0; };
};

struct Session {
  Store& store;
  const StateReader& ledger;  ///< the final state
  std::string participant;    ///< the code of the node's participant
  TimeMs now;                 ///< dates new records and ends access; never the ledger's clock, which may be simulated
  User user = {};
  std::string chain_id = {};  ///< the network's 32-byte id, which a new key's proof covers
  VisitNewRecords visit_new_records = [](std::string_view, const auto&) { return Result<void>(); };
  LedgerPosition position = {};
  bool is_ledger_current = true;     ///< false if `ledger` may lack blocks that are final elsewhere
  std::vector<Notice> notices = {};  ///< to be sent once the transaction has been committed
  /// Returns true if e-mail to this trader is waiting after a failure. It may be null.
  std::function<bool(std::string_view trader)> is_mail_failing = {};
  /// Runs `work` on the notes file, which has its own transactions. Fails like Keeper::use_store().
  std::function<Result<void>(bool is_write, const std::function<Result<void>(Store&)>& work)> use_notes = {};
  /// Like `visit_new_records`, but visits every record with the prefix.
  VisitNewRecords visit_all_records = {};
  std::int64_t retention_years = 0;  ///< how long closed records are kept; 0 keeps them for ever
  /// The time by which anything is permanently deleted or ended because of its age. A wrong clock cannot advance it.
  TimeMs deletion_time = {};
  std::filesystem::path data_dir = {};  ///< the folder with the two stores and the attachments
  /// Returns how many events these keys, in hex, have signed on the ledger since a time of its clock. Fails with
  /// UNAVAILABLE. Only an administrator's erasure and its review need it.
  std::function<Result<std::int64_t>(const std::set<std::string>& keys, TimeMs since)> count_signatures = {};
};

/// Returns what `read` finds in one transaction of the notes file. Fails like Session::use_notes.
template <typename Value>
Result<Value> read_notes(Session& session, const std::function<Result<Value>(Store&)>& read) {
  Value value{};
  TRY(session.use_notes(false, [&](Store& notes) {
    return notes.read([&]() -> Result<void> {
      TRY_ASSIGN(value, read(notes));
      return {};
    });
  }));
  return value;
}

/// Brings the states of invitations and applications up to date with the ledger and the time, and stores the consignees
/// of newly approved applications as foreign parties. It recognizes both by their digests, so it also corrects a store
/// that was restored from a backup. It writes only if something changes. Call it in a transaction, before reading
/// either. Foreign parties also follow the corrections of their certificates.
Result<void> follow_ledger(Session& session);

/// Fail with NOT_A_PARTICIPANT unless the user has that role. `action` completes the sentence "only an officer can".
Result<void> require_officer(const Session& session, std::string_view action);
Result<void> require_administrator(const Session& session, std::string_view action);
Result<void> require_trader(const Session& session, std::string_view action);

/// Counts one of the user's `things`, such as "invitations". Fails with RECORD_FULL if the user has already created
/// `limit` of them in the last 24 hours.
Result<void> count_daily_use(Session& session, std::string_view things, std::int64_t limit);

/// Adds a notice about a trader's record to the session.
Result<void> add_notice(Session& session, Notice::Kind kind, const std::string& trader, std::int64_t id,
                        const std::string& number = {});

std::optional<v1::CertificateRecord> find_certificate(const Session& session, std::string_view number);
std::optional<v1::KeyRecord> find_key(const Session& session, std::string_view public_key_hex);
/// Returns true if the certificate is on the ledger and concerns the user: an officer's participant exports or imports
/// it, or it names the trader on that participant's side.
bool is_own_certificate(const Session& session, std::string_view number);

/// Returns `bytes` bytes from the operating system's secure random generator, in hex. Thread-safe.
std::string random_hex(std::size_t bytes);

}  // namespace kimberlite::office
