// Stores the notes and photographs that an office attaches to a certificate or a key. They are in a database file on
// the office's node. They are not part of the ledger, and no other node has them. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/tables/sqlite.h"
#include "proto/base/error.h"

namespace kimberlite::office {

/// The name of the notes database in a node's data folder.
inline constexpr std::string_view kNotesFileName = "notes.sqlite";
/// The maximum number of notes on one certificate or key.
inline constexpr std::size_t kNotesPerSubjectMax = 100;

struct Note {
  std::int64_t id{};
  std::string about;       ///< A certificate number, or "key/" followed by a public key in hex.
  std::string at;          ///< The node's time of writing, such as "2026-12-24T06:00:00.000Z".
  std::string public_key;  ///< The author's key, in hex.
  std::string text;
  std::string picture;  ///< A JPEG file in base64, or empty.
};

class Notes {
 public:
  /// Opens the database, and creates it if the file is missing or empty. Fails with STORE_CORRUPT or STORE_IO.
  static Result<Notes> open(const std::filesystem::path& file);
  /// Stores a note and returns its new id. Fails with OVERLOADED if its subject already has kNotesPerSubjectMax notes.
  Result<std::int64_t> add(const Note& note);
  /// Returns the notes on one subject, oldest first.
  Result<std::vector<Note>> about(const std::string& about);
  /// Deletes a note. Fails with NOT_FOUND if no note has this id.
  Result<void> remove(std::int64_t id);

 private:
  explicit Notes(tables::Database database) : database_(std::move(database)) {}
  tables::Database database_;
};

/// Opens the notes, which creates their file if necessary. Returns a warning for the operator if that fails, and an
/// empty string otherwise. Thread-safe.
std::string notes_file_warning(const std::filesystem::path& file);

}  // namespace kimberlite::office
