#include "node/prepare/warnings/repeat_finder.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <boost/json.hpp>

#include <algorithm>
#include <cstdlib>
#include <limits>
#include <ranges>
#include <string_view>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "node/facts/phase.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/transaction.h"
#include "node/prepare/warnings/note_warnings.h"
#include "node/prepare/warnings/report_warnings.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

/// The number of rows that one search for a weight or a digest returns.
constexpr std::size_t kSearchedRowsMax = 16;
/// A read can cost a round trip, so no more records are read after this many that were not repeated.
constexpr std::size_t kWastedReadsMax = 64;
/// The list for many events is requested at most this often, because each failure can cost a timeout.
constexpr int kListAttemptsMax = 3;
/// That list is extended back to an event's issue date, up to this many pages.
constexpr int kListPagesMax = 20;
/// The earlier events are forgotten when they have this many keys, which is two for each row of a large import.
constexpr std::size_t kEarlierKeysMax = 400'000;
/// An event is compared with at most this many earlier ones that differ from it only in optional fields or dates.
constexpr std::size_t kSimilarEventsMax = 256;

/// Returns a text that is equal for two events or records if they cover the same goods with the same destination.
template <typename Certificate>
std::string goods_key(const Certificate& certificate, bool with_prices) {
  std::vector<std::string> lines;
  for (const v1::HsLine& line : certificate.hs_lines())
    lines.push_back(absl::StrCat(line.code(), ":", line.weight_centicarats()));
  for (const v1::Source& source : certificate.sources())
    lines.push_back(absl::StrCat(source.number(), ":", source.weight_centicarats()));
  std::ranges::sort(lines);
  return absl::StrCat(certificate.importer(), " ", certificate.parcels(), " ", certificate.weight_centicarats(), " ",
                      with_prices ? certificate.value_cents() : 0, " ", absl::StrJoin(lines, " "));
}

/// Returns the fields that a certificate may leave empty. The origin of a re-export follows from its sources.
template <typename Certificate>
std::vector<std::string> optional_fields(const Certificate& certificate) {
  return {certificate.exporter_trader(), certificate.importer_trader(),
          certificate.sources().empty() ? certificate.origin() : "", certificate.zone()};
}

/// A field distinguishes two certificates only if both state it.
bool are_compatible(const std::vector<std::string>& one, const std::vector<std::string>& other) {
  return std::ranges::equal(one, other, [](const std::string& left, const std::string& right) {
    return left.empty() || right.empty() || left == right;
  });
}

bool are_days_within(std::int32_t one, std::int32_t other, std::int32_t days_max) {
  return std::abs(std::int64_t{one} - other) <= days_max;
}

bool has_same_goods(const v1::CertificateRecord& record, const v1::CertificateIssue& issue) {
  // A value of 0 is one that is encrypted, or that the reader may not see.
  const bool with_prices = record.value_cents() != 0 && issue.value_cents() != 0;
  return are_days_within(record.issue_day(), issue.issue_day(), kRepeatDaysMax) &&
         goods_key(record, with_prices) == goods_key(issue, with_prices) &&
         are_compatible(optional_fields(record), optional_fields(issue));
}

bool has_similar_goods(const v1::CertificateRecord& record, const v1::CertificateIssue& issue) {
  const std::int64_t weight = issue.weight_centicarats();
  return !is_round_weight(weight) && record.weight_centicarats() == weight &&
         (record.issue_day() == issue.issue_day() ||
          (issue.value_cents() != 0 && record.value_cents() == issue.value_cents()));
}

/// Returns the fields of a cert.record that are compared, or nullopt for another event. The exporter is not among them,
/// because it follows from the number, which may be the mistake.
std::optional<v1::CertificateIssue> recorded_as_issue(const v1::Event& event, const std::string& importer) {
  v1::CertificateRecordPrinted record;
  if (!event.other().UnpackTo(&record)) return std::nullopt;
  v1::CertificateIssue issue;
  issue.set_number(record.number());
  issue.set_importer(importer);
  issue.set_importer_trader(record.importer_trader());
  issue.set_weight_centicarats(record.weight_centicarats());
  issue.set_value_cents(record.value_cents());
  issue.set_parcels(record.parcels());
  *issue.mutable_hs_lines() = record.hs_lines();
  issue.set_issue_day(record.issue_day());
  if (record.origins_size() == 1 && !record.unknown_origin()) issue.set_origin(record.origins(0));
  return issue;
}

/// Returns the first day on which an earlier version of the event can have been entered, in any time zone.
std::int32_t first_day_of(const SigningParty& signer, const v1::CertificateIssue& issue) {
  const std::int32_t today = day_of(signer.ledger_time);
  return (issue.issue_day() > 0 ? std::min(issue.issue_day(), today) : today) - 1;
}

}  // namespace

UsualLookup usual_in_tables(TableLookup tables) {
  return [lookup = std::move(tables)](const std::string& exporter) -> std::optional<Usual> {
    if (!is_party_code(exporter)) return Usual();
    const auto page = read_table_page(lookup, "usual?exporter=" + exporter + "&limit=1");
    if (!page) return std::nullopt;
    if (page->rows.empty()) return Usual();
    return Usual{figure_in(page->rows.front(), "carat_cents"), figure_in(page->rows.front(), "weight_centicarats")};
  };
}

std::int64_t figure_in(const boost::json::object& row, const char* column) {
  const boost::json::value* value = row.if_contains(column);
  return value != nullptr && value->is_int64()
             ? std::clamp<std::int64_t>(value->get_int64(), 0, ledger::kWeightMaxCenticarats)
             : 0;
}

std::optional<TablePage> read_table_page(const TableLookup& tables, const std::string& query, std::uint64_t height) {
  const auto response = tables ? tables(height == 0 ? query : absl::StrCat(query, "&wait_for=", height)) : std::nullopt;
  if (!response) return std::nullopt;
  boost::system::error_code error;
  boost::json::value parsed =
      boost::json::parse(response->json, error, boost::json::make_shared_resource<boost::json::monotonic_resource>());
  boost::json::object* body = parsed.if_object();
  if (body == nullptr || !(*body)["rows"].is_array() || std::cmp_less(figure_in(*body, "height"), height))
    return std::nullopt;
  TablePage page{{}, text_at(*body, "next"), response->is_stale};
  for (boost::json::value& row : body->at("rows").get_array()) {
    if (!row.is_object()) return std::nullopt;
    page.rows.push_back(std::move(row.get_object()));
  }
  return page;
}

EventWarning repeat_unchecked_warning() {
  return {kRepeatUnchecked,
          {},
          "The check for repeated certificates could not be completed. Make sure that the same goods have no "
          "certificate yet."};
}

bool RepeatFinder::Candidates::reach(std::int32_t day) const {
  return next_page.empty() || oldest_entry < format_date(day);
}

bool RepeatFinder::add_rows(const std::string& query, Candidates& candidates) const {
  const auto page = read_table_page(tables_, query);
  if (!page) return false;
  for (const boost::json::object& row : page->rows | std::views::take(kListedCertificatesMax)) {
    if (!is_certificate_id(text_at(row, "number"))) continue;
    candidates.by_weight.emplace(figure_in(row, "weight_centicarats"), candidates.rows.size());
    candidates.by_digest.emplace(text_at(row, "private_digest"), candidates.rows.size());
    candidates.rows.push_back({.number = text_at(row, "number"), .importer = text_at(row, "importer")});
    candidates.oldest_entry = text_at(row, "issued");
  }
  candidates.next_page = page->next;
  // A search that fills its page may have more rows.
  return !page->is_stale && (is_bulk_ || page->rows.size() < kSearchedRowsMax);
}

RepeatFinder::Candidates& RepeatFinder::candidates_for(const SigningParty& signer, Side side,
                                                       const v1::CertificateIssue& issue) {
  const std::string own =
      absl::StrCat("certificates?", side == Side::kExporter ? "exporter=" : "importer=", signer.party);
  Candidates& candidates = candidates_[own];
  if (is_bulk_) {
    if (!candidates.is_complete && candidates.searches < kListAttemptsMax) {
      Candidates listed;
      listed.searches = candidates.searches + 1;
      listed.is_complete = add_rows(absl::StrCat(own, "&order=-issued&limit=", kListedCertificatesMax), listed);
      candidates = std::move(listed);
    }
    while (candidates.is_complete && !candidates.reach(first_day_of(signer, issue)) &&
           candidates.searches < kListPagesMax) {
      ++candidates.searches;
      const std::string query = candidates.next_page;
      candidates.is_complete = query.starts_with("certificates?") && add_rows(query, candidates);
    }
    return candidates;
  }
  candidates = {};
  const bool has_digests =
      issue.private_digest().empty() ||
      add_rows(absl::StrCat(own, "&private_digest=", to_hex(issue.private_digest()), "&limit=", kSearchedRowsMax),
               candidates);
  // The date keeps the query from reading all of the exporter's certificates.
  const bool has_weights =
      add_rows(absl::StrCat(own, "&weight_centicarats=", issue.weight_centicarats(),
                            "&issued.from=", format_date(std::max(first_day_of(signer, issue) - kRepeatDaysMax, 0)),
                            "&order=-issued&limit=", kSearchedRowsMax),
               candidates);
  candidates.is_complete = has_digests && has_weights;
  return candidates;
}

bool RepeatFinder::is_repeated(const StateReader& state, Candidate& candidate, const Repeats& repeats) {
  const auto record = ledger::Transaction(state).find<v1::CertificateRecord>(candidate.number);
  candidate.is_ruled_out = !record || facts::has_ended_unreceived(*record);
  if (!candidate.is_ruled_out && repeats(*record)) return true;
  ++wasted_reads_;
  return false;
}

std::optional<EventWarning> RepeatFinder::repeat_on_ledger(const StateReader& state, const SigningParty& signer,
                                                           Side side, const v1::CertificateIssue& issue) {
  if (!tables_ || !is_party_code(signer.party)) return std::nullopt;
  Candidates& candidates = candidates_for(signer, side, issue);
  bool is_complete = candidates.is_complete && candidates.reach(first_day_of(signer, issue));
  const auto find = [&](auto range, bool needs_same_importer, const Repeats& repeats) -> std::optional<std::string> {
    for (; range.first != range.second; ++range.first) {
      Candidate& candidate = candidates.rows[range.first->second];
      if (candidate.number == issue.number() || (needs_same_importer && candidate.importer != issue.importer()))
        continue;
      // The rules deal with a number that is recorded twice.
      if (side == Side::kImporter && printed_number_of(candidate.number) == issue.number()) continue;
      if (candidate.is_ruled_out || ended_.contains(candidate.number)) continue;
      if (wasted_reads_ >= kWastedReadsMax) {
        is_complete = false;
        break;
      }
      if (is_repeated(state, candidate, repeats)) return candidate.number;
    }
    return std::nullopt;
  };
  const auto same_digest = [&](const v1::CertificateRecord& record) {
    return record.exporter() == signer.party && record.private_digest() == issue.private_digest();
  };
  if (!issue.private_digest().empty())
    if (const auto number = find(candidates.by_digest.equal_range(to_hex(issue.private_digest())), false, same_digest))
      return make_warning("repeat_digest",
                          "Certificate {number} has the same private digest, so it was issued for the same application "
                          "or file. Do not sign a second certificate unless you void that one.",
                          {{"number", *number}});
  std::string similar;
  const auto same_goods = [&](const v1::CertificateRecord& record) {
    if (side == Side::kExporter && record.exporter() != signer.party) return false;
    if (similar.empty() && has_similar_goods(record, issue)) similar = record.number();
    return has_same_goods(record, issue);
  };
  const auto number = find(candidates.by_weight.equal_range(issue.weight_centicarats()), true, same_goods);
  if (number && side == Side::kImporter)
    return make_warning("repeat_record",
                        "Your import {number} has the same goods and trader, and both will count. If they are one "
                        "shipment, cancel the record with the wrong number.",
                        {{"number", *number}});
  if (number)
    return make_warning(
        "repeat",
        "Certificate {number} has the same goods, traders and destination. Check that this is a different shipment.",
        {{"number", *number}});
  if (!is_complete) return repeat_unchecked_warning();
  if (similar.empty()) return std::nullopt;
  return make_warning("similar_certificate",
                      "Certificate {number} has the same weight, and the same value or issue date. Both will count, so "
                      "check that this is a different shipment.",
                      {{"number", similar}});
}

std::optional<std::string> RepeatFinder::earlier_event(std::string key, EarlierEvent event, std::int32_t days_max) {
  if (earlier_.size() >= kEarlierKeysMax) earlier_.clear();
  auto [first, place] = earlier_.equal_range(key);
  for (std::size_t compared = 0; place != first && compared < kSimilarEventsMax; ++compared) {
    const EarlierEvent& other = (--place)->second;
    if (!other.number.empty() && other.number != event.number && !ended_.contains(other.number) &&
        are_days_within(other.issue_day, event.issue_day, days_max) &&
        are_compatible(other.optional_fields, event.optional_fields))
      return other.number;
  }
  earlier_.emplace(std::move(key), std::move(event));
  return std::nullopt;
}

void RepeatFinder::note_ended(const v1::Event& event) {
  if (ended_.size() >= kEarlierKeysMax) ended_.clear();
  if (event.has_certificate_void() || event.has_certificate_expire()) ended_.insert(event_certificate_number(event));
  if (event.other().Is<v1::CertificateVoidRecord>() || event.other().Is<v1::CorrectCancel>())
    ended_.emplace(printed_number_of(event_certificate_number(event)));
  if (event.has_certificate_replace()) ended_.insert(event.certificate_replace().replaces());
}

std::optional<EventWarning> RepeatFinder::check(const StateReader& state, const SigningParty& signer,
                                                const v1::Event& event) {
  note_ended(event);
  follows_certificate_event_ = follows_certificate_event_ || !event_certificate_number(event).empty();
  if (v1::StatsTrade report; event.other().UnpackTo(&report))
    return follows_certificate_event_ ? std::nullopt : differing_report_warning(state, tables_, signer, report);
  if (v1::AreaClose closure; event.other().UnpackTo(&closure))
    return unknown_area_warning(tables_, signer.party, closure.zone());
  if (v1::ProductionNote note; event.other().UnpackTo(&note)) {
    auto id = earlier_event(absl::StrCat(note.licence(), " mined ", note.weight_centicarats()),
                            {note.id(), note.mined_day(), {}}, 0);
    if (!id && !is_bulk_) id = find_repeated_note(tables_, note);
    if (!id) return std::nullopt;
    return make_warning(
        "repeat_note",
        "The production note {record} has the same licence, weight and date. Check that these are different goods.",
        {{"record", *id}});
  }
  const auto recorded = recorded_as_issue(event, signer.party);
  const v1::CertificateIssue& issue = recorded ? *recorded : event.certificate_issue();
  // This also skips other events, and a form that is still being filled in.
  if (issue.weight_centicarats() <= 0) return std::nullopt;
  auto earlier = earlier_event(absl::StrCat(signer.party, " goods ", goods_key(issue, true)),
                               {issue.number(), issue.issue_day(), optional_fields(issue)}, kRepeatDaysMax);
  if (!issue.private_digest().empty())
    if (auto number = earlier_event(absl::StrCat(signer.party, " digest ", issue.private_digest()),
                                    {issue.number(), issue.issue_day(), {}}, std::numeric_limits<std::int32_t>::max()))
      earlier = std::move(number);
  if (!earlier) return repeat_on_ledger(state, signer, recorded ? Side::kImporter : Side::kExporter, issue);
  return make_warning("repeat_row",
                      "The earlier row for {number} describes the same shipment. Check that these are different goods.",
                      {{"number", *earlier}});
}

}  // namespace kimberlite::prepare
