#include "node/api/http/http_explorer.h"

#include <algorithm>
#include <boost/json.hpp>
#include <limits>
#include <optional>
#include <ranges>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "kimberlite/v1/consensus.pb.h"
#include "kimberlite/v1/proof.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/state_key.h"
#include "node/runtime/peers/codec.h"
#include "proto/base/assert.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/base/whole_number.h"
#include "proto/log/block.h"

namespace kimberlite::api {
namespace {

namespace json = boost::json;

/// The part of a list of blocks or epochs that a request selects.
struct ListRange {
  std::uint64_t before = std::numeric_limits<std::uint64_t>::max();
  std::uint64_t limit = kExplorerPageDefault;

  /// Returns the selected numbers from 1 to `newest`, in descending order.
  [[nodiscard]] std::vector<std::uint64_t> numbers_up_to(std::uint64_t newest) const {
    std::vector<std::uint64_t> numbers;
    for (std::uint64_t above = std::min(before, newest + 1); above > 1 && numbers.size() < limit; --above)
      numbers.push_back(above - 1);
    return numbers;
  }
};

Result<ListRange> parse_list_range(std::string_view query) {
  ListRange range;
  std::set<std::string_view> seen;
  for (const auto part : std::views::split(query, '&')) {
    const std::string_view parameter(part.begin(), part.end());
    const std::string_view name = parameter.substr(0, parameter.find('='));
    if ((name != "before" && name != "limit") || !seen.insert(name).second)
      return fail(Reason::BAD_REQUEST, "query",
                  "this path accepts only the parameters before and limit, each at most once", "Remove the others.");
    const auto value = parse_whole_number<std::uint64_t>(parameter.substr(std::min(parameter.size(), name.size() + 1)));
    if (name == "before" && !value)
      return fail(Reason::BAD_REQUEST, "before", "the value must be a whole number", "Omit it to get the newest page.");
    if (name == "limit" && (!value || *value == 0 || *value > kExplorerPageMax))
      return fail(Reason::BAD_REQUEST, "limit",
                  "the value must be a whole number from 1 to " + std::to_string(kExplorerPageMax),
                  "Use the parameter before to get further pages.");
    (name == "before" ? range.before : range.limit) = *value;
  }
  return range;
}

Result<void> check_no_parameters(std::string_view query) {
  if (query.empty()) return {};
  return fail(Reason::BAD_REQUEST, "query", "this path has no parameters", "Remove the text after the question mark.");
}

Result<void> may_read_blocks(const access::Reader& reader) {
  if (reader.scope == access::AccessScope::kEverything || reader.scope == access::AccessScope::kWithoutDollars)
    return {};
  return access::access_denied(reader, "blocks", "a participant or an observer");
}

BlockHeader header_of_stored(std::string_view record_leaf) {
  auto header = decode_block_leaf(record_leaf);
  KIMBERLITE_ASSERT(header, "a stored block record can be decoded");
  return *std::move(header);
}

/// REQUIRES: `height` is from 1 to the snapshot's height.
std::string record_leaf_at(const storage::Snapshot& snapshot, Height height) {
  auto leaf = snapshot.record_leaf(height);
  KIMBERLITE_ASSERT(leaf, "the store has the record of every final block");
  return *std::move(leaf);
}

json::object block_to_json(std::string_view record_leaf) {
  const BlockHeader header = header_of_stored(record_leaf);
  return {{"height", header.height.value},
          {"digest", block_digest(record_leaf).hex()},
          {"parent", header.parent.hex()},
          {"time", format_time(header.time_ms)},
          {"epoch", header.epoch.value},
          {"view", header.view.value},
          {"proposer", header.proposer},
          {"first_index", header.first_index.value},
          {"envelopes", header.count},
          {"state_root", header.state_root.hex()},
          {"events_root", header.events_root.hex()},
          {"ends_epoch", !header.next_validators.is_zero()},
          {"recovery", header.is_recovery}};
}

Epoch current_epoch_of(const storage::Snapshot& snapshot) {
  if (snapshot.tip().height.value == 0) return Epoch{1};
  const BlockHeader newest = header_of_stored(record_leaf_at(snapshot, snapshot.tip().height));
  return newest.next_validators.is_zero() ? newest.epoch : Epoch{newest.epoch.value + 1};
}

/// Adds the facts of an epoch's end, from the epoch's link and its validators.
void add_epoch_end(const std::string& link_bytes, const ValidatorSet& validators, json::object& epoch) {
  v1::EpochLink link;
  KIMBERLITE_ASSERT(link.ParseFromString(link_bytes), "a stored epoch link can be parsed");
  const BlockHeader last = header_of_stored(link.record_leaf());
  json::array signers;
  for (const std::uint32_t index : link.finalization().validators()) {
    KIMBERLITE_ASSERT(index < validators.size(), "a stored epoch link is signed by validators of its epoch");
    signers.emplace_back(validators[index].participant);
  }
  epoch["last_height"] = last.height.value;
  epoch["ended"] = format_time(last.time_ms);
  epoch["recovery"] = !link.finalization().rescue().empty();
  epoch["signers"] = std::move(signers);
}

/// REQUIRES: the epoch has begun.
json::object epoch_to_json(const HttpBackend& backend, const storage::Snapshot& snapshot, Epoch epoch) {
  const auto previous = epoch.value > 1 ? snapshot.epoch_link(Epoch{epoch.value - 1}) : std::nullopt;
  const ValidatorSet validators = previous ? runtime::validators_of_link(*previous) : backend.genesis_validators;
  json::array members;
  for (const Validator& validator : validators.all())
    members.push_back(json::object{{"participant", validator.participant}, {"node_key", validator.key.hex()}});
  const Height before = previous ? runtime::closing_block_of_link(*previous).height : Height{};
  json::object object{{"epoch", epoch.value}, {"validators", std::move(members)}, {"first_height", before.value + 1}};
  if (const auto link = snapshot.epoch_link(epoch)) add_epoch_end(*link, validators, object);
  return object;
}

/// Returns a pair that this node has seen in the form of a ledger record, without the facts of a report.
v1::EvidenceRecord unreported_evidence(const std::string& pair_bytes) {
  v1::EvidencePair pair;
  KIMBERLITE_ASSERT(pair.ParseFromString(pair_bytes), "stored evidence can be parsed");
  v1::EvidenceRecord record;
  record.set_participant(pair.participant());
  record.set_node_key(pair.node_key());
  record.set_epoch(pair.first().epoch());
  record.set_view(pair.first().view());
  record.set_log_size(pair.first_checkpoint().size());
  return record;
}

json::object evidence_to_json(const v1::EvidenceRecord& record) {
  const bool is_about_votes = record.log_size() == 0;
  json::object object{{"participant", record.participant()},
                      {"node_key", to_hex(record.node_key())},
                      {"kind", is_about_votes ? "votes" : "checkpoints"}};
  if (is_about_votes) {
    object["epoch"] = record.epoch();
    object["view"] = record.view();
  } else {
    object["log_size"] = record.log_size();
  }
  if (record.envelope_id().empty()) return object;
  object["reported_by"] = record.reported_by();
  object["at"] = format_time(TimeMs{record.at_ms()});
  object["envelope_id"] = to_hex(record.envelope_id());
  return object;
}

std::string_view query_string_of(const ApiRequest& request) {
  const std::size_t mark = request.target.find('?');
  return mark == std::string::npos ? std::string_view() : std::string_view(request.target).substr(mark + 1);
}

}  // namespace

Result<ApiResponse> handle_block_list(const HttpBackend& backend, const ApiRequest& request) {
  TRY(backend.authorize(request.caller, may_read_blocks));
  TRY_ASSIGN(const ListRange range, parse_list_range(query_string_of(request)));
  const auto snapshot = backend.snapshot();
  json::array blocks;
  for (const std::uint64_t height : range.numbers_up_to(snapshot->tip().height.value))
    blocks.push_back(block_to_json(record_leaf_at(*snapshot, Height{height})));
  return json_response({{"height", snapshot->tip().height.value}, {"blocks", std::move(blocks)}});
}

Result<ApiResponse> handle_block(const HttpBackend& backend, const ApiRequest& request, std::string_view name) {
  TRY(backend.authorize(request.caller, may_read_blocks));
  TRY(check_no_parameters(query_string_of(request)));
  const auto snapshot = backend.snapshot();
  // Try the digest first, because it may consist only of decimal digits.
  const auto digest = Digest::from_hex(name);
  const auto number =
      digest ? snapshot->height_of(*digest).value_or(Height{}).value : parse_whole_number<std::uint64_t>(name);
  if (!number)
    return fail(Reason::BAD_REQUEST, "block", "a block is named by its height or by its digest of 64 hex digits",
                "Use a path such as /v1/block/1.");
  const std::uint64_t newest = snapshot->tip().height.value;
  if (*number == 0 || *number > newest)
    return fail(Reason::NOT_FOUND, "block", "this node has no such block",
                "Heights start at 1, and the node's final height is " + std::to_string(newest) + ".");
  return json_response(block_to_json(record_leaf_at(*snapshot, Height{*number})));
}

Result<ApiResponse> handle_epoch_list(const HttpBackend& backend, const ApiRequest& request) {
  TRY_ASSIGN(const ListRange range, parse_list_range(query_string_of(request)));
  const auto snapshot = backend.snapshot();
  const Epoch current = current_epoch_of(*snapshot);
  json::array epochs;
  for (const std::uint64_t epoch : range.numbers_up_to(current.value))
    epochs.push_back(epoch_to_json(backend, *snapshot, Epoch{epoch}));
  return json_response({{"epoch", current.value}, {"epochs", std::move(epochs)}});
}

Result<ApiResponse> handle_epoch(const HttpBackend& backend, const ApiRequest& request, std::string_view name) {
  TRY(check_no_parameters(query_string_of(request)));
  const auto number = parse_whole_number<std::uint64_t>(name);
  if (!number)
    return fail(Reason::BAD_REQUEST, "epoch", "an epoch is named by its number", "Use a path such as /v1/epoch/1.");
  const auto snapshot = backend.snapshot();
  const Epoch current = current_epoch_of(*snapshot);
  if (*number == 0 || *number > current.value)
    return fail(Reason::NOT_FOUND, "epoch", "this node has no such epoch",
                "Epochs start at 1, and the current epoch is " + std::to_string(current.value) + ".");
  return json_response(epoch_to_json(backend, *snapshot, Epoch{*number}));
}

Result<ApiResponse> handle_misbehaviour(const HttpBackend& backend, const ApiRequest& request) {
  TRY(check_no_parameters(query_string_of(request)));
  json::array evidence;
  bool more = false;
  std::set<std::tuple<std::string, std::uint64_t, std::uint64_t, std::uint64_t>> listed;
  const auto add = [&](const v1::EvidenceRecord& record) {
    if (!listed.emplace(record.node_key(), record.epoch(), record.view(), record.log_size()).second) return;
    more = evidence.size() == kExplorerPageMax;
    if (!more) evidence.push_back(evidence_to_json(record));
  };
  // A node that a recovery conflict has halted authorizes nobody, but must still report that conflict.
  const auto reader = backend.authorize(request.caller, [](const access::Reader&) { return Result<void>(); });
  if (!reader && reader.error().reason != Reason::UNAVAILABLE) return std::unexpected(reader.error());
  const std::string prefix = ledger::key_of<v1::EvidenceRecord>();
  if (reader && access::may_list_records(*reader, prefix)) {
    for (const storage::StateItem& item : backend.snapshot()->list(prefix, "", kExplorerPageMax + 1)) {
      v1::EvidenceRecord record;
      KIMBERLITE_ASSERT(record.ParseFromString(item.value), "a stored evidence record can be parsed");
      add(record);
    }
  }
  for (const std::string& pair : backend.evidence()) {
    if (more) break;
    add(unreported_evidence(pair));
  }
  return json_response(
      {{"evidence", std::move(evidence)}, {"recovery_conflicts", backend.recovery_conflicts().size()}, {"more", more}});
}

}  // namespace kimberlite::api
