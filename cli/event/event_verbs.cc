#include "cli/event/event_verbs.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <array>
#include <utility>

#include "kimberlite/v1/options.pb.h"
#include "proto/base/assert.h"
#include "proto/rules_features.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {

namespace {

struct ShortVerb {
  std::string_view event;
  std::string_view name;
  bool about_no_certificate = false;
};

constexpr std::array kShortVerbs{
    ShortVerb{"cert.issue", "issue"},        ShortVerb{"cert.coapprove", "coapprove"},
    ShortVerb{"cert.void", "void"},          ShortVerb{"cert.expire", "expire"},
    ShortVerb{"cert.ship", "ship"},          ShortVerb{"cert.lost", "lost"},
    ShortVerb{"cert.replace", "replace"},    ShortVerb{"cert.correct", "correct"},
    ShortVerb{"cert.arrive", "arrive"},      ShortVerb{"receipt.acknowledge", "acknowledge"},
    ShortVerb{"receipt.confirm", "confirm"}, ShortVerb{"receipt.supplement", "supplement"},
    ShortVerb{"receipt.hold", "hold"},       ShortVerb{"receipt.refuse", "refuse"},
    ShortVerb{"tech.issue", "return"},       ShortVerb{"tech.close", "close-return"},
    ShortVerb{"cert.seize", "seize"},        ShortVerb{"seizure.release", "release"},
    ShortVerb{"seizure.forfeit", "forfeit"}, ShortVerb{"incident.report", "incident", true},
    ShortVerb{"cert.record", "record"},
};

/// A standard name for a command or option whose name in the schema is not a standard term. The name from the schema
/// remains as an alias.
struct StandardName {
  std::string_view in_schema;
  std::string_view name;
};

constexpr std::array kStandardNames{
    StandardName{"roll", "membership"},
    StandardName{"key.seal", "set-recovery"},
    StandardName{"cert.second_paper", "report-duplicate"},
    StandardName{"indication.weigh", "assess"},
    StandardName{"--first-body", "--first-office"},
};

/// If `in_schema` has a standard name, replaces `name` with it and returns the previous name. Otherwise returns "".
std::string use_standard_name(std::string_view in_schema, std::string& name) {
  const auto found = std::ranges::find(kStandardNames, in_schema, &StandardName::in_schema);
  return found == kStandardNames.end() ? "" : std::exchange(name, std::string(found->name));
}

constexpr std::string_view kEventWithoutCommand = "evidence.report";

std::string with_hyphens(std::string name) {
  std::ranges::replace(name, '_', '-');
  return name;
}

EventVerb verb_of(const EventKind& event, std::string group, std::string name) {
  EventVerb verb{.event = &event, .group = std::move(group), .name = std::move(name), .first = event.type->field(0)};
  verb.group_alias = use_standard_name(verb.group, verb.group);
  verb.alias = use_standard_name(event.name, verb.name);
  for (int index = 1; index < event.type->field_count(); ++index) {
    const auto* field = event.type->field(index);
    // The signing office (`body` in the schema) is set by the common --office option.
    if (field->name() == "body" || !is_typed_by_users(*field)) continue;
    // The file and the options of AttachOptions supply the other fields of a new document.
    if (event.name == kDocumentAddEvent && field->name() != "review") continue;
    const v1::FieldOption& option = field_option(*field);
    std::string flag = "--" + with_hyphens(option.entry().empty() ? json_name(*field) : option.entry());
    const std::string alias = use_standard_name(flag, flag);
    const bool needed = option.form() != v1::FieldOption::ANY && !option.optional();
    // An omitted flag means false.
    const bool is_flag = field->cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_BOOL;
    const bool filled_in = option.default_() != v1::FieldOption::NOTHING;
    // The warnings decide which companies a certificate needs.
    const bool is_company = field->name() == "exporter_trader" || field->name() == "importer_trader";
    const bool is_required = !filled_in && !is_flag && (needed || option.asked()) && !is_company;
    verb.options.push_back({.field = field, .flag = flag, .alias = alias, .required = is_required});
  }
  return verb;
}

std::vector<EventVerb> make_verbs() {
  std::vector<EventVerb> verbs;
  for (const ShortVerb& row : kShortVerbs) {
    const EventKind* event = event_kind_named(row.event);
    KIMBERLITE_ASSERT(event != nullptr, "every entry of kShortVerbs names an event");
    verbs.push_back(verb_of(*event, "", std::string(row.name)));
    verbs.back().about_no_certificate = row.about_no_certificate;
  }
  for (const EventKind& event : event_kinds()) {
    if (event.name == kEventWithoutCommand || std::ranges::contains(kShortVerbs, event.name, &ShortVerb::event))
      continue;
    const std::size_t dot = event.name.find('.');
    verbs.push_back(
        verb_of(event, std::string(event.name.substr(0, dot)), with_hyphens(std::string(event.name.substr(dot + 1)))));
  }
  return verbs;
}

std::string_view describe_signer_kind(int signer) {
  switch (signer) {
    case v1::EventOption::OWN_KEY:
      return "a participant's root key";
    case v1::EventOption::CHAIR:
      return "the Chair";
    case v1::EventOption::CLOCK:
      return "the clock key";
    case v1::EventOption::EXPORTING_BODY:
      return "an exporting office";
    case v1::EventOption::IMPORTING_BODY:
      return "an importing office";
    case v1::EventOption::TRADER:
      return "a trader";
    case v1::EventOption::SEALED_KEY:
      return "the recovery key";
    case v1::EventOption::NODE:
      return "the node key";
    case v1::EventOption::DELEGATE:
      return "a delegate";
    case v1::EventOption::ADMINISTRATOR:
      return "an administrator";
    default:
      return "an office";
  }
}

}  // namespace

bool is_about_certificate(const EventVerb& verb) {
  return field_option(*verb.first).form() == v1::FieldOption::CERTIFICATE_NUMBER && !verb.about_no_certificate;
}

bool needs_signing_party(const EventVerb& verb) {
  if (verb.group == kDocumentGroup) return true;
  const v1::EventOption::Signer signer = verb.event->option->signed_by();
  // An office's party follows from a certificate number or a record's id, but not from a public key or a kind.
  const bool by_unknown_office =
      signer == v1::EventOption::ANY_BODY &&
      (field_option(*verb.first).form() == v1::FieldOption::PUBLIC_KEY || verb.first->enum_type() != nullptr);
  return signer == v1::EventOption::OWN_KEY || verb.about_no_certificate || by_unknown_office;
}

bool is_kept_flag(const EventVerb& verb, const EventOption& option) {
  // A correction's flags follow from its other fields.
  return verb.group == "ban" && option.field->cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_BOOL &&
         field_option(*option.field).default_() == v1::FieldOption::AS_DECLARED;
}

bool office_may_sign(const EventKind& event) {
  return std::ranges::any_of(signers_of(event, kNewestRulesVersion), [](int signer) {
    return signer == v1::EventOption::EXPORTING_BODY || signer == v1::EventOption::IMPORTING_BODY ||
           signer == v1::EventOption::ANY_BODY;
  });
}

std::string signer_description(const EventKind& event) {
  std::string description = event.option->signers();
  if (description.empty()) {
    description = describe_signer_kind(event.option->signed_by());
    for (const int other : event.option->also_signed_by())
      description.append(" or ").append(describe_signer_kind(other));
  }
  for (const v1::EventOption::LaterSigner& later : event.option->later_signed_by())
    // The schema's own words can already name the administrator.
    if (later.signer() != v1::EventOption::ADMINISTRATOR || event.option->signers().empty())
      absl::StrAppend(&description, " or, from rules version ", later.since(), ", ",
                      std::string(describe_signer_kind(later.signer())));
  return description;
}

std::string signing_key_kind(const EventKind& event) {
  const auto& signers = *v1::EventOption::Signer_descriptor();
  std::string words = value_name(*signers.FindValueByNumber(event.option->signed_by()));
  std::ranges::replace(words, '_', ' ');
  return words;
}

const std::vector<EventVerb>& event_verbs() {
  static const std::vector<EventVerb> kVerbs = make_verbs();
  return kVerbs;
}

}  // namespace kimberlite::cli
