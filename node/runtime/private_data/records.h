// The node's records of which private data it has had, in the folder `inventory/` of its data folder. Without them, a
// lost file would look like one that the node has yet to create. Each part has its own small text file. The functions
// are thread-safe, but only one thread at a time may change a part's record.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite::runtime::private_data {

inline constexpr std::string_view kInventoryFolder = "inventory";

/// What the node knows about one of its databases.
struct DatabaseRecord {
  std::int64_t write_count{};  ///< the highest that the file has had
  bool is_replaced{};          ///< true if the file took the place of a lost one, and that loss has not been accepted
};

/// Returns nullopt if the node has never had the part. A record that cannot be read still shows that it has.
std::optional<DatabaseRecord> read_database_record(const std::filesystem::path& data_dir, std::string_view part);
/// Fails with STORE_IO.
Result<void> write_database_record(const std::filesystem::path& data_dir, std::string_view part,
                                   const DatabaseRecord& record);

/// Returns the node key, in hex, with which the node began in an empty data folder. It is empty once the node knows
/// whether that key had voted before.
std::string read_first_key(const std::filesystem::path& data_dir);
/// Fails with STORE_IO.
Result<void> write_first_key(const std::filesystem::path& data_dir, std::string_view key);

/// Returns the node key, in hex, with which the node was last ready, or an empty string.
std::string read_ready_key(const std::filesystem::path& data_dir);
/// Fails with STORE_IO.
Result<void> write_ready_key(const std::filesystem::path& data_dir, std::string_view key);

/// The viewing keys and the partners' exports that the node has had.
struct KeysRecord {
  std::map<std::uint32_t, std::string> keys;  ///< public keys in hex, by their numbers on the ledger
  std::set<std::string> exports;              ///< file names without line feeds
  std::uint32_t accepted_up_to{};             ///< the highest number of a key whose loss was accepted

  [[nodiscard]] bool empty() const { return keys.empty() && exports.empty(); }
  friend bool operator==(const KeysRecord&, const KeysRecord&) = default;
};

/// Skips the lines that it cannot read. A missing record is empty.
KeysRecord read_keys_record(const std::filesystem::path& data_dir);
/// Fails with STORE_IO.
Result<void> write_keys_record(const std::filesystem::path& data_dir, const KeysRecord& record);

/// Returns the ids of the attachments whose loss the operator has accepted.
std::set<std::string> read_accepted_attachments(const std::filesystem::path& data_dir);
/// Fails with STORE_IO.
Result<void> write_accepted_attachments(const std::filesystem::path& data_dir, const std::set<std::string>& ids);

/// Returns the file that has one line for each accepted loss.
std::filesystem::path accepted_losses_file(const std::filesystem::path& data_dir);
/// Adds a line to that file. Fails with STORE_IO.
Result<void> log_accepted_loss(const std::filesystem::path& data_dir, std::string_view line);

}  // namespace kimberlite::runtime::private_data
