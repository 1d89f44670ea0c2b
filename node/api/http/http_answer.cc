#include "node/api/http/http_answer.h"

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

HttpAnswer tile_answer(const HttpParts& parts, const HttpQuestion& question, std::string_view path) {
  const auto tile = parse_tile_path(path);
  if (!tile) return plain_answer(400, "tile paths are /tile/<L>/<N>[.p/<W>] and /tile/entries/<N>[.p/<W>]");
  if (tile->entries) {
    if (const auto reader = parts.reader(question.caller, access::may_read_log); !reader)
      return plain_answer(status_of(reader.error().reason), reader.error().message);
  }
  const auto snapshot = parts.snapshot();
  if (!tile_exists(*tile, snapshot->tip().log_size)) {
    return plain_answer(404,
                        "the log has " + std::to_string(snapshot->tip().log_size.value) + " entries: no such tile");
  }
  auto bytes = tile->entries ? snapshot->entry_bundle(tile->index, tile->width)
                             : snapshot->tile(tile->level, tile->index, tile->width);
  if (!bytes) return plain_answer(500, bytes.error().to_string());
  if (!tile->entries) return {200, kBytes, kCachedForEver, true, *std::move(bytes)};  // hashes do not compress
  // Tiles are immutable: a partial tile is a prefix of the full tile and has its own path.
  const bool everybodys = !is_for_members(*snapshot);
  const std::string_view cached = everybodys ? kCachedForEver : kNeverKept;
  if (!question.takes_gzip) return {200, kBytes, cached, everybodys, *std::move(bytes), "Accept-Encoding"};
  return {200, kBytes, cached, everybodys, gzip(*bytes), "Accept-Encoding", "gzip"};
}

// The User-Agent of the command-line client of release 0.1.0, which rejects cosignatures as forged.
constexpr std::string_view kRefusesCosignatures = "kimberlite";

HttpAnswer checkpoint_answer(const HttpParts& parts, std::string_view user_agent) {
  auto [note, cosigned, validators] = parts.checkpoint();
  if (note.empty()) return plain_answer(404, "no checkpoint is published yet");
  return {200,         kText, kNeverCached, true, std::move(user_agent == kRefusesCosignatures ? note : cosigned),
          "User-Agent"};
}

HttpAnswer log_keys_answer(const HttpParts& parts) {
  const std::string origin = network_record(*parts.snapshot()).network_name();
  std::string lines;
  for (const NoteVerifier& key : log_keys(parts.checkpoint().validators, origin)) lines += key.to_string() + "\n";
  return {200, kText, kNeverCached, true, std::move(lines)};
}

HttpAnswer log_policy_answer(const HttpParts& parts) {
  const std::string origin = network_record(*parts.snapshot()).network_name();
  return {200, kText, kNeverCached, true, log_policy(parts.checkpoint().validators, origin)};
}

HttpAnswer epochs_answer(const HttpParts& parts) {
  v1::EpochChain chain;
  add_epoch_links(*parts.snapshot(), LogSize{std::numeric_limits<std::uint64_t>::max()}, *chain.mutable_links());
  return {200, kBytes, kNeverCached, true, serialize_canonical(chain)};
}

HttpAnswer readiness_answer(const HttpParts& parts) {
  const auto readiness = parts.readiness();
  std::string text = readiness.ready ? "ready" : readiness.why;
  for (const std::string& warning : readiness.warnings)
    if (warning != readiness.why) text += "\n" + printable(warning);
  if (!readiness.tables_old.empty()) text += "\n" + readiness.tables_old;
  return plain_answer(readiness.ready ? 200 : 503, std::move(text));
}

}  // namespace

HttpAnswer plain_answer(unsigned status, std::string sentence) {
  return {status, kText, kNeverCached, false, std::move(sentence) + "\n"};
}

HttpAnswer refusal_answer(const Error& error) {
  const bool being_made = error.reason == Reason::STORE_IO || error.reason == Reason::STORE_CORRUPT;
  // Storage errors contain file paths, which must not be shown to clients.
  const std::string field = being_made ? "tables" : printable(error.field);
  const std::string message = being_made ? "they are being made; ask again in a minute" : printable(error.message);
  boost::json::object object{{"reason", reason_name(error.reason)}, {"field", field}, {"message", message}};
  object["refusal"] = boost::json::object(object);
  return {status_of(error.reason), kJson, kNeverCached, false, boost::json::serialize(object) + "\n"};
}

HttpAnswer answer_to(const HttpParts& parts, const HttpQuestion& question) {
  const std::string_view path = std::string_view(question.target).substr(0, question.target.find('?'));
  if (path.starts_with(kLedger)) {
    auto special = ledger_answer(parts, question, path);
    HttpAnswer answer = special ? *std::move(special) : table_answer(parts, question);
    if (answer.cache_control == kNeverCached && is_for_members(*parts.snapshot())) answer.cache_control = kNeverKept;
    return answer;
  }
  if (path.starts_with("/tile/")) return tile_answer(parts, question, path);
  if (path == "/checkpoint") return checkpoint_answer(parts, question.user_agent);
  if (path == "/log-keys") return log_keys_answer(parts);
  if (path == "/log-policy") return log_policy_answer(parts);
  if (path == "/genesis") return {200, kJson, kNeverCached, true, parts.genesis()};
  if (path == "/epochs") return epochs_answer(parts);
  if (path == "/metrics")
    return {200, "text/plain; version=0.0.4; charset=utf-8", kNeverCached, false, parts.metrics()};
  if (path == "/livez") return plain_answer(200, "alive");
  if (path == "/readyz") return readiness_answer(parts);
  const auto snapshot = parts.snapshot();
  if (auto page = console::page_at(path, index_of(network_record(*snapshot).network_name(), snapshot->tip()))) {
    HttpAnswer answer{200, page->content_type, page->changes ? kNeverCached : kCachedForEver, false,
                      std::move(page->body)};
    answer.policy = page->policy;
    return answer;
  }
  return plain_answer(404, "there is nothing here; / lists what there is");
}

}  // namespace kimberlite::api
