#include "node/api/http/http_documents.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <boost/json.hpp>
#include <string>
#include <utility>

#include "node/access/document_access.h"
#include "node/runtime/documents/document_records.h"
#include "node/runtime/documents/document_service.h"
#include "node/runtime/platform/log.h"
#include "proto/base/whole_number.h"

namespace kimberlite::api {
namespace {

namespace documents = runtime::documents;

Result<DocumentId> parse_document_id(std::string_view text) {
  if (auto id = DocumentId::parse(text)) return *std::move(id);
  return fail(Reason::BAD_REQUEST, "document",
              "expected the code of the party that added the document, a hyphen and the file's SHA-256 digest in 64 "
              "hex digits, as in /v1/document/BW-9f86d0...");
}

Result<access::Reader> authorize_for_documents(const HttpBackend& backend, access::Caller caller,
                                               const access::AccessCheck& check) {
  caller.accepts_delegates = true;
  return backend.authorize(caller, check);
}

/// Returns the record of a document whose file the caller may have.
Result<v1::DocumentRecord> find_readable_document(const HttpBackend& backend, const ApiRequest& request,
                                                  const DocumentId& id) {
  std::optional<v1::DocumentRecord> record = documents::find_record(*backend.snapshot(), id);
  const auto check = [&](const access::Reader& reader) { return access::may_download_document(reader, record); };
  TRY(authorize_for_documents(backend, request.caller, check));
  return std::move(record).value_or(v1::DocumentRecord());
}

/// Returns a function that reads the range in pieces, and then returns an empty string.
std::function<Result<std::string>()> document_piece_reader(documents::DocumentService& service, const DocumentId& id,
                                                           std::shared_ptr<documents::FileReader> file,
                                                           ByteRange range) {
  return [&service, id, file = std::move(file), range]() mutable -> Result<std::string> {
    std::optional<std::string> piece = file->read(range.first, documents::piece_bytes_at(range.first, range.end));
    if (!piece) {
      service.report_damaged(id, *file);
      return fail(Reason::DOCUMENT_MISSING, "document", "this node's copy of the file is damaged");
    }
    range.first += piece->size();
    return *std::move(piece);
  };
}

ApiResponse document_file_response(documents::DocumentService& service, const ApiRequest& request, const DocumentId& id,
                                   std::unique_ptr<documents::FileReader> file) {
  const std::uint64_t bytes = file->bytes();
  const std::optional<ByteRange> asked = parse_byte_range(request.range, bytes);
  const ByteRange range = asked.value_or(ByteRange{0, bytes});
  if (range.first == range.end) {
    ApiResponse refusal = error_response(
        {Reason::BAD_REQUEST, "Range", absl::StrCat("the range lies outside the file, which has ", bytes, " bytes")});
    refusal.status = 416;
    refusal.headers = {{"Content-Range", absl::StrCat("bytes */", bytes)}};
    return refusal;
  }
  ApiResponse response{asked ? 206U : 200U, "application/octet-stream", kCacheNoStore, false, {}};
  response.policy = "sandbox; default-src 'none'";
  response.headers = {{"Content-Disposition", "attachment"},
                      {"Accept-Ranges", "bytes"},
                      {"ETag", absl::StrCat("\"", id.digest.hex(), "\"")}};
  if (asked)
    response.headers.emplace_back("Content-Range", absl::StrCat("bytes ", range.first, "-", range.end - 1, "/", bytes));
  response.streamed_bytes = range.end - range.first;
  response.next_chunk = document_piece_reader(service, id, std::move(file), range);
  if (request.is_head) return response;
  Result<std::string> first = response.next_chunk();
  if (!first) return error_response(first.error());
  response.body = *std::move(first);
  return response;
}

}  // namespace

std::optional<ByteRange> parse_byte_range(std::string_view header, std::uint64_t bytes) {
  constexpr std::string_view kUnit = "bytes=";
  const std::size_t hyphen = header.find('-');
  if (!header.starts_with(kUnit) || hyphen == std::string_view::npos) return std::nullopt;
  const std::string_view from = header.substr(kUnit.size(), hyphen - kUnit.size());
  const std::string_view to = header.substr(hyphen + 1);
  const std::optional<std::uint64_t> first = parse_whole_number<std::uint64_t>(from);
  const std::optional<std::uint64_t> last = parse_whole_number<std::uint64_t>(to);
  if (from.empty()) return last ? std::optional(ByteRange{bytes - std::min(*last, bytes), bytes}) : std::nullopt;
  if (!first || (!to.empty() && (!last || *last < *first))) return std::nullopt;
  return ByteRange{std::min(*first, bytes), last && *last < bytes ? *last + 1 : bytes};
}

ApiResponse handle_document_download(const HttpBackend& backend, const ApiRequest& request, std::string_view id) {
  const Result<DocumentId> parsed = parse_document_id(id);
  if (!parsed) return error_response(parsed.error());
  const Result<v1::DocumentRecord> record = find_readable_document(backend, request, *parsed);
  if (!record) return error_response(record.error());
  documents::DocumentService& service = *backend.documents;
  auto file = service.open(*parsed, record->bytes());
  if (!file && record->withdrawn_ms() != 0) return error_response(access::document_withdrawn_error(*record));
  ApiResponse response =
      file ? document_file_response(service, request, *parsed, *std::move(file)) : error_response(file.error());
  const std::size_t own_copies = response.next_chunk ? 1 : 0;
  response.headers.emplace_back(kCopiesHeader, std::to_string(own_copies + service.copies_at_peers(*parsed)));
  return response;
}

std::expected<std::unique_ptr<documents::Upload>, ApiResponse> begin_document_upload(
    const HttpBackend& backend, const ApiRequest& request, std::optional<std::uint64_t> bytes) {
  const std::string_view path = std::string_view(request.target).substr(0, request.target.find('?'));
  const Result<DocumentId> id = parse_document_id(path.substr(kDocumentPathPrefix.size()));
  if (!id) return std::unexpected(error_response(id.error()));
  const auto check = [&](const access::Reader& reader) { return access::may_upload_document(reader, id->party); };
  if (const auto reader = authorize_for_documents(backend, request.caller, check); !reader)
    return std::unexpected(error_response(reader.error()));
  if (!bytes) {
    ApiResponse refusal = error_response({Reason::BAD_REQUEST, "Content-Length", "an upload must state the file's size",
                                          "Send the header Content-Length."});
    refusal.status = 411;
    return std::unexpected(std::move(refusal));
  }
  auto upload = backend.documents->begin_upload(*id, *bytes);
  if (!upload) return std::unexpected(upload_error_response(upload.error()));
  return *std::move(upload);
}

ApiResponse finish_document_upload(documents::Upload& upload) {
  const Result<bool> is_listed = upload.finish();
  if (!is_listed) return upload_error_response(is_listed.error());
  return json_response(
      {{"document", upload.id().text()}, {"bytes", upload.bytes()}, {"state", *is_listed ? "stored" : "waiting"}});
}

ApiResponse upload_error_response(Error error) {
  if (error.reason == Reason::STORE_IO) {
    runtime::log_event(runtime::Level::kWarn, "document_not_stored", {{"why", error.message.text()}});
    error.reason = Reason::UNAVAILABLE;  // error_response() would describe STORE_IO as a failed read
  }
  return error_response(error);
}

}  // namespace kimberlite::api
