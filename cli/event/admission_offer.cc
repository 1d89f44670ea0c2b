#include "cli/event/admission_offer.h"

#include <absl/strings/str_cat.h>

#include <utility>
#include <vector>

#include "cli/home/files.h"
#include "cli/network/founding.h"
#include "cli/network/participant_list.h"
#include "node/prepare/warnings/membership_warnings.h"
#include "proto/base/decimal.h"
#include "proto/base/encoding.h"
#include "proto/genesis/offer_check.h"

namespace kimberlite::cli {
namespace {

std::vector<std::string> keys_of(const google::protobuf::RepeatedPtrField<v1::GenesisKey>& entries) {
  std::vector<std::string> keys;
  for (const v1::GenesisKey& entry : entries) keys.push_back(entry.holder() + ":" + to_hex(entry.public_key()));
  return keys;
}

}  // namespace

Result<ProofsByKey> fill_from_offer(const std::string& file, EventArguments& arguments) {
  TRY_ASSIGN(const auto offer_text, read_file(file, kOfferFileBytesMax));
  TRY_ASSIGN(const auto offer, read_offer(offer_text, file));
  const v1::GenesisParticipant& own = offer.participants(0);
  if (const ShippedParticipant* shipped = newest_participant_list().find(own.code());
      shipped != nullptr && shipped->code == arguments.first && own.code() != arguments.first)
    return fail(
        Reason::BAD_REQUEST, file,
        absl::StrCat("this offer uses the code ", own.code(), ", but a motion admits the ", shipped->name, " as ",
                     shipped->code),
        absl::StrCat("Ask for a new offer with the code ", shipped->code, " and --prefix ", shipped->prefix, "."));
  if (own.code() != arguments.first)
    return fail(Reason::BAD_REQUEST, file, "this offer is from " + own.code() + ", not from " + arguments.first,
                "Check the participant code and the file name.");
  if (arguments.texts["--node-address"].empty() && !own.node_address().empty())
    TRY(canonical_node_address(own.node_address(), file));
  const auto fill = [&](const std::string& flag, std::string value) {
    if (std::string& text = arguments.texts[flag]; text.empty()) text = std::move(value);
  };
  const auto fill_list = [&](const std::string& flag, std::vector<std::string> values) {
    if (auto& list = arguments.lists[flag]; list.empty()) list = std::move(values);
  };
  fill("--name", own.name());
  fill("--role", own.role());
  fill("--member-states", std::to_string(own.member_states()));
  fill("--root-key", to_hex(own.root_key()));
  fill("--next-root-digest", to_hex(own.next_root_digest()));
  fill("--node-key", to_hex(own.node_key()));
  fill("--node-address", own.node_address());
  if (offer.prefixes_size() > 0) fill("--prefix", offer.prefixes(0).prefix());
  fill_list("--first-office", keys_of(own.bodies()));
  fill_list("--first-trader", keys_of(own.traders()));
  std::vector<std::string> stock;
  std::vector<std::string> stock_origins;
  for (const v1::GenesisLot& lot : offer.lots()) {
    stock.push_back(absl::StrCat(lot.lot(), ":", lot.origin(), ":", format_hundredths(lot.weight_centicarats())));
    for (const std::string& origin : lot.origins()) stock_origins.push_back(absl::StrCat(lot.lot(), ":", origin));
    if (lot.unknown_origin()) stock_origins.push_back(lot.lot() + ":");
  }
  // Typed lots replace the offer's lots, and so their origins too.
  if (arguments.lists["--stock"].empty()) fill_list("--stock-origin", std::move(stock_origins));
  fill_list("--stock", std::move(stock));
  return proofs_in_offer(offer_text, offer);
}

Result<void> check_offer_address_is_free(const EventArguments& arguments, RemoteState state) {
  const auto typed = arguments.texts.find("--node-address");
  if (typed == arguments.texts.end() || typed->second.empty()) return {};
  TRY_ASSIGN(const auto address, canonical_node_address(typed->second, arguments.offer));
  TRY_ASSIGN(const std::string other, state.read([&](const StateReader& records) {
    return prepare::other_user_of_address(records, arguments.first, address);
  }));
  if (other.empty()) return {};
  return fail(Reason::BAD_REQUEST, arguments.offer,
              arguments.first + " has the same node address as " + other + ": " + address,
              "Each node needs its own address. Ask the applicant for a new offer.");
}

}  // namespace kimberlite::cli
