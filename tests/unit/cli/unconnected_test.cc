// Tests how the client lists participants that are not connected: the shipped list, templates, the founding review and
// the motion that lists them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>

#include "cli/event/admission_offer.h"
#include "cli/event/membership_fields.h"
#include "cli/home/files.h"
#include "cli/network/genesis_review.h"
#include "cli/network/participant_list.h"
#include "cli/run.h"
#include "proto/base/civil_time.h"
#include "proto/text/countries.h"
#include "proto/text/event_json.h"
#include "tests/unit/cli/test_log.h"
#include "tests/world/ports.h"

namespace kimberlite::cli {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

constexpr const char* kFoundingLines = R"(network_name = "kp.example/test"
genesis_time = 2027-01-01
log_readers = "public"
development = true
chair = {chair = "BW", term = 2027}
)";
constexpr const char* kWithList = "rules = 4\nunconnected_participants = \"2026\"\n";
constexpr const char* kUnconnectedAngola = "[[participants]]\ncode = \"AO\"\nname = \"Angola\"\nconnected = false\n";

TimeMs start_of_2027() {
  return parse_time("2027-01-01T00:00:00Z").value();
}

/// Returns an offer with placeholder keys and a node.
OfferFile placeholder_offer(const std::string& code) {
  OfferFile offer{.file = code + ".offer", .part = {}};
  v1::GenesisParticipant& participant = *offer.part.add_participants();
  participant.set_code(code);
  participant.set_name(code);
  participant.set_root_key(std::string(sha256(code).view()));
  participant.set_node_key(std::string(sha256(code + " node").view()));
  return offer;
}

/// Founds a network of BW and EC, with `lines` appended to a minimal template.
Result<GenesisDocument> found_with(const std::string& lines) {
  TRY_ASSIGN(const auto wanted, parse_founding_template(kFoundingLines + lines, "t.toml"));
  return genesis_from_offers(wanted, {placeholder_offer("BW"), placeholder_offer("EC")});
}

std::string founding_error(const std::string& lines) {
  const auto document = found_with(lines);
  return document ? "accepted" : document.error().field + ": " + document.error().message.text();
}

std::set<std::string> unconnected_codes(const GenesisDocument& document) {
  std::set<std::string> codes;
  for (const auto& participant : document.genesis->participants())
    if (participant.unconnected()) codes.insert(participant.code());
  return codes;
}

TEST(ParticipantList, HasSixtyParticipantsThatRepresent86States) {
  const ParticipantList& list = *find_participant_list("2026");
  std::uint32_t states = 0;
  for (const ShippedParticipant& one : list.participants) {
    states += one.member_states;
    EXPECT_TRUE(is_known_country(one.code)) << one.code;
    EXPECT_THAT(one.role, testing::AnyOf("producer", "trader", "both")) << one.code;
  }
  EXPECT_EQ(list.participants.size(), 60U);
  EXPECT_EQ(states, 86U);
  EXPECT_EQ(format_date(list.find("UZ")->admitted_day), "2024-11-15");
  const ShippedParticipant& europe = *list.find("EU");
  EXPECT_EQ(europe.code, "EC");
  EXPECT_EQ(europe.territories.size(), 27U);
  for (const std::string& code : europe.territories) EXPECT_EQ(country_of(code, {{"EU", "Europe"}})->code, "EU");
}

TEST(ParticipantList, OmitsTakenCodesAndLaterAdmissions) {
  std::map<std::string, std::size_t> territories;
  for (const auto& one :
       find_participant_list("2026")->except({"AO", "HR"}, parse_time("2021-01-01T00:00:00Z").value()))
    territories.emplace(one.code, one.territories.size());
  EXPECT_EQ(territories.size(), 55U);  // KG, MZ, QA and UZ joined later.
  EXPECT_TRUE(territories.contains("GB"));
  EXPECT_EQ(territories.at("EC"), 26U);
}

TEST(UnconnectedFounding, TheListAddsEveryParticipantThatIsNotNamed) {
  const auto codes = unconnected_codes(found_with(kWithList).value());
  EXPECT_EQ(codes.size(), 58U);
  EXPECT_FALSE(codes.contains("BW") || codes.contains("EC") || codes.contains("EU"));

  const std::string removal = "[[measures]]\nid = \"M\"\ntarget = \"TG\"\nkind = \"removal\"\nimposed_by = \"CHAIR\"\n";
  const GenesisDocument document = found_with(kWithList + removal + kUnconnectedAngola + "prefix = \"AN\"").value();
  EXPECT_EQ(unconnected_codes(document).size(), 57U);
  EXPECT_FALSE(unconnected_codes(document).contains("TG"));
  std::vector<std::string> prefixes;
  for (const auto& prefix : document.genesis->prefixes())
    if (prefix.participant() == "AO") prefixes.push_back(prefix.prefix());
  EXPECT_THAT(prefixes, ElementsAre("AN"));
}

TEST(UnconnectedFounding, ErrorsNameTheFieldAndTheFix) {
  const std::string angola = std::string("rules = 4\n") + kUnconnectedAngola;
  EXPECT_THAT(founding_error(kUnconnectedAngola), HasSubstr("rules: participants that are not connected need rules"));
  EXPECT_THAT(founding_error("rules = 3\nunconnected_participants = 2026"), HasSubstr("Put `rules = 4`"));
  EXPECT_THAT(founding_error("unconnected_participants = true"), HasSubstr("unconnected_participants = \"2026b\""));
  EXPECT_THAT(founding_error(angola + "traders = 2"), HasSubstr("participants[0].traders: AO is not connected"));
  EXPECT_THAT(founding_error(angola + "validator = true"), HasSubstr("Remove `validator`"));
  EXPECT_EQ(founding_error(angola + "validator = false"), "accepted");
  EXPECT_THAT(founding_error("[[participants]]\nconnected = \"no\""), HasSubstr("connected: must be true or false"));
  EXPECT_THAT(founding_error("[[participants]]\ncode = \"AO\""), HasSubstr("give the others `connected = false`"));
  EXPECT_THAT(founding_error("rules = 4\n[[participants]]\ncode = \"EC\"\nconnected = false"),
              HasSubstr("EC.offer: EC has made this offer, but the template lists it as not connected"));
  const auto wanted = parse_founding_template(kFoundingLines + std::string(kWithList), "t.toml").value();
  EXPECT_THAT(genesis_from_offers(wanted, {placeholder_offer("IN")}).error().message.text(),
              HasSubstr("chair.chair: 'BW' must be a connected participant"));
}

TEST(UnconnectedFounding, TheReviewHasOneRowForEachAndHidesNoField) {
  const GenesisDocument document = found_with(std::string(kWithList) + R"(
prefixes = [{prefix = "ZA", participant = "ZA", digits = 8}]
measures = [{id = "M-1", target = "VE", kind = "suspension", imposed_by = "PLENARY"}])")
                                       .value();
  std::ostringstream review;
  print_genesis(document, review);
  EXPECT_THAT(review.str(), HasSubstr("58 participants are not connected"));
  EXPECT_THAT(review.str(), testing::ContainsRegex("\nVE +Venezuela +producer +1 +2003-08-31 +VE +suspension\n"));
  EXPECT_THAT(review.str(), testing::Not(HasSubstr("participants[2]")));
  std::vector<std::string> paths;
  for (const FieldDifference& one : differences_from_defaults(*document.genesis)) paths.push_back(one.path);
  EXPECT_THAT(paths, testing::UnorderedElementsAre("development", "parameters.daily_kilobytes", "prefixes[0]",
                                                   "measures[0]", "rules"));
  EXPECT_THAT(unconnected_warnings(*document.genesis), ElementsAre(HasSubstr("listing RU does not restrict")));
  EXPECT_THAT(unconnected_warnings(*found_with(kWithList)->genesis),
              testing::Contains(HasSubstr("Venezuela suspended its own trade")));
  v1::Genesis replay = *document.genesis;
  replay.set_clock(v1::CLOCK_REPLAY);
  EXPECT_TRUE(unconnected_warnings(replay).empty());
}

TEST(UnconnectedFounding, AFoundersListedPrefixIsADefault) {
  v1::Genesis genesis = *found_with("rules = 5\nunconnected_participants = \"2026b\"\n").value().genesis;
  const auto has_prefix = testing::Contains(testing::Field(&FieldDifference::path, HasSubstr("prefixes")));
  EXPECT_THAT(differences_from_defaults(genesis), testing::Not(has_prefix));
  for (v1::GenesisPrefix& prefix : *genesis.mutable_prefixes()) prefix.clear_digits();
  EXPECT_THAT(differences_from_defaults(genesis), has_prefix);
}

TEST(UnconnectedFounding, TheCheckFindsAChangeToTheList) {
  const auto wanted = parse_founding_template(kFoundingLines + std::string(kWithList), "t.toml").value();
  v1::Genesis document = *found_with(kWithList)->genesis;
  EXPECT_TRUE(differences_from_template(document, wanted, {}).value().empty());
  document.mutable_participants(2)->set_admitted_ms(1);
  EXPECT_EQ(differences_from_template(document, wanted, {}).value().front().path, "participants[2]");
  EXPECT_THAT(differences_from_offer(document, placeholder_offer("AO").part, {}),
              ElementsAre("participants: AO is missing"));
}

TEST(UnconnectedFounding, ALocalNetworkHasNoKeysForThem) {
  const TemporaryFolder folder;
  const test::PortRange ports;
  const std::string out = (folder.path() / "net").string();
  std::vector<std::string> words{
      "network", "create", "--unconnected", "--out", out, "--base-port", std::to_string(ports.first())};
  std::ostringstream printed;
  ASSERT_EQ(run(words, printed, printed), ExitCode::kOk) << printed.str();
  EXPECT_THAT(printed.str(), HasSubstr("61 participants (57 not connected)"));
  EXPECT_FALSE(std::filesystem::exists(out + "/keys/AO"));
  std::filesystem::remove_all(out);
  words.insert(words.end(), {"--rules", "3"});
  EXPECT_EQ(run(words, printed, printed), ExitCode::kUsage);
  EXPECT_THAT(printed.str(), HasSubstr("need rules version 4 or later"));
}

TEST(Connecting, AnOfferCarriesTheOriginsOfMixedLots) {
  const TemporaryFolder folder;
  const std::string file = (folder.path() / "AO.offer").string();
  std::ostringstream printed;
  ASSERT_EQ(run({"--home", folder.path().string(), "offer", "AO", "--name", "Angola", "--role", "both", "--out", file,
                 "--lot", "A:NA,BW,unknown:1.00", "--lot", "B:AO:2.00", "--lot", "C:unknown:3.00"},
                printed, printed),
            ExitCode::kOk)
      << printed.str();
  EventArguments arguments;
  arguments.first = "AO";
  ASSERT_TRUE(fill_from_offer(file, arguments));
  EXPECT_THAT(arguments.lists.at("--stock"), ElementsAre("A::1.00", "B:AO:2.00", "C::3.00"));
  EXPECT_THAT(arguments.lists.at("--stock-origin"), ElementsAre("A:BW", "A:NA", "A:"));
}

/// Returns the lines that a signer sees for the listing, or the error's message.
std::vector<std::string> listing_lines(std::vector<std::string> entries, bool all, std::set<std::string> taken) {
  boost::json::object fields{{"action", "participant.add_unconnected"}};
  if (const auto filled = fill_listing({std::move(entries), all, std::move(taken), start_of_2027()}, fields); !filled)
    return {filled.error().message.text()};
  std::vector<std::string> lines;
  for (const FlatField& field : flatten_fields(all_fields(event_from_json(fields).value())))
    if (field.label.contains(':')) lines.push_back(field.label + " " + field.value);
  return lines;
}

TEST(ListingMotion, TrailingPartsOfAnEntryAreOptional) {
  EXPECT_THAT(
      listing_lines({"ao", "XK:Kosovo", "ZA:::::SA:8", "XY:Two:2:trader:2020-02-03"}, false, {}),
      ElementsAre("participants 1: AO Angola; producer; 1 state; admitted 2003-08-31; prefix AO with 7 digits",
                  "participants 2: XK Kosovo; both; 1 state; admitted when listed; prefix XK with 7 digits",
                  "participants 3: ZA South Africa; both; 1 state; admitted 2003-08-31; prefix SA with 8 digits",
                  "participants 4: XY Two; trader; 2 states; admitted 2020-02-03; prefix XY with 7 digits"));
}

TEST(ListingMotion, AllAddsThoseThatTheLedgerLacks) {
  const auto lines = listing_lines({"AO:Republic of Angola"}, true, {"BW", "IN", "AT"});
  EXPECT_EQ(lines.size(), 59U + 1);
  EXPECT_THAT(lines.front(), HasSubstr("Republic of Angola"));
  EXPECT_THAT(lines, testing::Contains(HasSubstr(
                         "EC European Union; trader; 27 states; admitted 2003-08-31; prefix EU with 8 digits")));
  EXPECT_THAT(lines.back(), testing::StartsWith("territories: EC BE BG CY"));
}

TEST(ListingMotion, RefusesBadEntries) {
  EXPECT_THAT(listing_lines({}, false, {}), ElementsAre(HasSubstr("or add --all")));
  EXPECT_THAT(listing_lines({"XK"}, false, {}), ElementsAre(HasSubstr("add a name")));
  EXPECT_THAT(listing_lines({"AO:::::::"}, false, {}), ElementsAre(HasSubstr("does not have the form CODE:NAME")));
  EXPECT_THAT(listing_lines({"AO", "ao"}, false, {}), ElementsAre(HasSubstr("AO appears twice")));
  EXPECT_THAT(listing_lines({"EC"}, false, {"EU"}), ElementsAre(HasSubstr("already on the ledger as EU")));
}

}  // namespace
}  // namespace kimberlite::cli
