#include "storage/internal/height_mark.h"

#include <array>
#include <string>
#include <string_view>

#include "proto/crypto/digest.h"
#include "storage/internal/database.h"
#include "storage/internal/records.h"

namespace kimberlite::storage {
namespace {

constexpr std::string_view kFileName = "reached";
constexpr std::size_t kMarkPartBytes = 8;
constexpr std::size_t kMarkBytes = 2 * kMarkPartBytes;

// Encodes the height followed by the first 8 bytes of its SHA-256, so that a zeroed or damaged file is ignored.
std::string encode_mark(Height height) {
  const std::string number = encode_number(height.value);
  return number + std::string(sha256(number).view().substr(0, kMarkPartBytes));
}

Height decode_mark(std::string_view bytes) {
  const auto number = decode_number(bytes.substr(0, kMarkPartBytes));
  return number && encode_mark(Height{*number}) == bytes ? Height{*number} : Height{};
}

}  // namespace

Result<HeightMark> HeightMark::open(const std::filesystem::path& directory, rocksdb::Env& env) {
  const std::string path = (directory / kFileName).string();
  rocksdb::Status status;
  if (!env.FileExists(path).ok()) status = rocksdb::WriteStringToFile(&env, encode_mark({}), path);
  HeightMark mark;
  if (status.ok()) status = env.NewRandomRWFile(path, &mark.file_, {});
  std::array<char, kMarkBytes> buffer{};
  rocksdb::Slice bytes;
  if (status.ok()) status = mark.file_->Read(0, buffer.size(), &bytes, buffer.data());
  if (!status.ok()) return fail(Reason::STORE_IO, path, status.ToString());
  mark.reached_ = decode_mark(view(bytes));
  return mark;
}

Result<void> HeightMark::note(Height height) {
  if (height <= reached_) return {};
  const rocksdb::Status status = file_->Write(0, encode_mark(height));
  if (!status.ok()) return fail(Reason::STORE_IO, std::string(kFileName), status.ToString());
  reached_ = height;
  return {};
}

}  // namespace kimberlite::storage
