// What the checks behind warnings_about() read, and one function for each of their subjects. Not thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/rules_view.h"
#include "node/ledger/transaction.h"
#include "node/prepare/stock/declared_lots.h"
#include "node/prepare/warnings/amendment_draft.h"
#include "node/prepare/warnings/warnings.h"

namespace kimberlite::prepare {

/// A completed event, the state before it, and the list that gets its warnings. Set only the first four members.
struct EventCheck {
  const StateReader& state;
  const v1::Event& event;
  const SigningParty signer;
  std::vector<EventWarning>& warnings;

  const std::string party = signer.party;
  const TimeMs now = signer.ledger_time;
  const ledger::Transaction records{state};
  const std::optional<AmendmentDraft> draft = amendment_draft(state, event);
  mutable std::optional<facts::RulesView> loaded_rules = std::nullopt;

  /// Returns true, and sets `message`, if the event is of that type. The type must be one that events pack.
  bool unpack(google::protobuf::Message& message) const { return event.other().UnpackTo(&message); }
  /// Returns the certificate that the event names, if it names one and `state` has it.
  [[nodiscard]] std::optional<v1::CertificateRecord> certificate() const;
  /// Returns the context of the rules for the signer's party. REQUIRES: the genesis state is applied.
  [[nodiscard]] const ledger::Context& rules() const;
  /// Adds the result of make_warning().
  void warn(std::string_view name, std::string_view text, boost::json::object values = {}) const;
};

// Each SUBJECT_warnings.cc defines one of these. REQUIRES: the genesis state is applied.
void add_ban_warnings(const EventCheck& check);
void add_connection_warnings(const EventCheck& check, DeclaredLots& lots);
void add_finality_warnings(const EventCheck& check);
void add_membership_warnings(const EventCheck& check);
void add_note_warnings(const EventCheck& check);
void add_party_warnings(const EventCheck& check);
void add_price_warnings(const EventCheck& check);
void add_receipt_warnings(const EventCheck& check);
void add_report_warnings(const EventCheck& check);
void add_side_effect_warnings(const EventCheck& check);
void add_stock_warnings(const EventCheck& check);
void add_territory_warnings(const EventCheck& check);
void add_trade_warnings(const EventCheck& check);
/// Also adds the traders that the event registers to `traders`.
void add_trader_warnings(const EventCheck& check, TraderDirectory& traders);

}  // namespace kimberlite::prepare
