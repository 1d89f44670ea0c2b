// Declares which text columns of the office's two files hold personal data. A test fails if a table or a text column is
// missing here, and searches the files for the text of each personal one after an erasure. Thread-safe: constant.
#pragma once

#include <span>
#include <string_view>

#include "node/office/store.h"

namespace kimberlite::office {

/// Each list has column names that are separated by spaces.
struct TableDeclaration {
  std::string_view table;
  std::string_view impersonal;  ///< codes, keys, digests and states
  /// The kind of personal data, if any. The console's text for it is `personal_KIND`.
  std::string_view kind = {};
  std::string_view personal = {};    ///< removed together with the party that the row is about
  std::string_view free_texts = {};  ///< the same, and an erasure also masks the mentions of any other party
  StoreKind store = StoreKind::kOffice;
};

std::span<const TableDeclaration> declared_tables();

}  // namespace kimberlite::office
