#include "cli/event/trader_names.h"

#include <set>

#include "cli/nodes/record_pages.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/text/nearest.h"

namespace kimberlite::cli {
namespace {

/// Returns the participant's active traders. Uses the trader records, or the key records on networks without trader
/// records.
std::set<std::string> traders_of(const ClientConfig& config, std::int64_t timeout_ms, const std::string& participant) {
  std::set<std::string> names;
  (void)for_each_record(config, timeout_ms, "trader/" + participant + "-",
                        [&](const std::string&, const std::string& value) {
                          v1::TraderRecord record;
                          if (record.ParseFromString(value) && record.keys() > 0) names.insert(record.trader());
                          return true;
                        });
  if (!names.empty()) return names;
  (void)for_each_record(config, timeout_ms, "key/", [&](const std::string&, const std::string& value) {
    v1::KeyRecord record;
    if (record.ParseFromString(value) && record.kind() == v1::KEY_KIND_TRADER && record.party() == participant &&
        record.revoked_ms() == 0)
      names.insert(record.holder());
    return true;
  });
  return names;
}

}  // namespace

std::string describe_unknown_trader(const ClientConfig& config, std::int64_t timeout_ms, const std::string& participant,
                                    const std::string& trader) {
  if (trader.empty()) return {};
  const std::set<std::string> names = traders_of(config, timeout_ms, participant);
  if (names.empty() || names.contains(trader)) return {};
  const std::string meant = nearest_name(trader, names);
  return participant + " has no registered trader named " + trader +
         (meant.empty() ? "" : " (the closest match is " + meant + ")");
}

}  // namespace kimberlite::cli
