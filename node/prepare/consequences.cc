#include "node/prepare/consequences.h"

#include <algorithm>
#include <array>
#include <utility>

#include "node/facts/concerns/concern.h"
#include "node/prepare/stock/allocation.h"
#include "node/prepare/warnings/receipt_warnings.h"
#include "node/prepare/warnings/trader_warnings.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

enum class Consequence : std::uint8_t {
  kWarn,    ///< The signer is told.
  kAvoid,   ///< The event is completed so that the finding does not arise.
  kAsk,     ///< An officer who attends the batch decides. An unattended batch goes on.
  kStop,    ///< A batch leaves the event out until the user decides. A single event's review marks it as a stop.
  kRefuse,  ///< The event is not signed.
};

/// A warning or a concern about an event.
struct Occurrence {
  std::string_view code;
  const boost::json::object& values;
  const Circumstances& circumstances;
  const facts::Concern* concern = nullptr;
};

/// The client would have made a pseudonym from a name, as EXAMPLEGEMS from "Examplegems". The reader of a file has
/// already turned its cells into codes.
bool is_converted_name(const Occurrence& found) {
  return is_single(found.circumstances.way) &&
         text_at(found.circumstances.typed, text_at(found.values, "field")) != text_at(found.values, "trader");
}

/// Only an officer can tell whether the ledger already counts goods from before the signer connected.
bool may_count_twice(const Occurrence& found) {
  if (!found.circumstances.has_paper_history) return false;
  if (found.code == kOpeningLot) return text_at(found.values, "remedy") == "name_lot";
  return found.code == kOpeningStock || is_recorded_id(text_at(found.values, "number"));
}

/// The rules ask for a reason to confirm such a certificate, and giving one for this event is the user's decision.
bool gives_own_reason(const Occurrence& found) {
  return !found.circumstances.shares_reason && !found.circumstances.event.receipt_confirm().cause().empty();
}

/// An exporter knows that its own paper is genuine, and an officer decided about a source on receiving it.
bool receives_the_goods(const Occurrence& found) {
  return found.concern != nullptr && found.concern->source.empty() &&
         event_name(found.circumstances.event).starts_with("receipt.");
}

bool ends_hold(const Occurrence& found) {
  return receives_the_goods(found) && found.circumstances.event.has_receipt_confirm() &&
         !found.circumstances.is_held_by_batch;
}

bool is_new_delivery(const Occurrence& found) {
  return found.circumstances.event.has_receipt_supplement();
}

/// The receipt took exactly the declared value, which no revaluation explains, and the rules let its office lower it.
bool counts_value_twice(const Occurrence& found) {
  return is_new_delivery(found) && text_at(found.values, "remaining") == "0.00" &&
         text_at(found.values, "remedy") == "correct";
}

struct FindingRule {
  std::string_view code;
  std::array<Consequence, 4> by_way;
  bool (*applies)(const Occurrence&) = nullptr;  ///< Null if the rule always applies.
  Reason refusal = Reason::BAD_REQUEST;
};

constexpr std::string_view kSealsUnconfirmed = "seals_unconfirmed";

/// The first rule that applies decides. Without one, a concern of the level stop is a stop, and anything else is a
/// warning. Concerns count only for an event that releases the goods.
///
/// The first two columns agree, as do the last two, except where released programs rely on a difference.
constexpr auto kFindingRules = [] {
  using enum Consequence;
  // clang-format off
  return std::to_array<FindingRule>({
      // finding                 command  request  batch    requested row
      {kPossibleName,           {kRefuse, kRefuse, kRefuse, kRefuse}, is_converted_name, Reason::UNKNOWN_TRADER},
      // Released difference: /v1/complete gives such a row a refusal.
      {kPossibleName,           {kWarn,   kWarn,   kStop,   kRefuse}, nullptr, Reason::UNKNOWN_TRADER},
      // The rules would accept it, so that no record can block a number. Contesting the record ends the refusal.
      {kRecordedExport,         {kRefuse, kRefuse, kRefuse, kRefuse}, nullptr, Reason::DUPLICATE_NUMBER},
      {kPriceInText,            {kWarn,   kWarn,   kStop,   kStop}},
      {kValueExceeds,           {kRefuse, kRefuse, kStop,   kStop},   counts_value_twice, Reason::BAD_AMOUNT},
      {kValueExceeds,           {kWarn,   kWarn,   kStop,   kStop},   is_new_delivery},
      {"unopened",              {kWarn,   kWarn,   kStop,   kStop},   is_new_delivery},
      {"repeat",                {kWarn,   kWarn,   kStop,   kStop},   may_count_twice},
      {kOpeningStock,           {kWarn,   kWarn,   kStop,   kStop},   may_count_twice},
      {kOpeningStock,           {kWarn,   kWarn,   kAsk,    kAsk}},
      {kOpeningLot,             {kWarn,   kWarn,   kStop,   kStop},   may_count_twice},
      {kOpeningLot,             {kWarn,   kWarn,   kAsk,    kAsk}},
      {kOwnProduction,          {kWarn,   kWarn,   kAsk,    kAsk}},
      {kOtherName,              {kWarn,   kWarn,   kAsk,    kAsk}},
      // Released difference: a program may report broken seals by omitting the flag.
      {kSealsUnconfirmed,       {kAvoid,  kWarn,   kAvoid,  kAvoid}},
      {"held",                  {kWarn,   kWarn,   kStop,   kStop},   ends_hold},
      {"number_reported",       {kWarn,   kWarn,   kStop,   kStop},   receives_the_goods},
      {"duplicate_before_loss", {kWarn,   kWarn,   kStop,   kStop},   receives_the_goods},
      {"presented_twice",       {kWarn,   kWarn,   kWarn,   kWarn},   gives_own_reason},
  });
  // clang-format on
}();

const FindingRule* rule_for(const Occurrence& found) {
  const auto* rule = std::ranges::find_if(kFindingRules, [&](const FindingRule& one) {
    return one.code == found.code && (one.applies == nullptr || one.applies(found));
  });
  return rule == kFindingRules.end() ? nullptr : rule;
}

Consequence consequence_in(const FindingRule& rule, Way way) {
  return rule.by_way.at(std::to_underlying(way));
}

void add_if_undecided(const Occurrence& found, std::vector<std::string_view>& codes) {
  if (std::ranges::count(found.circumstances.despite, found.code) == 0 && std::ranges::count(codes, found.code) == 0)
    codes.push_back(found.code);
}

}  // namespace

std::optional<Error> draw_consequences(const Circumstances& circumstances, Advice& advice) {
  for (const facts::Concern& concern : advice.concerns.list) {
    if (!advice.releases_goods || concern.level == facts::ConcernLevel::kNote) continue;
    const Occurrence found{concern.code(), concern.values, circumstances, &concern};
    const FindingRule* rule = rule_for(found);
    const bool stops = rule != nullptr ? consequence_in(*rule, circumstances.way) == Consequence::kStop
                                       : concern.level == facts::ConcernLevel::kStop;
    if (stops) add_if_undecided(found, advice.stops);
  }
  std::optional<Error> refusal;
  for (const EventWarning& warning : advice.warnings) {
    const Occurrence found{warning.name, warning.values, circumstances};
    const FindingRule* rule = rule_for(found);
    if (rule == nullptr) continue;
    const Consequence consequence = consequence_in(*rule, circumstances.way);
    if (consequence == Consequence::kStop) add_if_undecided(found, advice.stops);
    if (consequence == Consequence::kAsk) add_if_undecided(found, advice.questions);
    if (consequence == Consequence::kRefuse && !refusal) {
      const std::string field = text_at(warning.values, "field");
      refusal = Error{rule->refusal, field.empty() ? "number" : field, warning.parts};
    }
  }
  return refusal;
}

bool leaves_seals_unreported(Way way) {
  return consequence_in(*std::ranges::find(kFindingRules, kSealsUnconfirmed, &FindingRule::code), way) ==
         Consequence::kAvoid;
}

std::vector<std::string_view> stopping_findings() {
  std::vector<std::string_view> codes;
  for (const FindingRule& rule : kFindingRules) {
    const Consequence consequence = consequence_in(rule, Way::kBatch);
    const bool can_stop = consequence == Consequence::kStop || consequence == Consequence::kAsk;
    if (can_stop && std::ranges::count(codes, rule.code) == 0) codes.push_back(rule.code);
  }
  return codes;
}

std::vector<std::string> describe_stops(const Advice& advice) {
  std::vector<std::string> sentences;
  for (const std::string_view code : advice.stops) {
    // The list has the worst concern first. One code can also be a lesser concern of a source.
    const auto worst = std::ranges::find(advice.concerns.list, code, &facts::Concern::code);
    for (const facts::Concern& concern : advice.concerns.list)
      if (concern.code() == code && concern.level == worst->level) sentences.push_back(facts::describe(concern));
    for (const EventWarning& warning : advice.warnings)
      if (warning.name == code && worst == advice.concerns.list.end()) sentences.push_back(warning.text);
  }
  return sentences;
}

}  // namespace kimberlite::prepare
