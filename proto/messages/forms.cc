#include "proto/messages/forms.h"

#include <absl/strings/str_join.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/base/formats.h"
#include "proto/base/printable.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/messages/strict.h"

namespace kimberlite {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using google::protobuf::Reflection;
using Fault = std::optional<Error>;
using Form = v1::FieldOption;

struct TextForm {
  Form::Form form;
  bool (*holds)(std::string_view);
  Reason reason;
  std::string_view expected;
  std::string_view remedy = {};  ///< Empty if the general remedy of the reason fits.
};

constexpr std::array kTextForms{
    TextForm{Form::HOST_PORT, is_host_port, Reason::FIELD_OUT_OF_RANGE, "an address of the form HOST:PORT"},
    TextForm{Form::CODE, is_participant_code, Reason::FIELD_OUT_OF_RANGE, "a code of two capital letters"},
    TextForm{Form::PARTY, is_party_code, Reason::FIELD_OUT_OF_RANGE, "a code of two to eight capital letters"},
    TextForm{Form::HOLDER, is_holder_code, Reason::FIELD_OUT_OF_RANGE,
             "a code of at most 32 capital letters, digits and hyphens"},
    TextForm{Form::RECORD_ID, is_record_id, Reason::FIELD_OUT_OF_RANGE,
             "an id of at most 32 letters, digits and hyphens"},
    TextForm{Form::TECHNICAL_NUMBER, is_technical_number, Reason::MALFORMED_NUMBER,
             "a technical certificate number such as IN-T000017",
             "This is the ledger's reference for the return: the importer's prefix, -T and six digits. If the document "
             "has another number or none, choose an unused reference, and put the printed number in the reason."},
    TextForm{Form::SOURCE_NUMBER, is_holder_code, Reason::MALFORMED_NUMBER,
             "a certificate number or the name of a lot of opening stock"},
    TextForm{Form::HS_CODE, is_hs_code, Reason::FIELD_OUT_OF_RANGE, "an HS code of six digits"},
};

// A description of the format would invite the user to retype a company's name so that it fits.
constexpr TextForm kTraderForm{Form::HOLDER, is_holder_code, Reason::FIELD_OUT_OF_RANGE,
                               "a trader's pseudonym, such as BW-TRADER-01. Never enter a company's name"};
constexpr TextForm kKeyHolderForm{
    Form::HOLDER, is_holder_code, Reason::FIELD_OUT_OF_RANGE,
    "a code of at most 32 characters, such as BW-AUTHORITY or BW-TRADER-01. Never enter a company's name"};

struct SizedForm {
  Form::Form form;
  std::size_t bytes;
};

constexpr std::array kSizedForms{
    SizedForm{Form::PUBLIC_KEY, PublicKey::kSize},
    SizedForm{Form::DIGEST, Digest::kSize},
    SizedForm{Form::SIGNATURE, Signature::kSize},
    SizedForm{Form::NONCE, kNonceBytes},
};

Fault fault(Reason reason, Explanation message, std::string_view field = {}) {
  return Error{reason, field, std::move(message)};
}

// The following checks cover fields that depend on another field, or that allow only some values of an enum.
Fault check_key_kind(const Message& message) {
  const v1::KeyKind kind = static_cast<const v1::KeyRegister&>(message).kind();
  if (kind == v1::KEY_KIND_BODY || kind == v1::KEY_KIND_TRADER || kind == v1::KEY_KIND_DELEGATE ||
      kind == v1::KEY_KIND_ADMINISTRATOR)
    return {};
  return fault(Reason::FIELD_OUT_OF_RANGE,
               "the kind of key must be body (an office), trader, delegate or administrator");
}

Fault check_delegation_end(const Message& message) {
  const auto& event = static_cast<const v1::KeyRegister&>(message);
  if (event.to_ms() == 0 || event.to_ms() > event.from_ms()) return {};
  return fault(Reason::FIELD_OUT_OF_RANGE,
               {"the key's validity must end after it begins", "Choose a later end, or omit the end."});
}

Fault check_new_node_address(const Message& message) {
  const auto& event = static_cast<const v1::ParticipantAdmit&>(message);
  if (event.node_key().empty() || is_host_port(event.node_address())) return {};
  if (event.node_address().empty()) return fault(Reason::MISSING_FIELD, "this field is required");
  return fault(Reason::FIELD_OUT_OF_RANGE,
               quoted_excerpt(event.node_address()) + " is not an address of the form HOST:PORT");
}

// Checks only that the pair holds two votes or two checkpoints. check_evidence_signatures verifies the rest.
Fault check_pair(const Message& message) {
  const v1::EvidencePair& pair = static_cast<const v1::EvidenceReport&>(message).pair();
  const bool votes = pair.has_first() && pair.has_second();
  const bool checkpoints = pair.has_first_checkpoint() && pair.has_second_checkpoint();
  const bool other =
      votes ? pair.has_first_checkpoint() || pair.has_second_checkpoint() : pair.has_first() || pair.has_second();
  if ((votes || checkpoints) && !other) return {};
  return fault(Reason::FIELD_OUT_OF_RANGE, "the evidence must be either two votes or two checkpoints");
}

struct CrossFieldCheck {
  std::string_view field;
  Fault (*check)(const Message& message);
};

constexpr std::array kCrossFieldChecks{
    CrossFieldCheck{"kimberlite.v1.KeyRegister.kind", check_key_kind},
    CrossFieldCheck{"kimberlite.v1.KeyRegister.to_ms", check_delegation_end},
    CrossFieldCheck{"kimberlite.v1.ParticipantAdmit.node_address", check_new_node_address},
    CrossFieldCheck{"kimberlite.v1.EvidenceReport.pair", check_pair},
};

// The checks for one field, derived once from the schema.
struct FieldCheck {
  const FieldDescriptor* field{};
  const v1::FieldOption* option{};
  const TextForm* written{};  // required text format; null if any text is allowed
  std::size_t bytes{};        // required size; 0 if any size is allowed
  Fault (*depends)(const Message& message){};
};

std::vector<FieldCheck> make_checks(const Descriptor& type) {
  std::vector<FieldCheck> checks;
  for (int index = 0; index < type.field_count(); ++index) {
    FieldCheck check{type.field(index), &field_option(*type.field(index))};
    const auto written = std::ranges::find(kTextForms, check.option->form(), &TextForm::form);
    if (written != kTextForms.end()) check.written = &*written;
    if (check.option->form() == Form::HOLDER && check.field->name().ends_with("trader")) check.written = &kTraderForm;
    if (check.option->form() == Form::HOLDER && check.field->name() == "holder") check.written = &kKeyHolderForm;
    const auto sized = std::ranges::find(kSizedForms, check.option->form(), &SizedForm::form);
    if (sized != kSizedForms.end()) check.bytes = sized->bytes;
    const auto depends = std::ranges::find(kCrossFieldChecks, check.field->full_name(), &CrossFieldCheck::field);
    if (depends != kCrossFieldChecks.end()) check.depends = depends->check;
    const bool any = check.option->form() == Form::ANY && check.option->choices().empty();
    if (!any || check.depends != nullptr) checks.push_back(check);
  }
  return checks;
}

const std::vector<FieldCheck>& checks_of(const Descriptor* type) {
  thread_local std::unordered_map<const Descriptor*, std::vector<FieldCheck>> checks;  // one entry per message type
  const auto found = checks.find(type);
  return found != checks.end() ? found->second : checks.emplace(type, make_checks(*type)).first->second;
}

Fault not_set() {
  return fault(Reason::MISSING_FIELD, "this field is required");
}

Fault check_message(const Message& message);

Fault check_opened(const EventContent& event) {
  // Reject a motion inside a motion, because motions could otherwise be nested without limit.
  if (event.kind->type == v1::MotionOpen::descriptor())
    return fault(Reason::FIELD_OUT_OF_RANGE, "a motion cannot contain another motion");
  Fault found = check_message(*event.message);
  if (found) found->field.insert(0, event.kind->path + ".");
  return found;
}

Fault check_event(const std::string& bytes) {
  v1::Event event;
  Fault found;
  if (const Result<void> parsed = parse_strict(bytes, event); !parsed)
    found = parsed.error();
  else if (const Result<EventContent> content = open_event(event); !content)
    found = content.error();
  else
    found = check_opened(*content);
  if (found && !found->field.empty()) found->field.insert(0, ".");
  return found;
}

Fault check_text(const FieldCheck& check, const std::string& value, bool optional) {
  const v1::FieldOption& option = *check.option;
  if (!option.choices().empty()) {
    if (std::ranges::contains(option.choices(), value)) return {};
    const std::string choices = absl::StrJoin(option.choices(), ", ");
    return fault(Reason::FIELD_OUT_OF_RANGE, value.empty() ? "this field is required, and must be one of: " + choices
                                                           : quoted_excerpt(value) + " is not one of: " + choices);
  }
  if (value.empty()) return optional ? Fault() : not_set();
  if (check.bytes != 0 && value.size() != check.bytes)
    return fault(Reason::MALFORMED, "the value has " + std::to_string(value.size()) + " bytes, but must have " +
                                        std::to_string(check.bytes));
  if (option.bytes_max() != 0 && value.size() > option.bytes_max())
    return fault(Reason::TEXT_TOO_LONG, "the text has " + std::to_string(value.size()) + " bytes, but at most " +
                                            std::to_string(option.bytes_max()) + " are allowed");
  if (option.form() == Form::EVENT) return check_event(value);
  if (option.form() == Form::CERTIFICATE_NUMBER &&
      !(option.as_printed() ? is_certificate_number(value) : is_certificate_id(value)))
    return fault(Reason::MALFORMED_NUMBER, invalid_number_message(value));
  if (check.written != nullptr && !check.written->holds(value))
    return fault(
        check.written->reason,
        Explanation(quoted_excerpt(value).append(" is not ").append(check.written->expected), check.written->remedy));
  return {};
}

Fault check_entries(const Message& message, const FieldCheck& check) {
  const Reflection& reflection = *message.GetReflection();
  const int count = reflection.FieldSize(message, check.field);
  if (count == 0) return check.option->optional() ? Fault() : not_set();
  const auto most = static_cast<int>(check.option->entries_max());
  if (most != 0 && count > most)
    return fault(Reason::FIELD_OUT_OF_RANGE, "the list has " + std::to_string(count) + " entries, but at most " +
                                                 std::to_string(most) + " are allowed");
  for (int index = 0; index < count; ++index) {
    std::string scratch;
    Fault found =
        check.field->message_type() != nullptr
            ? check_message(reflection.GetRepeatedMessage(message, check.field, index))
            : check_text(check, reflection.GetRepeatedStringReference(message, check.field, index, &scratch), false);
    if (!found) continue;
    found->field = "[" + std::to_string(index) + "]" + (found->field.empty() ? "" : ".") + found->field;
    return found;
  }
  return {};
}

Fault check_time(std::int64_t ms, bool optional) {
  if (ms == 0 && !optional) return not_set();
  return ms >= 0 ? Fault() : fault(Reason::FIELD_OUT_OF_RANGE, "the time must be after 1970-01-01T00:00:00Z");
}

Fault check_value(const Message& message, const FieldCheck& check) {
  const Reflection& reflection = *message.GetReflection();
  const bool optional = check.option->optional();
  if (check.option->form() == Form::ANY && check.option->choices().empty()) return {};
  if (check.field->is_repeated()) return check_entries(message, check);
  switch (check.field->cpp_type()) {
    case FieldDescriptor::CPPTYPE_STRING: {
      std::string scratch;
      return check_text(check, reflection.GetStringReference(message, check.field, &scratch), optional);
    }
    case FieldDescriptor::CPPTYPE_INT64:
      return check_time(reflection.GetInt64(message, check.field), optional);
    case FieldDescriptor::CPPTYPE_MESSAGE: {
      if (!reflection.HasField(message, check.field)) return optional ? Fault() : not_set();
      Fault found = check_message(reflection.GetMessage(message, check.field));
      if (found) found->field.insert(0, ".");
      return found;
    }
    default:  // a scalar with the default value counts as not set
      return optional || reflection.HasField(message, check.field) ? Fault() : not_set();
  }
}

Fault check_field(const Message& message, const FieldCheck& check) {
  Fault found = check_value(message, check);
  return !found && check.depends != nullptr ? check.depends(message) : found;
}

bool is_missing(const Fault& found) {
  return found && found->reason == Reason::MISSING_FIELD && found->field.empty();
}

// Returns the first error. An error for a missing field also lists the other missing fields. Field paths are built only
// after an error is found.
Fault check_message(const Message& message) {
  const std::vector<FieldCheck>& checks = checks_of(message.GetDescriptor());
  for (auto check = checks.begin(); check != checks.end(); ++check) {
    Fault found = check_field(message, *check);
    if (!found) continue;
    if (is_missing(found)) {
      std::vector<std::string> others;
      for (auto other = check + 1; other != checks.end(); ++other)
        if (is_missing(check_field(message, *other))) others.push_back(other->field->name());
      if (!others.empty())
        found->message = found->message.cause() + " (also missing: " + absl::StrJoin(others, ", ") + ")";
    }
    found->field.insert(0, check->field->name());
    return found;
  }
  return {};
}

using IsText = bool (*)(std::string_view);

bool is_plain(std::string_view text) {
  const auto is_ascii = [](char c) { return c >= ' ' && c <= '~'; };
  return std::ranges::all_of(text, is_ascii) || printable(text) == text;
}

Fault find_invisible_text(const Message& message, IsText is_text) {
  const Reflection& reflection = *message.GetReflection();
  std::vector<const FieldDescriptor*> fields;
  reflection.ListFields(message, &fields);
  for (const FieldDescriptor* field : fields) {
    const bool text = field->type() == FieldDescriptor::TYPE_STRING;
    if (!text && field->cpp_type() != FieldDescriptor::CPPTYPE_MESSAGE) continue;
    const int count = field->is_repeated() ? reflection.FieldSize(message, field) : 1;
    const auto path = [field](int index) {
      return field->name() + (field->is_repeated() ? "[" + std::to_string(index) + "]" : "");
    };
    for (int index = 0; index < count; ++index) {
      std::string scratch;
      if (text) {
        const std::string& value = field->is_repeated()
                                       ? reflection.GetRepeatedStringReference(message, field, index, &scratch)
                                       : reflection.GetStringReference(message, field, &scratch);
        if (is_text(value)) continue;
        return fault(Reason::FIELD_OUT_OF_RANGE,
                     {quoted_excerpt(value) + " contains invisible or control characters",
                      "Remove them, or type the text again."},
                     path(index));
      }
      Fault found = find_invisible_text(field->is_repeated() ? reflection.GetRepeatedMessage(message, field, index)
                                                             : reflection.GetMessage(message, field),
                                        is_text);
      if (!found) continue;
      found->field.insert(0, path(index) + ".");
      return found;
    }
  }
  return {};
}

}  // namespace

Result<void> check_printable(const Message& message) {
  if (Fault found = find_invisible_text(message, is_plain)) return std::unexpected(*std::move(found));
  return {};
}

Result<void> check_fully_visible(const Message& message) {
  if (Fault found = find_invisible_text(message, is_fully_visible)) return std::unexpected(*std::move(found));
  return {};
}

Result<void> check_forms(const Message& message) {
  if (Fault found = check_message(message)) return std::unexpected(*std::move(found));
  return {};
}

}  // namespace kimberlite
