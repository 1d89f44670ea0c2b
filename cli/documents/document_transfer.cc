#include "cli/documents/document_transfer.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "cli/nodes/failover.h"
#include "cli/nodes/http_put.h"
#include "cli/terminal/progress.h"
#include "proto/base/printable.h"

namespace kimberlite::cli {
namespace {

/// Smaller files are transferred without a progress bar.
constexpr std::uint64_t kProgressBarBytesMin = 1'000'000;
/// A quarter of the files that a node sends at a time, so that other users behind the same address still get theirs.
constexpr std::size_t kParallelDownloadsMax = 8;
constexpr std::uint64_t kPrefetchedFileBytesMax = 4UL * 1024 * 1024;

std::string path_of_document(const DocumentId& id) {
  return std::string(kDocumentPathPrefix) + id.text();
}

bool shows_progress_bar(std::uint64_t bytes) {
  return bytes >= kProgressBarBytesMin && Progress::stderr_is_terminal();
}

Result<void> upload_to_node(const Context& context, const NodeAddress& node, const DocumentId& id,
                            const DocumentFile& file) {
  TRY_ASSIGN(auto authorization, HttpGet(node.http, context.timeout_ms(), node.access_key, node.tls).authorization());
  if (authorization.empty())
    return fail(Reason::UNAVAILABLE, node.http, "the node's HTTP port does not respond, so the file was not uploaded");
  Progress progress(context.err, "bytes", file.bytes(), shows_progress_bar(file.bytes()));
  std::uint64_t offset = 0;
  const auto next_piece = [&]() -> Result<std::string> {
    TRY_ASSIGN(std::string piece, file.content().piece_at(offset));
    if (piece.empty())
      return fail(Reason::BAD_REQUEST, "FILE", "the file changed during the upload", "Run the command again.");
    piece.resize(std::min<std::uint64_t>(piece.size(), file.bytes() - offset));
    offset += piece.size();
    progress.update(offset);
    return piece;
  };
  TRY_ASSIGN(
      const HttpResponse response,
      http_put(node, context.timeout_ms(), {path_of_document(id), std::move(authorization), file.bytes(), next_piece}));
  if (response.status == 200) return {};
  if (auto refusal = parse_error_body(response.body)) return std::unexpected(*std::move(refusal));
  return fail(Reason::UNAVAILABLE, node.http,
              absl::StrCat("the server refused the upload with HTTP status ", response.status),
              "If a proxy is in front of the node, ask its operator to allow PUT requests of this size.");
}

bool is_problem_of_one_node(Reason reason) {
  return reason == Reason::UNAVAILABLE || reason == Reason::OVERLOADED || reason == Reason::NO_SPACE ||
         reason == Reason::DOCUMENT_REFUSED;
}

/// Ranks the errors of a download. The lowest tells the user most.
int rank_of_download_error(const Error& error) {
  constexpr std::array kReasons{Reason::WRONG_DIGEST,     Reason::DOCUMENT_WITHDRAWN, Reason::DOCUMENT_MISSING,
                                Reason::DOCUMENT_REFUSED, Reason::PASS_REFUSED,       Reason::NOT_FOUND};
  return kDefinite + 1 + static_cast<int>(std::ranges::find(kReasons, error.reason) - kReasons.begin());
}

}  // namespace

DocumentId document_id_of(const v1::DocumentRecord& record) {
  return {record.party(), Digest::from_bytes(record.digest()).value_or(Digest{})};
}

Result<std::vector<NodeAddress>> http_nodes(const ClientConfig& config) {
  std::vector<NodeAddress> nodes = config.default_first();
  std::erase_if(nodes, [](const NodeAddress& node) { return node.http.empty(); });
  if (!nodes.empty()) return nodes;
  return fail(Reason::BAD_REQUEST, "--http", "documents are transferred over HTTP, but no node has an HTTP address",
              "Give one with --http.");
}

Result<NodeAddress> upload_document(const Context& context, std::span<const NodeAddress> nodes, const DocumentId& id,
                                    const DocumentFile& file) {
  const auto upload = [&](const NodeAddress& node) -> Result<NodeAddress> {
    TRY(upload_to_node(context, node, id, file));
    return node;
  };
  const auto rank = [](const Result<NodeAddress>& result) {
    return !result && is_problem_of_one_node(result.error().reason) ? 1 : kDefinite;
  };
  return try_nodes<NodeAddress>(nodes, {{NodePort::kHttp, context.timeout_ms()}, upload, rank});
}

DocumentReader::DocumentReader(const Context& context, const NodeAddress& node)
    : address_(node.http),
      anonymous_(node.http, context.timeout_ms(), nullptr, node.tls),
      with_key_(node.http, context.timeout_ms(), node.access_key, node.tls) {
  anonymous_.limit_prefetching(kParallelDownloadsMax);
  with_key_.limit_prefetching(kParallelDownloadsMax);
}

// A public file needs no key, so the user is not asked for a passphrase.
HttpGet& DocumentReader::client_for(const v1::DocumentRecord& record) {
  return record.audience() == v1::DOCUMENT_AUDIENCE_PUBLIC && record.withdrawn_ms() == 0 ? anonymous_ : with_key_;
}

void DocumentReader::prefetch_copies(const DocumentId& id) {
  with_key_.prefetch_head(path_of_document(id));
}

void DocumentReader::prefetch(const v1::DocumentRecord& record) {
  if (record.bytes() <= kPrefetchedFileBytesMax) client_for(record).prefetch(path_of_document(document_id_of(record)));
}

Result<DocumentCopies> DocumentReader::copies(const DocumentId& id) {
  TRY_ASSIGN(const auto head, with_key_.head(path_of_document(id), kCopiesHeader));
  DocumentCopies copies{.is_on_node = head.status == 200};
  if (!absl::SimpleAtoi(head.value, &copies.count))
    return fail(Reason::NOT_FOUND, id.text(), "the node does not show this document to your key");
  return copies;
}

Result<void> DocumentReader::read(const v1::DocumentRecord& record,
                                  const std::function<void(std::string_view piece)>& use) {
  const DocumentId id = document_id_of(record);
  Sha256 hash;
  std::uint64_t bytes = 0;
  const auto on_piece = [&](std::string_view piece) {
    hash.add(piece);
    bytes += piece.size();
    use(piece);
  };
  TRY(client_for(record).read(path_of_document(id), on_piece, kDocumentBytesMax));
  if (bytes == record.bytes() && hash.finish() == id.digest) return {};
  return fail(
      Reason::WRONG_DIGEST, id.text(),
      "the node " + address_ + " sent a file that differs from the digest or size on the ledger, so it was discarded",
      "Inform the node's operator.");
}

Result<DocumentFile> download_document(const Context& context, std::span<const NodeAddress> nodes,
                                       const v1::DocumentRecord& record) {
  std::vector<Error> wrong_copies;
  // The inner result has this machine's errors, with which another node cannot help.
  using Download = Result<Result<DocumentFile>>;
  const auto download = [&](const NodeAddress& node) -> Download {
    auto file = OpenFile::temporary();
    if (!file) return Download(std::in_place, std::unexpected(file.error()));
    Progress progress(context.err, "bytes", record.bytes(), shows_progress_bar(record.bytes()));
    Result<void> written;
    std::uint64_t bytes = 0;
    const auto read = DocumentReader(context, node).read(record, [&](std::string_view piece) {
      if (written) written = file->append(piece);
      bytes += piece.size();
      progress.update(std::min<std::uint64_t>(bytes, record.bytes()));
    });
    if (!written) return Download(std::in_place, std::unexpected(written.error()));
    if (!read && read.error().reason == Reason::WRONG_DIGEST) wrong_copies.push_back(read.error());
    TRY(read);
    return Download(std::in_place, DocumentFile(*std::move(file), record));
  };
  const auto rank = [](const Download& result) { return result ? kDefinite : rank_of_download_error(result.error()); };
  Download file = try_nodes<Result<DocumentFile>>(nodes, {{NodePort::kHttp, context.timeout_ms()}, download, rank});
  if (!file) return std::unexpected(file.error());
  for (const Error& error : wrong_copies) context.err << "warning: " << printable(error.message.text()) << '\n';
  return *std::move(file);
}

}  // namespace kimberlite::cli
