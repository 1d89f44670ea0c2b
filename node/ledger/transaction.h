// Buffers the writes of one envelope on top of the state. Later events see the writes of earlier ones, and nothing
// reaches the state unless all events succeed. Records are serialized canonically, so that every node computes the same
// state root. Not thread-safe: one thread applies one envelope.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "node/ledger/state_key.h"
#include "proto/base/error.h"
#include "proto/state/state_reader.h"

namespace google::protobuf {
class Message;
}

namespace kimberlite::ledger {

/// The fixed cost of reading or writing one record, expressed as the number of bytes that take equally long to parse.
inline constexpr std::uint64_t kRecordAccessBytes = 512;
/// The work limit of one envelope, in bytes of records read and written. Small events can touch the same large records
/// many times, so without this limit a 5 KB envelope could take longer to apply than the consensus view timeout.
inline constexpr std::uint64_t kEnvelopeWorkBytesMax = 4UL * 1024 * 1024;

class Transaction {
 public:
  /// REQUIRES: `base` outlives the transaction and does not change during its lifetime.
  explicit Transaction(const StateReader& base) : base_(base) {}

  /// Returns true if a record exists under `key`.
  [[nodiscard]] bool contains(std::string_view key) const;

  /// Returns the record under `key`, including this transaction's writes, or nullopt if there is none.
  template <typename Record>
  [[nodiscard]] std::optional<Record> load(std::string_view key) const {
    Record record;
    if (!read(key, record)) return std::nullopt;
    return record;
  }

  /// Returns the record of this type with the given id, or nullopt if there is none. Omit the id for a singleton
  /// record.
  template <typename Record>
  [[nodiscard]] std::optional<Record> find(std::string_view id = {}) const {
    return load<Record>(key_of<Record>(id));
  }

  /// Makes every later store() write a new salt into records that have a `salt` field. The salt keeps a record's
  /// contents from being guessed from its hash. It is derived from the envelope's signature, so it cannot be computed
  /// without the envelope.
  void enable_salts(std::string_view signature) { signature_ = signature; }

  /// Writes `record` under `key`.
  void store(std::string key, const google::protobuf::Message& record);

  /// Returns the work done so far, in bytes. Each access costs kRecordAccessBytes plus the record's size, even if the
  /// record was read before.
  [[nodiscard]] std::uint64_t work_bytes() const { return work_bytes_; }
  /// Fails with TOO_COSTLY if the work exceeds kEnvelopeWorkBytesMax. Call it before each event, and inside events that
  /// touch many records.
  [[nodiscard]] Result<void> check_work() const;

  /// Sets this transaction's work counter to that of `copy`, so that a dry run on a copy counts towards the work limit.
  void count_work_of(const Transaction& copy) { work_bytes_ = copy.work_bytes_; }

  /// Returns all writes in key order, and consumes the transaction.
  [[nodiscard]] StateChanges take_changes() && { return std::move(writes_); }

 private:
  void count_access(std::size_t record_bytes) const;
  bool read(std::string_view key, google::protobuf::Message& record) const;

  const StateReader& base_;
  std::string signature_;
  StateChanges writes_;
  mutable std::uint64_t work_bytes_{};
};

}  // namespace kimberlite::ledger
