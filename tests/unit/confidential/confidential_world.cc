#include "tests/unit/confidential/confidential_world.h"

#include <gtest/gtest.h>

#include "proto/confidential/prices.h"

namespace kimberlite::ledger {

test::World confidential_world(const GenesisChange& change) {
  return partial_world([&](v1::Genesis& genesis) {
    test::make_confidential(genesis);
    if (change) change(genesis);
  });
}

void go_to(test::World& world, const std::string& date) {
  world.set_time(parse_time(date + "T12:00:00Z").value());
}

void export_for(test::World& world, const std::string& number, const std::string& importer, std::int64_t cents) {
  test::accept(world, test::office_key(number.substr(0, 2)),
               test::production(world.today(), number, importer, test::kWeight, cents), test::ship(number));
}

v1::Event confirm_for(const std::string& number, const std::string& importer, std::int64_t cents, std::int64_t weight) {
  return test::with(confirm_alone(number, importer, weight), {{"value_cents", cents}});
}

v1::CertificateRecord seen_by(const test::World& world, const std::string& participant, const std::string& number) {
  v1::CertificateRecord certificate = world.state().certificate(number);
  reveal_prices(certificate, test::keyring_of({participant}, test::world_chain_id()).opener());
  return certificate;
}

Result<guidance::TradeDraft> draft_of(const test::World& world, const std::string& participant,
                                      const std::string& quarter, bool discloses) {
  const Keyring keyring = test::keyring_of({participant}, test::world_chain_id());
  v1::TradeFigures figures;
  figures.set_certificates(1);
  figures.set_weight_centicarats(100);
  return guidance::draft_trade_report({world.state(), world.now(), participant, quarter, figures, figures, discloses,
                                       [&](const auto&, const auto& value) { return keyring.open(value); },
                                       [&](const auto& visit) -> Result<void> {
                                         for (const v1::CertificateRecord& certificate : world.state().certificates())
                                           visit(certificate);
                                         return {};
                                       }});
}

std::string publish_totals(test::World& world, const std::string& participant, const std::string& quarter,
                           bool discloses) {
  const auto draft = draft_of(world, participant, quarter, discloses);
  if (!draft) return draft.error().to_string();
  for (const v1::Event& event : draft->events) test::accept(world, test::root(participant), event);
  const auto total = [&](const std::string& flow) {
    const std::string key = "proven-total/" + participant + "-" + flow + "-" + quarter;
    return world.state().contains(key) ? std::to_string(world.state().record<v1::ProvenTotalRecord>(key).value_cents())
                                       : "-";
  };
  return total("export") + " " + total("import");
}

}  // namespace kimberlite::ledger
