// Tests the warnings and the offer that keep several deliveries within the declared value, and follows their remedies.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include "node/guidance/actions.h"
#include "node/prepare/warnings/receipt_warnings.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/confidential/prices.h"
#include "proto/text/message_json.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/world/confidential.h"

namespace kimberlite::prepare {
namespace {

using namespace test;

/// The parameter is true for a network with confidential values. The declared value is US$ 1,000,000.
class DeliveryValues : public testing::TestWithParam<bool> {
 protected:
  void ship_under(std::uint32_t rules) {
    world_ = ledger::world_under(rules, [rules](v1::Genesis& genesis) {
      if (GetParam()) make_confidential(genesis);
      genesis.set_rules(rules);
    });
    accept(world_, office_key("BW"), production(world_, kNumber, "EC"), ship(kNumber));
  }
  static v1::Event first(const char* usd) {
    return with(ledger::confirm_alone(kNumber, "EC", kWeight / 2), {{"usd", usd}, {"parcels", 1}});
  }
  static v1::Event later(const char* usd) {
    return with(supplement(kNumber, kWeight / 4), {{"usd", usd}, {"id", "S-1"}});
  }
  /// Returns the remedy of the warning with this name, or "none" if the event does not get that warning.
  std::string remedy(const v1::Event& event, std::string_view name = kValueExceeds) {
    const auto all =
        warnings_about(RevealedState(world_.state(), keys_.opener()), event, {}, SigningParty{"EC", world_.now()});
    const auto found = std::ranges::find(all, name, &EventWarning::name);
    return found == all.end() ? "none" : text_at(found->values, "remedy");
  }
  std::string offer(bool opens = true) {
    for (const auto& action :
         guidance::actions_on(world_.state(), {world_.now(), Epoch{1}}, std::string("certificate/") + kNumber,
                              office_key("EC").public_key(), opens ? keys_.opener() : ValueOpener()))
      if (action.event->name == "receipt.supplement") return text_at(action.values, "usd");
    return "no action";
  }

  World world_;
  Keyring keys_ = keyring_of({"EC"}, world_chain_id());
};

TEST_P(DeliveryValues, ACorrectedReceiptLeavesTheRestForALaterDelivery) {
  ship_under(5);
  EXPECT_EQ(remedy(first("1000000.00"), "value"), "arrived");
  accept(world_, office_key("EC"), first("1000000.00"));
  EXPECT_EQ(offer(), "");
  EXPECT_EQ(remedy(later("400000.00")), "correct");

  accept(world_, office_key("EC"), amend_receipt(world_, kNumber, {{"usd", "600000.00"}}));
  EXPECT_EQ(offer(), "400000.00");
  EXPECT_EQ(offer(false), GetParam() ? "" : "400000.00");
  EXPECT_EQ(remedy(later("400000.01")), "remaining");
  EXPECT_EQ(remedy(later("400000.00")), "none");
  EXPECT_EQ(remedy(later("400000.00"), "value"), "arrived") << "a quarter of the goods is still missing";

  accept(world_, office_key("EC"), later("400000.00"));
  EXPECT_EQ(remedy(later("400000.00")), "none") << "the rules recognize a repeated delivery";
  EXPECT_EQ(remedy(amend_supplement(world_, kNumber, "S-1", {{"usd", "400000.01"}})), "remaining");
}

TEST_P(DeliveryValues, OneCentPassesIfTheReceiptCannotBeCorrected) {
  ship_under(4);
  accept(world_, office_key("EC"), first("1000000.00"));
  EXPECT_EQ(remedy(later("400000.00")), "nominal");
  EXPECT_EQ(remedy(later("0.01")), "none");
  accept(world_, office_key("EC"), later("0.01"));
}

INSTANTIATE_TEST_SUITE_P(PlaintextAndConfidential, DeliveryValues, testing::Bool());

}  // namespace
}  // namespace kimberlite::prepare
