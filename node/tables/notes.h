// What an office writes down beside a certificate or a key: notes and photographs, in a file of its node. They are no
// part of the ledger, and no other node has them. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "node/tables/sqlite.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

/// Most notes beside one certificate or key.
inline constexpr std::size_t kNotesOfOneMax = 100;

struct Note {
  std::int64_t id{};
  std::string about;       ///< a certificate's number, or "key/" and a public key in hex
  std::string at;          ///< "2026-12-24T06:00:00.000Z", by the node's clock
  std::string public_key;  ///< of who wrote it, in hex
  std::string text;
  std::string picture;  ///< a JPEG file in base64; empty: none
};

class Notes {
 public:
  /// Creates the database if the file is missing or empty. STORE_CORRUPT, STORE_IO.
  static Result<Notes> open(const std::filesystem::path& file);
  /// Its id is given here. OVERLOADED beyond kNotesOfOneMax.
  Result<std::int64_t> add(const Note& note);
  /// In the order in which they were written.
  Result<std::vector<Note>> about(const std::string& about);
  /// NOT_FOUND if there is none.
  Result<void> remove(std::int64_t id);

 private:
  explicit Notes(Database database) : database_(std::move(database)) {}
  Database database_;
};

/// Opens the notes, which creates their file if necessary. Returns a warning for the operator if that fails, and an
/// empty string otherwise. Thread-safe.
std::string notes_file_warning(const std::filesystem::path& file);

}  // namespace kimberlite::tables
