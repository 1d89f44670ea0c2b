#include "node/ledger/chair/chair.h"

#include <string>
#include <string_view>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/motions/motions.h"
#include "node/ledger/subjects.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

v1::ChairRecord load_chair(const Context& context) {
  return context.transaction.find<v1::ChairRecord>().value_or(v1::ChairRecord());
}

Result<void> check_eligible(const Context& context, const std::string& code) {
  const auto refuse = [&](std::string_view why, const Remedy& remedy) {
    return fail(Reason::NOT_ELIGIBLE, "code", concat({code, why}), remedy);
  };
  if (!is_member(context, code)) return refuse(" is not currently a participant", "Name a current participant.");
  TRY(require_connected(context, code, "code"));
  if (const auto measure = trade_bar(context, code))
    return refuse(concat({" is barred from trade by the measure ", measure->id()}), "Name another participant.");
  return {};
}

}  // namespace

Result<void> apply(Context& context, const v1::ChairSelectVice& event) {
  TRY(require_chair(context));
  TRY(check_eligible(context, event.code()));
  v1::ChairRecord record = load_chair(context);
  if (event.code() == record.chair() || event.code() == record.vice_chair())
    return fail(Reason::NOT_ELIGIBLE, "code", concat({event.code(), " is already the Chair or the Vice-Chair"}),
                "Name another participant.");
  if (context.has(RulesFeature::kViceChairSelectionNeedsMotion) || !event.motion().empty())
    TRY(use_adopted_motion(context, event));
  // The office of Vice-Chair can become vacant during the year, as it did in 2025. It is then filled at once.
  if (record.vice_chair().empty() ||
      (context.has(RulesFeature::kReturnToPaper) && !is_connected_member(context, record.vice_chair())))
    record.set_vice_chair(event.code());
  else
    record.set_next_vice_chair(event.code());
  context.transaction.store(key_of<v1::ChairRecord>(), record);
  return {};
}

Result<void> apply(Context& context, const v1::ChairHandover& event) {
  v1::ChairRecord record = load_chair(context);
  const auto year = static_cast<std::uint32_t>(year_of(context.now));
  if (event.motion().empty()) {
    // The Vice-Chair may sign too, so that a Chair cannot stay in office by refusing to hand over.
    if (!context.has(RulesFeature::kViceChairMayTakeOver) || !signed_by_root_of(context, record.vice_chair()))
      TRY(require_chair(context));
    if (year <= record.term())
      return fail(Reason::TERM_NOT_ENDED, "",
                  concat({record.chair(), " is the Chair until the end of ", std::to_string(record.term())}),
                  "Wait until then. To replace the Chair earlier, the participants must adopt a motion with the "
                  "subject chair:CODE, where CODE is the new Chair's code.");
    if (event.code() != record.vice_chair())
      return fail(Reason::NOT_VICE_CHAIR, "code",
                  record.vice_chair().empty() ? "there is no Vice-Chair to hand over to"
                                              : concat({"the Vice-Chair is ", record.vice_chair()}),
                  concat({record.vice_chair().empty() ? "To choose the next Chair"
                                                      : "Hand over to the Vice-Chair. To choose another Chair",
                          ", the participants must adopt a motion with the subject chair:CODE, where CODE is the new "
                          "Chair's code."}));
    TRY(check_eligible(context, event.code()));
  } else {
    TRY(require_representative(context));
    TRY(check_eligible(context, event.code()));
    TRY(use_adopted_motion(context, event));
  }
  v1::PastChair& past = *record.add_past();
  past.set_participant(record.chair());
  past.set_term(record.term());
  past.set_until_ms(context.now.value);
  if (event.code() == record.vice_chair()) {
    record.set_vice_chair(record.next_vice_chair());
    record.clear_next_vice_chair();
  }
  record.set_chair(event.code());
  record.set_term(year);
  context.transaction.store(key_of<v1::ChairRecord>(), record);
  return {};
}

const Subject kChair = handlers_of<v1::ChairSelectVice, v1::ChairHandover>;

}  // namespace kimberlite::ledger
