#include "node/prepare/corrections/blocking_reexports.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <boost/json.hpp>
#include <string>
#include <vector>

#include "node/prepare/stock/candidates.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"
#include "proto/base/reason.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

/// Returns true for the refusals with which the rules keep a used receipt from being lowered, replaced or removed.
bool protects_used_receipt(std::string_view event, std::string_view reason, std::string_view field) {
  const bool is_about_weight = field == "carats";
  if (reason == reason_name(Reason::SOURCE_OVERDRAWN)) return is_about_weight;
  if (reason != reason_name(Reason::WRONG_STATE)) return false;
  if (event == "receipt.confirm") return is_about_weight;
  return field == "number" && (event == "correct.undo" || event == "correct.cancel" || event == "receipt.withdraw");
}

}  // namespace

void name_blocking_reexports(const TableLookup& tables, const v1::Event& event, std::string_view reason,
                             std::string_view field, Explanation& message) {
  constexpr int kNamedMax = 10;
  if (!protects_used_receipt(event_name(event), reason, field)) return;
  const std::string source = event_certificate_number(event);
  if (!is_certificate_id(source)) return;
  const auto page = read_table_page(tables, absl::StrCat("draws?source=", source, "&limit=", kNamedMax), 0);
  if (!page) return;
  std::vector<std::string> names;
  bool has_allocated = false;
  for (const boost::json::value& entry : page->at("rows").get_array()) {
    const boost::json::object& row = entry.get_object();
    const boost::json::value* weight = row.if_contains("centicarats");
    if (weight == nullptr || !weight->is_int64()) return;
    const bool is_allocated = row.contains("allocated") && row.at("allocated") == 1;
    has_allocated = has_allocated || is_allocated;
    names.push_back(absl::StrCat(text_at(row, "number"), " (", format_hundredths(weight->get_int64()),
                                 is_allocated ? " ct, allocated)" : " ct)"));
  }
  if (names.empty()) return;
  message.add_remedy(absl::StrCat(names.size() < kNamedMax ? "The re-exports: " : "The re-exports include ",
                                  absl::StrJoin(names, ", "), "."));
  if (has_allocated)
    message.add_remedy(absl::StrCat("For an allocated one, state only the carats that it still takes from ", source,
                                    ", which can be 0, and have the rest allocated again (allocated)."));
}

}  // namespace kimberlite::prepare
