#include "node/api/http/http_handler.h"

#include <boost/json.hpp>
#include <limits>
#include <utility>

#include "kimberlite/v1/proof.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/api/epoch_links.h"
#include "node/api/http/html_page.h"
#include "node/api/http/http_ledger.h"
#include "node/api/http/http_tables.h"
#include "node/console/pages.h"
#include "node/ledger/rules.h"
#include "node/ledger/state_key.h"
#include "proto/base/gzip.h"
#include "proto/base/printable.h"
#include "proto/checkpoint.h"
#include "proto/strict.h"
#include "proto/tile_path.h"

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

bool is_for_members(const storage::Snapshot& snapshot) {
  return network_record(snapshot).log_readers() != v1::LOG_READERS_PUBLIC;
}

ApiResponse handle_tile(const HttpParts& parts, const ApiRequest& request, std::string_view path) {
  const auto tile = parse_tile_path(path);
  if (!tile) return text_response(400, "tile paths are /tile/<L>/<N>[.p/<W>] and /tile/entries/<N>[.p/<W>]");
  if (tile->entries) {
    if (const auto reader = parts.reader(request.caller, access::may_read_log); !reader)
      return text_response(status_of(reader.error().reason), reader.error().message);
  }
  const auto snapshot = parts.snapshot();
  if (!tile_exists(*tile, snapshot->tip().log_size)) {
    return text_response(404,
                         "the log has " + std::to_string(snapshot->tip().log_size.value) + " entries: no such tile");
  }
  auto bytes = tile->entries ? snapshot->entry_bundle(tile->index, tile->width)
                             : snapshot->tile(tile->level, tile->index, tile->width);
  if (!bytes) return text_response(500, bytes.error().to_string());
  if (!tile->entries) return {200, kBytes, kCachedForEver, true, *std::move(bytes)};  // hashes do not compress
  // Tiles are immutable: a partial tile is a prefix of the full tile and has its own path.
  const bool everybodys = !is_for_members(*snapshot);
  const std::string_view cached = everybodys ? kCachedForEver : kNeverKept;
  if (!request.takes_gzip) return {200, kBytes, cached, everybodys, *std::move(bytes), "Accept-Encoding"};
  return {200, kBytes, cached, everybodys, gzip(*bytes), "Accept-Encoding", "gzip"};
}

// The User-Agent of the command-line client of release 0.1.0, which rejects cosignatures as forged.
constexpr std::string_view kRefusesCosignatures = "kimberlite";

ApiResponse handle_checkpoint(const HttpParts& parts, std::string_view user_agent) {
  auto [note, cosigned, validators] = parts.checkpoint();
  if (note.empty()) return text_response(404, "no checkpoint is published yet");
  return {200,         kText, kNeverCached, true, std::move(user_agent == kRefusesCosignatures ? note : cosigned),
          "User-Agent"};
}

ApiResponse handle_log_keys(const HttpParts& parts) {
  const std::string origin = network_record(*parts.snapshot()).network_name();
  std::string lines;
  for (const NoteVerifier& key : log_keys(parts.checkpoint().validators, origin)) lines += key.to_string() + "\n";
  return {200, kText, kNeverCached, true, std::move(lines)};
}

ApiResponse handle_log_policy(const HttpParts& parts) {
  const std::string origin = network_record(*parts.snapshot()).network_name();
  return {200, kText, kNeverCached, true, log_policy(parts.checkpoint().validators, origin)};
}

ApiResponse handle_epochs(const HttpParts& parts) {
  v1::EpochChain chain;
  add_epoch_links(*parts.snapshot(), LogSize{std::numeric_limits<std::uint64_t>::max()}, *chain.mutable_links());
  return {200, kBytes, kNeverCached, true, serialize_canonical(chain)};
}

ApiResponse handle_readiness(const HttpParts& parts) {
  const auto readiness = parts.readiness();
  std::string text = readiness.ready ? "ready" : readiness.why;
  for (const std::string& warning : readiness.warnings)
    if (warning != readiness.why) text += "\n" + printable(warning);
  if (!readiness.tables_old.empty()) text += "\n" + readiness.tables_old;
  return text_response(readiness.ready ? 200 : 503, std::move(text));
}

}  // namespace

ApiResponse text_response(unsigned status, std::string sentence) {
  return {status, kText, kNeverCached, false, std::move(sentence) + "\n"};
}

ApiResponse error_response(const Error& error) {
  const bool being_made = error.reason == Reason::STORE_IO || error.reason == Reason::STORE_CORRUPT;
  // Storage errors contain file paths, which must not be shown to clients.
  const std::string field = being_made ? "tables" : printable(error.field);
  const std::string message = being_made ? "they are being made; ask again in a minute" : printable(error.message);
  boost::json::object object{{"reason", reason_name(error.reason)}, {"field", field}, {"message", message}};
  object["refusal"] = boost::json::object(object);
  return {status_of(error.reason), kJson, kNeverCached, false, boost::json::serialize(object) + "\n"};
}

ApiResponse handle_request(const HttpParts& parts, const ApiRequest& request) {
  const std::string_view path = std::string_view(request.target).substr(0, request.target.find('?'));
  if (path.starts_with(kLedger)) {
    auto special = handle_ledger_request(parts, request, path);
    ApiResponse response = special ? *std::move(special) : handle_table_query(parts, request);
    if (response.cache_control == kNeverCached && is_for_members(*parts.snapshot()))
      response.cache_control = kNeverKept;
    return response;
  }
  if (path.starts_with("/tile/")) return handle_tile(parts, request, path);
  if (path == "/checkpoint") return handle_checkpoint(parts, request.user_agent);
  if (path == "/log-keys") return handle_log_keys(parts);
  if (path == "/log-policy") return handle_log_policy(parts);
  if (path == "/genesis") return {200, kJson, kNeverCached, true, parts.genesis()};
  if (path == "/epochs") return handle_epochs(parts);
  if (path == "/metrics")
    return {200, "text/plain; version=0.0.4; charset=utf-8", kNeverCached, false, parts.metrics()};
  if (path == "/livez") return text_response(200, "alive");
  if (path == "/readyz") return handle_readiness(parts);
  const auto snapshot = parts.snapshot();
  if (auto page = console::page_at(path, index_of(network_record(*snapshot).network_name(), snapshot->tip()))) {
    ApiResponse response{200, page->content_type, page->changes ? kNeverCached : kCachedForEver, false,
                         std::move(page->body)};
    response.policy = page->policy;
    return response;
  }
  return text_response(404, "there is nothing here; / lists what there is");
}

}  // namespace kimberlite::api
