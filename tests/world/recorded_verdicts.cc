#include "tests/world/recorded_verdicts.h"

#include <boost/json.hpp>
#include <cstdint>
#include <cstdlib>
#include <expected>
#include <fstream>
#include <memory>
#include <set>
#include <utility>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/clock/ledger_clock.h"
#include "node/ledger/concat.h"
#include "node/ledger/context.h"
#include "node/ledger/rules_version/rules_version.h"
#include "proto/base/encoding.h"
#include "proto/messages/event.h"
#include "proto/rules_features.h"
#include "tests/world/must.h"

namespace kimberlite::test {
namespace {

/// Tests of the limits would make up most of a recording.
constexpr std::uint64_t kRecordedWorkBytesMax = 64UL * 1024;
constexpr std::uint64_t kSimilarWorkBytes = 512;

using RulesOutcome = std::expected<ledger::Applied, ledger::Refusal>;

class ReadRecorder : public StateReader {
 public:
  ReadRecorder(const StateReader& state, boost::json::object& read) : state_(state), read_(read) {}

  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override {
    std::optional<std::string> value = state_.get(key);
    read_[to_hex(key)] = value ? boost::json::value(to_hex(*value)) : boost::json::value();
    return value;
  }

 private:
  const StateReader& state_;
  boost::json::object& read_;
};

/// The wording and the work of a refusal are not part of the rules.
std::string result_text(const RulesOutcome& outcome) {
  if (!outcome) return std::string(reason_name(outcome.error().reason));
  Digest writes = sha256("");
  for (const auto& [key, value] : outcome->changes) writes = sha256(writes.view(), sha256(key).view(), value);
  return ledger::concat({"work ", std::to_string(outcome->work_bytes), ", writes ", writes.hex()});
}

std::string path_through_rules(const RulesOutcome& outcome) {
  std::string path = outcome ? "" : outcome.error().message.text();
  if (outcome)
    for (const auto& [key, value] : outcome->changes) path += key.substr(0, key.find('/'));
  std::erase_if(path, [](char letter) { return letter < 'g' || letter > 'z'; });  // without codes, numbers and digests
  return outcome ? path + std::to_string(outcome->work_bytes / kSimilarWorkBytes) : path;
}

}  // namespace

void record_verdict_if_requested(const StateReader& state, const ledger::BlockInfo& block,
                                 const OpenedEnvelope& envelope) {
  const char* file = std::getenv("KIMBERLITE_RECORD_VERDICTS");
  if (file == nullptr || envelope.envelope().events().empty()) return;
  const v1::NetworkRecord network = ledger::load_network(ledger::Transaction(state));
  if (ledger::rules_version_in_force(network, block.time_ms) != kNewestRulesVersion) return;
  static std::set<std::string> paths;
  static boost::json::object supplied;
  boost::json::object read;
  const RulesOutcome outcome = ledger::apply_envelope(ReadRecorder(state, read), block, envelope);
  const std::string name(event_name(envelope.envelope().events(0)));
  if ((outcome ? outcome->work_bytes : outcome.error().work_bytes) > kRecordedWorkBytesMax ||
      !paths.insert(name + path_through_rules(outcome)).second)
    return;
  boost::json::object records;
  for (const auto& [key, value] : read)
    if (!supplied.contains(key) || supplied.at(key) != value) records[key] = supplied[key] = value;
  std::ofstream(file, std::ios::app) << boost::json::object{{"event", name},
                                                            {"result", result_text(outcome)},
                                                            {"time_ms", block.time_ms.value},
                                                            {"epoch", block.epoch.value},
                                                            {"id", envelope.id().hex()},
                                                            {"key", envelope.key().hex()},
                                                            {"envelope", to_hex(envelope.signed_bytes())},
                                                            {"records", std::move(records)}}
                                     << '\n';
}

std::string VerdictReplay::replay(const boost::json::object& line) {
  const auto bytes = [](const boost::json::value& hex) { return *must(from_hex(hex.as_string())); };
  for (const auto& [hex, value] : line.at("records").as_object()) {
    const std::string key = *must(from_hex(hex));
    records_.erase(key);
    if (!value.is_null()) records_[key] = bytes(value);
  }
  auto content = std::make_unique<v1::Envelope>();
  must(content->ParseFromString(bytes(line.at("envelope"))));
  const OpenedEnvelope envelope(bytes(line.at("envelope")), *must(Digest::from_bytes(bytes(line.at("id")))),
                                *must(PublicKey::from_bytes(bytes(line.at("key")))), std::move(content));
  const ledger::BlockInfo block{TimeMs{line.at("time_ms").as_int64()},
                                Epoch{line.at("epoch").to_number<std::uint64_t>()}};
  return result_text(ledger::apply_envelope(*this, block, envelope));
}

std::optional<std::string> VerdictReplay::get(std::string_view key) const {
  const auto found = records_.find(key);
  return found == records_.end() ? std::nullopt : std::optional(found->second);
}

}  // namespace kimberlite::test
