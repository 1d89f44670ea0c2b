// The tables of the office's two files, as SQL statements.
#pragma once

namespace kimberlite::office {

/// The tables that a file of any release has.
extern const char* const kOfficeTables;
extern const char* const kNotesTables;
/// The tables that a file of release 0.4.0 lacks. That release ignores them, so they need no new format. These
/// statements change nothing if they are repeated.
extern const char* const kAddedOfficeTables;
extern const char* const kAddedNotesTables;

}  // namespace kimberlite::office
