// Tests the shipped templates and the review of permanent choices through `network gather` and `network check`. It
// starts no node: tests/cluster/few_governments_test runs a network from the template.
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "cli/home/files.h"
#include "cli/network/permanent_choices.h"
#include "cli/run.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/crypto/digest.h"
#include "proto/genesis/genesis.h"
#include "proto/genesis/parameters.h"
#include "proto/messages/schema.h"
#include "tests/unit/cli/test_log.h"

namespace kimberlite::cli {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

class SchemeTemplate : public testing::Test {
 protected:
  static constexpr const char* kMinimal = R"(network_name = "kp.example/2027"
genesis_time = 2027-01-01
log_readers = "members"
chair = {chair = "IN", term = 2027}
)";

  static std::string shipped(const std::string& name) {
    return read_file(KIMBERLITE_SOURCE_DIR "/deploy/package/" + name).value();
  }
  /// Returns the offer that the test has written, or else the stored one.
  std::string offer(const std::string& code) const {
    if (const auto own = folder_.path() / (code + ".offer"); std::filesystem::exists(own)) return own.string();
    return KIMBERLITE_SOURCE_DIR "/tests/data/founding/" + code + ".offer";
  }
  /// Returns scheme.toml with a value typed between the quotes of each placeholder.
  static std::string edited() {
    return absl::StrReplaceAll(shipped("scheme.toml"), {{"name = \"EDIT ME", "name = \"kp.example/2027"},
                                                        {"time = \"EDIT ME", "time = \"2027-01-01"},
                                                        {"chair = \"EDIT ME", "chair = \"IN"},
                                                        {"term = \"EDIT ME", "term = \"2027"}});
  }

  ExitCode command(const std::vector<std::string>& words) {
    out_.str("");
    err_.str("");
    return run(words, out_, err_);
  }

  /// Founds a network of AE, BW, IN and `fourth`. Returns the genesis document, or "" if none was written.
  std::string gather(const std::string& text, const std::string& fourth = "NA") {
    std::filesystem::remove(genesis_);
    std::ofstream(template_) << text;
    command({"--json", "network", "gather", "--template", template_, "--out", genesis_, offer("AE"), offer("BW"),
             offer("IN"), offer(fourth)});
    return read_file(genesis_).value_or("");
  }

  std::vector<std::string> warnings() const {
    return boost::json::value_to<std::vector<std::string>>(boost::json::parse(out_.str()).at("warnings"));
  }

  std::vector<std::string> left_to_default() const {
    std::vector<std::string> fields;
    const auto result = boost::json::parse(out_.str());
    for (const auto& choice : result.at("permanent").as_array())
      if (choice.at("left_to_default").as_bool()) fields.emplace_back(choice.at("field").as_string());
    return fields;
  }

  TemporaryFolder folder_;
  std::string template_ = (folder_.path() / "scheme.toml").string();
  std::string genesis_ = (folder_.path() / "genesis.json").string();
  std::ostringstream out_;
  std::ostringstream err_;
};

// These are the results of `sha256sum` for the files that commit 8635e8ef wrote, which had only the list "2026".
// Founders with different releases must get the same bytes, so never update them.
TEST_F(SchemeTemplate, ReleasedTemplatesGiveTheSameBytes) {
  EXPECT_EQ(sha256(gather(shipped("network.toml"))).hex(),
            "e58991ec2136fd1b8a789e70cb090a962512dd712e4598d898777a2fafaea20d");
  EXPECT_EQ(sha256(gather(shipped("network.toml"), "EC")).hex(),
            "a960a7268aafad27570ec7ffa9bc8ee8f3e915646ab985af7805a8cdd31e9cf8");
  EXPECT_EQ(sha256(gather(kMinimal, "EC")).hex(), "93dae7a04529a666e2ae4f543cc6989691376480f0211063c5eebeef8e46e07f");
}

TEST_F(SchemeTemplate, APlaceholderFoundsNoNetwork) {
  EXPECT_EQ(gather(shipped("scheme.toml")), "");
  EXPECT_THAT(out_.str() + err_.str(), HasSubstr("in chair.chair, chair.term, genesis_time, network_name. Enter"));
  EXPECT_EQ(gather(absl::StrReplaceAll(edited(), {{"kp.example/2027", "EDIT ME"}})), "");
}

TEST_F(SchemeTemplate, WarnsOfAMistypedYearAndOfOmittedMemberStates) {
  gather(absl::StrReplaceAll(edited(), {{"2027-01-01", "2072-01-01"}}), "EC");
  EXPECT_THAT(warnings(), ElementsAre(HasSubstr("until 2072-01-01"), HasSubstr("the list has 27")));
}

TEST_F(SchemeTemplate, GivesNoWarningWhetherOrNotTheEuropeanUnionIsAFounder) {
  ASSERT_EQ(command({"--home", folder_.path().string(), "offer", "EC", "--name", "European Union", "--role", "trader",
                     "--member-states", "27", "--address", "ec.example:7100", "--out",
                     (folder_.path() / "EC.offer").string()}),
            ExitCode::kOk);
  for (const char* fourth : {"NA", "EC"}) {
    const auto document = parse_genesis(gather(edited(), fourth));
    ASSERT_EQ(err_.str(), "");
    std::vector<std::string> of_europe;
    for (const auto& prefix : document.value().genesis->prefixes())
      if (prefix.participant() == "EC") of_europe.push_back(prefix.prefix() + std::to_string(prefix.digits()));
    for (const auto& held : document->genesis->territories())
      if (held.territory() == "GL") of_europe.push_back(held.participant());
    EXPECT_THAT(of_europe, ElementsAre("EU8", "EC"));
    for (const char* founder : {"BW", fourth}) {
      EXPECT_EQ(command({"network", "check", genesis_, "--template", template_, "--offer", offer(founder)}),
                ExitCode::kOk);
      EXPECT_EQ(err_.str(), "");
      EXPECT_THAT(out_.str(), HasSubstr("only a motion can impose or lift an embargo"));
      EXPECT_THAT(out_.str(), HasSubstr("FR GL GR"));
    }
  }
}

TEST_F(SchemeTemplate, TheReviewNamesTheFoundersWithoutAReceiptPolicy) {
  v1::Genesis genesis = *parse_genesis(gather(edited())).value().genesis;
  const auto review = [&] {
    std::ofstream(genesis_) << format_genesis(genesis);
    EXPECT_EQ(command({"network", "check", genesis_}), ExitCode::kOk);
    return out_.str();
  };
  EXPECT_THAT(review(), HasSubstr("have not chosen a receipt policy: AE, BW, IN, NA\n"));
  EXPECT_THAT(out_.str(), HasSubstr("`kimberlite participant receipts`"));

  genesis.mutable_participants(0)->add_receipt_policies()->set_policy(v1::RECEIPT_POLICY_IMPORTER_THEN_AUTHORITY);
  EXPECT_THAT(review(), HasSubstr("have not chosen a receipt policy: BW, IN, NA\n"));

  for (v1::GenesisParticipant& participant : *genesis.mutable_participants())
    if (!participant.unconnected() && participant.receipt_policies().empty())
      participant.add_receipt_policies()->set_policy(v1::RECEIPT_POLICY_AUTHORITY_ONLY);
  EXPECT_THAT(review(), testing::Not(HasSubstr("receipt policy")));
}

TEST_F(SchemeTemplate, TheTemplateDescribesEveryReceiptPolicy) {
  const auto& policies = *v1::ReceiptPolicy_descriptor();
  for (int index = 1; index < policies.value_count(); ++index)  // The first value is "unspecified".
    EXPECT_THAT(shipped("scheme.toml"), HasSubstr(value_name(*policies.value(index))));
}

TEST_F(SchemeTemplate, TheOldTemplateWarnsOfEachTrapAndTheFixesWork) {
  gather(shipped("network.toml"));
  for (const char* trap : {"nobody can impose", "lacks Greenland", "prefix EU and 8 digits", "issued or recorded"})
    EXPECT_THAT(warnings(), testing::Contains(HasSubstr(trap)));
  gather(absl::StrReplaceAll(edited(), {{"rules = 6", "rules = 4"}}));
  EXPECT_THAT(warnings(), ElementsAre(HasSubstr("old rules version 4"), HasSubstr("no sanctions key")));
}

TEST_F(SchemeTemplate, EachDefaultGetsAWarningWithALineThatKeepsTheDocumentValid) {
  const std::string text = std::string(kMinimal) + "rules = 5\n";
  const GenesisDocument document = parse_genesis(gather(text)).value();
  EXPECT_THAT(left_to_default(), ElementsAre("parameters.confidential_values", "sanctions_key", "clock", "development",
                                             "heartbeat_ms", "view_timeout_ms"));
  std::string fixed = text;
  for (const PermanentChoice& choice : permanent_choices(*document.genesis)) {
    if (choice.line.empty() || choice.field == "rules") continue;
    EXPECT_THAT(err_.str(), HasSubstr("put `" + choice.line + "`"));
    fixed += (choice.field.contains('.') ? "parameters." : "") + choice.line + "\n";
  }
  std::ofstream(template_) << fixed;
  EXPECT_EQ(command({"--json", "network", "check", genesis_, "--template", template_}), ExitCode::kOk);
  EXPECT_THAT(left_to_default(), ElementsAre());
}

/// Adds the path of each field that is not itself a message.
void collect_genesis_paths(const google::protobuf::Descriptor& type, const std::string& parent,
                           std::set<std::string>& paths) {
  for (int index = 0; index < type.field_count(); ++index) {
    const auto& field = *type.field(index);
    if (field.message_type() == nullptr)
      paths.insert(parent + field.name());
    else
      collect_genesis_paths(*field.message_type(), parent + field.name() + ".", paths);
  }
}

TEST(PermanentChoices, EveryGenesisFieldIsPermanentOrHasAnEventThatChangesIt) {
  struct Fields {
    std::string by;  ///< an event, or the permanent choice whose statement covers the fields
    std::string parent;
    std::string names;
  };
  const std::string key = "holder public_key exporting importing from_ms to_ms private_digest";
  const std::vector<Fields> classified{
      {"genesis_time", "", "genesis_time_ms"},
      {"participants", "participants.", "code name role admitted_ms"},
      {"territories", "participants.", "member_states"},
      {"territories", "territories.", "territory participant from_ms to_ms"},
      {"lots", "lots.", "lot holder origin weight_centicarats origins unknown_origin"},
      {"key.replace", "", "clock_key participants.root_key"},
      {"key.seal", "participants.", "next_root_digest"},
      {"key.viewing", "participants.", "viewing_key"},
      {"key.register", "participants.bodies.", key},
      {"key.register", "participants.traders.", key},
      {"node.register", "participants.", "node_key node_address"},
      {"participant.admit", "participants.", "unconnected"},
      {"participant.receipts", "participants.receipt_policies.", "policy from_ms"},
      {"observer.admit", "observers.", "code name kind public_key"},
      {"prefix.register", "prefixes.", "prefix participant from_ms to_ms digits"},
      {"measure.lift", "measures.", "id target kind imposed_by approvers from_ms"},
      {"chair.handover", "chair.", "chair vice_chair term"},
  };
  std::set<std::string> open;
  collect_genesis_paths(*v1::Genesis::descriptor(), "", open);
  open.erase("format");  // It has only one valid value.
  std::set<std::string> permanent;
  for (const PermanentChoice& choice : permanent_choices(v1::Genesis())) permanent.insert(choice.field);
  for (const std::string& field : permanent) open.erase(field);
  for (const ParameterRange& range : parameter_ranges())
    EXPECT_EQ(open.erase("parameters." + std::string(range.name)), 1U) << "a motion can change " << range.name;
  for (const Fields& fields : classified) {
    EXPECT_TRUE(permanent.contains(fields.by) || event_kind_named(fields.by) != nullptr) << fields.by;
    for (const auto name : absl::StrSplit(fields.names, ' '))
      EXPECT_EQ(open.erase(fields.parent + std::string(name)), 1U) << name;
  }
  EXPECT_THAT(open, ElementsAre()) << "Add each to permanent_choices() and scheme.toml, or name its event above.";
}

}  // namespace
}  // namespace kimberlite::cli
