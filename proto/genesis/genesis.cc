#include "proto/genesis/genesis.h"

#include <google/protobuf/util/json_util.h>

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/assert.h"
#include "proto/base/utf8.h"
#include "proto/genesis/genesis_check.h"
#include "proto/genesis/parameter_defaults.h"

namespace kimberlite {
namespace {

// Fills in the defaults that genesis.proto documents. The chain id covers only the file's bytes, so these defaults must
// never change.
void fill_defaults(v1::Genesis& genesis) {
  v1::Parameters& parameters = *genesis.mutable_parameters();
  if (genesis.heartbeat_ms() == 0) genesis.set_heartbeat_ms(kHeartbeatMsDefault);
  if (genesis.view_timeout_ms() == 0) genesis.set_view_timeout_ms(kViewTimeoutMsDefault);
  if (parameters.validity_days() == 0) parameters.set_validity_days(kValidityDaysDefault);
  if (parameters.tolerance_basis_points() == 0) parameters.set_tolerance_basis_points(kToleranceBasisPointsDefault);
  if (parameters.confirmation_clock_days() == 0) parameters.set_confirmation_clock_days(kConfirmationClockDaysDefault);
  if (parameters.correction_percent() == 0) parameters.set_correction_percent(kCorrectionPercentDefault);
}

Error error_of(const std::vector<internal::GenesisFault>& faults) {
  std::string list = faults.size() == 1 ? "the genesis document has 1 error:"
                                        : "the genesis document has " + std::to_string(faults.size()) + " errors:";
  const std::size_t shown = std::min(faults.size(), internal::kGenesisFaultsMax);
  for (std::size_t index = 0; index < shown; ++index)
    list.append("\n").append(faults[index].path).append(": ").append(faults[index].what);
  if (shown < faults.size()) list.append("\nand ").append(std::to_string(faults.size() - shown)).append(" more");
  return {Reason::BAD_CONFIGURATION, faults.front().path, list};
}

ValidatorSet validators_of(const v1::Genesis& genesis) {
  std::vector<Validator> validators;
  for (const v1::GenesisParticipant& participant : genesis.participants())
    if (const auto key = PublicKey::from_bytes(participant.node_key()))
      validators.push_back({participant.code(), *key});
  return ValidatorSet(std::move(validators));
}

}  // namespace

Result<GenesisDocument> parse_genesis(std::string_view json) {
  json = without_byte_order_mark(json);  // an editor may have added the mark, which must not change the chain id
  if (json.size() > kGenesisBytesMax) {
    return fail(Reason::MALFORMED, "",
                "the genesis document has " + std::to_string(json.size()) + " bytes, but at most " +
                    std::to_string(kGenesisBytesMax) + " are allowed",
                "Check that you gave the right file.");
  }
  auto genesis = std::make_shared<v1::Genesis>();
  const auto status = google::protobuf::util::JsonStringToMessage({json.data(), json.size()}, genesis.get());
  if (!status.ok())
    return fail(Reason::MALFORMED, "", "the file is not a valid genesis document: " + status.ToString());
  fill_defaults(*genesis);
  const std::vector<internal::GenesisFault> faults = internal::check_genesis(*genesis);
  if (!faults.empty()) return std::unexpected(error_of(faults));
  GenesisDocument document;
  document.bytes = json;
  document.chain_id = tagged_digest(kGenesisTag, json);
  document.validators = validators_of(*genesis);
  document.genesis = std::move(genesis);
  return document;
}

std::string format_genesis(const v1::Genesis& genesis) {
  google::protobuf::util::JsonPrintOptions options;
  options.add_whitespace = true;
  options.preserve_proto_field_names = true;
  std::string json;
  const auto status = google::protobuf::util::MessageToJsonString(genesis, &json, options);
  KIMBERLITE_ASSERT(status.ok(), "a genesis message has only UTF-8 text, so it converts to JSON");
  return json;
}

}  // namespace kimberlite
