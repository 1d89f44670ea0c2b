// Searches the activity log. Not thread-safe, like the session.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <string>
#include <string_view>
#include <vector>

#include "node/office/session.h"

namespace kimberlite::office {

inline constexpr std::size_t kActivityPageMax = 200;
/// One request looks at this many entries, because no other request can write while it reads.
inline constexpr std::int64_t kActivityScanMax = 5'000;

struct ActivityEntry {
  std::int64_t id{};
  TimeMs at;
  std::string actor_key;
  std::string actor_role;  ///< officer, administrator, root, trader or node
  std::string actor_code;
  std::string actor_name;
  std::string action;
  std::string subject;
  std::string subject_name;
  std::string trader;
  std::string before;  ///< a JSON object, or empty, like `after`
  std::string after;
  std::string reason;
  bool is_erased{};  ///< true if an erasure has blanked any of the texts
};

struct ActivityFilter {
  std::string text = {};  ///< It must occur in the entry. Case and accents do not matter.
  std::string kind = {};  ///< empty, or passes is_activity_kind()
  TimeMs from = {};
  TimeMs until{std::numeric_limits<std::int64_t>::max()};  ///< exclusive
  std::int64_t older_than = 0;                             ///< `next` of the previous page, or 0
};

struct ActivityPage {
  std::vector<ActivityEntry> entries;  ///< newest first
  std::int64_t next{};                 ///< 0 if the search has reached the log's start. Even an empty page may not.
};

inline constexpr std::string_view kActivityKinds =
    "people, companies, applications, certificates, sign_ins, downloads or erasures";
/// Thread-safe.
bool is_activity_kind(std::string_view text);

/// Only for administrators. Fails with NOT_FOUND if the entry `older_than` does not exist.
Result<ActivityPage> search_activity(Session& session, const ActivityFilter& filter);

}  // namespace kimberlite::office
