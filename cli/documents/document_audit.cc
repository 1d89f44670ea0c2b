#include "cli/documents/document_audit.h"

#include <algorithm>
#include <boost/json.hpp>
#include <string_view>

#include "cli/documents/document_transfer.h"
#include "cli/terminal/progress.h"
#include "cli/terminal/table.h"

namespace kimberlite::cli {
namespace {

/// The text output lists at most this many documents for each problem. The JSON output lists all.
constexpr std::size_t kListedDocumentsMax = 20;

/// Verifies one file, and repeats an interrupted transfer once.
Result<void> verify_node_copy(const Context& context, const NodeAddress& node, const v1::DocumentRecord& record) {
  const auto discard = [](std::string_view) {};
  const auto before = query_copies(context, node, document_id_of(record));
  auto verified = read_document(context, node, record, discard);
  if (!verified && verified.error().reason == Reason::UNAVAILABLE)
    verified = read_document(context, node, record, discard);
  // A node that finds a file damaged while reading it ends the transfer, and from then on reports the file as missing.
  if (!verified && verified.error().reason == Reason::DOCUMENT_MISSING && before && before->is_on_node)
    verified.error().reason = Reason::WRONG_DIGEST;
  return verified;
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
  std::uint64_t done = 0;
  for (const v1::DocumentRecord& record : records) {
    progress.update(++done);
    if (record.withdrawn_ms() != 0) {
      ++audit.withdrawn;
      continue;
    }
    const auto verified = verify_node_copy(context, node, record);
    if (verified) {
      ++audit.verified;
      audit.verified_bytes += record.bytes();
      continue;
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
