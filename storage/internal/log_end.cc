#include "storage/internal/log_end.h"

#include <algorithm>
#include <boost/crc.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "storage/internal/database.h"

namespace kimberlite::storage {
namespace {

// RocksDB's log format: 32 KiB blocks, each a sequence of fragments. A fragment has a checksum (4 bytes), a payload
// length (2), a kind (1) and the payload. A record that crosses a block boundary has one fragment in each block.
constexpr std::size_t kBlockBytes = 32 * 1024;
constexpr std::size_t kFragmentHeaderBytes = 7;
constexpr std::size_t kKindAt = 6;
constexpr std::uint8_t kZeroKind = 0;
constexpr std::uint8_t kWholeRecord = 1;
constexpr std::uint8_t kFirstPart = 2;
constexpr std::uint8_t kMiddlePart = 3;
constexpr std::uint8_t kLastPart = 4;

struct Fragment {
  std::uint8_t kind{};
  std::size_t bytes{};

  [[nodiscard]] bool continues_record() const { return kind == kMiddlePart || kind == kLastPart; }
  [[nodiscard]] bool leaves_record_open() const { return kind == kFirstPart || kind == kMiddlePart; }
};

// RocksDB's masked CRC-32C. The rotation and offset keep the checksum strong for data that itself contains checksums.
std::uint32_t checksum(std::string_view bytes) {
  boost::crc_optimal<32, 0x1EDC6F41, 0xFFFFFFFF, 0xFFFFFFFF, true, true> crc;
  crc.process_bytes(bytes.data(), bytes.size());
  return ((crc.checksum() >> 15U) | (crc.checksum() << 17U)) + 0xA282EAD8U;
}

// Returns the fragment at the start of `block`, or nullopt if it is incomplete or invalid.
std::optional<Fragment> fragment_at(std::string_view block) {
  if (block.size() < kFragmentHeaderBytes) return std::nullopt;
  const auto byte = [block](std::size_t at) { return static_cast<std::uint8_t>(block[at]); };
  const std::size_t length = byte(4) | static_cast<std::size_t>(byte(5)) << 8U;
  if (byte(kKindAt) == kZeroKind || kFragmentHeaderBytes + length > block.size()) return std::nullopt;
  std::uint32_t stored = 0;
  for (std::size_t at = 4; at-- > 0;) stored = stored << 8U | byte(at);
  if (stored != checksum(block.substr(kKindAt, 1 + length))) return std::nullopt;
  return Fragment{byte(kKindAt), kFragmentHeaderBytes + length};
}

bool contains_record_start(std::string_view block) {
  for (; block.size() >= kFragmentHeaderBytes; block.remove_prefix(1)) {
    // Test the kind first, which rules out most offsets without computing a checksum.
    const auto kind = static_cast<std::uint8_t>(block[kKindAt]);
    if ((kind == kWholeRecord || kind == kFirstPart) && fragment_at(block)) return true;
  }
  return false;
}

struct LogEnd {
  std::uint64_t size{};         // file size in bytes
  std::uint64_t valid_bytes{};  // length of the complete records before the first damage
  bool has_later_record{};      // a valid record begins after the damage
};

Result<LogEnd> find_end(const std::string& path, rocksdb::Env& env) {
  std::unique_ptr<rocksdb::SequentialFile> file;
  rocksdb::Status status = env.NewSequentialFile(path, &file, {});
  if (!status.ok()) return database_error(status, path);
  LogEnd end;
  std::string buffer(kBlockBytes, '\0');
  bool damaged = false;
  bool record_open = false;
  while (!end.has_later_record) {
    rocksdb::Slice read;
    status = file->Read(kBlockBytes, &read, buffer.data());
    if (!status.ok()) return database_error(status, path);
    if (read.empty()) break;
    const std::string_view block = view(read);
    std::size_t at = 0;
    while (!damaged && block.size() - at >= kFragmentHeaderBytes) {
      const std::optional<Fragment> fragment = fragment_at(block.substr(at));
      damaged = !fragment || fragment->continues_record() != record_open;
      if (damaged) break;
      at += fragment->bytes;
      record_open = fragment->leaves_record_open();
      if (!record_open) end.valid_bytes = end.size + at;
    }
    end.has_later_record = damaged && contains_record_start(block.substr(at));
    end.size += block.size();
  }
  return end;
}

// Returns the names of the write-ahead log files, newest first.
Result<std::vector<std::string>> logs_in(const std::filesystem::path& directory, rocksdb::Env& env) {
  std::vector<std::string> names;
  const rocksdb::Status listed = env.GetChildren(directory.string(), &names);
  if (!listed.ok()) return database_error(listed, directory.string());
  std::erase_if(names, [](const std::string& name) { return !name.ends_with(".log"); });
  std::ranges::sort(names, std::greater(), [](const std::string& name) { return std::pair(name.size(), name); });
  return names;
}

// Truncates one file after its last complete record. Returns whether it holds at least one such record.
Result<bool> truncate_torn_tail(const std::string& path, rocksdb::Env& env, LogWrites writes) {
  TRY_ASSIGN(const LogEnd end, find_end(path, env));
  if (end.has_later_record && writes == LogWrites::kSynced) {
    return fail(Reason::STORE_CORRUPT, path,
                "the file is damaged after byte " + std::to_string(end.valid_bytes) +
                    ", and valid records follow, so the cause is not an interrupted write");
  }
  if (end.valid_bytes < end.size) {
    std::unique_ptr<rocksdb::WritableFile> file;
    rocksdb::Status cut = env.ReopenWritableFile(path, &file, {});
    if (cut.ok()) cut = file->Truncate(end.valid_bytes);
    if (cut.ok()) cut = file->Close();
    if (!cut.ok()) return database_error(cut, path);
  }
  return end.valid_bytes > 0;
}

}  // namespace

Result<void> cut_torn_ends(const std::filesystem::path& directory, rocksdb::Env& env, LogWrites writes) {
  std::string manifest;
  if (rocksdb::ReadFileToString(&env, (directory / "CURRENT").string(), &manifest).ok() && manifest.ends_with('\n')) {
    manifest.pop_back();
    TRY(truncate_torn_tail((directory / manifest).string(), env, LogWrites::kSynced));
  }
  TRY_ASSIGN(const auto logs, logs_in(directory, env));
  for (const std::string& name : logs) {
    TRY_ASSIGN(const auto has_record, truncate_torn_tail((directory / name).string(), env, writes));
    if (has_record) break;  // if this log was empty, the newest record is in the previous one
  }
  return {};
}

}  // namespace kimberlite::storage
