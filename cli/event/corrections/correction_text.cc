#include "cli/event/corrections/correction_text.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>

#include <utility>
#include <vector>

#include "cli/event/event_verbs.h"
#include "cli/terminal/table.h"
#include "node/facts/corrected_fields.h"
#include "node/ledger/certificate/steps.h"
#include "node/ledger/corrections/signatures.h"
#include "proto/base/civil_time.h"
#include "proto/base/printable.h"
#include "proto/rules_features.h"

namespace kimberlite::cli {
namespace {

std::string date_at(std::int64_t time_ms) {
  return format_date(day_of(TimeMs{time_ms}));
}

std::string party_with_office(const std::string& party, const std::string& holder) {
  return holder.empty() ? party : absl::StrCat(party, " (", holder, ")");
}

std::string pending_status(const v1::CorrectionRecord& correction) {
  std::string text =
      printable(absl::StrCat("PENDING: ", correction.id(), " has NOT taken effect. It needs the signature of ",
                             ledger::describe_missing_signatures(correction), ". It lapses on ",
                             date_at(correction.until_ms()), ", or at the record's next step."));
  for (const v1::MissingSignature& missing : correction.missing()) {
    const bool is_motion = missing.party().empty();
    absl::StrAppend(&text, "\n",
                    printable(absl::StrCat("Next for ", is_motion ? "any participant" : missing.party(),
                                           ": kimberlite correct sign ", correction.id(), " --as ",
                                           is_motion ? "CODE --propose MOTION" : missing.party())));
    if (is_motion) text += "\nOnce that motion is adopted: kimberlite motion carry-out MOTION --as CODE";
  }
  return text;
}

}  // namespace

void print_correction(std::ostream& out, const v1::CorrectionRecord& correction) {
  out << printable(absl::StrCat("Correction of ", correction.about(), " by ", correction.participant(), ": ",
                                correction.cause()))
      << '\n';
  if (correction.step() != v1::STEP_KIND_UNSPECIFIED)
    out << "It undoes the " << absl::StrReplaceAll(ledger::step_label(correction.step()), {{"_", " "}}) << ".\n";
  for (const v1::HistoryLine& line : correction.undone())
    out << printable(absl::StrCat("It takes back ", line.event(), " of ", format_time(TimeMs{line.at_ms()}), " by ",
                                  party_with_office(line.by(), line.holder()), ", which stays in the log",
                                  line.cause().empty() ? "." : ": ", line.cause()))
        << '\n';
  Table table({"detail", "before", "after"});
  const auto or_none = [](const std::string& value) { return value.empty() ? "none" : value; };
  for (const facts::FieldChange& change : facts::changes_between(correction.before(), correction.after()))
    table.add({facts::change_label(change), or_none(change.before), or_none(change.after)});
  if (table.empty()) return;
  out << '\n';
  table.print(out);
  out << '\n';
}

std::string correction_status(const v1::CorrectionRecord& correction) {
  if (correction.state() == v1::CORRECTION_STATE_PENDING) return pending_status(correction);
  if (correction.state() == v1::CORRECTION_STATE_LAPSED)
    return printable(correction.id() + " has lapsed without effect. If it is still needed, propose it again.");
  if (correction.state() != v1::CORRECTION_STATE_APPLIED)
    return printable(
        absl::StrCat(correction.id(), " has no effect, because ",
                     correction.rejected_by().empty() ? correction.participant() : correction.rejected_by(),
                     correction.state() == v1::CORRECTION_STATE_REFUSED ? " refused it"
                     : correction.rejected_by().empty()                 ? " replaced it with a later correction"
                                                                        : " withdrew it",
                     correction.rejection().empty() ? "." : ": ", correction.rejection()));
  std::vector<std::string> signers;
  for (const v1::CorrectionSignature& one : correction.signatures())
    signers.push_back(one.motion().empty() ? party_with_office(one.party(), one.holder())
                                           : "the motion " + one.motion());
  std::string text = absl::StrCat(correction.id(), " took effect on ", date_at(correction.ended_ms()), ", signed by ",
                                  absl::StrJoin(signers, " and "), ".");
  if (prepare::outdates_print(correction))
    absl::StrAppend(&text, " Copies printed before revision ", correction.after().certificate().revision(),
                    " are out of date.");
  return printable(text);
}

std::string correction_forecast(const v1::CorrectionRecord& correction) {
  if (!correction.rejected_by().empty()) return "Your signature ends this correction without effect.";
  std::string text = correction.missing().empty()
                         ? "The correction takes effect with your signature."
                         : "The correction will be pending until it also has the signature of " +
                               ledger::describe_missing_signatures(correction) + ".";
  if (prepare::outdates_print(correction) && correction.after().certificate().received_ms() == 0)
    absl::StrAppend(&text, " The exporter must then print revision ", correction.after().certificate().revision(),
                    " in the web console.");
  return printable(text);
}

void print_corrections(std::ostream& out, const prepare::CorrectionHistory& history) {
  const auto print = [&](const v1::CorrectionRecord& correction) {
    out << '\n';
    print_correction(out, correction);
    out << correction_status(correction) << '\n';
  };
  for (const v1::CorrectionRecord& correction : history.pending) print(correction);
  if (history.unapplied) print(*history.unapplied);
  for (const v1::CorrectionRecord& correction : history.applied) print(correction);
  if (!history.applied.empty() && !history.applied.back().previous().empty())
    out << "\nFor the correction before these, run `kimberlite show correction/"
        << printable(history.applied.back().previous()) << "`.\n";
}

Explanation remedies_without_corrections(std::uint32_t rules_version) {
  constexpr std::pair<const char*, const char*> kRemedies[] = {
      {"cert.void", "void a certificate before its shipment (kimberlite void)"},
      {"cert.correct",
       "correct the figures of held production (kimberlite correct NUMBER --carats CARATS --cause REASON)"},
      {"receipt.withdraw", "withdraw a receipt within 24 hours (kimberlite receipt withdraw)"},
      {"cert.amend_record", "amend a recorded certificate that nothing draws on (kimberlite cert amend-record)"},
      {"cert.note", "attach a note (kimberlite cert note)"}};
  std::vector<std::string> remedies;
  for (const auto& [event, remedy] : kRemedies)
    if (event_kind_named(event)->since <= rules_version) remedies.emplace_back(remedy);
  return {absl::StrCat("the network uses rules version ", rules_version, ", under which you can only ",
                       absl::StrJoin(remedies, ", or ")),
          absl::StrCat("For other corrections, ask the Chair to begin version ",
                       first_version_with(RulesFeature::kCorrections), " (kimberlite rules begin).")};
}

std::string with_commands(std::string message) {
  std::vector<std::pair<std::string, std::string>> names{
      {"(allocated)", "(--allocated)"},
      {"(ban_exception)", "(--ban-exception)"},
      {"(resolution)", "(--resolution)"},
      {"(decision)", "(--decision)"},
      {"(usd)", "(--usd)"},
      {"(revive)", "(--revive)"},
      {"(keep_totals)", "(--keep-totals)"},
      {"(with_receipt)", "(--with-receipt)"},
      {"(receipt_date and late_cause)", "(--receipt-date and --late-cause)"},
      {"(ship_date and late_cause)", "(--ship-date and --late-cause)"},
      {"(late_cause)", "(--late-cause)"},
      {"(duplicate_cause)", "(--duplicate-cause)"},
      {"(correction_cause)", "(--correction-cause)"}};
  for (const EventVerb& verb : event_verbs()) {
    const std::string event(verb.event->name);
    const std::string command = "kimberlite " + verb.command();
    names.emplace_back(absl::StrCat("(event ", event, ")"), absl::StrCat("(", command, ")"));
    names.emplace_back(absl::StrCat("(event ", event, " "), absl::StrCat("(", command, " "));
    names.emplace_back(absl::StrCat("or ", event, ")"), absl::StrCat("or ", command, ")"));
  }
  absl::StrReplaceAll(names, &message);
  return message;
}

}  // namespace kimberlite::cli
