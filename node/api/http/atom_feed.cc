#include "node/api/http/atom_feed.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "node/api/http/html_page.h"
#include "node/tables/schema_views.h"
#include "proto/base/civil_time.h"
#include "proto/base/printable.h"

namespace kimberlite::api {
namespace {

/// Escapes markup, and replaces what XML 1.0 forbids: control characters, invalid UTF-8, U+FFFE and U+FFFF.
std::string xml_text(std::string_view text) {
  return escape_html(absl::StrReplaceAll(printable(text), {{"\xEF\xBF\xBE", "?"}, {"\xEF\xBF\xBF", "?"}}));
}

std::string xml_element(const std::string& name, std::string_view text) {
  return absl::StrCat("<", name, ">", xml_text(text), "</", name, ">");
}

/// Returns an Atom <id> element whose URN is a hash of the given text, so that the same text always gives the same id.
std::string atom_id(std::string_view what) {
  return xml_element("id", "urn:kimberlite:" + sha256(what).hex().substr(0, 32));
}

std::string feed_link(const std::string& relation, tables::Query query) {
  query.wait_for = 0;
  return absl::StrCat("<link rel=\"", relation, "\" type=\"application/atom+xml\" href=\"/v1/",
                      xml_text(tables::to_target(query)), "\"/>");
}

/// Returns the duties in their given order, with one for each entry id.
std::vector<FeedDuty> without_repeated_entries(std::vector<FeedDuty> duties) {
  std::map<std::tuple<std::string, std::string, std::string>, std::size_t> places;
  std::vector<FeedDuty> entries;
  for (FeedDuty& duty : duties) {
    const auto [place, is_new] = places.try_emplace({duty.participant, duty.duty, duty.about}, entries.size());
    if (is_new) {
      entries.push_back(std::move(duty));
      continue;
    }
    FeedDuty& kept = entries[place->second];
    if (!duty.due.empty() && (kept.due.empty() || duty.due < kept.due)) kept = std::move(duty);
  }
  return entries;
}

bool is_newer_duty(const FeedDuty& one, const FeedDuty& other) {
  return std::tie(one.updated.value, one.about, one.participant, one.duty) >
         std::tie(other.updated.value, other.about, other.participant, other.duty);
}

/// Returns the feed's id and title. Neither depends on the page or on the order of the conditions.
std::string feed_identity(const FeedNetwork& network, std::vector<tables::Condition> conditions) {
  std::ranges::sort(conditions, {},
                    [](const tables::Condition& one) { return std::tie(one.column, one.kind, one.value); });
  std::vector<std::string> described;
  described.reserve(conditions.size());
  for (const tables::Condition& condition : conditions) {
    using Kind = tables::Condition::Kind;
    const char* relation = condition.kind == Kind::kEquals ? " " : condition.kind == Kind::kFrom ? " from " : " to ";
    described.push_back(absl::StrCat(condition.column, relation, condition.value));
  }
  const std::string selection = described.empty() ? "" : absl::StrCat(" (", absl::StrJoin(described, ", "), ")");
  return atom_id(network.chain_id.hex() + tables::to_target({.table = "today", .conditions = std::move(conditions)})) +
         xml_element("title", absl::StrCat("To do: ", network.name, selection));
}

std::string feed_entry(const std::string& network, const FeedDuty& duty, const FeedConcerns& concerns_of) {
  const facts::Concerns concerns =
      tables::is_duty_about_certificate(duty.record, duty.about) ? concerns_of(duty.about) : facts::Concerns();
  const std::string stop = concerns.level() == facts::ConcernLevel::kStop ? "STOP: " : "";
  std::string summary;
  for (const std::string& line : facts::concern_lines(concerns)) absl::StrAppend(&summary, line, " ");
  const std::string due = duty.due.empty() ? "" : ", due " + duty.due;
  const std::string partner = duty.partner.empty() ? "" : absl::StrCat(" Other party: ", duty.partner, ".");
  return absl::StrCat("<entry>", atom_id(absl::StrCat(network, duty.participant, duty.duty, duty.about)),
                      xml_element("title", absl::StrCat(stop, duty.participant, " ", duty.duty, ": ", duty.about, due)),
                      xml_element("updated", format_time(duty.updated)), "<link href=\"", xml_text(duty.page), "\"/>",
                      xml_element("summary", absl::StrCat(summary, duty.next, ".", partner)), "</entry>\n");
}

}  // namespace

FeedPage atom_feed(const FeedNetwork& network, const tables::Query& query, std::vector<FeedDuty> duties,
                   const FeedConcerns& concerns_of) {
  std::vector<FeedDuty> entries = without_repeated_entries(std::move(duties));
  if (query.order.empty()) std::ranges::sort(entries, is_newer_duty);
  TimeMs updated = network.began;
  for (const FeedDuty& entry : entries) updated.value = std::max(updated.value, entry.updated.value);
  const std::size_t begin = std::min(query.offset, entries.size());
  const std::size_t end = std::min(begin + std::min(query.limit, kFeedEntriesMax), entries.size());

  FeedPage page;
  page.xml = absl::StrCat(
      "<?xml version=\"1.0\" encoding=\"utf-8\"?>\n"
      "<feed xmlns=\"http://www.w3.org/2005/Atom\" xmlns:fh=\"http://purl.org/syndication/history/1.0\" "
      "xml:lang=\"en\">",
      feed_identity(network, query.conditions), xml_element("updated", format_time(updated)), "<author>",
      xml_element("name", network.name), "</author><link type=\"text/html\" href=\"/today\"/>",
      feed_link("self", query));
  if (end - begin == entries.size()) {
    // This element tells a reader that a duty which is no longer listed is done (RFC 5005, section 2).
    page.xml += "<fh:complete/>";
  } else {
    tables::Query other = query;
    other.offset = 0;
    other.wait_for = 0;
    page.xml += feed_link("first", other);
    if (end < entries.size() && end > begin) {
      other.offset = end;
      other.limit = std::min(query.limit, tables::kRowsMax);
      page.xml += feed_link("next", other);
      page.next = tables::to_target(other);
    }
  }
  page.xml += '\n';
  for (std::size_t index = begin; index < end; ++index)
    page.xml += feed_entry(network.name, entries[index], concerns_of);
  page.xml += "</feed>\n";
  return page;
}

}  // namespace kimberlite::api
