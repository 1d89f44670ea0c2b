#include "cli/import/office_records.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstddef>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include "cli/home/home.h"
#include "cli/nodes/record_pages.h"
#include "cli/office/office_client.h"
#include "cli/terminal/table.h"
#include "proto/base/printable.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

/// These keep a request within a node's limits of 500 entries and 128 KiB.
constexpr std::size_t kFillBatchEntriesMax = 500;
constexpr std::size_t kFillBatchBytesMax = 64UL * 1024;
/// A node refuses a text of this size. Cutting a longer one lets it refuse only that entry, and not the whole request.
constexpr std::size_t kFillTextBytesMax = 4UL * 1024;
/// The JSON report lists all problems, and the text this many.
constexpr std::size_t kPrintedNameProblemsMax = 50;

/// Sends the entries of one resource in batches, and adds their results to a report.
class NameSender {
 public:
  /// `key` is the field that identifies an entry. A failed request replaces `office` with its error.
  NameSender(Result<OfficeClient>& office, std::string resource, std::string key, NamesReport& report)
      : office_(office), resource_(std::move(resource)), key_(std::move(key)), report_(report) {}

  void add(const std::string& subject, const registers::CompanyDetails& details) {
    batch_.emplace_back(boost::json::object{{key_, subject},
                                            {"name", utf8_prefix(details.name, kFillTextBytesMax)},
                                            {"address", utf8_prefix(details.address, kFillTextBytesMax)}});
    bytes_ += boost::json::serialize(batch_.back()).size();
    if (batch_.size() == kFillBatchEntriesMax || bytes_ >= kFillBatchBytesMax) flush();
  }

  void flush() {
    if (office_ && !batch_.empty())
      if (const auto sent = send(); !sent) office_ = std::unexpected(sent.error());
    if (!office_) report_.failed += batch_.size();
    batch_.clear();
    bytes_ = 0;
  }

 private:
  Result<void> send() {
    TRY_ASSIGN(auto response, office_->post(resource_, {{"fill", batch_}}));
    auto* results = response["results"].if_array();
    if (results == nullptr || results->size() != batch_.size() ||
        !std::ranges::all_of(*results, &boost::json::value::is_object))
      return fail(Reason::UNAVAILABLE, "node", "the node did not return a result for each name");
    for (std::size_t at = 0; at < batch_.size(); ++at) count(batch_[at].get_object(), (*results)[at].get_object());
    return {};
  }

  void count(const boost::json::object& entry, boost::json::object& result) {
    const std::string outcome = text_at(result, "outcome");
    const auto part = [&](const char* key) {
      return result[key].is_object() ? result[key].get_object() : boost::json::object();
    };
    const auto company = [](const boost::json::object& details) {
      const std::string name = text_at(details, "name");
      const std::string address = text_at(details, "address");
      return absl::StrCat("\"", name, name.empty() || address.empty() ? "" : ", ", address, "\"");
    };
    if (outcome == "stored") {
      ++report_.stored;
    } else if (outcome == "unchanged") {
      ++report_.unchanged;
    } else if (outcome == "differs") {
      ++report_.differing;
      report_.problems.push_back(
          {text_at(entry, key_),
           absl::StrCat("the office's records keep ", company(part("kept")), ", although the register has ",
                        company(entry), ". You can change them in the web console.")});
    } else {
      ++report_.failed;
      const boost::json::object refusal = part("refusal");
      report_.problems.push_back(
          {text_at(entry, key_), text_at(refusal, "field") + ": " + text_at(refusal, "message")});
    }
  }

  Result<OfficeClient>& office_;
  const std::string resource_;
  const std::string key_;
  NamesReport& report_;
  boost::json::array batch_;
  std::size_t bytes_ = 0;
};

using Lines = std::span<const registers::ImportLine* const>;

/// Adds the warnings about as many of the lines as fit into one request, and returns their number.
Result<std::size_t> compare_some(OfficeClient& office, Lines lines,
                                 std::map<std::uint64_t, prepare::EventWarning>& warnings) {
  boost::json::array batch;
  for (std::size_t bytes = 0;
       batch.size() < std::min(lines.size(), kFillBatchEntriesMax) && bytes < kFillBatchBytesMax;) {
    const registers::ImportLine& line = *lines[batch.size()];
    const v1::CertificateIssue& issue = line.event->certificate_issue();
    batch.emplace_back(boost::json::object{{"number", issue.number()},
                                           {"importer", issue.importer()},
                                           {"importer_trader", issue.importer_trader()},
                                           {"name", utf8_prefix(line.foreign_party->name, kFillTextBytesMax)}});
    bytes += boost::json::serialize(batch.back()).size();
  }
  TRY_ASSIGN(auto response, office.post("foreign-parties", {{"compare", batch}}));
  const auto* results = response["comparisons"].if_array();
  if (results == nullptr || results->size() != batch.size())
    return fail(Reason::UNAVAILABLE, "node", "the node did not return a result for each name");
  for (std::size_t at = 0; at < batch.size(); ++at) {
    const auto* other = (*results)[at].if_object();
    if (other == nullptr || other->empty()) continue;
    warnings[lines[at]->number] = prepare::make_warning(
        prepare::kOtherName,
        "{trader} is {name} on the certificate {number}. Check the pseudonym, because its holder will read the price "
        "and be recorded as the importer.",
        {{"trader", lines[at]->event->certificate_issue().importer_trader()},
         {"name", text_at(*other, "name")},
         {"number", text_at(*other, "number")}});
  }
  return batch.size();
}

}  // namespace

std::map<std::uint64_t, prepare::EventWarning> compare_consignees(const GlobalOptions& options,
                                                                  const registers::ImportFile& file,
                                                                  const ImportOptions& import) {
  std::map<std::string, std::vector<const registers::ImportLine*>> by_party;
  for (const registers::ImportLine& line : file.lines)
    if (line.foreign_party && line.event && !line.event->certificate_issue().importer_trader().empty())
      by_party[import.party_of(line)].push_back(&line);
  std::map<std::uint64_t, prepare::EventWarning> warnings;
  for (const auto& [party, lines] : by_party) {
    auto office = OfficeClient::connect(options, party);
    for (Lines rest = lines; office && !rest.empty();) {
      const auto compared = compare_some(*office, rest, warnings);
      if (!compared) break;
      rest = rest.subspan(*compared);
    }
  }
  return warnings;
}

void add_office_lookups(const GlobalOptions& options, registers::ReadingOptions& reading) {
  if (reading.format != registers::ImportFormat::kSheet) return;
  const auto config = load_client_config(options);
  if (!config) return;
  const prepare::RecordLister list = record_lister(*config, options.timeout_s * 1000);
  reading.is_registered = [traders = std::make_shared<prepare::TraderDirectory>(list)](const std::string& pseudonym) {
    return std::ranges::any_of(traders->all(), [&](const auto& entry) { return entry.second.contains(pseudonym); });
  };
  reading.is_unconnected =
      [list, codes = std::make_shared<std::optional<std::set<std::string>>>()](const std::string& participant) {
        if (!*codes) *codes = prepare::unconnected_participants(list);
        return (*codes)->contains(participant);
      };
  if (reading.party.empty()) return;
  reading.companies = [options, party = reading.party] {
    registers::CompanyNames companies;
    if (auto office = OfficeClient::connect(options, party))
      if (const auto names = office->company_names()) companies.insert(names->begin(), names->end());
    return companies;
  };
}

void NamesReport::print(std::ostream& out) const {
  if (empty()) return;
  out << "\nNames and addresses for the office's records: " << format_count(stored) << " stored";
  if (unchanged > 0) out << ", " << format_count(unchanged) << " already there";
  if (differing > 0) out << ", " << format_count(differing) << " different";
  if (failed > 0) out << ", " << format_count(failed) << " not stored";
  out << '\n';
  for (const Problem& problem : std::span(problems).first(std::min(problems.size(), kPrintedNameProblemsMax)))
    out << "  " << printable(problem.subject) << ": " << printable(problem.message) << '\n';
  if (problems.size() > kPrintedNameProblemsMax)
    out << "  and " << format_count(problems.size() - kPrintedNameProblemsMax) << " more, which --json lists\n";
  if (failed > 0)
    out << "To store the missing names, remove the cause and import the file again. No event is sent twice.\n";
}

void NamesReport::add_to(boost::json::object& report) const {
  if (empty()) return;
  boost::json::array list;
  for (const Problem& problem : problems)
    list.emplace_back(boost::json::object{{"subject", problem.subject}, {"message", problem.message}});
  report["names"] = {{"stored", stored},
                     {"unchanged", unchanged},
                     {"differing", differing},
                     {"failed", failed},
                     {"problems", std::move(list)}};
}

void ImportedNames::add(const registers::ImportLine& line, const std::string& party) {
  std::vector<ForeignParty>& own = by_party_[party];
  if (line.foreign_party && line.event) own.push_back({event_certificate_number(*line.event), line.foreign_party});
}

NamesReport ImportedNames::store(const GlobalOptions& options, const registers::ImportFile& file) const {
  NamesReport report;
  if (!file.reading) return report;
  const auto config = load_client_config(options);
  prepare::TraderDirectory traders(config ? record_lister(*config, options.timeout_s * 1000) : nullptr);
  // If several governments sign one file, each may learn only the names of its own traders.
  std::map<std::string, std::vector<std::string>> companies;
  for (const auto& [trader, details] : file.reading->companies) {
    std::vector<std::string> owners;
    for (const auto& [party, foreign] : by_party_)
      if (traders.is_registered(party, trader).value_or(false)) owners.push_back(party);
    if (owners.size() == 1) {
      companies[owners.front()].push_back(trader);
    } else if (!by_party_.empty()) {
      ++report.failed;
      report.problems.push_back({trader,
                                 "this is not known to be a registered trader of the participant that signs. Correct "
                                 "the pseudonym, or enrol the company."});
    }
  }
  for (const auto& [party, foreign] : by_party_) {
    if (foreign.empty() && companies[party].empty()) continue;
    auto office = OfficeClient::connect(options, party);
    NameSender own(office, "companies", "trader", report);
    for (const std::string& trader : companies[party]) own.add(trader, file.reading->companies.at(trader));
    own.flush();
    NameSender others(office, "foreign-parties", "number", report);
    for (const ForeignParty& one : foreign) others.add(one.number, *one.details);
    others.flush();
    if (!office) report.problems.insert(report.problems.begin(), {party, office.error().to_string()});
  }
  return report;
}

}  // namespace kimberlite::cli
