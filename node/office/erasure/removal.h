// Removes records under one entry of the activity log, and counts them. An erasure and the retention period both use
// it, in a write transaction. The functions fail as the stores do. Not thread-safe, like the session.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "node/office/erasure/mentions.h"
#include "node/office/notes.h"
#include "node/office/session.h"

namespace kimberlite::office {

/// The numbers of removed or changed records by TableDeclaration::kind. It has no zeros.
using RemovalCounts = std::map<std::string, std::int64_t>;

struct RemovalStep {
  std::string_view kind;  ///< under which the changed rows are counted; empty if they are not
  std::string_view sql;
};

/// Stands for a whole note, with its picture.
inline constexpr TextSpan kWholeNote{};

struct Removal {
  Session& session;
  std::int64_t entry{};
  RemovalCounts counts = {};

  void count(std::string_view kind, std::int64_t records);
  /// Each step uses some of the numbered `parameters`.
  Result<void> run(std::span<const RemovalStep> steps, Parameters parameters);
  /// Removes the rows that belong to applications and invitations that no longer exist.
  Result<void> remove_dependent_rows();
  /// Records the spans that `choose` returns for each note, which it gets without the picture. The notes file cannot
  /// join the transaction, so finish_erasures() changes it afterwards.
  Result<void> mark_notes(const std::function<std::vector<TextSpan>(const Note&)>& choose);
};

}  // namespace kimberlite::office
