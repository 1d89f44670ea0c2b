#include "cli/documents/document_audit.h"

#include <algorithm>
#include <boost/json.hpp>
#include <functional>
#include <string_view>
#include <vector>

#include "cli/documents/document_transfer.h"
#include "cli/terminal/progress.h"
#include "cli/terminal/table.h"

namespace kimberlite::cli {
namespace {

/// The text output lists at most this many documents for each problem. The JSON output lists all.
constexpr std::size_t kListedDocumentsMax = 20;

/// The number of documents whose requests are announced together.
constexpr std::size_t kDocumentsPerBatch = 128;

/// Verifies one file, and repeats an interrupted transfer once. `was_on_node` is what the node reported beforehand.
Result<void> verify_node_copy(DocumentReader& reader, const v1::DocumentRecord& record, bool was_on_node) {
  const auto discard = [](std::string_view) {};
  auto verified = reader.read(record, discard);
  if (!verified && verified.error().reason == Reason::UNAVAILABLE) verified = reader.read(record, discard);
  // A node that finds a file damaged while reading it ends the transfer, and from then on reports the file as missing.
  if (!verified && verified.error().reason == Reason::DOCUMENT_MISSING && was_on_node)
    verified.error().reason = Reason::WRONG_DIGEST;
  return verified;
}

/// Returns the result of verify_node_copy() for each record. Fails with UNAVAILABLE as soon as the node does.
Result<std::vector<Result<void>>> verify_node_copies(DocumentReader& reader,
                                                     std::span<const v1::DocumentRecord* const> records,
                                                     const std::function<void()>& on_verified) {
  for (const v1::DocumentRecord* record : records) reader.prefetch_copies(document_id_of(*record));
  std::vector<bool> was_on_node;
  for (const v1::DocumentRecord* record : records) {
    const auto copies = reader.copies(document_id_of(*record));
    if (!copies && copies.error().reason == Reason::UNAVAILABLE) return std::unexpected(copies.error());
    was_on_node.push_back(copies && copies->is_on_node);
  }
  std::vector<Result<void>> results(records.size());
  // Public files use other connections than the rest. They take turns, so that they do not compete for a thin link.
  for (const bool is_public : {true, false}) {
    std::vector<std::size_t> turn;
    for (std::size_t at = 0; at < records.size(); ++at)
      if ((records[at]->audience() == v1::DOCUMENT_AUDIENCE_PUBLIC) == is_public) turn.push_back(at);
    for (const std::size_t at : turn) reader.prefetch(*records[at]);
    for (const std::size_t at : turn) {
      results[at] = verify_node_copy(reader, *records[at], was_on_node[at]);
      if (!results[at] && results[at].error().reason == Reason::UNAVAILABLE)
        return std::unexpected(results[at].error());
      on_verified();
    }
  }
  return results;
}

/// Adds one document's result to the audit. Fails with that result if it says nothing about the document.
Result<void> tally_document(const v1::DocumentRecord& record, const Result<void>& verified, DocumentAudit& audit) {
  if (verified) {
    ++audit.verified;
    audit.verified_bytes += record.bytes();
    return {};
  }
  const std::string id = document_id_of(record).text();
  switch (verified.error().reason) {
    case Reason::WRONG_DIGEST:
      audit.damaged.push_back(id);
      break;
    case Reason::DOCUMENT_MISSING:
      audit.missing.push_back(id);
      break;
    case Reason::DOCUMENT_REFUSED:
      audit.refused.push_back(id);
      break;
    case Reason::DOCUMENT_WITHDRAWN:  // The withdrawal came after the audited checkpoint.
      ++audit.withdrawn;
      break;
    case Reason::NOT_FOUND:
      (record.audience() == v1::DOCUMENT_AUDIENCE_PUBLIC ? audit.missing : audit.unreadable).push_back(id);
      break;
    default:
      return std::unexpected(verified.error());
  }
  return {};
}

void print_document_ids(std::ostream& out, std::string_view heading, std::span<const std::string> ids) {
  if (ids.empty()) return;
  out << '\n' << heading << '\n';
  for (const std::string& id : ids.first(std::min(ids.size(), kListedDocumentsMax))) out << "  " << id << '\n';
  if (ids.size() > kListedDocumentsMax)
    out << "  and " << format_count(ids.size() - kListedDocumentsMax) << " more, which --json lists\n";
}

}  // namespace

Result<DocumentAudit> audit_documents(const Context& context, const NodeAddress& node,
                                      std::span<const v1::DocumentRecord> records) {
  DocumentAudit audit;
  audit.node = node.http;
  Progress progress(context.err, "documents", records.size(), Progress::stderr_is_terminal() && !records.empty());
  std::vector<const v1::DocumentRecord*> current;
  for (const v1::DocumentRecord& record : records)
    if (record.withdrawn_ms() == 0) current.push_back(&record);
  audit.withdrawn = records.size() - current.size();
  std::uint64_t done = audit.withdrawn;
  DocumentReader reader(context, node);
  for (std::size_t first = 0; first < current.size(); first += kDocumentsPerBatch) {
    const auto batch = std::span(current).subspan(first, std::min(kDocumentsPerBatch, current.size() - first));
    TRY_ASSIGN(const auto results, verify_node_copies(reader, batch, [&] { progress.update(++done); }));
    for (std::size_t at = 0; at < batch.size(); ++at) TRY(tally_document(*batch[at], results[at], audit));
  }
  return audit;
}

boost::json::object DocumentAudit::to_json() const {
  const auto list = [](const std::vector<std::string>& ids) { return boost::json::array(ids.begin(), ids.end()); };
  return {{"node", node},
          {"verified", verified},
          {"verified_bytes", verified_bytes},
          {"withdrawn", withdrawn},
          {"missing", list(missing)},
          {"damaged", list(damaged)},
          {"refused", list(refused)},
          {"unreadable", list(unreadable)}};
}

void DocumentAudit::print(std::ostream& out) const {
  out << "\nDocuments at " << node << ": " << format_count(verified) << " verified (" << format_count(verified_bytes)
      << " bytes), " << format_count(missing.size()) << " missing, " << format_count(damaged.size()) << " damaged, "
      << format_count(refused.size()) << " refused, " << format_count(unreadable.size()) << " unreadable, "
      << format_count(withdrawn) << " withdrawn.\n";
  print_document_ids(out, "Damaged: the node's copy differs from the ledger's digest. Inform the node's operator.",
                     damaged);
  print_document_ids(out,
                     "Missing: the node has no valid copy, and may still be fetching one. If a file stays missing, ask "
                     "its party to run `kimberlite document add` again.",
                     missing);
  print_document_ids(out, "Refused: the node's operator does not keep these files. Audit another node with --http.",
                     refused);
  print_document_ids(
      out, "Unreadable: you are not permitted to read these files. To check them, use a participant's key (--read-as).",
      unreadable);
}

ExitCode DocumentAudit::exit_code() const {
  if (!damaged.empty()) return ExitCode::kVerificationFailed;
  return missing.empty() && refused.empty() ? ExitCode::kOk : ExitCode::kPartlyDone;
}

}  // namespace kimberlite::cli
