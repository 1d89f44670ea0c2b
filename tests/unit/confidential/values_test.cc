// Tests the rules for encrypted values and viewing keys, and how clients encrypt and reveal prices.
#include <gtest/gtest.h>

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/options.pb.h"
#include "node/prepare/encryption.h"
#include "proto/base/decimal.h"
#include "proto/confidential/prices.h"
#include "proto/genesis/parameters.h"
#include "proto/messages/event.h"
#include "tests/unit/confidential/confidential_world.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

Result<prepare::Encrypted> encrypted_by(const World& world, const std::string& party, const AnyEvent& event) {
  const Digest chain_id = world_chain_id();
  const Keyring keyring = keyring_of({party}, chain_id);
  return prepare::encrypt_prices({world.state(), world.now(), chain_id.view(), party, keyring.opener()}, event.event);
}

v1::CertificateIssue encrypted_issue(const World& world, const std::string& number = kNumber) {
  return encrypted_by(world, "BW", production(world, number, "EC")).value().event.certificate_issue();
}

TEST(EncryptedValues, OpenOnlyForTheTwoGovernments) {
  World world = confidential_world();
  v1::Event issue = with(production(world.today(), kNumber, "EC", kWeight, 700),
                         {{"weight_centicarats", kWeight + 5}, {"value_cents", 1'000}});
  fill(*issue.mutable_certificate_issue()->add_hs_lines(), {{"hs", "710221"}, {"carats", "0.05"}, {"usd", "3.00"}});
  accept(world, office_key("BW"), issue, ship(kNumber));
  accept(world, office_key("EC"), confirm_for(kNumber, "EC", 600, kWeight / 2),
         with(supplement(kNumber, 1), {{"id", "D-1"}}));
  for (const char* party : {"BW", "EC"}) {
    const v1::CertificateRecord seen = seen_by(world, party, kNumber);
    EXPECT_EQ(seen.value_cents(), 1'000);
    EXPECT_EQ(seen.hs_lines(0).value_cents(), 700);
    EXPECT_EQ(seen.hs_lines(1).value_cents(), 300);
    EXPECT_EQ(seen.received_value_cents(), 600 + 1'000);
  }
  const v1::CertificateRecord stored = world.state().certificate(kNumber);
  EXPECT_EQ(stored.value_cents() + stored.hs_lines(0).value_cents() + stored.received_value_cents(), 0);
  EXPECT_EQ(seen_by(world, "IN", kNumber).SerializeAsString(), stored.SerializeAsString());
}

TEST(EncryptedValues, EveryDollarFieldOfAnEventIsAPriceOrKnownToBeOpen) {
  std::vector<std::string> open_fields;
  const std::function<void(const google::protobuf::Descriptor&)> visit = [&](const auto& type) {
    for (int index = 0; index < type.field_count(); ++index) {
      const google::protobuf::FieldDescriptor& field = *type.field(index);
      if (field.message_type() != nullptr) visit(*field.message_type());
      if (field.name().ends_with("_cents") && !field_option(field).price()) open_fields.push_back(type.name());
    }
  };
  for (const EventKind& kind : event_kinds()) visit(*kind.type);
  std::ranges::sort(open_fields);
  EXPECT_EQ(open_fields, (std::vector<std::string>{"AssistanceOffer", "StatsProduction", "StatsProve", "TradeFigures",
                                                   "TradeFigures"}));
}

TEST(EncryptedValues, PlaintextPricesAreRefused) {
  World world = confidential_world();
  export_for(world, kNumber, "EC", kValue);
  const v1::Event partner_line =
      event_from({{"action", "stats.trade"},
                  {"period", "2006Q4"},
                  {"exports", {{"certs", 1}}},
                  {"imports", {{"certs", 1}}},
                  {"exports_to", {{{"partner", "EC"}, {"hs_code", "710231"}, {"usd", "5.00"}}}}});
  v1::CertificateIssue in_line = encrypted_issue(world, "BW-0000002");
  in_line.mutable_hs_lines(0)->set_value_cents(1);
  world.encrypts_prices = false;
  expect_refused(world, office_key("BW"), in_line, Reason::VALUE_NOT_ENCRYPTED,
                 "events[0].certificate_issue.hs_lines[0].value_cents");
  expect_refused(world, root("BW"), partner_line, Reason::VALUE_NOT_ENCRYPTED,
                 "events[0].stats_trade.exports_to[0].value_cents");
  expect_refused(world, trader("EC"), acknowledge(kNumber), Reason::VALUE_NOT_ENCRYPTED);
  for (const v1::Event& event :
       {event_of(production(world, "BW-0000002", "EC")), correct(kNumber, kWeight), confirm(kNumber, "EC"),
        supplement(kNumber, 1), replace(world, "BW-0000002", kNumber, "EC"), incident("BW-0000009"),
        record_printed(world, "AO-0000001", "BW"), record_receipt(world, kNumber),
        event_from({{"action", "cert.second_paper"}, {"number", kNumber}, {"found", "Dubai"}, {"usd", "1.00"}})})
    expect_refused(world, office_key("BW"), event, Reason::VALUE_NOT_ENCRYPTED);
  expect_refused(world, office_key("EC"), confirm_for(kNumber, "EC", 0), Reason::VALUE_NOT_ENCRYPTED,
                 "events[0].receipt_confirm.encrypted_value");
}

TEST(EncryptedValues, APlaintextNetworkRefusesThem) {
  const v1::CertificateIssue encrypted = encrypted_issue(confidential_world());
  World world = world_under(4);
  v1::CertificateIssue both = production(world, kNumber, "EC");
  *both.mutable_encrypted_value() = encrypted.encrypted_value();
  expect_refused(world, office_key("BW"), both, Reason::NOT_CONFIDENTIAL,
                 "events[0].certificate_issue.encrypted_value");
  expect_refused(world, root("BW"), register_viewing_key("BW"), Reason::NOT_CONFIDENTIAL);
  World older = world_under(3);
  expect_refused(older, office_key("BW"), both, Reason::NOT_YET_IN_FORCE);
  v1::Parameters parameters;
  EXPECT_FALSE(set_parameter(parameters, "confidential_values", 1));
}

TEST(EncryptedValues, NeedTheRightShapeAndRecipients) {
  World world = confidential_world();
  const v1::CertificateIssue valid = encrypted_issue(world);
  const auto refuses = [&](Reason reason, const std::string& field,
                           const std::function<void(v1::ConfidentialValue&)>& change) {
    v1::CertificateIssue issue = valid;
    change(*issue.mutable_encrypted_value());
    expect_refused(world, office_key("BW"), issue, reason, "events[0].certificate_issue.encrypted_value." + field);
  };
  refuses(Reason::BAD_AMOUNT, "number", [](auto& value) { value.set_number("BW-0000002"); });
  refuses(Reason::BAD_AMOUNT, "commitment", [](auto& value) { value.mutable_commitment()->pop_back(); });
  refuses(Reason::BAD_AMOUNT, "commitment", [](auto& value) { value.mutable_commitment()->back() |= '\x80'; });
  refuses(Reason::BAD_AMOUNT, "commitment", [](auto& value) { value.mutable_commitment()->front() |= '\x01'; });
  refuses(Reason::BAD_AMOUNT, "amounts", [](auto& value) { value.mutable_amounts()->append(8, 'x'); });
  refuses(Reason::BAD_AMOUNT, "importer_box", [](auto& value) { value.mutable_importer_box()->append("x"); });
  refuses(Reason::VIEWING_KEY, "importer_box", [](auto& value) { value.clear_importer_box(); });
  refuses(Reason::VIEWING_KEY, "exporter_box", [](auto& value) { value.clear_exporter_box(); });
  refuses(Reason::VIEWING_KEY, "importer_serial", [](auto& value) { value.set_importer_serial(0); });
  refuses(Reason::VIEWING_KEY, "exporter_serial", [](auto& value) { value.set_exporter_serial(2); });
  expect_refused(world, office_key("BW"), with(valid, {{"importer", "AO"}}), Reason::VIEWING_KEY);
  accept(world, office_key("BW"), valid);
}

TEST(EncryptedValues, ACopyDoesNotOpen) {
  World world = confidential_world();
  export_for(world, kNumber, "EC", 123'456);
  v1::CertificateIssue copy =
      encrypted_by(world, "ZA", production(world, "ZA-0000001", "EC")).value().event.certificate_issue();
  *copy.mutable_encrypted_value() = world.state().certificate(kNumber).declared_value();
  expect_refused(world, office_key("ZA"), copy, Reason::BAD_AMOUNT);
  copy.mutable_encrypted_value()->set_number("ZA-0000001");
  accept(world, office_key("ZA"), copy, ship("ZA-0000001"));
  EXPECT_EQ(seen_by(world, "EC", kNumber).value_cents(), 123'456);
  EXPECT_EQ(seen_by(world, "EC", "ZA-0000001").value_cents(), 0);
  EXPECT_FALSE(keyring_of({"EC"}, sha256("another network")).open(world.state().certificate(kNumber).declared_value()));

  // The importer's client does not repeat a value that does not open.
  EXPECT_EQ(encrypted_by(world, "EC", confirm_for("ZA-0000001", "EC", 0)).error().reason, Reason::MISSING_FIELD);
  accept(world, office_key("EC"), confirm_for("ZA-0000001", "EC", 123'456));
  const v1::CertificateRecord confirmed = seen_by(world, "EC", "ZA-0000001");
  EXPECT_NE(confirmed.received_values(0).commitment(), confirmed.declared_value().commitment());
  EXPECT_EQ(confirmed.received_value_cents(), 123'456);
}

TEST(EncryptedValues, TheClientChecksWhatTheRulesCannot) {
  World world = confidential_world();
  const auto reason = [&](const AnyEvent& event) {
    const auto encrypted = encrypted_by(world, "BW", event);
    return encrypted ? "accepted" : std::string(reason_name(encrypted.error().reason));
  };
  const auto issue = [&](std::int64_t cents) { return production(world.today(), kNumber, "EC", kWeight, cents); };
  EXPECT_EQ(reason(issue(0)), "BAD_AMOUNT");
  EXPECT_EQ(reason(issue(-1)), "BAD_AMOUNT");
  EXPECT_EQ(reason(issue(kValueMaxCents)), "accepted");
  EXPECT_EQ(reason(issue(kValueMaxCents + 1)), "BAD_AMOUNT");
  EXPECT_EQ(reason(with(issue(5), {{"value_cents", 6}})), "HS_SUM_MISMATCH");
  EXPECT_EQ(reason(with(encrypted_issue(world), {{"value_cents", 6}})), "VALUE_NOT_ENCRYPTED");
  export_for(world, kNumber, "EC", kValue);
  EXPECT_EQ(reason(replace(world, "BW-0000002", kNumber, "EC", kWeight, kValue + 1)), "REPLACEMENT_DIFFERS");
  EXPECT_EQ(encrypted_by(world, "EC", acknowledge(kNumber)).value().dropped_field, "");
  EXPECT_EQ(encrypted_by(world, "EC", with(acknowledge(kNumber), {{"value_cents", 7}})).value().dropped_field,
            "value_cents");
  EXPECT_EQ(encrypted_by(world, "EC", incident("BW-0000009")).value().dropped_field, "value_cents");
}

TEST(EncryptedValues, AReceiptHasALimitedNumberOfSupplements) {
  World world = confidential_world();
  export_for(world, kNumber, "EC", kValue);
  accept(world, office_key("EC"), confirm_for(kNumber, "EC", 1, kWeight / 2));
  const auto delivery = [](int index) { return with(supplement(kNumber, 1), {{"id", "D-" + std::to_string(index)}}); };
  for (int index = 0; index < 15; ++index) accept(world, office_key("EC"), delivery(index));
  expect_refused(world, office_key("EC"), delivery(15), Reason::RECORD_FULL);
  EXPECT_EQ(seen_by(world, "BW", kNumber).received_value_cents(), 1 + 15 * 1'000);
}

TEST(EncryptedValues, OnlyTheImporterOpensARecordedCertificate) {
  World world = confidential_world();
  accept(world, office_key("EC"), record_printed(world, "AO-0000001", "EC"));
  connect(world, "AO");
  accept(world, root("AO"), register_viewing_key("AO"));
  accept(world, office_key("EC"), amend_record(world, "AO-0000001-EC"), confirm_for("AO-0000001-EC", "EC", 77));
  EXPECT_EQ(seen_by(world, "EC", "AO-0000001-EC").received_value_cents(), 77);
  for (const v1::CertificateRecord record = world.state().certificate("AO-0000001-EC");
       const auto* value : values_of(record))
    EXPECT_EQ(value->exporter_box(), "");
}

TEST(EncryptedValues, AfterAMergerNewValuesGoToTheSuccessor) {
  World world = confidential_world();
  export_for(world, kNumber, "IN", 500);
  const v1::Event merger = event_from({{"action", "participant.merge"}, {"code", "IN"}, {"into", "AE"}});
  for (const char* party : {"IN", "AE", "EC"}) accept(world, root(party), merger);
  accept(world, office_key("AE"), confirm_for(kNumber, "AE", 450));
  const auto declared_and_received = [&](const std::string& party) {
    const v1::CertificateRecord seen = seen_by(world, party, kNumber);
    return std::pair<std::int64_t, std::int64_t>(seen.value_cents(), seen.received_value_cents());
  };
  EXPECT_EQ(declared_and_received("BW"), std::pair(500L, 450L));
  EXPECT_EQ(declared_and_received("IN"), std::pair(500L, 0L));
  EXPECT_EQ(declared_and_received("AE"), std::pair(0L, 450L)) << "it needs the earlier keys of IN";
}

TEST(ViewingKeys, ThePreviousKeyCountsForSevenDays) {
  World world = confidential_world();
  const auto signed_earlier = [earlier = world](const std::string& number, const World& now) {
    return with(encrypted_issue(earlier, number), {{"issue_day", now.today()}});
  };
  accept(world, root("EC"), register_viewing_key("EC", 2));
  world.advance_days(7);
  accept(world, office_key("BW"), signed_earlier(kNumber, world));
  World rotated_again = world;
  accept(rotated_again, root("EC"), register_viewing_key("EC", 3));
  expect_refused(rotated_again, office_key("BW"), signed_earlier("BW-0000002", world), Reason::VIEWING_KEY);
  world.set_time(TimeMs{world.now().value + 1});
  expect_refused(world, office_key("BW"), signed_earlier("BW-0000002", world), Reason::VIEWING_KEY);

  export_for(world, "BW-0000002", "EC", 5);
  Keyring old_key(world_chain_id());
  old_key.add_key(viewing_key_of("EC", 1));
  EXPECT_TRUE(old_key.open(world.state().certificate(kNumber).declared_value()));
  EXPECT_FALSE(old_key.open(world.state().certificate("BW-0000002").declared_value()));
  EXPECT_EQ(seen_by(world, "EC", "BW-0000002").value_cents(), 5);
}

TEST(ViewingKeys, OnlyARootKeyRegistersANewAndUsableKey) {
  World world = confidential_world();
  expect_refused(world, office_key("BW"), register_viewing_key("BW", 2), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, observer("WDC"), register_viewing_key("BW", 2), Reason::NOT_A_PARTICIPANT);
  expect_refused(world, root("BW"), register_viewing_key("BW", 1), Reason::KEY_EXISTS);
  expect_refused(world, root("BW"), with(register_viewing_key("BW"), {{"public_key", std::string(64, '0')}}),
                 Reason::VIEWING_KEY);
  for (std::uint32_t serial = 2; serial <= 40; ++serial) accept(world, root("BW"), register_viewing_key("BW", serial));
  const auto record = record_in<v1::ViewingKeyRecord>(world, "BW");
  EXPECT_EQ(record.serial(), 40U);
  ASSERT_EQ(record.earlier_size(), 32);
  EXPECT_EQ(record.earlier(0).serial(), 8U);
}

TEST(ViewingKeys, AParticipantWithoutOneCannotStateAValue) {
  World world = confidential_world([](v1::Genesis& genesis) {
    std::ranges::find(*genesis.mutable_participants(), "ZA", &v1::GenesisParticipant::code)->clear_viewing_key();
  });
  expect_refused(world, office_key("ZA"), production(world, "ZA-0000001", "EC"), Reason::VIEWING_KEY);
  export_for(world, kNumber, "ZA", 500);
  expect_refused(world, office_key("ZA"), confirm_for(kNumber, "ZA", 500), Reason::VIEWING_KEY);
  accept(world, root("ZA"), register_viewing_key("ZA"));
  accept(world, office_key("ZA"), confirm_for(kNumber, "ZA", 500));
  go_to(world, "2007-05-01");
  EXPECT_EQ(publish_totals(world, "ZA", "2007Q1"), "0 500");
}

}  // namespace
}  // namespace kimberlite::ledger
