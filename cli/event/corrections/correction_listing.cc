#include "cli/event/corrections/correction_listing.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <boost/json.hpp>
#include <filesystem>
#include <functional>
#include <optional>
#include <ostream>
#include <set>
#include <utility>
#include <vector>

#include "cli/event/corrections/correction_text.h"
#include "cli/event/event_verbs.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/value_reader.h"
#include "cli/signing/certificate_records.h"
#include "cli/signing/certificate_signer.h"
#include "cli/signing/correction_keys.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/facts/rules_view.h"
#include "node/facts/state_view.h"
#include "node/guidance/correction_offers.h"
#include "node/ledger/corrections/signatures.h"
#include "node/ledger/state_key.h"
#include "node/prepare/request/completion_request.h"
#include "proto/base/formats.h"
#include "proto/base/printable.h"
#include "proto/text/help_wrapping.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

namespace json = boost::json;
using CorrectionUse = std::function<Result<void>(const prepare::CorrectionReader&, const v1::GetStatusResponse&)>;

Result<void> read_corrections(const Context& context, const ClientConfig& config, const CorrectionUse& use) {
  TRY_ASSIGN(const auto status, recent_status_of_any_node(config, context.timeout_ms()));
  TRY_ASSIGN(auto values, ValueReader::create(context.options, config));
  const auto read = [&](const StateReader& state) {
    const facts::StateView visible([&](std::string_view key) -> std::optional<std::string> {
      try {
        return state.get(key);
      } catch (const facts::RecordUnavailable&) {
        return std::nullopt;
      }
    });
    return use({state, values.revealed(visible), TimeMs{status.ledger_time_ms()}}, status);
  };
  TRY_ASSIGN(auto result, state_of_any_node(config, context.timeout_ms()).read(read));
  return result;
}

/// Returns the state key of the record that the user means.
Result<std::string> record_to_correct(const CorrectionKeys& keys, const std::string& typed) {
  const std::string number = parse_typed_id(typed).number;
  std::vector<std::string> candidates{ledger::key_of<v1::LicenceRecord>(absl::AsciiStrToUpper(typed)),
                                      ledger::key_of<v1::TradeNoteRecord>(absl::AsciiStrToUpper(typed)),
                                      ledger::key_of<v1::WriteOffRecord>(typed)};
  if (typed.contains('/')) candidates = {typed};
  if (!number.empty()) {
    const auto signer = find_certificate_signer(keys.state, *event_kind_named("correct.certificate"),
                                                {number, keys.party, keys.wallet.parties()});
    if (signer) return ledger::key_of<v1::CertificateRecord>(signer->id);
    if (signer.error().reason != Reason::UNKNOWN_CERTIFICATE) return std::unexpected(signer.error());
    candidates.push_back(ledger::key_of<v1::RecordingsRecord>(number));
  }
  for (const std::string& key : candidates)
    if (keys.state.get(key)) return key;
  return fail(Reason::NOT_FOUND, typed,
              "the ledger has no certificate, licence, note or write-off with this number or id",
              "Check it, or see `kimberlite correct --help`.");
}

std::string correction_title(const std::string& kind, v1::StepKind step) {
  if (kind == "undo") return "Undo the " + ledger::step_label(step);
  if (kind == "cancel") return "Cancel it";
  if (kind == "cancel_supplement") return "Cancel the supplement";
  if (kind == "split") return "Split a later delivery off the receipt";
  if (kind == "merge") return "Merge the supplement into the first delivery";
  if (kind == "revive") return "Restore it";
  if (kind == "redirect") return "Change the destination";
  return kind == "trader" ? "Change the importing trader" : "Change the " + kind;
}

void print_offer(std::ostream& out, const std::string& party, const guidance::CorrectionOffer& offer) {
  constexpr std::size_t kIndent = 4;
  const EventVerb& verb = *std::ranges::find(event_verbs(), event_kind_named(offer.event), &EventVerb::event);
  std::string text = correction_title(offer.kind, offer.step ? offer.step->kind : v1::STEP_KIND_UNSPECIFIED) + ".";
  if (const v1::CorrectedRecord& after = offer.forecast.after(); offer.fields.empty() && after.has_certificate())
    absl::StrAppend(&text, " The state is then \"", text_at(message_to_json(after.certificate()), "state"), "\".");
  if (!offer.forecast.missing().empty())
    absl::StrAppend(&text, " This also needs ", ledger::describe_missing_signatures(offer.forecast), ".");
  std::string command = absl::StrCat("kimberlite ", verb.command(), " ", text_at(offer.values, json_name(*verb.first)));
  if (offer.step) absl::StrAppend(&command, " --step ", ledger::step_label(offer.step->kind));
  if (const std::string id = text_at(offer.values, "supplement"); !id.empty()) {
    absl::StrAppend(&command, " --supplement ", id);
    if (offer.values.contains("keep_totals")) command += " --keep-totals";
    if (offer.kind != "split")
      absl::StrAppend(&text, " It is the delivery of ", text_at(offer.values, "carats"), " ct on ",
                      text_at(offer.values, "receipt_date"), ".");
  }
  for (const char* flag : {"cancel", "revive"})
    if (offer.values.contains(flag)) absl::StrAppend(&command, " --", flag);
  out << "\n  " << printable(text) << "\n    " << printable(command) << " --as " << printable(party)
      << " --cause REASON\n";
  std::vector<std::string> flags;
  for (const EventOption& option : verb.options)
    if (std::ranges::count(offer.fields, json_name(*option.field)) > 0) flags.push_back(option.flag);
  if (!flags.empty())
    out << "    "
        << wrap_help(
               (offer.kind == "split" ? "Add its figures: " : "Add only what changes: ") + absl::StrJoin(flags, ", "),
               kIndent, kIndent)
        << '\n';
}

std::string why_blocked(const guidance::BlockedCorrection& blocked) {
  if (blocked.refusal) return with_commands(blocked.refusal->message.text());
  if (!blocked.later_step) return "only " + blocked.participant + " can do this.";
  const char* which = blocked.undoes == blocked.later_step->kind ? "its own " : "the ";
  return blocked.participant + " must first undo " + which + ledger::step_label(blocked.later_step->kind) + ".";
}

void print_offers(std::ostream& out, const std::string& party, const guidance::CorrectionOffers& found) {
  if (!found.offers.empty()) out << "\nWhat " << printable(party) << " can do now:\n";
  for (const guidance::CorrectionOffer& offer : found.offers) print_offer(out, party, offer);
  if (!found.blocked.empty()) out << "\nWhat " << printable(party) << " cannot do now:\n\n";
  for (const guidance::BlockedCorrection& blocked : found.blocked)
    out << "  " << correction_title(blocked.kind, blocked.undoes) << ": " << printable(why_blocked(blocked)) << '\n';
}

void print_correction_listing(const Context& context, const prepare::CorrectionReader& reader,
                              const ledger::BlockInfo& block, const CorrectionKeys& keys, const std::string& record) {
  facts::RulesView rules(reader.state, reader.ledger_time);
  std::set<std::string> sides;
  for (const char* event : {"correct.certificate", "correct.trader", "correct.undo"})
    if (const auto proposer = guidance::proposer_of(rules.context(), event, record)) sides.insert(proposer->party);
  prepare::CorrectionHistory history = reader.history_of(record).value_or(prepare::CorrectionHistory());
  if (!context.options.json) context.out << "Corrections of " << printable(record) << '\n';
  json::object parties;
  for (const std::string& party : sides) {
    const guidance::CorrectionOffers found = guidance::correction_offers(reader, block, record, keys.of(party));
    if (!found.offers.empty() || !found.blocked.empty()) parties[party] = guidance::offers_to_json(found);
    if (!context.options.json) print_offers(context.out, party, found);
  }
  if (context.options.json) {
    json::object response = prepare::corrections_to_json(history);
    response["record"] = record;
    response["parties"] = std::move(parties);
    context.out << response << '\n';
    return;
  }
  if (parties.empty() && !sides.empty())
    context.out << "\nOnly an office of " << printable(absl::StrJoin(sides, " or ")) << " can correct this record.\n";
  history.applied.clear();
  print_corrections(context.out, history);
  for (const v1::CorrectionRecord& correction : history.pending)
    if (!keys.that_can("correct.reject", correction).empty())
      context.out << "To refuse or withdraw it: kimberlite correct reject " << printable(correction.id())
                  << " --cause REASON\n";
}

}  // namespace

Result<void> list_corrections(const Context& context, const std::string& typed, const std::string& party,
                              const std::string& office) {
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  const Wallet wallet(std::filesystem::path(context.options.home) / "keys", context.err);
  const std::string padded = resolve_typed_number(context, typed);
  const auto list = [&](const prepare::CorrectionReader& reader, const v1::GetStatusResponse& status) -> Result<void> {
    if (!has_feature(status.rules(), RulesFeature::kCorrections))
      return fail(Reason::BAD_REQUEST, "arguments", remedies_without_corrections(status.rules()));
    const CorrectionKeys keys{reader.state, reader.ledger_time, wallet, party, office};
    // The id of a licence or a note can look like a short number, and comes first.
    auto found = record_to_correct(keys, typed);
    if (!found && padded != typed) found = record_to_correct(keys, padded);
    TRY_ASSIGN(const std::string record, std::move(found));
    print_correction_listing(context, reader, prepare::LedgerStatus(status).block, keys, record);
    return {};
  };
  return read_corrections(context, config, list);
}

Result<std::optional<prepare::CorrectionHistory>> fetch_corrections(const Context& context, const ClientConfig& config,
                                                                    const std::string& key,
                                                                    const google::protobuf::Message& record) {
  const json::object fields = message_to_json(record);
  if (!fields.contains("proposals") && !fields.contains("last_correction") &&
      record.GetDescriptor() != v1::CorrectionRecord::descriptor())
    return std::nullopt;
  prepare::CorrectionHistory history;
  const auto fetch = [&](const prepare::CorrectionReader& reader, const v1::GetStatusResponse&) -> Result<void> {
    const std::string kind = ledger::key_of<v1::CorrectionRecord>();
    const auto one = key.starts_with(kind) ? reader.find(key.substr(kind.size())) : std::nullopt;
    if (!one)
      history = reader.history_of(key).value_or(prepare::CorrectionHistory());
    else if (one->state() == v1::CORRECTION_STATE_PENDING)
      history.pending.push_back(*one);
    else if (one->state() == v1::CORRECTION_STATE_APPLIED)
      history.applied.push_back(*one);
    else
      history.unapplied = one;
    return {};
  };
  TRY(read_corrections(context, config, fetch));
  return history;
}

}  // namespace kimberlite::cli
