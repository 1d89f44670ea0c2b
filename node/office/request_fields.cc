#include "node/office/request_fields.h"

#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/concat.h"
#include "proto/base/encoding.h"
#include "proto/base/formats.h"
#include "proto/messages/forms.h"
#include "proto/messages/strict.h"
#include "proto/text/event_json.h"
#include "proto/text/pseudonym.h"

namespace kimberlite::office {
namespace {

/// The JSON names of the fields of `cert.issue` that a trader may propose.
constexpr auto kProposedFields = std::to_array<std::string_view>(
    {"importer", "basis", "origin", "origins", "unknown_origin", "carats", "usd", "parcels", "hs", "sources", "zone",
     "exporter_trader", "importer_trader", "allocated", "imported_carats", "mined_origin"});

Result<void> check_proposed_names(const boost::json::object& event) {
  for (const auto& entry : event) {
    const std::string_view name = entry.key();
    if (std::ranges::count(kProposedFields, name) == 0)
      return fail(Reason::UNKNOWN_FIELD, "event",
                  ledger::concat({"an application cannot set the field ", quoted_excerpt(name)}), "Remove it.");
  }
  return {};
}

/// Checks the formats that the schema declares, with sample values in the required fields that the officer fills in.
Result<void> check_proposed_formats(v1::CertificateIssue issue) {
  issue.set_number("AA-0000001");
  issue.set_body("OFFICE");
  if (issue.basis() == v1::Basis{}) issue.set_basis(v1::BASIS_PRODUCTION);
  if (issue.hs_lines().empty()) issue.add_hs_lines()->set_code("710231");
  v1::CertificateIssue parsed;
  Result<void> checked = parse_strict(serialize_canonical(issue), parsed);
  if (checked) checked = check_forms(issue);
  if (checked) checked = check_fully_visible(issue);
  if (!checked) checked.error().field = json_field_path("events[0].certificate_issue." + checked.error().field);
  return checked;
}

Result<std::string> read_proposed_event(boost::json::object event, const std::string& applicant) {
  if (boost::json::serialize(event).size() > kEventBytesMax)
    return fail(Reason::TEXT_TOO_LONG, "event",
                "the application's goods and sources may take at most " + std::to_string(kEventBytesMax) + " bytes",
                "Split the shipment into several applications.");
  if (text_at(event, "action") == "cert.issue") event.erase("action");
  TRY(check_proposed_names(event));
  v1::CertificateIssue issue;
  TRY(message_from_json(event, issue));
  if (!issue.exporter_trader().empty() && issue.exporter_trader() != applicant)
    return fail(Reason::WRONG_PARTY, "exporter_trader", "you can apply only for your own exports",
                "Remove this field.");
  issue.set_exporter_trader(applicant);
  TRY(check_proposed_formats(issue));
  if (const std::string& code = issue.importer_trader();
      !code.empty() && !has_pseudonym_form(code) && code != text_at(event, "importer_trader"))
    return fail(Reason::UNKNOWN_TRADER, "importer_trader",
                "this may be a company's name, which must never go on the ledger",
                "Give the name in \"consignee\", and here only a registered pseudonym.");
  if (issue.allocated() && !issue.sources().empty())
    return fail(Reason::BAD_REQUEST, "allocated", "the office allocates the sources when it approves the application",
                "Remove either the sources or this field.");
  if (issue.weight_centicarats() <= 0)
    return fail(Reason::BAD_AMOUNT, "carats", "the weight must be greater than 0", "Enter the weight in carats.");
  if (issue.value_cents() <= 0)
    return fail(Reason::BAD_AMOUNT, "usd", "the value must be greater than 0", "Enter the value in US dollars.");
  return boost::json::serialize(message_to_json(issue));
}

}  // namespace

const boost::json::value* RequestFields::find(std::string_view name) const {
  const auto* value = object_.if_contains(name);
  return value == nullptr || value->is_null() ? nullptr : value;
}

std::unexpected<Error> RequestFields::wrong_format(std::string_view name, std::string_view expected) const {
  return fail(has(name) ? Reason::BAD_REQUEST : Reason::MISSING_FIELD, prefix_ + std::string(name),
              ledger::concat({"this field must be ", expected}), has(name) ? "Correct it." : "Fill it in.");
}

Result<std::string> RequestFields::string(std::string_view name) const {
  const auto* value = find(name);
  if (value == nullptr) return std::string();
  if (!value->is_string()) return wrong_format(name, "a text in quotes");
  return std::string(value->get_string());
}

Result<std::string> RequestFields::text(std::string_view name, const TextRule& rule) const {
  TRY_ASSIGN(const auto sent, string(name));
  return clean_text(sent, rule, prefix_ + std::string(name));
}

Result<std::string> RequestFields::required_text(std::string_view name, const TextRule& rule) const {
  TRY_ASSIGN(auto clean, text(name, rule));
  if (clean.empty())
    return fail(Reason::MISSING_FIELD, prefix_ + std::string(name), "this field must not be empty", "Fill it in.");
  return clean;
}

Result<std::string> RequestFields::code(std::string_view name, bool (*is_valid)(std::string_view),
                                        std::string_view expected) const {
  TRY_ASSIGN(auto sent, string(name));
  if (!is_valid(sent)) return wrong_format(name, expected);
  return sent;
}

Result<std::string> RequestFields::hex(std::string_view name, std::size_t bytes) const {
  TRY_ASSIGN(const auto sent, string(name));
  const auto decoded = from_hex(sent);
  if (!decoded || decoded->size() != bytes)
    return wrong_format(name, std::to_string(2 * bytes) + " hexadecimal digits");
  return to_hex(*decoded);
}

Result<std::int64_t> RequestFields::id(std::string_view name) const {
  const auto* value = find(name);
  if (value == nullptr || !value->is_int64() || value->get_int64() < 1)
    return wrong_format(name, "a whole number from 1, without quotes");
  return value->get_int64();
}

Result<bool> RequestFields::flag(std::string_view name) const {
  const auto* value = find(name);
  if (value != nullptr && !value->is_bool()) return wrong_format(name, "true or false, without quotes");
  return value != nullptr && value->get_bool();
}

Result<RequestFields> RequestFields::nested(std::string_view name) const {
  const auto* value = find(name);
  if (value == nullptr || !value->is_object()) return wrong_format(name, "an object");
  return RequestFields(value->get_object(), ledger::concat({prefix_, name, "."}));
}

Result<std::vector<RequestFields>> RequestFields::objects(std::string_view name, std::size_t entries_max) const {
  const auto* value = find(name);
  if (value == nullptr || !value->is_array() || value->get_array().size() > entries_max ||
      !std::ranges::all_of(value->get_array(), &boost::json::value::is_object))
    return wrong_format(name, "a list of at most " + std::to_string(entries_max) + " objects");
  std::vector<RequestFields> entries;
  for (const boost::json::value& entry : value->get_array()) entries.emplace_back(entry.get_object());
  return entries;
}

Result<std::string> RequestFields::email() const {
  TRY_ASSIGN(auto address, text("email", kEmailRule));
  if (address.empty() || is_email_address(address)) return address;
  return wrong_format("email", "one e-mail address without a name or accents, such as name@example.org");
}

Result<std::string> RequestFields::trader() const {
  return code("trader", is_holder_code, "a pseudonym such as IN-TRADER-04, and never a company's name");
}

Result<std::string> RequestFields::certificate_id() const {
  return code("number", is_certificate_id, "a certificate number, such as BW-0002601");
}

Result<Company> RequestFields::company() const {
  Company read;
  TRY_ASSIGN(read.trader, trader());
  TRY_ASSIGN(read.name, required_text("name", kNameRule));
  TRY_ASSIGN(read.address, text("address", kAddressRule));
  TRY_ASSIGN(read.email, email());
  TRY_ASSIGN(read.phone, text("phone", kPhoneRule));
  TRY_ASSIGN(read.wants_mail, flag("wants_mail"));
  return read;
}

Result<ForeignParty> RequestFields::foreign_party() const {
  ForeignParty read;
  TRY_ASSIGN(read.name, text("name", kNameRule));
  TRY_ASSIGN(read.address, text("address", kAddressRule));
  return read;
}

Result<ForeignParty> RequestFields::consignee() const {
  const auto* value = find("consignee");
  if (value == nullptr) return ForeignParty{};
  if (!value->is_object()) return wrong_format("consignee", "an object with a name and an address");
  return RequestFields(value->get_object(), "consignee.").foreign_party();
}

Result<ApplicationContent> RequestFields::application(const std::string& applicant) const {
  const auto* event = find("event");
  if (event == nullptr || !event->is_object()) return wrong_format("event", "an object with fields of cert.issue");
  ApplicationContent read;
  TRY_ASSIGN(read.event, read_proposed_event(event->get_object(), applicant));
  TRY_ASSIGN(read.consignee, consignee());
  TRY_ASSIGN(read.remark, text("remark", kMessageRule));
  return read;
}

}  // namespace kimberlite::office
