#include "cli/proofs/evidence_summary.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>

#include <algorithm>
#include <boost/json.hpp>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "cli/custody/chain_concerns.h"
#include "cli/custody/evidence_file.h"
#include "cli/custody/trace_text.h"
#include "cli/network/genesis_review.h"
#include "cli/proofs/comparison_summary.h"
#include "cli/recovery/recovery_report.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/genesis.pb.h"
#include "node/custody/chain_rows.h"
#include "node/facts/verdicts/vouching.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/printable.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

using custody::Step;

bool is_unset_cell(const boost::json::value& cell) {
  return cell.is_null() || (cell.is_string() && cell.get_string().empty());
}

/// Returns the rows as a node's JSON has them: one object for each, without the unset cells.
boost::json::array chain_rows_to_json(const custody::ChainRows& table) {
  boost::json::array objects;
  for (const boost::json::value& row : table.rows) {
    boost::json::object object;
    for (std::size_t column = 0; column < table.columns.size(); ++column)
      if (!is_unset_cell(row.at(column))) object[std::string(table.columns[column])] = row.at(column);
    objects.push_back(std::move(object));
  }
  return objects;
}

tables::QueryResult as_query_result(const custody::ChainRows& table) {
  tables::QueryResult result{.columns = {table.columns.begin(), table.columns.end()}};
  for (const boost::json::value& row : table.rows) {
    auto& cells = result.rows.emplace_back();
    for (const boost::json::value& cell : row.get_array()) cells.push_back({cell.is_null() ? "" : json_text(cell)});
  }
  return result;
}

std::string carats_of_share(custody::FineWeight share) {
  return format_hundredths_grouped(custody::nearest_centicarats(share));
}

std::string describe_step(const Step& step) {
  const custody::Goods& goods = step.goods;
  const custody::Note& note = step.note;
  if (!note.kind.empty())
    return absl::StrCat(note.kind, " under the ", note.licence_kind, " licence ", note.licence,
                        goods.zone.empty() ? "" : " in ", goods.zone,
                        note.licence_revoked.empty() ? "" : ", LICENCE REVOKED");
  if (step.is_mined_part)
    return absl::StrCat("its mined part, origin ", goods.origins, goods.zone.empty() ? "" : ", zone ", goods.zone);
  const std::string origin = step.is_entry || goods.has_allocated_sources
                                 ? absl::StrCat(", origin ", absl::StrReplaceAll(goods.origins, {{"; ", " or "}}))
                                 : "";
  if (!goods.added.empty())
    return absl::StrCat(facts::describe_added_stock(goods.motion, goods.added, goods.cause), ", held by ", goods.holder,
                        origin);
  if (goods.state.empty()) return absl::StrCat("opening stock of ", goods.holder, origin);
  return absl::StrCat(goods.exporter, " to ", goods.importer, ", issue date ", goods.issue_date, ", ",
                      tables::readable_name(goods.state), origin, goods.is_contested ? ", CONTESTED" : "",
                      goods.is_presented_twice ? ", PRESENTED TWICE" : "",
                      goods.ban_exception.empty() ? "" : ", " + describe_ban_exception(goods.ban_exception));
}

/// Describes a draw by the record at its farther end.
std::string describe_link(const Step::Draw& draw, const Step& far) {
  return absl::StrCat(draw.is_allocated ? std::string(facts::kAllocatedMark) + ": " : "", describe_step(far));
}

std::string voucher_of_step(const Step& step) {
  return step.note.kind.empty() ? readable_voucher(step.goods.vouched_by, !step.goods.added.empty())
                                : "authority of " + step.note.participant;
}

void print_sources(std::ostream& out, const custody::Ancestry& ancestry) {
  Table table({"source", "went into", ">share ct", "vouched by", "record"});
  for (const Step& step : ancestry)
    for (const Step::Draw& draw : step.draws) {
      const Step& source = ancestry[draw.source];
      table.add({source.goods.name, step.goods.name, carats_of_share(draw.share), voucher_of_step(source),
                 describe_link(draw, source)});
    }
  if (table.empty()) {
    out << "\nThe ledger has no earlier record of these goods.\n";
    return;
  }
  out << "\nWhere the goods came from:\n\n";
  table.print(out);
}

void print_reexports(std::ostream& out, const custody::VerifiedEvidence& evidence) {
  const std::vector<Step>& steps = evidence.reexports.steps;
  Table table({"re-export", "drew on", ">share ct", "vouched by", "record"});
  for (const Step& step : steps)
    for (const Step::Draw& draw : step.draws)
      table.add({step.goods.name, steps[draw.source].goods.name, carats_of_share(draw.share), voucher_of_step(step),
                 describe_link(draw, step)});
  if (evidence.omits_reexports) {
    out << "\nRe-exports drew " << format_hundredths_grouped(steps.front().goods.drawn_centicarats)
        << " ct from this certificate, but the file DOES NOT LIST them.\n";
  } else if (table.empty()) {
    out << "\nThe goods had not been re-exported.\n";
  } else {
    out << "\nWhere the goods went:\n\n";
    table.print(out);
  }
}

void print_chain_write_offs(std::ostream& out, const custody::VerifiedEvidence& evidence) {
  Table table({"record", ">received ct", ">re-exported ct", ">written off ct", ">left ct"});
  for (const auto steps : {std::span(evidence.ancestry), std::span(evidence.reexports.steps).subspan(1)})
    for (const Step& step : steps)
      if (const custody::Goods& goods = step.goods; goods.written_off_centicarats != 0)
        table.add({goods.name, format_hundredths_grouped(goods.stocked_centicarats),
                   format_hundredths_grouped(goods.drawn_centicarats),
                   format_hundredths_grouped(goods.written_off_centicarats),
                   format_hundredths_grouped(goods.left_centicarats())});
  if (table.empty()) return;
  out << "\nRecords with carats that were written off, for example as polished:\n\n";
  table.print(out);
}

void print_evidence_checks(std::ostream& out, const custody::VerifiedEvidence& evidence, std::string_view trusted_by) {
  const ProvenState& proven = evidence.certificate;
  FieldList fields;
  fields.add("network", evidence.genesis.genesis->network_name());
  fields.add("fingerprint", grouped_fingerprint(evidence.genesis.chain_id));
  fields.add("compared with", trusted_by.empty() ? "NOTHING" : trusted_by);
  fields.add("as of", absl::StrCat("block ", proven.height.value, ", ", format_time(proven.block_time_ms)));
  fields.add("signed by", describe_log_signers(proven.validators, proven.checkpoint.signers));
  for (const Recovery& recovery : proven.recoveries) fields.add("recovery", describe_recovery(recovery));
  fields.add("records", format_count(evidence.record_count()) + ", all unaltered; no source is omitted");
  fields.add("prices", evidence.has_prices() ? "the file contains prices in US dollars" : "the file reveals no price");
  fields.print(out);
  if (trusted_by.empty()) out << '\n' << kUnconfirmedNetworkWarning;
  if (evidence.genesis.genesis->clock() == v1::CLOCK_REPLAY)
    out << "\nThis is a replay network. Its clock shows simulated time, not the current time.\n";
}

struct EvidenceHeadline {
  std::string_view code;
  std::string text;
};

/// The states in which a certificate covers neither a shipment nor an import, although no concern says so.
constexpr std::string_view kStatesWithoutGoods[] = {"pending_coapproval", "voided",   "expired",
                                                    "returned",           "replaced", "closed_by_review"};

/// Returns every reservation about an unaltered file, worst first, or else the one headline that states none.
std::vector<EvidenceHeadline> evidence_headlines(const custody::VerifiedEvidence& evidence,
                                                 const ChainConcerns& concerns, const std::optional<NodeCheck>& check) {
  std::vector<EvidenceHeadline> headlines;
  const auto level = std::max(concerns.level(), check ? check->concerns.level() : std::nullopt);
  if (level == facts::ConcernLevel::kStop)
    headlines.push_back({"stop", "GOODS MUST BE STOPPED: Read the concerns below before you rely on this chain."});
  if (const std::string& state = evidence.ancestry.front().goods.state;
      std::ranges::count(kStatesWithoutGoods, std::string_view(state)) > 0)
    headlines.push_back(
        {"unusable", absl::StrCat("NOT VALID FOR A SHIPMENT: The certificate's state is \"",
                                  tables::readable_name(state), "\". If goods are presented with it, hold them.")});
  if (level == facts::ConcernLevel::kCheck)
    headlines.push_back({"check", "CONCERNS: Look into each concern below before you rely on this chain."});
  if (evidence.omits_reexports)
    headlines.push_back(
        {"incomplete", "INCOMPLETE: The file omits the re-exports of these goods, and their concerns."});
  if (!concerns.is_fully_checked())
    headlines.push_back(
        {"incomplete",
         "NOT FULLY CHECKED: The file lacks records that could show further concerns. Get a new file from a node."});
  if (check && check->is_partial())
    headlines.push_back({"incomplete", "NOT FULLY CHECKED: The node did not give you a complete check."});
  if (headlines.empty()) headlines.push_back({"clear", "The file shows no concern that needs a check."});
  return headlines;
}

}  // namespace

void print_evidence_summary(std::ostream& out, const custody::VerifiedEvidence& evidence, std::string_view trusted_by,
                            const LogComparison& comparison) {
  const Step& subject = evidence.ancestry.front();
  print_comparison(out, comparison, evidence.certificate.epoch);
  out << "Chain of custody of " << printable(subject.goods.name) << ": "
      << format_hundredths_grouped(subject.goods.weight_centicarats) << " ct, " << printable(describe_step(subject))
      << "\n\n";
  const ChainConcerns concerns = ChainConcerns::of_evidence(evidence);
  if (!comparison.is_outdated()) {
    for (const EvidenceHeadline& headline : evidence_headlines(evidence, concerns, comparison.check))
      out << headline.text << '\n';
    out << '\n';
    if (comparison.check) comparison.check->print(out, concerns, comparison.check->is_partial());
  }
  concerns.print(out);
  print_evidence_checks(out, evidence, trusted_by);
  out << '\n';
  print_shares(out, as_query_result(custody::share_rows(evidence.ancestry)));
  print_sources(out, evidence.ancestry);
  print_reexports(out, evidence);
  print_chain_write_offs(out, evidence);
  print_chain_corrections(out, as_query_result(custody::correction_rows(evidence.corrections)));
  out << "\nThe file shows what the authorities recorded, and nothing that happened after its block.\n";
}

boost::json::object evidence_to_json(const custody::VerifiedEvidence& evidence, std::string_view trusted_by,
                                     const LogComparison& comparison) {
  const ProvenState& proven = evidence.certificate;
  const ChainConcerns concerns = ChainConcerns::of_evidence(evidence);
  boost::json::object summary{
      {"verified", true},
      {"headline", evidence_headlines(evidence, concerns, comparison.check).front().code},
      {"number", evidence.ancestry.front().goods.name},
      {"network_name", evidence.genesis.genesis->network_name()},
      {"chain_id", evidence.genesis.chain_id.hex()},
      {"chain_id_compared", !trusted_by.empty()},
      {"clock", evidence.genesis.genesis->clock() == v1::CLOCK_REPLAY ? "replay" : "wall"},
      {"height", proven.height.value},
      {"block_time", format_time(proven.block_time_ms)},
      {"epoch", proven.epoch.value},
      {"checkpoint_size", proven.checkpoint.checkpoint.size.value},
      {"checkpoint_root", proven.checkpoint.checkpoint.root.hex()},
      {"signers", boost::json::value_from(signer_codes(proven.validators, proven.checkpoint.signers))},
      {"recoveries", recoveries_to_json(proven.recoveries)},
      {"records", evidence.record_count()},
      {"has_prices", evidence.has_prices()},
      {"omits_reexports", evidence.omits_reexports},
      {"shares", chain_rows_to_json(custody::share_rows(evidence.ancestry))},
      {"links", chain_rows_to_json(custody::link_rows(evidence.ancestry, evidence.reexports))}};
  summary["corrections"] = chain_rows_to_json(custody::correction_rows(evidence.corrections));
  concerns.add_to_json(summary);
  summary["comparison"] = comparison_to_json(comparison);
  if (comparison.is_outdated()) summary["headline"] = "outdated";
  return summary;
}

}  // namespace kimberlite::cli
