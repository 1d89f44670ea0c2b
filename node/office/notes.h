// The notes and photographs that an office attaches to a certificate or a key. Each function takes a store of the kind
// kNotes, and fails as the store does. Not thread-safe, like the store.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "node/office/store.h"

namespace kimberlite::office {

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

/// Stores a note and returns its new id. Fails with OVERLOADED if its subject already has kNotesPerSubjectMax notes.
Result<std::int64_t> add_note(Store& store, const Note& note);
/// Returns the notes on one subject, oldest first.
Result<std::vector<Note>> notes_about(Store& store, const std::string& about);
/// Deletes a note. Fails with NOT_FOUND if no note has this id.
/// Returns the note without its picture.
Result<Note> remove_note(Store& store, std::int64_t id);

}  // namespace kimberlite::office
