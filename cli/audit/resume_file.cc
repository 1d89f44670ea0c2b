#include "cli/audit/resume_file.h"

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <system_error>

namespace kimberlite::cli {
namespace {

/// The file's first line. Increase the version number whenever the format changes.
constexpr std::string_view kFirstLine = "kimberlite audit 1\n";
constexpr std::string_view kAnyFirstLine = "kimberlite audit ";
/// The writer ends a chunk once it has this many bytes.
constexpr std::size_t kResumeChunkBytes = 1024UL * 1024;
/// Largest chunk that the reader accepts. A chunk can exceed the nominal size by the length of its last string.
constexpr std::size_t kResumeChunkBytesMax = 2 * kResumeChunkBytes;

std::string encode_little_endian(std::uint64_t number) {
  std::string bytes(sizeof number, '\0');
  for (char& byte : bytes) {
    byte = static_cast<char>(number & 0xff);
    number >>= 8;
  }
  return bytes;
}

std::uint64_t decode_little_endian(std::string_view bytes) {
  std::uint64_t number = 0;
  for (std::size_t at = bytes.size(); at-- > 0;) number = number << 8 | static_cast<unsigned char>(bytes[at]);
  return number;
}

}  // namespace

ResumeFileWriter::ResumeFileWriter(const std::filesystem::path& file)
    : file_(UnfinishedFile::create(file, kPublicMode)),
      written_(file_ ? file_->append(kFirstLine) : std::unexpected(file_.error())) {}

void ResumeFileWriter::put(std::string_view text) {
  put(text.size());
  chunk_.append(text);
  if (chunk_.size() >= kResumeChunkBytes) write_chunk();
}

void ResumeFileWriter::put(std::uint64_t number) {
  chunk_.append(encode_little_endian(number));
}

void ResumeFileWriter::write_chunk() {
  digest_ = sha256(digest_.view(), chunk_);
  if (written_) written_ = file_->append(encode_little_endian(chunk_.size()).append(chunk_).append(digest_.view()));
  chunk_.clear();
}

// An empty chunk marks the end of the file.
Result<void> ResumeFileWriter::finish() {
  if (!chunk_.empty()) write_chunk();
  write_chunk();
  TRY(written_);
  return file_->publish(IfExists::kReplace);
}

Result<ResumeFileReader> ResumeFileReader::open(const std::filesystem::path& file) {
  std::error_code status;
  if (!std::filesystem::exists(file, status))
    return fail(Reason::NOT_FOUND, file.string(), "the file does not exist", "Check the path.");
  ResumeFileReader reader(file);
  std::string line(kFirstLine.size(), '\0');
  reader.stream_.read(line.data(), static_cast<std::streamsize>(line.size()));
  if (!line.starts_with(kAnyFirstLine))
    return fail(Reason::BAD_REQUEST, file.string(),
                "this file was not written by an audit, so it will not be overwritten",
                "Give --keep another file name.");
  reader.damaged_ = line != kFirstLine;
  return reader;
}

bool ResumeFileReader::read_chunk() {
  const auto read = [this](std::size_t count) {
    std::string bytes(count, '\0');
    stream_.read(bytes.data(), static_cast<std::streamsize>(count));
    damaged_ = damaged_ || !stream_;
    return bytes;
  };
  const std::uint64_t size = decode_little_endian(read(sizeof(std::uint64_t)));
  damaged_ = damaged_ || size > kResumeChunkBytesMax;
  if (damaged_) return false;
  chunk_ = read(size);
  at_ = 0;
  digest_ = sha256(digest_.view(), chunk_);
  damaged_ = damaged_ || read(Digest::kSize) != digest_.view();
  ended_ = chunk_.empty();
  return !damaged_ && !ended_;
}

std::string ResumeFileReader::read_bytes(std::size_t count) {
  std::string bytes;
  while (bytes.size() < count && !damaged_) {
    if (at_ == chunk_.size() && (ended_ || !read_chunk())) damaged_ = true;
    if (damaged_) return {};
    const std::size_t more = std::min(count - bytes.size(), chunk_.size() - at_);
    bytes.append(chunk_, at_, more);
    at_ += more;
  }
  return bytes;
}

std::string ResumeFileReader::read_string() {
  return read_bytes(read_number());
}

std::uint64_t ResumeFileReader::read_number() {
  return decode_little_endian(read_bytes(sizeof(std::uint64_t)));
}

Result<void> ResumeFileReader::finish() {
  const bool intact = !damaged_ && at_ == chunk_.size() && !read_chunk() && ended_ && !damaged_;
  if (intact) return {};
  return fail(Reason::STORE_CORRUPT, file_.string(), std::string(kDamagedFileMessage));
}

}  // namespace kimberlite::cli
