#include "cli/nodes/listed_concerns.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "cli/nodes/table_queries.h"
#include "node/facts/concerns/title_line.h"
#include "node/tables/named_cells.h"
#include "node/tables/query.h"
#include "node/tables/schema_views.h"
#include "proto/base/civil_time.h"
#include "proto/base/json_object.h"
#include "proto/base/printable.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

/// A row names at most this many concerns, because a re-export can inherit hundreds.
constexpr std::size_t kTitlesInRowMax = 3;

const boost::json::array& listed_array_at(const boost::json::object& object, std::string_view key) {
  static const boost::json::array kNone;
  const boost::json::value* found = object.if_contains(key);
  return found != nullptr && found->is_array() ? found->get_array() : kNone;
}

/// Reads an entry of /v1/concerns. Returns nullopt if it is damaged, or of a kind that this release lacks.
std::optional<facts::Concern> parse_listed_concern(const boost::json::value& entry) {
  const boost::json::object* object = entry.if_object();
  if (object == nullptr) return std::nullopt;
  facts::Concern concern{.kind = facts::concern_kind(text_at(*object, "code")),
                         .level = concern_level_named(text_at(*object, "level")),
                         .party = std::string(text_at(*object, "party")),
                         .at = parse_time(text_at(*object, "at")).value_or(TimeMs{}),
                         .source = std::string(text_at(*object, "source")),
                         .is_withheld = object->contains("withheld")};
  if (const auto* values = object->if_contains("values"); values != nullptr && values->is_object())
    concern.values = values->get_object();
  const boost::json::value* cause = concern.values.if_contains("cause");
  if (concern.kind == nullptr || (cause != nullptr && !cause->is_string())) return std::nullopt;
  return concern;
}

}  // namespace

facts::ConcernLevel concern_level_named(std::string_view name) {
  for (const auto level : {facts::ConcernLevel::kNote, facts::ConcernLevel::kCheck})
    if (name == facts::level_name(level)) return level;
  return facts::ConcernLevel::kStop;
}

Result<boost::json::object> fetch_concerns(const Context& context, std::span<const std::string> ids) {
  TRY_ASSIGN(const auto body, download_from_nodes(context, "/v1/concerns?number=" + absl::StrJoin(ids, ",")));
  return parse_object(body, "concerns");
}

void add_concerns_of_hidden_records(const Context& context, const v1::CertificateRecord& certificate,
                                    facts::CertificateAssessment& assessment) {
  facts::Concerns& concerns = assessment.concerns;
  if (concerns.hidden.empty()) return;
  const boost::json::object response =
      fetch_concerns(context, std::span(&certificate.number(), 1)).value_or(boost::json::object());
  const boost::json::array& records = listed_array_at(response, "records");
  if (records.empty() || !records.front().is_object()) {
    if (concerns.hidden.contains(facts::Facts::kSources)) concerns.missing.insert(facts::Facts::kSources);
    return;
  }
  std::set<std::pair<std::string_view, std::string>> known;
  for (const facts::Concern& concern : concerns.list) known.emplace(concern.code(), concern.source);
  for (const boost::json::value& entry : listed_array_at(records.front().get_object(), "concerns")) {
    std::optional<facts::Concern> concern = parse_listed_concern(entry);
    if (!concern) {
      concerns.missing.insert(concerns.hidden.begin(), concerns.hidden.end());
    } else if (!known.contains({concern->code(), concern->source})) {
      const auto place =
          std::ranges::upper_bound(concerns.list, concern->level, std::greater(), &facts::Concern::level);
      concerns.list.insert(place, *std::move(concern));
    }
  }
  facts::derive_verdict_from_concerns(certificate, assessment);
}

void ListedConcerns::fetch(const std::vector<std::string>& ids) {
  records_.clear();
  std::set<std::string> wanted(ids.begin(), ids.end());
  wanted.erase("");
  while (!wanted.empty() && !has_failed_) {
    std::vector<std::string> batch;
    while (!wanted.empty() && batch.size() < kListedConcernsBatchMax)
      batch.push_back(std::move(wanted.extract(wanted.begin()).value()));
    const auto response = fetch_concerns(context_, batch);
    if (!response) {
      context_.err << "warning: this list does not show concerns, because no node returned them: "
                   << printable(response.error().message.text()) << '\n';
      has_failed_ = true;
      return;
    }
    for (const boost::json::value& record : listed_array_at(*response, "records"))
      if (record.is_object()) records_[text_at(record.get_object(), "number")] = record.get_object();
  }
}

void ListedConcerns::add_to_json(const std::string& id, boost::json::object& row) const {
  const auto record = records_.find(id);
  if (record == records_.end()) return;
  for (const char* key : {"concerns", "unchecked"}) row[key] = listed_array_at(record->second, key);
}

std::string ListedConcerns::summary(const std::string& id) const {
  const auto record = records_.find(id);
  if (record == records_.end()) return "";
  const boost::json::array& concerns = listed_array_at(record->second, "concerns");
  std::vector<std::string> parts;
  for (std::size_t index = 0; index < std::min(concerns.size(), kTitlesInRowMax); ++index)
    if (const boost::json::object* concern = concerns[index].if_object())
      parts.push_back(
          facts::title_line(text_at(*concern, "level"), text_at(*concern, "title"), text_at(*concern, "source")));
  if (concerns.size() > kTitlesInRowMax) parts.push_back(absl::StrCat(concerns.size() - kTitlesInRowMax, " more"));
  for (const boost::json::value& facts : listed_array_at(record->second, "unchecked"))
    if (facts.is_string()) parts.push_back(absl::StrCat(facts.get_string().c_str(), " not checked"));
  return absl::StrJoin(parts, "; ");
}

bool ListedConcerns::has_stop(const std::string& id) const {
  const auto record = records_.find(id);
  if (record == records_.end()) return false;
  return std::ranges::any_of(listed_array_at(record->second, "concerns"), [](const boost::json::value& concern) {
    return concern.is_object() &&
           concern_level_named(text_at(concern.get_object(), "level")) == facts::ConcernLevel::kStop;
  });
}

void ListedRecords::add(std::string id, boost::json::object line, std::vector<std::string> cells) {
  ids_.push_back(std::move(id));
  waiting_.emplace_back(std::move(line), std::move(cells));
  if (ids_.size() == kListedConcernsBatchMax) flush();
}

void ListedRecords::flush() {
  concerns_.fetch(ids_);
  for (std::size_t index = 0; index < ids_.size(); ++index) {
    auto& [line, cells] = waiting_[index];
    if (context_.options.json) {
      concerns_.add_to_json(ids_[index], line);
      context_.out << line << '\n';
    } else {
      cells.push_back(concerns_.summary(ids_[index]));
      rows.push_back(std::move(cells));
    }
  }
  ids_.clear();
  waiting_.clear();
}

std::vector<std::string> assessed_ids_of(const std::string& table, const tables::QueryResult& result) {
  std::vector<std::string> ids;
  ids.reserve(result.rows.size());
  for (const auto& row : result.rows) {
    const auto cell = [&](std::string_view name) { return tables::cell_text(result, row, name); };
    if (table == "today" || table == "work_queue")
      ids.push_back(tables::is_duty_about_certificate(cell("record"), cell("about")) ? cell("about") : "");
    else if (table == "stock")
      ids.push_back(cell("source"));
    else
      ids.push_back(table == "parcels" || table == tables::kSearch ? cell("number") : "");
  }
  return ids;
}

}  // namespace kimberlite::cli
