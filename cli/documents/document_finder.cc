#include "cli/documents/document_finder.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <boost/json.hpp>
#include <functional>
#include <set>
#include <string_view>
#include <tuple>

#include "cli/documents/document_text.h"
#include "cli/documents/document_transfer.h"
#include "cli/home/access_key.h"
#include "cli/nodes/failover.h"
#include "cli/nodes/http_get.h"
#include "cli/nodes/proven_records.h"
#include "cli/nodes/table_queries.h"
#include "cli/terminal/state_key.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/reviews.pb.h"
#include "node/ledger/state_key.h"
#include "proto/base/json_object.h"
#include "proto/base/printable.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

Result<std::vector<boost::json::object>> rows_where(const Context& context, const std::string& table,
                                                    const std::string& column, const std::string& value) {
  TRY_ASSIGN(const auto result, query_all_rows(context, {.table = table, .conditions = {{column, value}}}));
  std::vector<boost::json::object> rows;
  for (const std::string& line : tables::to_json_lines(result)) {
    TRY_ASSIGN(auto row, parse_object(line, table));
    rows.push_back(std::move(row));
  }
  return rows;
}

/// Returns whether the text can be part of a URL's path without escaping.
bool is_plain_url_path(std::string_view text) {
  return text.find_first_of(" ?#%") == std::string_view::npos && printable(text) == text;
}

}  // namespace

Result<std::vector<boost::json::object>> query_citations(const Context& context, const std::string& column,
                                                         const std::string& value) {
  return rows_where(context, "citations", column, value);
}

Result<DocumentFinder> DocumentFinder::create(const Context& context) {
  TRY_ASSIGN(const auto genesis, load_home_genesis(context.options));
  TRY_ASSIGN(const auto config, load_client_config(context.options, false));
  TRY_ASSIGN(const auto key, load_document_access_key(context.options, genesis));
  TRY_ASSIGN(auto nodes, http_nodes(config));
  for (NodeAddress& node : nodes) node.access_key = key;
  return DocumentFinder(context, std::move(nodes));
}

std::unexpected<Error> DocumentFinder::not_found(const std::string& text, const std::string& problem) const {
  if (nodes_.front().access_key)
    return fail(Reason::NOT_FOUND, text, problem + " that your key may read",
                "Check the name, or choose another key with --read-as.");
  return fail(Reason::NOT_FOUND, text, problem + " that is public",
              "Check the name, or choose a home folder that has a key with --home.");
}

Result<std::optional<std::string>> DocumentFinder::proven_value(const std::string& key) const {
  using Value = std::optional<std::string>;
  const auto fetch = [&](const NodeAddress& node) -> Result<Value> {
    const bool is_public_log = node.genesis->genesis->log_readers() != v1::LOG_READERS_MEMBERS;
    auto proof = HttpGet(node.http, context_.timeout_ms(), is_public_log ? nullptr : node.access_key, node.tls)
                     .get("/v1/proof/" + key);
    if (!proof && (proof.error().reason == Reason::NOT_FOUND || proof.error().reason == Reason::NOT_A_PARTICIPANT))
      return std::nullopt;
    TRY(proof);
    TRY_ASSIGN(auto proven, verify_fetched_proof(*std::move(proof), *node.genesis, key, node.http));
    return std::move(proven.value);
  };
  return try_nodes<Value>(nodes_, {{NodePort::kHttp, context_.timeout_ms()}, fetch, rank_until_success<Value>});
}

Result<std::optional<v1::DocumentRecord>> DocumentFinder::proven_document(const DocumentId& id) const {
  TRY_ASSIGN(const auto value, proven_value(ledger::key_of<v1::DocumentRecord>(id.text())));
  v1::DocumentRecord record;
  return value && record.ParseFromString(*value) ? std::optional(record) : std::nullopt;
}

Result<std::vector<v1::DocumentRecord>> DocumentFinder::listed(const std::string& column,
                                                               const std::string& value) const {
  TRY_ASSIGN(auto rows, rows_where(context_, "documents", column, value));
  rows.resize(std::min(rows.size(), kFoundDocumentsMax));
  std::vector<v1::DocumentRecord> records;
  for (const boost::json::object& row : rows) {
    const auto id = DocumentId::parse(absl::StrCat(text_at(row, "party"), "-", text_at(row, "digest")));
    if (!id) continue;
    TRY_ASSIGN(auto record, proven_document(*id));
    if (record && text_at(message_to_json(*record), column) == value) records.push_back(*std::move(record));
  }
  std::ranges::sort(records, {}, [](const v1::DocumentRecord& record) {
    return std::tuple(record.withdrawn_ms() != 0, record.review().empty(), record.added_ms(), record.party());
  });
  return records;
}

Result<std::vector<v1::DocumentRecord>> DocumentFinder::with_digest(const Digest& digest) const {
  return listed("digest", digest.hex());
}

Result<FoundDocuments> DocumentFinder::report_of_review(const std::string& key) const {
  TRY_ASSIGN(const auto value, proven_value(key));
  v1::ReviewRecord review;
  const auto digest = value && review.ParseFromString(*value) ? Digest::from_bytes(review.digest()) : std::nullopt;
  // A reader who may not see the review can still see the documents that name it.
  TRY_ASSIGN(auto records, digest ? with_digest(*digest) : listed("review", key.substr(key.find('/') + 1)));
  if (records.empty()) return not_found(key, "the ledger lists no report of this review");
  return FoundDocuments{std::move(records)};
}

Result<FoundDocuments> DocumentFinder::cited_by(const std::string& key) const {
  TRY_ASSIGN(auto citations, query_citations(context_, "record", key));
  // The record of an annual report stands for the full report, and not for a section or a comment.
  const auto is_annual_report = [](const boost::json::object& citation) {
    return text_at(citation, "action") == "report.annual" && text_at(citation, "field") == "digest";
  };
  if (std::ranges::any_of(citations, is_annual_report)) std::erase_if(citations, std::not_fn(is_annual_report));
  std::set<Digest> seen;
  std::vector<std::string> choices;
  FoundDocuments found;
  for (const boost::json::object& citation : citations) {
    const auto digest = Digest::from_hex(text_at(citation, "digest"));
    if (!digest || seen.size() == kFoundDocumentsMax || !seen.insert(*digest).second) continue;
    TRY_ASSIGN(auto records, with_digest(*digest));
    if (records.empty()) continue;
    choices.push_back(absl::StrCat(digest->hex(), " (", text_at(citation, "field"), " of ", text_at(citation, "action"),
                                   " by ", text_at(citation, "party"), ")"));
    found.records = std::move(records);
  }
  if (choices.empty()) return not_found(key, "this record cites no document");
  if (choices.size() > 1)
    return fail(Reason::BAD_REQUEST, key, "this record cites several documents",
                "Give one of these digests instead: " + absl::StrJoin(choices, ", ") + ".");
  TRY_ASSIGN(const auto value, proven_value(key));
  found.is_link_proven = value && value->contains(found.records.front().digest());
  return found;
}

Result<FoundDocuments> DocumentFinder::find(const std::string& text) const {
  const std::string prefix = ledger::key_of<v1::DocumentRecord>();
  const std::string name = text.starts_with(prefix) ? text.substr(prefix.size()) : text;
  if (const auto id = DocumentId::parse(name)) {
    TRY_ASSIGN(auto record, proven_document(*id));
    if (!record) return not_found(text, "the ledger lists no document with this id");
    return FoundDocuments{{*std::move(record)}};
  }
  if (const auto digest = Digest::from_hex(name)) {
    TRY_ASSIGN(auto records, with_digest(*digest));
    if (records.empty()) return not_found(text, "the ledger lists no document with this digest");
    return FoundDocuments{std::move(records)};
  }
  const auto key = state_key_of(text);
  if (!key || key->starts_with(prefix) || !is_plain_url_path(*key))
    return fail(Reason::BAD_REQUEST, text, "this does not name a document",
                "Give its id (PARTY-DIGEST), its digest (64 hexadecimal digits), or a record that cites it, such as "
                "review/RV-BW-2007.");
  return key->starts_with(ledger::key_of<v1::ReviewRecord>()) ? report_of_review(*key) : cited_by(*key);
}

Result<std::pair<v1::DocumentRecord, DocumentFile>> DocumentFinder::download(
    const std::vector<v1::DocumentRecord>& records) const {
  std::vector<Error> errors;
  for (const v1::DocumentRecord& record : records) {
    auto file = download_document(context_, nodes_, record);
    if (file) return std::pair(record, *std::move(file));
    errors.push_back(std::move(file.error()));
  }
  const v1::DocumentRecord& best = records.front();
  // The ledger lists the document, so a node that does not find it withholds it from this reader.
  if (errors.front().reason == Reason::NOT_FOUND && best.audience() != v1::DOCUMENT_AUDIENCE_PUBLIC)
    return fail(Reason::NOT_FOUND, document_id_of(best).text(),
                "this document is readable only by " + describe_readers(best.audience(), best.readers()),
                "Choose the key of one of them with --home or --read-as.");
  if (errors.front().reason == Reason::DOCUMENT_MISSING || errors.front().reason == Reason::NOT_FOUND)
    return fail(Reason::DOCUMENT_MISSING, document_id_of(best).text(),
                "the ledger lists this document, but none of your nodes has its file",
                "A new file can take minutes to reach every node, so try again later. If it stays missing, ask " +
                    best.party() + " to run `kimberlite document add` again.");
  return std::unexpected(std::move(errors.front()));
}

std::optional<std::uint32_t> DocumentFinder::copies_of(const v1::DocumentRecord& record) const {
  const auto count = [&](NodeAddress node) -> Result<std::uint32_t> {
    if (record.audience() == v1::DOCUMENT_AUDIENCE_PUBLIC) node.access_key = nullptr;
    if (const auto copies = DocumentReader(context_, node).copies(document_id_of(record))) return copies->count;
    return fail(Reason::UNAVAILABLE, node.http, "the node did not report the copies of a document");
  };
  const auto copies = try_nodes<std::uint32_t>(nodes_, {{NodePort::kHttp, context_.timeout_ms()}, count});
  return copies ? std::optional(*copies) : std::nullopt;
}

}  // namespace kimberlite::cli
