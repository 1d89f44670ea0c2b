#include "cli/event/membership_fields.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "cli/network/participant_list.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/record_pages.h"
#include "kimberlite/v1/roll.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/lookups/leavers.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/base/printable.h"
#include "proto/text/message_json.h"
#include "proto/text/typed_value.h"

namespace kimberlite::cli {
namespace {

namespace json = boost::json;

constexpr const char* kListingArgument = "PARTICIPANTS";
constexpr const char* kListAllFlag = "--all";
constexpr const char* kListingEntryForm = "CODE:NAME:STATES:ROLE:ADMITTED:PREFIX:DIGITS";
constexpr std::array<std::string_view, 7> kListingEntryKeys{"code",          "name",   "member_states", "role",
                                                            "admitted_date", "prefix", "digits"};

json::object shipped_entry(const ShippedParticipant& shipped) {
  json::object entry{{"code", shipped.code},
                     {"name", shipped.name},
                     {"member_states", std::max(shipped.member_states, 1U)},  // The event does not accept 0.
                     {"role", shipped.role},
                     {"admitted_date", format_date(shipped.admitted_day)},
                     {"prefix", shipped.prefix}};
  if (shipped.digits != 0) entry["digits"] = shipped.digits;
  return entry;
}

/// Parses one typed entry, and fills its omitted parts from the shipped list.
Result<json::object> typed_listing_entry(const std::string& typed, TimeMs ledger_time) {
  std::vector<std::string> parts = absl::StrSplit(typed, ':');
  for (std::string& part : parts) absl::StripAsciiWhitespace(&part);
  if (parts.size() > kListingEntryKeys.size() || parts.front().empty())
    return fail(Reason::BAD_REQUEST, kListingArgument,
                absl::StrCat(quoted_excerpt(typed), " does not have the form ", kListingEntryForm),
                "Begin with the code, and omit the parts that you do not need.");
  parts.front() = normalize_code(field_option(*v1::UnconnectedParticipant::descriptor()->field(0)), parts.front());
  json::object entry{{"member_states", 1}, {"role", "both"}};
  if (const ShippedParticipant* shipped = newest_participant_list().find(parts.front())) {
    entry = shipped_entry(*shipped);
    if (shipped->admitted_day > day_of(ledger_time)) entry.erase("admitted_date");
  }
  for (std::size_t index = 0; index < parts.size(); ++index)
    if (!parts[index].empty()) entry[kListingEntryKeys.at(index)] = parts[index];
  if (!entry.contains("name"))
    return fail(Reason::BAD_REQUEST, kListingArgument,
                absl::StrCat(quoted_excerpt(parts.front()), " is not the code of a participant of ",
                             std::string(kParticipantListYear)),
                "Check the code, or add a name, as in CODE:NAME.");
  return entry;
}

/// Fails if the ledger knows the participant under its other code, as it may know the European Union as EU.
Result<void> check_no_other_code(const std::string& code, const std::set<std::string>& taken) {
  const ShippedParticipant* shipped = newest_participant_list().find(code);
  if (shipped == nullptr || shipped->other_code.empty() || !taken.contains(shipped->other_code)) return {};
  return fail(Reason::BAD_REQUEST, kListingArgument,
              absl::StrCat(shipped->name, " is already on the ledger as ", shipped->other_code),
              "Remove it from the list.");
}

/// Calls `visit` with the id and the parsed value of each record under `prefix`.
template <typename Record, typename Visit>
Result<void> visit_ledger_records(const EventSession& session, const std::string& prefix, const Visit& visit) {
  return for_each_record(session.config, session.context.timeout_ms(), prefix,
                         [&](const std::string& key, const std::string& value) {
                           if (Record record; record.ParseFromString(value)) visit(key.substr(prefix.size()), record);
                           return true;
                         });
}

/// Returns the participant that holds a prefix or territory at `time`, or "".
std::string holder_at_time(const v1::DatedRegister& dated, TimeMs time) {
  for (const v1::DatedHolder& holder : dated.holders())
    if (holder.from_ms() <= time.value && (holder.to_ms() == 0 || holder.to_ms() > time.value))
      return holder.participant();
  return "";
}

/// Returns the codes that --all must not list. They include former participants and the targets of removals, because
/// listing one would make it a member again.
Result<std::set<std::string>> codes_on_ledger(const EventSession& session) {
  std::set<std::string> taken;
  const auto take = [&](const std::string& code, const auto&) { taken.insert(code); };
  TRY(visit_ledger_records<v1::ParticipantRecord>(session, "participant/", take));
  TRY(visit_ledger_records<v1::ObserverRecord>(session, "observer/", take));
  const auto take_if_held = [&](const std::string& code, const v1::DatedRegister& dated) {
    if (!holder_at_time(dated, session.ledger_time).empty()) taken.insert(code);
  };
  TRY(visit_ledger_records<v1::DatedRegister>(session, "territory/", take_if_held));
  const auto take_if_removed = [&](const std::string&, const v1::MeasureRecord& measure) {
    if (measure.kind() == v1::MEASURE_KIND_REMOVAL && measure.to_ms() == 0) taken.insert(measure.target());
  };
  TRY(visit_ledger_records<v1::MeasureRecord>(session, "measure/", take_if_removed));
  return taken;
}

/// Returns an empty record if the ledger has none under `key`.
template <typename Record>
Result<Record> ledger_record(const EventSession& session, const std::string& key) {
  TRY_ASSIGN(const auto value, call_any_node(session.config, session.context.timeout_ms(),
                                             [&](NodeClient& node) { return node.value(key); }));
  Record record;
  return value && record.ParseFromString(*value) ? record : Record();
}

/// A participant that returns to paper keeps its details, so they replace those of the shipped list.
Result<void> restate_leaver(const EventSession& session, const ListingRequest& request, json::object& fields) {
  if (request.all || request.entries.size() != 1 || request.entries.front().contains(':')) return {};
  json::value& entry = fields.at("participants").at(0);
  const std::string code = text_at(entry.get_object(), "code");
  TRY_ASSIGN(const auto record, ledger_record<v1::ParticipantRecord>(session, "participant/" + code));
  if (record.code().empty() || record.unconnected()) return {};
  entry = {{"code", code},
           {"name", record.name()},
           {"member_states", std::max(record.member_states(), 1U)},
           {"role", record.role()}};
  if (record.withdrawn_ms() == 0)
    entry.get_object()["admitted_date"] = format_date(day_of(TimeMs{record.admitted_ms()}));
  TRY(visit_ledger_records<v1::DatedRegister>(session, "prefix/",
                                              [&](const std::string& prefix, const v1::DatedRegister& dated) {
                                                if (holder_at_time(dated, session.ledger_time) != code) return;
                                                entry.get_object()["prefix"] = prefix;
                                                entry.get_object()["digits"] = dated.holders().rbegin()->digits();
                                              }));
  fields.erase("territories");
  return {};
}

/// A leaver's offer repeats the keys in its home folder. Those that the ledger has need no second registration.
Result<void> omit_registered_keys(const EventSession& session, json::object& fields) {
  const std::string code = text_at(fields, "code");
  const auto is_registered = [&](const std::string& public_key) -> Result<bool> {
    TRY_ASSIGN(const auto key, ledger_record<v1::KeyRecord>(session, "key/" + public_key));
    if (key.party() == code && key.revoked_ms() != 0)
      session.context.err << "warning: The "
                          << (key.holder().empty() ? "node key" : "key of " + printable(key.holder()))
                          << " was revoked, so the admission leaves it out. " << code
                          << " can register a new one once it is connected.\n";
    return key.party() == code;
  };
  for (const char* list : {"bodies", "traders"}) {
    if (!fields.contains(list)) continue;
    json::array unregistered;
    for (const json::value& entry : fields.at(list).get_array()) {
      TRY_ASSIGN(const bool is_known, is_registered(text_at(entry.get_object(), "public_key")));
      if (!is_known) unregistered.push_back(entry);
    }
    fields[list] = std::move(unregistered);
  }
  if (text_at(fields, "node_key").empty()) return {};
  TRY_ASSIGN(const bool has_node, is_registered(text_at(fields, "node_key")));
  for (const char* name : {"node_key", "node_address"})
    if (has_node) fields.erase(name);
  return {};
}

Result<void> complete_listing(const EventSession& session, const EventArguments& arguments, json::object& fields) {
  ListingRequest request{.entries = arguments.lists.at(kListingArgument),
                         .all = arguments.switches.at(kListAllFlag),
                         .taken = {},
                         .ledger_time = session.ledger_time};
  if (session.status) {
    TRY_ASSIGN(request.taken, codes_on_ledger(session));
  } else if (request.all) {
    return fail(Reason::UNAVAILABLE, kListAllFlag,
                "no node responded, so the participants that the ledger lacks are unknown",
                "Try again, or name each participant.");
  }
  TRY(fill_listing(request, fields));
  if (session.status) TRY(restate_leaver(session, request, fields));
  for (const json::value& entry : fields.at("participants").get_array())
    if (const std::string caution = listing_caution(text_at(entry.get_object(), "code")); !caution.empty())
      session.context.err << "warning: " << caution << '\n';
  return {};
}

/// If the admission connects a listed participant, keeps its prefix and tells the signer.
Result<void> complete_connection(const EventSession& session, json::object& fields) {
  const std::string code = text_at(fields, "code");
  TRY_ASSIGN(const auto listed, ledger_record<v1::ParticipantRecord>(session, "participant/" + code));
  if (ledger::is_leaver(listed)) TRY(omit_registered_keys(session, fields));
  if (!listed.unconnected() || listed.withdrawn_ms() != 0) return {};
  std::set<std::string> prefixes;
  const auto note_own = [&](const std::string& prefix, const v1::DatedRegister& dated) {
    if (holder_at_time(dated, session.ledger_time) == code) prefixes.insert(prefix);
  };
  TRY(visit_ledger_records<v1::DatedRegister>(session, "prefix/", note_own));
  if (!fields.contains("prefix") && !prefixes.empty() && !prefixes.contains(code)) fields["prefix"] = *prefixes.begin();
  session.context.err << code
                      << " is listed as not connected, so this admission connects it. It keeps its admission date, its "
                      << "territories and its prefix " << absl::StrJoin(prefixes, ", ") << ".\n";
  if (ledger::is_leaver(listed))
    session.context.err << "Its keys resume, and only its own root key can carry the motion out.\n";
  return {};
}

}  // namespace

void add_listing_arguments(CLI::App& command, EventArguments& arguments) {
  command.remove_option(command.get_option(kListingArgument));
  command.add_option(kListingArgument, arguments.lists[kListingArgument],
                     absl::StrCat("Participants to list, each as ", kListingEntryForm, ". For a participant of ",
                                  std::string(kParticipantListYear),
                                  ", the code is enough. Any other also needs a name, and by default is one state with "
                                  "the role both, admitted today, whose numbers have its code and 7 digits"));
  command.add_flag(kListAllFlag, arguments.switches[kListAllFlag],
                   absl::StrCat("Also list every participant of ", std::string(kParticipantListYear),
                                " that the ledger has never had"));
}

Result<void> fill_listing(const ListingRequest& request, json::object& fields) {
  json::array participants;
  json::array territories = fields.contains("territories") ? fields.at("territories").get_array() : json::array();
  std::set<std::string> taken = request.taken;
  for (const json::value& held : territories) taken.insert(text_at(held.get_object(), "territory"));
  std::set<std::string> typed_codes;
  for (const std::string& typed : request.entries) {
    TRY_ASSIGN(auto entry, typed_listing_entry(typed, request.ledger_time));
    if (const auto [code, is_new] = typed_codes.insert(text_at(entry, "code")); !is_new)
      return fail(Reason::BAD_REQUEST, kListingArgument, *code + " appears twice", "Remove one of its entries.");
    TRY(check_no_other_code(text_at(entry, "code"), request.taken));
    participants.push_back(std::move(entry));
  }
  taken.insert(typed_codes.begin(), typed_codes.end());
  if (request.all)
    for (const ShippedParticipant& shipped : newest_participant_list().except(taken, request.ledger_time))
      participants.push_back(shipped_entry(shipped));
  if (participants.empty() && request.all)
    return fail(Reason::BAD_REQUEST, kListingArgument, "the ledger already has every participant that --all would list",
                "To add another or to correct one, name it.");
  if (participants.empty())
    return fail(Reason::BAD_REQUEST, kListingArgument, "no participant was given",
                "Name each one, such as AO, or add --all.");
  for (const json::value& entry : participants) {
    const std::string code = text_at(entry.get_object(), "code");
    const ShippedParticipant* shipped = newest_participant_list().find(code);
    if (shipped == nullptr) continue;
    for (const std::string& territory : shipped->territories)
      if (!taken.contains(territory))
        territories.push_back(json::object{{"territory", territory}, {"participant", code}});
  }
  fields["participants"] = std::move(participants);
  fields["territories"] = std::move(territories);
  return {};
}

Result<void> complete_membership_fields(const EventSession& session, const EventVerb& verb, json::object& fields) {
  if (verb.event->name == "participant.add_unconnected") return complete_listing(session, session.arguments, fields);
  if (verb.event->name == "participant.admit" && session.status) return complete_connection(session, fields);
  return {};
}

}  // namespace kimberlite::cli
