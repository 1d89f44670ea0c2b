#include "node/office/printing/letterhead.h"

#include <boost/json.hpp>

#include "node/facts/rules_view.h"
#include "node/facts/verdicts/published_contacts.h"
#include "node/ledger/rules.h"
#include "node/office/activity/activity.h"

namespace kimberlite::office {
namespace {

Letterhead letterhead_of_row(const tables::Statement& row) {
  return {row.text(0), row.text(1)};
}

Result<Letterhead> stored_letterhead(Store& store, const std::string& office) {
  TRY_ASSIGN(const auto found,
             store.first_row(letterhead_of_row, "SELECT name, address FROM letterheads WHERE office = ?", {office}));
  return found.value_or(Letterhead{});
}

}  // namespace

Result<Letterhead> letterhead_of(Session& session, const std::string& office) {
  TRY_ASSIGN(Letterhead letterhead, stored_letterhead(session.store, office));
  facts::RulesView rules(session.ledger, ledger::ledger_time(session.ledger, session.now));
  if (const auto contact = facts::find_contact(rules.context(), session.participant, office))
    letterhead.name = contact->name();
  return letterhead;
}

Result<void> save_letterhead(Session& session, const Letterhead& letterhead) {
  if (!session.user.is_officer() || session.user.is_root)
    return fail(Reason::NOT_A_PARTICIPANT, "key", "only an office can change its own name and address",
                "Sign in with a key of that office.");
  const std::string& office = session.user.code;
  TRY_ASSIGN(const auto earlier, stored_letterhead(session.store, office));
  TRY(session.store.execute("REPLACE INTO letterheads VALUES (?, ?, ?)",
                            {office, letterhead.name, letterhead.address}));
  return log_change(session, {.action = "letterhead.change",
                              .subject = office,
                              .before = {{"name", earlier.name}, {"address", earlier.address}},
                              .after = {{"name", letterhead.name}, {"address", letterhead.address}}});
}

}  // namespace kimberlite::office
