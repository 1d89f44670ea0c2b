#include "node/prepare/warnings/territory_warnings.h"

#include <google/protobuf/message.h>

#include <algorithm>
#include <array>
#include <functional>
#include <set>
#include <string_view>

#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/measures.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "node/facts/source_origins.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/prepare/warnings/amendment_draft.h"
#include "node/prepare/warnings/event_check.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/text/countries.h"

namespace kimberlite::prepare {
namespace {

using google::protobuf::FieldDescriptor;

/// The fields, apart from origins, that may name a territory which is not a participant.
constexpr std::array<std::string_view, 6> kTerritoryFields{"territory", "territories",      "target",
                                                           "partner",   "claimed_exporter", "code"};

struct Territories {
  std::set<std::string> all;
  std::set<std::string> origins;  ///< of goods, or in a ban
  std::set<std::string> mined;    ///< the origins of goods
};

void collect_territories(const google::protobuf::Message& message, Territories& found) {
  const auto& reflection = *message.GetReflection();
  const auto* type = message.GetDescriptor();
  const bool is_ban =
      type == v1::BanImpose::descriptor() || type == v1::BanAmend::descriptor() || type == v1::BanLift::descriptor();
  std::vector<const FieldDescriptor*> fields;
  reflection.ListFields(message, &fields);
  for (const FieldDescriptor* field : fields) {
    const bool is_list = field->is_repeated();
    const int count = is_list ? reflection.FieldSize(message, field) : 1;
    if (field->type() == FieldDescriptor::TYPE_MESSAGE)
      for (int at = 0; at < count; ++at)
        collect_territories(
            is_list ? reflection.GetRepeatedMessage(message, field, at) : reflection.GetMessage(message, field), found);
    if (field->type() != FieldDescriptor::TYPE_STRING) continue;
    const bool is_origin = field->name() == "origin" || field->name() == "origins";
    if (!is_origin && std::ranges::count(kTerritoryFields, field->name()) == 0) continue;
    // Observers and goods also have a field `code`.
    if (field->name() == "code" && field_option(*field).form() != v1::FieldOption::CODE) continue;
    for (int at = 0; at < count; ++at) {
      const std::string code =
          is_list ? reflection.GetRepeatedString(message, field, at) : reflection.GetString(message, field);
      if (!is_participant_code(code)) continue;
      found.all.insert(code);
      if (is_origin) found.origins.insert(code);
      if (is_origin && !is_ban) found.mined.insert(code);
    }
  }
}

/// `is_listed` returns true for a participant, and for a territory that one holds.
void warn_of_territories(const Territories& found, const std::function<bool(const std::string&)>& is_listed,
                         std::vector<EventWarning>& warnings) {
  for (const std::string& code : found.all) {
    const bool is_country = is_known_country(code);
    if ((is_country && !found.mined.contains(code)) || is_listed(code)) continue;
    if (!is_country)
      warnings.push_back(make_warning("unknown_country",
                                      "{code} is not the code of any country. Check it, because bans, embargoes and "
                                      "statistics depend on the exact code.",
                                      {{"code", code}}));
    else if (!is_member_state(code) || !(is_listed("EC") || is_listed("EU")))
      warnings.push_back(make_warning("origin_not_participant",
                                      "The origin {code} is {country}, which the ledger does not list as a "
                                      "participant. Check that the diamonds were mined there.",
                                      {{"code", code}, {"country", country_name(code)}}));
  }
}

}  // namespace

void add_territory_warnings(const EventCheck& check) {
  v1::MotionOpen motion;
  v1::Event proposed;
  const bool is_motion = check.unpack(motion) && proposed.ParseFromString(motion.event());
  const v1::Event& stated = is_motion ? proposed : check.event;
  const auto content = open_event(stated);
  if (!content) return;
  Territories found;
  collect_territories(*content->message, found);

  // These origins need no second look: the exporter's own, a new participant's, those that the sources impose, and
  // those that an amendment keeps.
  const v1::ParticipantAdmit& admission = stated.participant_admit();
  std::set<std::string> expected{check.party, admission.code()};
  expected.insert(admission.territories().begin(), admission.territories().end());
  if (v1::CertificateRecordPrinted record; stated.other().UnpackTo(&record)) expected.insert(record.exporter());
  if (auto inherited = facts::origins_of_sources(check.state, stated.certificate_issue().sources()))
    expected.merge(inherited->known);
  if (const auto draft = amendment_draft(check.state, stated)) expected.merge(ledger::origins_of(draft->before).known);
  for (const std::string& code : expected) found.mined.erase(code);
  if (found.origins.contains("EC") && !expected.contains("EC")) {
    found.mined.erase("EC");
    check.warn("origin_community", "On this ledger, the origin EC is the European Community, not Ecuador.");
  }
  const auto is_listed = [&](const std::string& code) {
    return check.state.get("participant/" + code) || check.state.get("territory/" + code);
  };
  warn_of_territories(found, is_listed, check.warnings);
}

std::vector<EventWarning> territory_warnings(const GenesisDocument& document) {
  const v1::Genesis& genesis = *document.genesis;
  Territories found;
  collect_territories(genesis, found);
  for (const v1::GenesisTerritory& held : genesis.territories()) found.mined.erase(held.territory());
  const auto is_participant = [&](const std::string& code) {
    return std::ranges::any_of(genesis.participants(), [&](const auto& one) { return one.code() == code; });
  };
  std::vector<EventWarning> warnings;
  warn_of_territories(found, is_participant, warnings);
  return warnings;
}

}  // namespace kimberlite::prepare
