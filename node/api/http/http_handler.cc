#include "node/api/http/http_handler.h"

#include <algorithm>
#include <boost/json.hpp>
#include <cstdint>
#include <limits>
#include <utility>
#include <variant>

#include "kimberlite/v1/proof.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/api/epoch_links.h"
#include "node/api/http/html_page.h"
#include "node/api/http/http_actions.h"
#include "node/api/http/http_completion.h"
#include "node/api/http/http_concerns.h"
#include "node/api/http/http_custody.h"
#include "node/api/http/http_documents.h"
#include "node/api/http/http_explorer.h"
#include "node/api/http/http_guidance.h"
#include "node/api/http/http_ledger.h"
#include "node/api/http/http_notes.h"
#include "node/api/http/http_office.h"
#include "node/api/http/http_register.h"
#include "node/api/http/http_tables.h"
#include "node/api/http/http_trade_draft.h"
#include "node/api/http/http_values.h"
#include "node/api/openapi/openapi.h"
#include "node/console/pages.h"
#include "node/ledger/lookups/confidentiality.h"
#include "node/ledger/rules.h"
#include "node/ledger/state_key.h"
#include "node/runtime/daemon/tables_state.h"
#include "proto/base/gzip.h"
#include "proto/base/printable.h"
#include "proto/log/checkpoint.h"
#include "proto/log/tile_path.h"
#include "proto/messages/strict.h"
#include "proto/text/error_json.h"

namespace kimberlite::api {
namespace {

constexpr std::string_view kText = "text/plain; charset=utf-8";
constexpr std::string_view kBytes = "application/octet-stream";
constexpr std::string_view kJson = "application/json";

/// Returns the HTTP status for a reason code.
unsigned status_of(Reason reason) {
  switch (reason) {
    case Reason::PASS_REFUSED:
      return 401;
    case Reason::NOT_A_PARTICIPANT:
      return 403;
    case Reason::NOT_FOUND:
      return 404;
    case Reason::DOCUMENT_WITHDRAWN:
      return 410;
    case Reason::DOCUMENT_TOO_LARGE:
      return 413;
    case Reason::DOCUMENT_REFUSED:
      return 451;
    case Reason::NO_SPACE:
      return 507;
    case Reason::DOCUMENT_MISSING:
    case Reason::OVERLOADED:
    case Reason::UNAVAILABLE:
    case Reason::STORE_IO:
    case Reason::STORE_CORRUPT:
      return 503;
    default:
      return 400;
  }
}

v1::NetworkRecord network_record(const storage::Snapshot& snapshot) {
  v1::NetworkRecord record;
  if (const auto value = snapshot.get(ledger::key_of<v1::NetworkRecord>())) record.ParseFromString(*value);
  return record;
}

/// Returns true if a response under /v1/ can depend on who reads. Decrypted values do, even if the log is public.
bool has_private_responses(const storage::Snapshot& snapshot) {
  const v1::NetworkRecord network = network_record(snapshot);
  return network.log_readers() != v1::LOG_READERS_PUBLIC || ledger::has_confidential_values(network);
}

std::string_view path_of(const ApiRequest& request) {
  return std::string_view(request.target).substr(0, request.target.find('?'));
}

Result<ApiResponse> handle_tile(const HttpBackend& backend, const ApiRequest& request) {
  const auto tile = parse_tile_path(path_of(request));
  if (!tile)
    return text_response(400, "invalid tile path: expected /tile/<L>/<N>[.p/<W>] or /tile/entries/<N>[.p/<W>]");
  if (tile->entries) {
    if (const auto reader = backend.authorize(request.caller, access::may_read_log); !reader)
      return text_response(status_of(reader.error().reason), reader.error().message.text());
  }
  const auto snapshot = backend.snapshot();
  if (!tile_exists(*tile, snapshot->tip().log_size)) {
    return text_response(
        404, "no such tile: the log has only " + std::to_string(snapshot->tip().log_size.value) + " entries");
  }
  auto bytes = tile->entries ? snapshot->entry_bundle(tile->index, tile->width)
                             : snapshot->tile(tile->level, tile->index, tile->width);
  if (!bytes) return text_response(500, bytes.error().to_string());
  // Hashes do not compress.
  if (!tile->entries) return ApiResponse{200, kBytes, kCacheImmutable, true, *std::move(bytes)};
  // Tiles can be cached forever, even partial ones: when the log grows, the longer tile gets a different path.
  const bool is_public = !is_for_members(*snapshot);
  const std::string_view cached = is_public ? kCacheImmutable : kCacheNoStore;
  if (!request.accepts_gzip) return ApiResponse{200, kBytes, cached, is_public, *std::move(bytes), "Accept-Encoding"};
  return ApiResponse{200, kBytes, cached, is_public, gzip(*bytes), "Accept-Encoding", "gzip"};
}

// The User-Agent of the command-line client of release 0.1.0. That client rejects witness cosignatures as forged, so it
// is served checkpoints without them.
constexpr std::string_view kLegacyUserAgent = "kimberlite";

Result<ApiResponse> handle_checkpoint(const HttpBackend& backend, const ApiRequest& request) {
  auto [note, cosigned, validators] = backend.checkpoint();
  if (note.empty()) return text_response(404, "no checkpoint has been published yet");
  std::string& served = request.user_agent == kLegacyUserAgent ? note : cosigned;
  return ApiResponse{200, kText, kCacheRevalidate, true, std::move(served), "User-Agent"};
}

Result<ApiResponse> handle_log_keys(const HttpBackend& backend, const ApiRequest& /*request*/) {
  const std::string origin = network_record(*backend.snapshot()).network_name();
  std::string lines;
  for (const NoteVerifier& key : log_keys(backend.checkpoint().validators, origin)) lines += key.to_string() + "\n";
  return ApiResponse{200, kText, kCacheRevalidate, true, std::move(lines)};
}

Result<ApiResponse> handle_log_policy(const HttpBackend& backend, const ApiRequest& /*request*/) {
  const std::string origin = network_record(*backend.snapshot()).network_name();
  return ApiResponse{200, kText, kCacheRevalidate, true, log_policy(backend.checkpoint().validators, origin)};
}

Result<ApiResponse> handle_epochs(const HttpBackend& backend, const ApiRequest& /*request*/) {
  v1::EpochChain chain;
  add_epoch_links(*backend.snapshot(), LogSize{std::numeric_limits<std::uint64_t>::max()}, *chain.mutable_links());
  return ApiResponse{200, kBytes, kCacheRevalidate, true, serialize_canonical(chain)};
}

Result<ApiResponse> handle_readiness(const HttpBackend& backend, const ApiRequest& /*request*/) {
  const auto readiness = backend.readiness();
  std::string text = readiness.ready ? "ready" : readiness.why;
  for (const std::string& warning : readiness.warnings)
    if (warning != readiness.why) text += "\n" + printable(warning);
  return text_response(readiness.ready ? 200 : 503, std::move(text));
}

Result<ApiResponse> handle_liveness(const HttpBackend& /*backend*/, const ApiRequest& /*request*/) {
  return text_response(200, "alive");
}

Result<ApiResponse> handle_metrics(const HttpBackend& backend, const ApiRequest& /*request*/) {
  return ApiResponse{200, "text/plain; version=0.0.4; charset=utf-8", kCacheRevalidate, false, backend.metrics()};
}

Result<ApiResponse> handle_genesis(const HttpBackend& backend, const ApiRequest& /*request*/) {
  return ApiResponse{200, kJson, kCacheRevalidate, true, backend.genesis()};
}

Result<ApiResponse> handle_document(const HttpBackend& backend, const ApiRequest& request, std::string_view id) {
  ApiResponse response = handle_document_download(backend, request, id);
  // Caches must keep neither a file nor a refusal, because a document's party can change who may read it.
  response.cache_control = kCacheNoStore;
  return response;
}

Result<ApiResponse> handle_page(const HttpBackend& backend, const ApiRequest& request) {
  const auto snapshot = backend.snapshot();
  auto page = console::page_at(path_of(request), index_html(network_record(*snapshot).network_name(), snapshot->tip()));
  if (!page) return text_response(404, "no such path; the page at / lists the available paths");
  ApiResponse response{200, page->content_type, page->is_mutable ? kCacheRevalidate : kCacheImmutable, false,
                       std::move(page->body)};
  response.policy = page->policy;
  return response;
}

bool names_office_write(const ApiRequest& request) {
  return is_office_post_path(path_of(request));
}

using RouteHandler = Result<ApiResponse> (*)(const HttpBackend&, const ApiRequest&);
/// A handler that also takes the part of the path after the route's prefix.
using SubpathHandler = Result<ApiResponse> (*)(const HttpBackend&, const ApiRequest&, std::string_view);

/// Whether a route takes POST requests. Unless it takes only those, it also takes GET and HEAD.
enum class Post : std::uint8_t { kNever, kAlso, kOnly };

struct Route {
  std::string_view path;    ///< a whole path, or a prefix if it ends with "/"
  const RouteLimit& limit;  ///< a reference, so that a route without a limit does not compile
  std::variant<RouteHandler, SubpathHandler> handler;
  Post post = Post::kNever;
  bool (*only_if)(const ApiRequest&) = nullptr;
};

/// The first route that matches a request handles it. HttpSession itself streams the uploads of documents, within the
/// limit of their route, and the events of kLogPath, within the limit of the log.
constexpr Route kRoutes[] = {
    {"/livez", limits::kLiveness, handle_liveness},
    {"/readyz", limits::kReadiness, handle_readiness},
    {"/metrics", limits::kMetrics, handle_metrics},
    {"/tile/", limits::kLogAndPages, handle_tile},
    {"/checkpoint", limits::kLogAndPages, handle_checkpoint},
    {"/log-keys", limits::kLogAndPages, handle_log_keys},
    {"/log-policy", limits::kLogAndPages, handle_log_policy},
    {"/genesis", limits::kLogAndPages, handle_genesis},
    {"/epochs", limits::kLogAndPages, handle_epochs},
    {"/v1/schema", limits::kLogAndPages, handle_schema},
    {kOpenApiPath, limits::kLogAndPages, handle_openapi},
    {"/v1/code", limits::kLogAndPages, handle_qr_code},
    {"/v1/record/", limits::kRecords, handle_record},
    {kOpeningPrefix, limits::kRecords, handle_opening},
    {"/v1/blocks", limits::kRecords, handle_block_list},
    {"/v1/block/", limits::kRecords, handle_block},
    {"/v1/epochs", limits::kRecords, handle_epoch_list},
    {"/v1/epoch/", limits::kRecords, handle_epoch},
    {"/v1/misbehaviour", limits::kRecords, handle_misbehaviour},
    {"/v1/status", limits::kStatus, handle_status},
    {kEnvelopePath, limits::kSubmissions, handle_envelope, Post::kAlso},
    {kEnvelopesPath, limits::kSubmissions, handle_envelopes, Post::kOnly},
    {"/v1/envelope/", limits::kStatus, handle_envelope},
    {"/v1/proof/", limits::kProofs, handle_proof},
    {kDryRunPath, limits::kGuidance, handle_dry_run, Post::kOnly},
    {kDryRunAliasPath, limits::kGuidance, handle_dry_run, Post::kOnly},
    {kCompletePath, limits::kGuidance, handle_completion, Post::kOnly},
    {kActionsPath, limits::kGuidance, handle_actions},
    {kConcernsPath, limits::kGuidance, handle_concerns},
    {kCustodyPrefix, limits::kEvidenceFiles, handle_custody},
    {kTradeDraftPath, limits::kTradeDrafts, handle_trade_draft},
    {kActivityPath, limits::kRecords, handle_activity_report, Post::kOnly},
    {kActivityPath, limits::kActivitySearches, handle_activity_search},
    {kOfficePrefix, limits::kOfficeWrites, handle_office, Post::kOnly, names_office_write},
    {kOfficePrefix, limits::kOfficeReads, handle_office},
    {kNotesPath, limits::kNotes, handle_notes, Post::kAlso},
    {kDocumentPathPrefix, limits::kDocuments, handle_document},
    {kRegisterPath, limits::kRegisters, handle_register, Post::kOnly},
    {"/v1/check", limits::kChecks, handle_table_query},
    {"/v1/origin_flows", limits::kWholeTrade, handle_table_query},
    {"/v1/holdings", limits::kWholeTrade, handle_table_query},
    {kApiPrefix, limits::kWaitingQueries, handle_table_query, Post::kNever, waits_for_height},
    {kApiPrefix, limits::kTableQueries, handle_table_query},
};
constexpr Route kOtherPaths{"/", limits::kLogAndPages, handle_page};

const Route& route_of(const ApiRequest& request) {
  const std::string_view path = path_of(request);
  const auto* found = std::ranges::find_if(kRoutes, [&](const Route& route) {
    return (route.path.ends_with('/') ? path.starts_with(route.path) : path == route.path) &&
           (request.is_post || route.post != Post::kOnly) && (route.only_if == nullptr || route.only_if(request));
  });
  return found == std::end(kRoutes) ? kOtherPaths : *found;
}

}  // namespace

bool is_for_members(const storage::Snapshot& snapshot) {
  return network_record(snapshot).log_readers() != v1::LOG_READERS_PUBLIC;
}

ApiResponse text_response(unsigned status, std::string sentence) {
  return {status, kText, kCacheRevalidate, false, std::move(sentence) + "\n"};
}

ApiResponse json_response(const boost::json::object& object) {
  return {200, kJson, kCacheRevalidate, false, boost::json::serialize(object) + "\n"};
}

ApiResponse error_response(const Error& error) {
  // Storage errors contain file paths, which must not be shown to clients. table_error() has removed those of the
  // tables.
  const bool is_storage = error.reason == Reason::STORE_IO || error.reason == Reason::STORE_CORRUPT;
  const Error shown{error.reason, "store", "the node cannot read its data, because " + runtime::public_cause(error),
                    "Use another node, and tell this node's operator."};
  boost::json::object object = error_to_json(is_storage && error.field != "tables" ? shown : error);
  object["refusal"] = boost::json::object(object);
  return {status_of(error.reason), kJson, kCacheRevalidate, false, boost::json::serialize(object) + "\n"};
}

ApiResponse handle_request(const HttpBackend& backend, const ApiRequest& request) {
  const Route& route = route_of(request);
  const std::string_view path = path_of(request);
  // These handlers read only the parameters that they know, and would answer a mistyped filter with all records.
  if (!request.is_post && (path.starts_with(kOfficePrefix) || path == kNotesPath)) {
    if (const auto known = check_documented_parameters(request.target); !known) return error_response(known.error());
  }
  const auto* handler = std::get_if<RouteHandler>(&route.handler);
  Result<ApiResponse> handled =
      handler != nullptr ? (*handler)(backend, request)
                         : std::get<SubpathHandler>(route.handler)(backend, request, path.substr(route.path.size()));
  ApiResponse response = handled ? *std::move(handled) : error_response(handled.error());
  if (path.starts_with(kApiPrefix) && response.cache_control == kCacheRevalidate &&
      has_private_responses(*backend.snapshot()))
    response.cache_control = kCacheNoStore;
  return response;
}

const RouteLimit& limit_of(const ApiRequest& request) {
  return route_of(request).limit;
}

std::set<const RouteLimit*> all_route_limits() {
  std::set<const RouteLimit*> all{&kOtherPaths.limit};
  for (const Route& route : kRoutes) all.insert(&route.limit);
  return all;
}

bool accepts_post(std::string_view path) {
  return route_of({.target = std::string(path), .is_post = true}).post != Post::kNever;
}

}  // namespace kimberlite::api
