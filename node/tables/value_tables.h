// The part of a tables file that concerns confidential values. It decrypts the prices of events and certificates before
// they are written, and lists each certificate's values. Without a keyring it decrypts nothing. Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/tables/sqlite.h"
#include "proto/base/error.h"
#include "proto/messages/schema.h"
#include "proto/state/state_reader.h"

namespace google::protobuf {
class Message;
}

namespace kimberlite {
class Keyring;
namespace v1 {
class CertificateRecord;
class ConfidentialValue;
class CorrectionRecord;
}  // namespace v1
namespace ledger {
struct BookedValue;
}
}  // namespace kimberlite

namespace kimberlite::tables {

/// The table that has a row if the network has confidential values. Every file has it, whichever others it holds.
inline constexpr std::string_view kConfidentialityTable = "confidentiality";
/// The tables that ValueTables fills from the whole log. They cannot be refilled separately.
inline constexpr std::string_view kValueTables[] = {"certificates_values",  "held_viewing_keys", "viewing_key_serials",
                                                    "certificate_sides",    "late_bookings",     "unchecked_values",
                                                    "corrected_supplements"};

/// Returns the SQL that creates all of those tables.
std::string_view value_tables_schema();

/// Returns true if the tables belong to a network with confidential values. Fails with STORE_CORRUPT or STORE_IO.
Result<bool> has_confidential_values(Database& database);

class ValueTables {
 public:
  /// Reads whether the network has confidential values. Fails with STORE_CORRUPT or STORE_IO, like all members.
  Result<void> read_confidentiality(Database& database);
  /// Prepares for writing. Without this call, the other members write nothing to kValueTables and decrypt nothing.
  Result<void> prepare(Database& database);
  /// Releases the prepared statements.
  void finish() { statements_.reset(); }
  /// REQUIRES: the file has always been written with a keyring that has the same fingerprint.
  void use_keyring(std::shared_ptr<const Keyring> keyring) { keyring_ = std::move(keyring); }

  [[nodiscard]] bool is_confidential() const { return is_confidential_; }

  Result<void> add_genesis(Database& database, const StateChanges& state);
  /// Returns a copy of the event with its prices, or null if it has no value that opens. `signer` is a party's code.
  /// REQUIRES: all earlier events of the log have been added.
  Result<std::unique_ptr<google::protobuf::Message>> add_event(const std::string& signer, const EventKind& kind,
                                                               const google::protobuf::Message& event);
  /// Writes the certificate's rows in the tables of values and bookings, and fills in the prices that open.
  /// REQUIRES: the events that produced the record have been added.
  Result<void> add_certificate(std::string_view key, v1::CertificateRecord& certificate);
  /// Does the same for the bookings that have moved into a correction, and for its copies of the certificate. On every
  /// network, it also lists the supplements that the receipt had when the correction was applied.
  Result<void> add_correction(std::string_view key, v1::CorrectionRecord& correction);

 private:
  struct Statements {
    Statement next_serial;
    Statement add_held_key;
    Statement add_sides;
    Statement find_sides;
    Statement remove_values;
    Statement add_value;
    Statement remove_late;
    Statement add_late;
    Statement remove_unchecked;
    Statement add_unchecked;
    Statement add_supplement;
    Statement add_delivery;
  };

  Result<void> add_viewing_key(const std::string& participant, const std::string& public_key);
  /// `correction` is the record that holds the bookings, or "" for the certificate itself.
  Result<void> add_bookings(std::string_view number, std::string_view correction,
                            const std::vector<ledger::BookedValue>& values);
  Result<void> add_supplements(const v1::CorrectionRecord& correction);
  [[nodiscard]] bool may_hold_key_of(const std::string& participant) const;
  Result<bool> may_hold_key_for(const std::string& signer, const std::string& number);
  [[nodiscard]] std::string_view side_with_held_key(const v1::CertificateRecord& certificate,
                                                    const v1::ConfidentialValue& value) const;

  bool is_confidential_{};
  std::shared_ptr<const Keyring> keyring_;
  std::optional<Statements> statements_;
  std::set<std::pair<std::string, std::int64_t>> held_keys_;  ///< The rows of `held_viewing_keys`.
  /// The participants for whose certificates decryption is worth trying: those with a held key, and those that may have
  /// merged into another participant, whose key then takes their place.
  std::set<std::string, std::less<>> candidates_;
};

}  // namespace kimberlite::tables
