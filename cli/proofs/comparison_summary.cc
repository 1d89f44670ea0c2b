#include "cli/proofs/comparison_summary.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <boost/json.hpp>
#include <string_view>
#include <utility>

#include "cli/certificates/certificate_verdict.h"
#include "cli/terminal/table.h"
#include "proto/base/civil_time.h"
#include "proto/base/printable.h"

namespace kimberlite::cli {
namespace {

constexpr std::string_view kOutdatedTitle = "OUTDATED";
constexpr std::string_view kOutdatedText = "The ledger now differs from what this file shows.";
constexpr std::string_view kOutdatedOrder = "Get a new file.";

std::string_view comparison_status_name(LogComparison::Status status) {
  switch (status) {
    case LogComparison::Status::kInLog:
      return "in_log";
    case LogComparison::Status::kLogBehind:
      return "log_behind";
    case LogComparison::Status::kFailed:
      return "failed";
    case LogComparison::Status::kOtherNetwork:
      return "other_network";
    case LogComparison::Status::kFork:
      return "fork";
    case LogComparison::Status::kRetiredKeys:
      return "retired_keys";
    case LogComparison::Status::kNotCompared:
      break;
  }
  return "not_compared";
}

std::string describe_log_age(const LogComparison& comparison) {
  if (comparison.changes.height)
    return absl::StrCat("That log reaches block ", comparison.changes.height->value, ", ",
                        format_time(comparison.changes.block_time), ".");
  if (comparison.signed_at) return "Validators signed that log at " + format_time(*comparison.signed_at) + ".";
  return "Could not tell how recent that log is.";
}

void print_changed_records(std::ostream& out, const RecordChanges& changes) {
  if (changes.changed.empty()) return;
  Table table({"record", "since the file was made"});
  for (const ChangedFileRecord& record : changes.changed)
    table.add({record.key, absl::StrCat(record.was_absent ? "added" : "changed",
                                        record.is_related ? " (read only to find concerns)" : "")});
  table.print(out);
  out << '\n';
}

/// After a node's complete check, only those facts remain unexamined that neither it nor the records cover.
void drop_facts_examined_by_node(const LogComparison& comparison, facts::Concerns& proven) {
  if (!comparison.check || comparison.check->is_partial()) return;
  const std::set<facts::Facts>& at_node = comparison.check->concerns.unexamined();
  std::erase_if(proven.unexamined, [&](facts::Facts facts) { return !at_node.contains(facts); });
}

}  // namespace

std::string describe_uncompared(const std::set<Epoch>& epochs) {
  return absl::StrCat("Signed by the validators of ", epochs.size() == 1 ? "epoch " : "epochs ",
                      absl::StrJoin(epochs, ", ", [](std::string* out, Epoch one) { absl::StrAppend(out, one.value); }),
                      "; not compared with the current log.");
}

void print_comparison(std::ostream& out, const LogComparison& comparison, Epoch epoch) {
  if (comparison.status != LogComparison::Status::kInLog) {
    if (comparison.error) out << "COMPARISON FAILED: " << printable(comparison.error->message.text()) << '\n';
    out << describe_uncompared({epoch}) << '\n';
    if (!comparison.error)
      out << "To compare it, run `kimberlite verify FILE --tiles URL` with a node that you trust.\n";
    out << '\n';
    return;
  }
  const RecordChanges& changes = comparison.changes;
  if (comparison.is_outdated()) out << kOutdatedTitle << ": " << kOutdatedText << ' ' << kOutdatedOrder << '\n';
  out << "This file is part of the log at " << printable(comparison.source) << ". " << describe_log_age(comparison)
      << '\n';
  if (comparison.is_current()) out << "The file is up to date with that log.\n";
  if (!changes.obstacle.empty())
    out << "Could not tell whether "
        << (changes.unread == 0                                    ? "the state or the concerns"
            : changes.changed.empty() && !comparison.is_outdated() ? "the file's records"
                                                                   : "other records")
        << " have changed since: " << printable(changes.obstacle.sentences()) << '\n';
  out << '\n';
  print_changed_records(out, changes);
  if (!comparison.is_outdated()) return;
  if (changes.verdict) {
    out << "The certificate's state is now: " << changes.state << '\n';
    print_compared_verdict(out, comparison, *changes.verdict, "ACCORDING TO THE LOG");
    out << '\n';
  } else if (comparison.check) {
    comparison.check->print(out, {}, true);
  }
  if (changes.chain && changes.chain->level()) out << "The file's records now have these concerns:\n";
  if (changes.chain && (changes.chain->level() || !changes.chain->is_fully_checked())) changes.chain->print(out);
  out << "The rest is what the OUTDATED file shows.\n\n";
}

void print_compared_verdict(std::ostream& out, const LogComparison& comparison, facts::CertificateAssessment proven,
                            std::string_view qualifier) {
  drop_facts_examined_by_node(comparison, proven.concerns);
  const bool is_overruled = comparison.check && comparison.check->overrules(proven);
  if (comparison.check) comparison.check->print(out, ChainConcerns::of_one(proven.concerns), is_overruled);
  if (!is_overruled) return print_verdict(out, proven, qualifier);
  print_concerns(out, proven.concerns);
  if (!proven.concerns.unexamined.empty()) out << facts::describe_unexamined(proven.concerns) << '\n';
}

boost::json::object compared_verdict_to_json(const LogComparison& comparison, facts::CertificateAssessment proven) {
  drop_facts_examined_by_node(comparison, proven.concerns);
  boost::json::object paper = to_json(proven);
  if (comparison.check && comparison.check->overrules(proven))
    for (const auto& word : comparison.check->words) paper[word.key()] = word.value();
  return paper;
}

boost::json::object comparison_to_json(const LogComparison& comparison) {
  boost::json::object object{{"status", comparison_status_name(comparison.status)}};
  if (!comparison.source.empty()) object["source"] = comparison.source;
  if (comparison.error) object["message"] = comparison.error->message.text();
  if (!comparison.fork_file.empty()) object["fork_file"] = comparison.fork_file;
  if (comparison.log_size) {
    object["log_size"] = comparison.log_size->value;
    object["log_epoch"] = comparison.log_epoch.value;
  }
  if (comparison.signed_at) object["signed_at"] = format_time(*comparison.signed_at);
  if (comparison.status != LogComparison::Status::kInLog) return object;
  const RecordChanges& changes = comparison.changes;
  object["records"] = comparison.is_current() ? "current" : comparison.is_outdated() ? "outdated" : "unknown";
  object["unread"] = changes.unread;
  if (!changes.obstacle.empty()) object["message"] = changes.obstacle.text();
  if (comparison.check) {
    object["check"] = comparison.check->words;
    comparison.check->concerns.add_to_json(object["check"].as_object());
  }
  if (!changes.height) return object;
  object["height"] = changes.height->value;
  object["block_time"] = format_time(changes.block_time);
  boost::json::array& changed = object["changed"].emplace_array();
  for (const ChangedFileRecord& record : changes.changed)
    changed.push_back(boost::json::object{
        {"key", record.key}, {"change", record.was_absent ? "added" : "changed"}, {"related", record.is_related}});
  boost::json::object now;
  if (!changes.state.empty()) now["state"] = changes.state;
  if (changes.verdict) now["paper"] = compared_verdict_to_json(comparison, *changes.verdict);
  if (changes.chain) changes.chain->add_to_json(now);
  if (!now.empty()) object["now"] = std::move(now);
  return object;
}

boost::json::object outdated_verdict_to_json() {
  return {{"verdict", "outdated"},
          {"headline", "outdated"},
          {"title", kOutdatedTitle},
          {"text", kOutdatedText},
          {"order", kOutdatedOrder}};
}

}  // namespace kimberlite::cli
