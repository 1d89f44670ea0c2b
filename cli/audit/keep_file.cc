#include "cli/audit/keep_file.h"

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <system_error>
#include <utility>

namespace kimberlite::cli {
namespace {

/// The file's first line. Increase the version number whenever the format changes.
constexpr std::string_view kFirstLine = "kimberlite audit 1\n";
constexpr std::string_view kAnyFirstLine = "kimberlite audit ";
/// The writer ends a chunk once it has this many bytes.
constexpr std::size_t kDigestedBytes = 1024UL * 1024;
/// Largest chunk that the reader accepts. A chunk can exceed the nominal size by the length of its last string.
constexpr std::size_t kDigestedBytesMax = 2 * kDigestedBytes;

std::string bytes_of(std::uint64_t number) {
  std::string bytes(sizeof number, '\0');
  for (char& byte : bytes) {
    byte = static_cast<char>(number & 0xff);
    number >>= 8;
  }
  return bytes;
}

std::uint64_t number_of(std::string_view bytes) {
  std::uint64_t number = 0;
  for (std::size_t at = bytes.size(); at-- > 0;) number = number << 8 | static_cast<unsigned char>(bytes[at]);
  return number;
}

}  // namespace

KeepWriter::KeepWriter(std::filesystem::path file)
    : file_(std::move(file)), new_file_(file_.string() + ".new"), stream_(new_file_, std::ios::binary) {
  stream_ << kFirstLine;
}

KeepWriter::~KeepWriter() {
  std::error_code ignored;
  std::filesystem::remove(new_file_, ignored);
}

void KeepWriter::put(std::string_view text) {
  put(text.size());
  piece_.append(text);
  if (piece_.size() >= kDigestedBytes) write_piece();
}

void KeepWriter::put(std::uint64_t number) {
  piece_.append(bytes_of(number));
}

void KeepWriter::write_piece() {
  digest_ = sha256(digest_.view(), piece_);
  stream_ << bytes_of(piece_.size()) << piece_ << digest_.view();
  piece_.clear();
}

// An empty chunk marks the end of the file. A file truncated by a crash lacks that marker, so no fsync is needed.
Result<void> KeepWriter::finish() {
  if (!piece_.empty()) write_piece();
  write_piece();
  stream_.close();
  std::error_code error;
  if (stream_) std::filesystem::rename(new_file_, file_, error);
  if (!stream_ || error) return fail(Reason::STORE_IO, file_.string(), "cannot be written");
  return {};
}

Result<KeepReader> KeepReader::open(const std::filesystem::path& file) {
  std::error_code status;
  if (!std::filesystem::exists(file, status)) return fail(Reason::NOT_FOUND, file.string(), "there is no such file");
  KeepReader reader(file);
  std::string line(kFirstLine.size(), '\0');
  reader.stream_.read(line.data(), static_cast<std::streamsize>(line.size()));
  if (!line.starts_with(kAnyFirstLine))
    return fail(Reason::BAD_REQUEST, file.string(), "no audit left this file, and it is not overwritten");
  reader.damaged_ = line != kFirstLine;
  return reader;
}

bool KeepReader::read_piece() {
  const auto read = [this](std::size_t count) {
    std::string bytes(count, '\0');
    stream_.read(bytes.data(), static_cast<std::streamsize>(count));
    damaged_ = damaged_ || !stream_;
    return bytes;
  };
  const std::uint64_t size = number_of(read(sizeof(std::uint64_t)));
  damaged_ = damaged_ || size > kDigestedBytesMax;
  if (damaged_) return false;
  piece_ = read(size);
  at_ = 0;
  digest_ = sha256(digest_.view(), piece_);
  damaged_ = damaged_ || read(Digest::kSize) != digest_.view();
  ended_ = piece_.empty();
  return !damaged_ && !ended_;
}

std::string KeepReader::bytes(std::size_t count) {
  std::string bytes;
  while (bytes.size() < count && !damaged_) {
    if (at_ == piece_.size() && (ended_ || !read_piece())) damaged_ = true;
    if (damaged_) return {};
    const std::size_t more = std::min(count - bytes.size(), piece_.size() - at_);
    bytes.append(piece_, at_, more);
    at_ += more;
  }
  return bytes;
}

std::string KeepReader::text() {
  return bytes(number());
}

std::uint64_t KeepReader::number() {
  return number_of(bytes(sizeof(std::uint64_t)));
}

Result<void> KeepReader::finish() {
  const bool whole = !damaged_ && at_ == piece_.size() && !read_piece() && ended_ && !damaged_;
  if (whole) return {};
  return fail(Reason::STORE_CORRUPT, file_.string(), std::string(kDamaged));
}

}  // namespace kimberlite::cli
