// Warns about events that would publish a price, or approve one that the signer cannot read.
#include <absl/strings/ascii.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/ledger/corrections/proposals.h"
#include "node/ledger/lookups/confidentiality.h"
#include "node/ledger/lookups/participants.h"
#include "node/prepare/warnings/event_check.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/confidential/value.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/rules_features.h"

namespace kimberlite::prepare {
namespace {

/// A smaller price is too likely to equal a count or a part of a date.
constexpr std::int64_t kRecognizedPriceCentsMin = 10'000;
/// The rules refuse a longer reason, and the search for numbers takes quadratic time.
constexpr std::size_t kScannedCauseBytesMax = 400;
constexpr std::array<std::string_view, 7> kDollarWords{"$", "usd", "dollar", "dólar", "долл", "美元", "دولار"};

/// Returns the digits of each number in a text, with and without the groups that follow a separator.
std::set<std::string> numbers_in_text(std::string_view text) {
  std::set<std::string> numbers;
  const auto is_digit = [&](std::size_t at) { return at < text.size() && text[at] >= '0' && text[at] <= '9'; };
  for (std::size_t start = 0; start < text.size(); ++start) {
    if (start > 0 && is_digit(start - 1)) continue;
    std::string digits;
    for (std::size_t at = start; is_digit(at); ++at) {
      digits += text[at];
      if (is_digit(at + 1)) continue;
      numbers.insert(digits);
      if (at + 1 < text.size() && std::string_view(",.' ").contains(text[at + 1])) ++at;
    }
  }
  return numbers;
}

/// Returns the reasons that a correction, a write-off or any event about a certificate would publish.
std::vector<std::string> published_reasons(const v1::Event& event, const google::protobuf::Message& message) {
  std::vector<std::string> reasons;
  if (event_certificate_number(event).empty() && !event.other().Is<v1::CorrectReject>() &&
      !event.other().Is<v1::StockWriteOff>() && !ledger::proposes_correction(message))
    return reasons;
  for (const char* name :
       {"cause", "correction_cause", "late_cause", "ban_exception", "duplicate_cause", "found", "finding", "text"}) {
    const google::protobuf::FieldDescriptor* field = message.GetDescriptor()->FindFieldByName(name);
    if (field == nullptr || field->type() != google::protobuf::FieldDescriptor::TYPE_STRING) continue;
    if (std::string text = message.GetReflection()->GetString(message, field); !text.empty())
      reasons.push_back(std::move(text));
  }
  return reasons;
}

bool cause_states_price(const EventCheck& check, const google::protobuf::Message& message, const std::string& whole) {
  const google::protobuf::Descriptor& type = *message.GetDescriptor();
  const std::string cause = absl::AsciiStrToLower(whole.substr(0, kScannedCauseBytesMax));
  const std::set<std::string> numbers = numbers_in_text(cause);
  if (numbers.empty()) return false;
  if (std::ranges::any_of(kDollarWords, [&](std::string_view word) { return cause.contains(word); })) return true;

  const auto is_stated = [&](std::int64_t cents) {
    return cents >= kRecognizedPriceCentsMin && numbers.contains(std::to_string(cents / 100));
  };
  const auto has_stated_price = [&](const v1::CertificateRecord& certificate) {
    return is_stated(certificate.value_cents()) || is_stated(certificate.received_value_cents()) ||
           std::ranges::any_of(certificate.hs_lines(), is_stated, &v1::HsLine::value_cents);
  };
  if (v1::CorrectReject reject; check.unpack(reject)) {
    const auto correction = check.records.find<v1::CorrectionRecord>(reject.id());
    return correction && (has_stated_price(correction->before().certificate()) ||
                          has_stated_price(correction->after().certificate()));
  }
  if (const auto* price = price_field_of(type);
      price != nullptr && is_stated(message.GetReflection()->GetInt64(message, price)))
    return true;
  const auto certificate = check.certificate();
  return certificate && has_stated_price(*certificate);
}

bool proposes_unopened_value(const ledger::Context& rules, const std::string& id, const std::string& party) {
  const auto correction = rules.transaction.find<v1::CorrectionRecord>(id);
  if (!correction || correction->state() != v1::CORRECTION_STATE_PENDING) return false;
  const v1::CertificateRecord& before = correction->before().certificate();
  const v1::CertificateRecord& after = correction->after().certificate();
  const bool declares = after.value_cents() == 0 && !is_same_value(before.declared_value(), after.declared_value());
  const bool receives = after.received_value_cents() == 0 && !after.received_values().empty() &&
                        !std::ranges::equal(before.received_values(), after.received_values(), is_same_value);
  // No value is meant for an expert, or for the exporter of a recorded certificate.
  return (declares || receives) &&
         (ledger::acts_for(rules, party, after.importer()) ||
          (after.printed_number().empty() && ledger::acts_for(rules, party, after.exporter())));
}

}  // namespace

bool may_reveal_price(const v1::Event& event) {
  const auto content = open_event(event);
  const auto has_digit = [](const std::string& text) { return std::ranges::any_of(text, absl::ascii_isdigit); };
  return content && std::ranges::any_of(published_reasons(event, *content->message), has_digit);
}

bool needs_prices(const v1::Event& event) {
  const EventKind* kind = event_kind_named(event_name(event));
  return kind != nullptr && (!kind->price_fields.empty() || kind->name == "correct.sign" || may_reveal_price(event));
}

void add_price_warnings(const EventCheck& check) {
  const auto content = open_event(check.event);
  v1::CorrectSign sign;
  const bool signs = check.unpack(sign);
  if (!content) return;
  const std::vector<std::string> reasons = published_reasons(check.event, *content->message);
  if (!signs && reasons.empty()) return;
  const ledger::Context& rules = check.rules();
  const bool hides_prices =
      ledger::has_confidential_values(rules) || rules.network.log_readers() != v1::LOG_READERS_PUBLIC;
  if (!hides_prices || !rules.has(RulesFeature::kCorrections)) return;
  if (signs && proposes_unopened_value(rules, sign.id(), check.party))
    check.warn("value_unopened",
               "The proposed value cannot be decrypted here, so you would sign dollars that you have not seen. Check "
               "it at your own government's node. If it does not open there, refuse the correction.");
  if (std::ranges::any_of(reasons,
                          [&](const std::string& text) { return cause_states_price(check, *content->message, text); }))
    check.warn(kPriceInText,
               "The reason seems to contain a price. Every participant and observer can read the reason, and it cannot "
               "be removed. Give the reason without the amount.");
}

}  // namespace kimberlite::prepare
