#include "node/prepare/encryption.h"

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "node/facts/rules_view.h"
#include "node/facts/state_view.h"
#include "node/ledger/certificate/deliveries.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/corrections/restatement.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/lookups/confidentiality.h"
#include "node/ledger/state_key.h"
#include "node/ledger/values/encrypted_values.h"
#include "node/prepare/corrections/defaults.h"
#include "proto/confidential/prices.h"
#include "proto/messages/event.h"
#include "proto/messages/strict.h"
#include "proto/rules_features.h"

namespace kimberlite::prepare {
namespace {

std::int64_t stated_cents(const google::protobuf::Message& event) {
  const google::protobuf::FieldDescriptor* field = price_field_of(*event.GetDescriptor());
  return field == nullptr ? 0 : event.GetReflection()->GetInt64(event, field);
}

/// Returns the event's goods lines, or nullopt if this kind of event has none.
std::optional<ledger::HsLines> goods_lines_of(const google::protobuf::Message& event) {
  const google::protobuf::FieldDescriptor* field = event.GetDescriptor()->FindFieldByName("hs_lines");
  if (field == nullptr) return std::nullopt;
  ledger::HsLines lines;
  for (int index = 0; index < event.GetReflection()->FieldSize(event, field); ++index)
    lines.Add()->CopyFrom(event.GetReflection()->GetRepeatedMessage(event, field, index));
  return lines;
}

/// Returns the amounts to encrypt, after the checks that the rules apply to plaintext.
Result<std::vector<std::int64_t>> amounts_to_encrypt(const google::protobuf::Message& event) {
  const std::optional<ledger::HsLines> lines = goods_lines_of(event);
  if (!lines) {
    TRY(ledger::require_value(stated_cents(event)));
    return std::vector{stated_cents(event)};
  }
  if (lines->empty()) return fail(Reason::MISSING_FIELD, "hs_lines", "this field is required");
  if (std::cmp_greater(lines->size(), kEncryptedAmountsMax))
    return fail(Reason::HS_NOT_ROUGH, "hs_lines", "there are more HS lines than codes for rough diamonds");
  TRY(ledger::require_declared_values(stated_cents(event), *lines));
  std::vector<std::int64_t> amounts;
  for (const v1::HsLine& line : *lines) amounts.push_back(line.value_cents());
  return amounts;
}

/// Returns the certificate that the event acts on. For a new one, only the fields that recipients_of() reads are set.
Result<v1::CertificateRecord> certificate_for(const ledger::Context& rules, const v1::Event& event,
                                              const EventContent& content) {
  v1::CertificateRecord certificate;
  if (event.has_certificate_issue()) {
    certificate.set_exporter(rules.signer.party());
    certificate.set_importer(event.certificate_issue().importer());
  } else if (content.kind->type == v1::CertificateRecordPrinted::descriptor()) {
    certificate.set_importer(rules.signer.party());
    certificate.set_printed_number(event_certificate_number(event));
  } else {
    return ledger::load_certificate(rules, event_certificate_number(event));
  }
  return certificate;
}

/// The encrypted value that an event gets.
struct ChosenValue {
  std::optional<v1::ConfidentialValue> value = {};  ///< nullopt if the event needs none
  std::string seed = {};
  bool without_supplements{};  ///< true if the values of a receipt's supplements were subtracted
};

/// Decides whether an event repeats a value of its certificate, seals one again, or gets a new one.
class ValueChooser {
 public:
  ValueChooser(const EncryptionContext& context, const ledger::Context& rules, const EventContent& event,
               const v1::CertificateRecord& certificate, std::string number)
      : context_(context),
        rules_(rules),
        event_(event),
        certificate_(certificate),
        number_(std::move(number)),
        has_prices_(!find_plaintext_price(*event.kind, *event.message).empty()),
        amendment_(dynamic_cast<const v1::CorrectCertificate*>(&*event.message)),
        receipt_(dynamic_cast<const v1::CorrectReceipt*>(&*event.message)) {}

  [[nodiscard]] Result<ChosenValue> choose() const {
    if (receipt_ != nullptr &&
        (!has_prices_ || receipt_->cancel() || received_cents() == stated_cents(*event_.message)))
      return ChosenValue();
    const bool is_older = is<v1::CertificateCorrect>() || is<v1::CertificateAmendRecord>();
    if (amendment_ != nullptr || (is_older && rules_.has(RulesFeature::kCorrections))) return for_amendment();
    if (!has_prices_ && certificate_.has_declared_value() && !context_.open(declared())) return refuse_unopened();
    TRY_ASSIGN(const std::vector<std::int64_t> amounts, amounts_to_encrypt(*event_.message));
    if (receipt_ != nullptr && !receipt_->supplement().empty()) return seal(amounts, new_value_seed());
    // Supplements stay in their own quarters only if they keep their values.
    if (const std::int64_t later = included_supplement_cents(); later > 0 && later < amounts.front()) {
      ChosenValue first = seal({amounts.front() - later}, new_value_seed());
      first.without_supplements = true;
      return first;
    }
    const bool is_receipt = is<v1::ReceiptConfirm>() || is<v1::ReceiptRecordPrinted>() || is<v1::CorrectReceipt>();
    // A side that has registered its first viewing key since the declaration gets a new value.
    if (is_receipt && declared().importer_box().empty() == recipients().importer.public_key.empty())
      if (const auto opened = context_.open(declared()); opened && opened->cents == amounts.front())
        return ChosenValue{declared(), opened->seed};
    return seal(amounts, new_value_seed());
  }

  /// Returns the first delivery's new value, if the event keeps a receipt's totals and moves dollars.
  [[nodiscard]] Result<ChosenValue> choose_first() const {
    if (receipt_ == nullptr || !receipt_->keep_totals() || receipt_->supplement().empty() ||
        certificate_.received_ms() == 0)
      return ChosenValue();
    v1::CertificateRecord revealed = certificate_;
    reveal_prices(revealed, context_.open);
    const v1::Delivery* delivery = ledger::find_delivery(revealed, receipt_->supplement());
    if (receipt_->cancel() ? delivery == nullptr : !has_prices_) return ChosenValue();
    const std::int64_t moved =
        (receipt_->cancel() ? 0 : receipt_->value_cents()) - (delivery == nullptr ? 0 : delivery->value_cents());
    if (moved == 0 && !receipt_->cancel()) return ChosenValue();
    if (revealed.received_value_cents() == 0)
      return fail(Reason::VIEWING_KEY, "keep_totals",
                  "the receipt's values cannot be decrypted here, so their total cannot be kept",
                  "Use your own government's node or viewing key. If that key is lost, first state each delivery's "
                  "value again.");
    const std::int64_t cents = context_.open(certificate_.received_values(0)).value().cents - moved;
    if (cents <= 0)
      return fail(Reason::BAD_AMOUNT, "value_cents", "this value would leave nothing for the first delivery",
                  "Give the value of the later delivery only.");
    TRY(ledger::require_value(cents));
    return seal({cents}, new_value_seed());
  }

 private:
  template <typename Event>
  [[nodiscard]] bool is() const {
    return event_.kind->type == Event::descriptor();
  }
  [[nodiscard]] const v1::ConfidentialValue& declared() const { return certificate_.declared_value(); }

  static std::unexpected<Error> refuse_unopened() {
    return fail(Reason::MISSING_FIELD, "value_cents",
                "the declared value cannot be decrypted here, so it cannot be filled in",
                "Give the value in US dollars, which the printed certificate shows.");
  }

  /// Returns the value that a correction of the receipt restates, or 0 if it does not open.
  [[nodiscard]] std::int64_t received_cents() const {
    v1::CertificateRecord revealed = certificate_;
    reveal_prices(revealed, context_.open);
    return restated_receipt(revealed, receipt_->supplement()).value_cents();
  }

  /// Returns the value of the supplements if the event corrects a receipt's total and they all open, or else 0.
  [[nodiscard]] std::int64_t included_supplement_cents() const {
    if (receipt_ == nullptr || receipt_->without_supplements()) return 0;
    std::int64_t cents = 0;
    for (int index = 1; index < certificate_.received_values_size(); ++index) {
      const std::optional<OpenedValue> opened = context_.open(certificate_.received_values(index));
      if (!opened) return 0;
      cents += opened->cents;
    }
    return cents;
  }

  [[nodiscard]] bool redirects() const {
    return amendment_ != nullptr && amendment_->importer() != certificate_.importer();
  }

  [[nodiscard]] Recipients recipients() const {
    // The rules refuse another importer for a recorded certificate, but a dry run would already have shown its box.
    if (!redirects() || !certificate_.printed_number().empty()) return ledger::recipients_of(rules_, certificate_);
    v1::CertificateRecord redirected = certificate_;
    redirected.set_importer(amendment_->importer());
    return ledger::recipients_of(rules_, redirected);
  }

  [[nodiscard]] ChosenValue seal(const std::vector<std::int64_t>& amounts, const std::string& seed) const {
    return {encrypt_value(context_.chain_id, number_, amounts, seed, recipients()), seed};
  }

  /// The encrypted amounts belong to the goods lines by position. A line can get another code, but cannot move.
  [[nodiscard]] bool keeps_order_of_lines() const {
    const ledger::HsLines lines = goods_lines_of(*event_.message).value();
    for (int now = 0; now < lines.size(); ++now)
      for (int before = 0; before < certificate_.hs_lines_size(); ++before)
        if (now != before && lines[now].code() == certificate_.hs_lines(before).code()) return false;
    return lines.size() == certificate_.hs_lines_size();
  }

  /// Returns true if the amendment may be meant for a side that cannot open the value. That side then holds the goods,
  /// or has a new viewing key, and the exporter restates the certificate as it is.
  [[nodiscard]] bool repairs_boxes() const {
    if (amendment_ != nullptr) {
      v1::CorrectCertificate bare = *amendment_;
      clear_prices(*event_.kind, bare);
      bare.clear_cause();
      bare.clear_notes();
      if (serialize_canonical(bare) != serialize_canonical(ledger::restatement_of(certificate_))) return false;
    }
    return certificate_.printed_number().empty() && (certificate_.state() == v1::CERTIFICATE_STATE_HELD ||
                                                     recipients().importer.serial != declared().importer_serial());
  }

  [[nodiscard]] Result<ChosenValue> for_amendment() const {
    const std::optional<OpenedValue> opened = context_.open(declared());
    if (has_prices_) {
      TRY_ASSIGN(const std::vector<std::int64_t> amounts, amounts_to_encrypt(*event_.message));
      if (!opened || opened->line_cents != amounts) return seal(amounts, new_value_seed());
    } else if (!keeps_order_of_lines()) {
      return fail(Reason::MISSING_FIELD, "value_cents",
                  "the correction adds, removes or moves a goods line, so it cannot keep the declared value",
                  "Give the value of each line in US dollars.");
    }
    if (!opened && redirects()) return refuse_unopened();
    if (!opened || (!redirects() && !repairs_boxes())) return ChosenValue{declared(), opened ? opened->seed : ""};
    // A seed is valid for one number, and a replacement has the value of the lost certificate.
    return seal(opened->line_cents, declared().number() == number_ ? opened->seed : new_value_seed());
  }

  const EncryptionContext& context_;
  const ledger::Context& rules_;
  const EventContent& event_;
  const v1::CertificateRecord& certificate_;
  const std::string number_;
  const bool has_prices_;
  const v1::CorrectCertificate* const amendment_;  ///< null for other events
  const v1::CorrectReceipt* const receipt_;        ///< null for other events
};

/// Returns the path of the price whose removal loses information, for an event that cannot carry an encrypted value.
Result<std::string> dropped_price(const EncryptionContext& context, const v1::Event& event,
                                  const EventContent& content) {
  std::string field = find_plaintext_price(*content.kind, *content.message);
  if (!event.has_certificate_replace() && !event.has_receipt_acknowledge()) return field;
  const auto certificate = ledger::Transaction(context.state).load<v1::CertificateRecord>(required_record_key(content));
  const auto declared = certificate ? context.open(certificate->declared_value()) : std::nullopt;
  if (declared && declared->cents == stated_cents(*content.message)) return std::string();
  if (declared && event.has_certificate_replace())
    return fail(Reason::REPLACEMENT_DIFFERS, "value_cents", "the value differs from the lost certificate");
  return field;
}

std::unexpected<Error> refuse_denial() {
  return fail(Reason::PROOF_INVALID, "node",
              "the node denies that this network keeps prices confidential, which contradicts genesis.json, so the "
              "price was not sent",
              "Choose another node with --node.");
}

/// Returns true for the amendments that keep the declared value only if the rules version has corrections.
bool is_older_amendment(const v1::Event& event) {
  return event.has_certificate_correct() || event.other().Is<v1::CertificateAmendRecord>();
}

/// Returns a state in which the records that decide who can read the event's price come from proofs.
facts::StateView state_for_recipients(const EncryptionContext& context, const v1::Event& event,
                                      bool proves_certificates) {
  return facts::StateView([&context, &event, proves_certificates](std::string_view key) {
    const bool decides = key.starts_with(ledger::key_of<v1::ViewingKeyRecord>()) ||
                         key.starts_with(ledger::key_of<v1::ParticipantRecord>()) ||
                         (proves_certificates && key.starts_with(ledger::key_of<v1::CertificateRecord>())) ||
                         (is_older_amendment(event) && key == ledger::key_of<v1::NetworkRecord>());
    if (!decides || context.proven == nullptr) return context.state.get(key);
    std::optional<std::string> proven = context.proven->get(key);
    if (!proven && context.unsent != nullptr && context.unsent->contains(key))
      proven = context.unsent->find(key)->second;
    return proven;
  });
}

/// Returns the result of encrypt_prices() from an unproven certificate, or nullopt if that result needs a proof.
std::optional<Result<Encrypted>> encrypt_without_proof(const EncryptionContext& context, const v1::Event& event) {
  // An amendment can encrypt the declared value's own seed for another importer, and a new certificate reads none.
  if (is_older_amendment(event) || event.other().Is<v1::CorrectCertificate>() || event.has_certificate_issue() ||
      event.other().Is<v1::CertificateRecordPrinted>())
    return std::nullopt;
  std::string opened_seed;
  const ValueOpener open = [&](const v1::ConfidentialValue& value) {
    std::optional<OpenedValue> opened = context.open(value);
    if (opened) opened_seed = opened->seed;
    return opened;
  };
  auto encrypted = encrypt_prices(
      {state_for_recipients(context, event, false), context.ledger_time, context.chain_id, context.party, open}, event);
  const bool is_new =
      encrypted && (!encrypted->first_seed.empty() || (!encrypted->seed.empty() && encrypted->seed != opened_seed));
  // A client's cache may predate a certificate that another client has just issued.
  if (is_new || (!encrypted && encrypted.error().reason == Reason::UNKNOWN_CERTIFICATE)) return std::nullopt;
  return encrypted;
}

}  // namespace

std::map<std::string, std::string> Encrypted::seeds() const {
  std::map<std::string, std::string> all;
  if (const auto content = open_event(event); content && !seed.empty())
    all.emplace(encrypted_value_of(*content->kind, *content->message)->commitment(), seed);
  if (v1::CorrectReceipt receipt; !first_seed.empty() && event.other().UnpackTo(&receipt))
    all.emplace(receipt.first_value().commitment(), first_seed);
  return all;
}

bool has_plaintext_price(const v1::Event& event) {
  const auto content = open_event(event);
  return content && !find_plaintext_price(*content->kind, *content->message).empty();
}

bool has_confidential_values(const StateReader& state) {
  const auto network = ledger::Transaction(state).find<v1::NetworkRecord>();
  return network && ledger::has_confidential_values(*network);
}

Result<void> check_states_confidentiality(const StateReader& stated) {
  // With an older rules version, a participant that has merged into another one would receive the price.
  if (has_confidential_values(stated) && facts::is_in_force(stated, RulesFeature::kMergers)) return {};
  return refuse_denial();
}

Result<void> check_proposed_event(const v1::Event& event) {
  v1::MotionOpen motion;
  v1::Event proposed;
  if (!event.other().UnpackTo(&motion) || !proposed.ParseFromString(motion.event()) || !has_plaintext_price(proposed))
    return {};
  return fail(Reason::VALUE_NOT_ENCRYPTED, "event",
              "this network keeps prices confidential, but the proposed event has one", "Remove the price.");
}

Result<Encrypted> encrypt(const EncryptionContext& context, const v1::Event& completed,
                          const boost::json::object& typed) {
  TRY(check_proposed_event(completed));
  TRY_ASSIGN(const EventContent content, open_event(completed));
  if (content.kind->price_fields.empty()) return Encrypted{completed};
  TRY(check_states_confidentiality(context.state));
  const facts::StateView state = state_for_recipients(context, completed, true);
  TRY(check_filled_importer(state, completed, typed));
  if (context.proven != nullptr)
    TRY(check_filled_price(context.state, *context.proven, completed, typed, context.open));
  auto unproven = context.saves_proofs ? encrypt_without_proof(context, completed) : std::nullopt;
  TRY_ASSIGN(Encrypted encrypted,
             unproven ? *std::move(unproven)
                      : encrypt_prices({state, context.ledger_time, context.chain_id, context.party, context.open},
                                       completed));
  // A cache can expire between two reads, so the node may have changed its statement since the first check.
  if (has_plaintext_price(encrypted.event)) return refuse_denial();
  return encrypted;
}

Result<Encrypted> encrypt_prices(const EncryptionContext& context, const v1::Event& event) {
  TRY_ASSIGN(const EventContent content, open_event(event));
  const EventKind& kind = *content.kind;
  if (kind.price_fields.empty() || !has_confidential_values(context.state)) return Encrypted{event};
  const std::string plaintext = find_plaintext_price(kind, *content.message);
  const bool is_encrypted = encrypted_value_of(kind, *content.message) != nullptr;
  const auto* receipt = dynamic_cast<const v1::CorrectReceipt*>(&*content.message);
  const bool has_first_value = receipt != nullptr && receipt->has_first_value();
  if (plaintext.empty() && (is_encrypted || has_first_value || kind.encrypted_value_field == nullptr))
    return Encrypted{event};
  if (is_encrypted)
    return fail(Reason::VALUE_NOT_ENCRYPTED, plaintext, "the event has both a plaintext value and an encrypted value",
                "Give only one of them.");

  const auto message = content.copy();
  clear_prices(kind, *message);
  if (kind.encrypted_value_field == nullptr) {
    TRY_ASSIGN(std::string dropped, dropped_price(context, event, content));
    return Encrypted{make_event(*message), "", std::move(dropped)};
  }

  v1::KeyRecord signer;
  signer.set_party(context.party);
  facts::RulesView rules(context.state, context.ledger_time, signer);
  TRY_ASSIGN(const v1::CertificateRecord certificate, certificate_for(rules.context(), event, content));
  // An adoption keeps the recorded value, which the importer cannot open.
  if (event.has_receipt_confirm() && certificate.receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY)
    return Encrypted{make_event(*message), "", plaintext};
  const ValueChooser chooser(context, rules.context(), content, certificate, event_certificate_number(event));
  TRY_ASSIGN(ChosenValue chosen, chooser.choose());
  if (chosen.without_supplements) dynamic_cast<v1::CorrectReceipt&>(*message).set_without_supplements(true);
  if (chosen.value)
    message->GetReflection()->MutableMessage(message.get(), kind.encrypted_value_field)->CopyFrom(*chosen.value);
  TRY_ASSIGN(ChosenValue first, chooser.choose_first());
  if (first.value) *dynamic_cast<v1::CorrectReceipt&>(*message).mutable_first_value() = *first.value;
  return Encrypted{make_event(*message), std::move(chosen.seed), "", std::move(first.seed)};
}

}  // namespace kimberlite::prepare
