// The commands that submit one event, which are generated from the schema (event_verbs.h), and `send`, which submits
// any event given as JSON.
#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>

#include <CLI/CLI.hpp>
#include <boost/json.hpp>
#include <functional>
#include <memory>
#include <sstream>

#include "cli/commands/command_documents.h"
#include "cli/commands/commands.h"
#include "cli/commands/event_groups.h"
#include "cli/event/confirmation.h"
#include "cli/event/corrections/correction_listing.h"
#include "cli/event/event_submission.h"
#include "cli/event/event_verbs.h"
#include "cli/event/key_review.h"
#include "cli/event/membership_fields.h"
#include "cli/event/proposal.h"
#include "cli/event/submission_report.h"
#include "cli/home/token_key.h"
#include "cli/terminal/context.h"
#include "cli/terminal/json_output.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/reports.pb.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/base/json_object.h"
#include "proto/rules_features.h"
#include "proto/text/event_json.h"

namespace kimberlite::cli {

namespace {

using google::protobuf::FieldDescriptor;

constexpr std::string_view kCommentEvent = "review.comment";
constexpr std::string_view kConfidentialOnly = "; only on a network with confidential values";
constexpr const char* kOnlyParty = "the only party whose keys are in the home folder";

using Submit = std::function<Result<SubmittedEvent>(EventSession& session)>;

ExitCode submit_one(const Context& context, const Submit& submit, const EventArguments& arguments) {
  auto config = load_client_config(context.options);
  if (!config) return context.report(config.error());
  auto genesis = load_home_genesis(context.options);
  if (!genesis) return context.report(genesis.error(), ExitCode::kUsage);
  EventSession session(context, std::move(*config), std::move(*genesis), arguments);
  const auto submission = submit(session);
  if (submission) return report_submission(session, *submission);
  const ExitCode code = exit_code_of(submission.error().reason);
  // These errors come from local checks, before anything was sent. Report them as usage errors, not as refusals by
  // the ledger.
  const bool own = code == ExitCode::kRefused && submission.error().reason != Reason::UNKNOWN_CERTIFICATE;
  return context.report(submission.error(), own ? ExitCode::kUsage : code);
}

Result<SubmittedEvent> send_json_or_file(EventSession& session) {
  const std::string& given = session.arguments.raw;
  if (given.find('{') == std::string::npos) return submit_signed_file(session, given);
  TRY_ASSIGN(const auto typed, parse_object(given, "EVENT"));
  TRY_ASSIGN(auto draft, draft_of_json(session, typed));
  return submit_draft(session, std::move(draft));
}

Result<SubmittedEvent> carry_out_motion(EventSession& session) {
  TRY_ASSIGN(const auto decided, event_of_motion(session, session.arguments.first));
  TRY_ASSIGN(auto draft, draft_of_json(session, decided));
  draft.is_borrowed = true;
  return submit_draft(session, std::move(draft));
}

/// Returns the placeholder for a value of the given form, or "" if the form has none.
std::string_view value_name_of(v1::FieldOption::Form form) {
  switch (form) {
    case v1::FieldOption::PUBLIC_KEY:
      return "KEY|FILE";
    case v1::FieldOption::DIGEST:
      return "DIGEST|FILE";
    case v1::FieldOption::SIGNATURE:
    case v1::FieldOption::EVENT:
      return "HEX";
    case v1::FieldOption::HOST_PORT:
      return "HOST:PORT";
    case v1::FieldOption::CODE:
    case v1::FieldOption::PARTY:
      return "CODE";
    case v1::FieldOption::HOLDER:
      return "NAME";
    case v1::FieldOption::RECORD_ID:
      return "ID";
    case v1::FieldOption::CERTIFICATE_NUMBER:
    case v1::FieldOption::TECHNICAL_NUMBER:
      return "NUMBER";
    default:
      return "";
  }
}

/// Returns the placeholder for an option's value in the help: the choices in braces, or a type such as DATE.
std::string value_name_of(const FieldDescriptor& field) {
  const v1::FieldOption& option = field_option(field);
  std::vector<std::string> choices(option.choices().begin(), option.choices().end());
  if (const auto* values = field.enum_type())
    for (int index = 1; index < values->value_count(); ++index) choices.push_back(value_name(*values->value(index)));
  if (!choices.empty()) return "{" + absl::StrJoin(choices, ",") + "}";
  switch (shape_of(field)) {
    case Shape::kHundredths:
      return field.name().ends_with("_cents") ? "USD" : "CARATS";
    case Shape::kDate:
      return "DATE";
    case Shape::kTime:
      return "TIME";
    case Shape::kPlain:
      break;
  }
  if (const std::string_view name = value_name_of(option.form()); !name.empty()) return std::string(name);
  if (field.message_type() != nullptr) return "VALUE";
  return field.cpp_type() == FieldDescriptor::CPPTYPE_STRING ? "TEXT" : "NUMBER";
}

/// Returns whether the field is a single origin that also accepts a list, which the parser moves to `origins`.
bool has_origin_list(const FieldDescriptor& field) {
  return field.name() == "origin" && field.containing_type()->FindFieldByName("origins") != nullptr;
}

/// Returns the part of a field's help that applies only to the command line, where a file can stand for a key or a
/// digest (file_values.h).
std::string_view input_hint(const FieldDescriptor& field) {
  const v1::FieldOption& option = field_option(field);
  if (option.form() == v1::FieldOption::EVENT)
    return "; give it in hexadecimal, or run that event's own command with --propose";
  if (option.form() == v1::FieldOption::PUBLIC_KEY || option.of_key())
    return "; give it in hexadecimal, or name the key file";
  if (field.name() == "with_receipt") return " (default: if the receipt only repeated the wrong figures)";
  if (field.name() == "importer_trader" && field.containing_type() != v1::CorrectTrader::descriptor() &&
      option.default_() == v1::FieldOption::NOTHING)
    return "; omit it if the importer is not enrolled";
  if (has_origin_list(field)) return "; separate several origins with commas, as in BW,NA";
  if (option.form() == v1::FieldOption::CERTIFICATE_NUMBER && option.help().starts_with("the id "))
    return "; the printed number is enough unless it has several records";
  if (field.name() == "blind" || field.name() == "findings_salt") return "; give it in hexadecimal";
  if (field.name() == "review" && field.containing_type() == v1::DocumentAdd::descriptor())
    return " (default: the published review that cites the file, if you may name it)";
  if (field.message_type() == v1::ReportSection::descriptor())
    return ". In place of DIGEST, you can name a file to hash";
  // A digest of private details needs a salt, which hashing a file does not add.
  if (option.form() == v1::FieldOption::DIGEST && field.name() != "private_digest")
    return "; give it in hexadecimal, or name a file to hash";
  return "";
}

/// Returns the schema's help for a field, capitalized like the other help texts.
std::string field_help(const FieldDescriptor& field) {
  std::string help = help_of(field);
  help.insert(field_option(field).help().size(), input_hint(field));
  if (field_option(field).confidential_only()) help += kConfidentialOnly;
  if (field_option(field).price() && field.containing_type()->FindFieldByName("encrypted_value") == nullptr)
    help += "; omitted on a network with confidential values";
  if (!help.empty()) help.front() = absl::ascii_toupper(static_cast<unsigned char>(help.front()));
  return help;
}

/// Returns the help for a command's first argument. It lists any choices, because an argument has no placeholder.
std::string argument_help(const FieldDescriptor& field) {
  const std::string value = value_name_of(field);
  if (!value.starts_with('{')) return field_help(field);
  return field_help(field) + "; one of " + absl::StrReplaceAll(value, {{"{", ""}, {",", ", "}, {"}", ""}});
}

/// Returns whether the option names the motion that authorizes the event.
bool is_motion(const EventOption& option) {
  return option.field->name() == "motion";
}

void add_option(CLI::App& command, const EventOption& option, EventArguments& arguments) {
  const FieldDescriptor& field = *option.field;
  const std::string help = field_help(field);
  const std::string names = option.flag + (option.alias.empty() ? "" : "," + option.alias);
  CLI::Option* added = nullptr;
  if (field.cpp_type() == FieldDescriptor::CPPTYPE_BOOL) {
    added = command.add_flag(names, arguments.switches[option.flag], help);
    added->each([&arguments, flag = option.flag](const std::string&) { arguments.given_switches.insert(flag); });
  } else if (field.is_repeated()) {
    added = command.add_option(names, arguments.lists[option.flag], help)->expected(1)->take_all();
    if (field.message_type() == nullptr) added->delimiter(',');
  } else {
    added = command.add_option(names, arguments.texts[option.flag], help);
    if (has_origin_list(field)) added->join(',');
  }
  added->required(option.required && !is_motion(option));
  if (field.cpp_type() != FieldDescriptor::CPPTYPE_BOOL) added->type_name(value_name_of(field));
}

/// Returns the parent command for an event's command, such as `motion` for `motion open`. Creates the parent on first
/// use.
CLI::App& parent_of(CLI::App& app, const EventVerb& verb) {
  if (verb.group.empty()) return app;
  const auto known = app.get_subcommands([&](const CLI::App* command) { return command->get_name() == verb.group; });
  if (!known.empty()) return *known.front();
  auto* parent = app.add_subcommand(verb.group, std::string(event_group_description(verb.group)));
  if (!verb.group_alias.empty()) parent->alias(verb.group_alias);
  return *parent->require_subcommand(1);
}

/// Returns whether the command may take several certificate numbers and submit the same event for each. It may not if
/// one of its options, such as a weight, applies to only one certificate.
bool accepts_several_certificates(const EventVerb& verb) {
  const auto is_certificate_specific = [](const EventOption& option) {
    const v1::FieldOption& field = field_option(*option.field);
    return (field.asked() && shape_of(*option.field) == Shape::kHundredths) ||
           field.form() == v1::FieldOption::TECHNICAL_NUMBER || field.form() == v1::FieldOption::CERTIFICATE_NUMBER;
  };
  return is_about_certificate(verb) && verb.group != kCorrectionGroup &&
         std::ranges::none_of(verb.options, is_certificate_specific);
}

/// Fails if the text that all events share has the price of one certificate, because each of them would publish it.
/// Leaves all other errors and messages to the submissions.
Result<void> check_shared_text(const Context& context, const EventVerb& verb, EventArguments arguments,
                               const std::vector<std::string>& numbers) {
  const auto config = load_client_config(context.options);
  const auto genesis = load_home_genesis(context.options);
  if (!config || !genesis) return {};
  std::ostringstream ignored;
  const Context quiet{context.options, ignored, ignored, {}};
  arguments.only_reviews = true;
  for (const std::string& number : numbers) {
    arguments.first = number;
    EventSession session(quiet, *config, *genesis, arguments);
    auto draft = draft_of_verb(session, verb);
    if (!draft || !prepare::may_reveal_price(draft->event)) continue;
    const auto reviewed = sign_draft(session, *draft);
    if (!reviewed && reviewed.error().reason == Reason::TEXT_IS_CONFIDENTIAL) return std::unexpected(reviewed.error());
  }
  return {};
}

/// Submits the event for the first certificate and then for each of `numbers`. Returns the exit code of the first
/// failure. Continues after a failure, unless a hardware token has rejected its PIN.
CommandResult submit_all(const Context& context, const EventVerb& verb, EventArguments arguments,
                         std::vector<std::string> numbers) {
  if (verb.event->name == kReplaceEvent) {
    TRY(check_review_arguments(context, arguments.key_review));
    if (const auto resumed = resume_key_replacement(context, arguments)) return *resumed;
  }
  const Submit submit = [&verb](EventSession& session) -> Result<SubmittedEvent> {
    TRY_ASSIGN(auto draft, draft_of_verb(session, verb));
    return submit_draft(session, std::move(draft));
  };
  numbers.insert(numbers.begin(), arguments.first);
  arguments.is_batch = numbers.size() > 1 && (arguments.yes || context.options.json || !can_ask(context));
  if (arguments.is_batch) TRY(as_usage_error(check_shared_text(context, verb, arguments, numbers)));
  ExitCode code = ExitCode::kOk;
  for (const std::string& number : numbers) {
    arguments.first = number;
    const ExitCode next = with_json_failure(context, [&] { return submit_one(context, submit, arguments); });
    if (code == ExitCode::kOk) code = next;
    if (!check_no_pin_rejected()) break;
  }
  return code;
}

/// Adds --propose, --closes and --meeting to the command of an event that a motion can authorize.
void add_proposal(CLI::App& command, ProposalArguments& arguments) {
  auto* propose =
      command.add_option("--propose", arguments.motion,
                         "Open a motion with this id that proposes the event, instead of submitting the event. After "
                         "the motion is adopted, run `kimberlite motion carry-out`. Needs rules version 3 or later");
  propose->type_name("MOTION");
  command
      .add_option("--closes", arguments.closes,
                  "Deadline for objections to the motion (default: the earliest time allowed)")
      ->type_name("TIME")
      ->needs(propose);
  command
      .add_option("--meeting", arguments.meeting,
                  "Id of the meeting that decides the motion; the meeting must be in session. From rules version 4, "
                  "open a reserved matter early enough for the full time for objections to end during the meeting")
      ->type_name("ID")
      ->needs(propose);
}

/// The admission event can take its fields from the applicant's signed offer file (--offer). The user then gives only
/// --decision.
constexpr std::string_view kAdmissionEvent = "participant.admit";
constexpr std::string_view kDecisionFlag = "--decision";

void require_without_offer(const EventVerb& verb, const EventArguments& arguments) {
  if (verb.event->name != kAdmissionEvent || !arguments.offer.empty()) return;
  std::vector<std::string> missing;
  for (const EventOption& option : verb.options)
    if (option.required && !is_motion(option) && arguments.texts.at(option.flag).empty())
      missing.push_back(option.flag);
  if (!missing.empty()) throw CLI::RequiredError(absl::StrJoin(missing, ", "));
}

/// For an event that always needs a motion, throws CLI::RequiredError unless --motion or --propose is given.
void require_motion(const EventVerb& verb, const EventArguments& arguments) {
  const auto motion = std::ranges::find_if(verb.options, [](const EventOption& option) { return is_motion(option); });
  if (motion == verb.options.end() || !motion->required || !arguments.proposal.motion.empty()) return;
  if (arguments.texts.at(motion->flag).empty()) throw CLI::RequiredError(motion->flag);
}

void add_send_options(CLI::App& command, EventArguments& arguments, bool depends_on_rules = false) {
  command.add_flag("--yes,-y", arguments.yes, "Submit without asking for confirmation");
  command.add_flag("--dry-run", arguments.dry_run,
                   "Check whether the ledger would accept the event, without submitting it");
  auto* save =
      command.add_option("--save", arguments.save, "Save the signed event to this file instead of submitting it")
          ->type_name("FILE");
  if (!depends_on_rules) return;
  command
      .add_option("--rules", arguments.rules,
                  "The network's current rules version, for --save when no node responds (default: the version in the "
                  "genesis document)")
      ->type_name("N")
      ->check(CLI::Range(kFirstRulesVersion, kNewestRulesVersion).description(""))
      ->needs(save);
}

void add_signer_option(CLI::App& command, EventArguments& arguments, const std::string& default_party) {
  command
      .add_option("--as", arguments.party, "Code of the party that signs, such as BW (default: " + default_party + ")")
      ->type_name("CODE");
}

void add_move_option(CLI::App& command, EventArguments& arguments) {
  command.add_flag("--move-write-offs", arguments.moves_write_offs,
                   "If allocated write-offs took the carats that this event needs, move them to other lots");
}

/// Adds --office or --trader to the command of an event that one of them can sign.
void add_holder_option(CLI::App& command, const EventVerb& verb, std::string& holder) {
  const v1::EventOption::Signer signer = verb.event->option->signed_by();
  const bool by_trader = signer == v1::EventOption::TRADER;
  if (!by_trader && !verb.group.empty() && !office_may_sign(*verb.event)) return;
  const char* help = "Office that signs (default: the signing party's first office that may sign this event)";
  if (by_trader)
    help = is_about_certificate(verb) ? "Trader that signs (default: the trader named on the certificate)"
                                      : "Trader that signs (default: the trader whose key is in the home folder)";
  else if (verb.group == kDocumentGroup)
    help = "Office that signs (default: the root key, a delegate or the first office whose key is in the home folder)";
  else if (verb.group == kCorrectionGroup)
    help =
        "Office that signs (default: the first key in the home folder that may sign, with offices before the root key)";
  else if (verb.group == "key")
    help =
        "Office (for a trader's key) or administrator (for an office key) that signs (default: the root key, or else "
        "the administrator whose key is in the home folder)";
  command.add_option(by_trader ? "--trader,--body" : "--office,--body", holder, help)->type_name("NAME");
}

/// Returns whether the client builds the event differently under different rules versions: as a motion, or with a proof
/// of possession.
bool built_for_rules_version(const EventKind& event) {
  return !event.option->decides().empty() || event.type->FindFieldByName("proof") != nullptr;
}

/// Returns the sentence of a command's help that names the signer if the usual one is not connected, or "".
std::string_view stand_in_note(const EventKind& event) {
  if (event.name == "tech.close") return " If the exporter does not use this ledger, an importing office signs for it.";
  if (event.name == "receipt.confirm")
    return " If the importer does not use this ledger, the exporter runs `kimberlite receipt record` instead.";
  // Only a connected importer has recorded certificates and traders.
  const bool is_for_connected = event.type->file() == v1::CertificateRecordPrinted::descriptor()->file() ||
                                event.name == "receipt.close_dispute" || event.name == "correct.trader";
  if (event.option->signed_by() != v1::EventOption::IMPORTING_BODY || event.option->on().empty() || is_for_connected)
    return "";
  return " If the importer does not use this ledger, an exporting office signs for it.";
}

/// Adds the options for signing a price offline, and for the findings of a review.
void add_confidential_options(CLI::App& command, const EventKind& event, EventArguments& arguments) {
  constexpr std::pair<std::string_view, std::string_view> kFindingsHelp[] = {
      {"review.report",
       "File to write the findings to, or without --finding to read them from (default: ID.findings.json)"},
      {"review.sign", "The findings file from the team's leader, which is checked against the ledger and shown"},
      {"review.publish", "The findings file of the report, whose findings become public"}};
  for (const auto& [name, help] : kFindingsHelp)
    if (name == event.name)
      command.add_option("--findings", arguments.findings_file, std::string(help).append(kConfidentialOnly))
          ->type_name("FILE");
  if (event.name == kCommentEvent) {
    CLI::Option& text = *command.get_option("--text");
    text.required(false)->description(text.get_description() +
                                      "; required, except with --digest on a network with confidential values");
  }
  if (event.encrypted_value_field == nullptr) return;
  command
      .add_option(
          "--with-proof", arguments.proof_files,
          std::string("A file from `kimberlite prove` with a viewing key or the certificate, for --save when no "
                      "node responds; repeat for each file")
              .append(kConfidentialOnly))
      ->type_name("FILE")
      ->expected(1)
      ->take_all()
      ->allow_extra_args(false)
      ->needs(command.get_option("--save"));
}

/// Throws CLI::RequiredError for a comment without text, unless the network takes a digest in its place.
void require_comment_text(const Context& context, const EventVerb& verb, const EventArguments& arguments) {
  if (verb.event->name != kCommentEvent || !arguments.texts.at("--text").empty()) return;
  const auto genesis = load_home_genesis(context.options);
  if (!genesis || !has_confidential_values(*genesis) || arguments.texts.at("--digest").empty())
    throw CLI::RequiredError("--text");
}

/// `correct` lists a record's corrections, is the group of their commands, and is the released command of cert.correct.
/// Its own options are therefore required only for that event.
void share_with_corrections(CLI::App* command, Context& context, const EventArguments& arguments,
                            std::function<void()> submit) {
  command->description("Correct a mistake in a certificate, receipt, licence, note or write-off");
  command->footer(
      "With only a NUMBER, lists the corrections that your office can make now, and those that are pending. This and "
      "the "
      "commands above need rules version 5.\n\nUnder earlier versions, the exporting office corrects the figures of "
      "goods "
      "on hold with `kimberlite correct NUMBER --carats CARATS --cause REASON`.");
  command->get_option("NUMBER")->description("The number of a certificate, or the id of a licence, note or write-off");
  const auto is_for_event = [](const CLI::Option* one) {
    return one->nonpositional() && !one->check_lname("as") && !one->check_lname("office") && !one->check_lname("help");
  };
  for (CLI::Option* option : command->get_options()) {
    option->required(false);
    if (is_for_event(option)) option->group("Options for goods on hold");
  }
  command->callback([command, &context, &arguments, is_for_event, submit = std::move(submit)] {
    const auto given = command->get_options([](CLI::Option* one) { return one->count() > 0; });
    if (!command->get_subcommands().empty()) {
      // The parser passes a subcommand's unknown arguments on to this command.
      if (given.empty()) return;
      throw CLI::ExtrasError({given[0]->nonpositional() ? given[0]->get_name() : given[0]->results().front()});
    }
    const bool submits = std::ranges::any_of(given, is_for_event);
    command->get_option("NUMBER")->required();
    command->get_option("--cause")->required(submits);
    for (const CLI::Option* option : command->get_options())
      if (option->get_required() && option->count() == 0) throw CLI::RequiredError(option->get_name());
    if (submits) return submit();
    context.action = [&context, &arguments] {
      const auto listed = list_corrections(context, arguments.first, arguments.party, arguments.holder);
      return listed ? ExitCode::kOk : context.report(listed.error());
    };
  });
}

/// Adds --clear to a correction or an amendment whose optional details are otherwise filled in.
void add_clear_option(CLI::App& command, const EventVerb& verb, EventArguments& arguments) {
  std::vector<std::string> names;
  for (const EventOption& option : verb.options) {
    const v1::FieldOption& field = field_option(*option.field);
    const bool is_detail = field.optional() && (field.asked() || field.default_() != v1::FieldOption::NOTHING);
    // Released programs get a usage error for --flag=false here, so only --clear removes such a flag.
    if (is_kept_flag(verb, option)) command.get_option(option.flag)->disable_flag_override();
    if ((is_detail && shape_of(*option.field) != Shape::kDate) || option.flag == "--with-receipt" ||
        is_kept_flag(verb, option))
      names.push_back(option.flag.substr(2));
  }
  if (names.empty()) return;
  command
      .add_option(
          "--clear", arguments.cleared,
          "Leave this option empty instead of filling it in; repeat for each. One of " + absl::StrJoin(names, ", "))
      ->type_name("OPTION")
      ->expected(1)
      ->take_all()
      ->allow_extra_args(false)
      ->delimiter(',')
      ->check(CLI::IsMember(names).description(""));
}

void define_verb(CLI::App* command, Context& context, const EventVerb& verb) {
  const v1::EventOption& event = *verb.event->option;
  command->footer("Signed by: " + signer_description(*verb.event) + "." + std::string(stand_in_note(*verb.event)) +
                  (event.confidential_only() ? " Only a network with confidential values accepts this event." : ""));
  const auto arguments = std::make_shared<EventArguments>();
  const bool is_document = verb.group == kDocumentGroup;
  const std::string document_help =
      verb.event->name == kDocumentAddEvent
          ? "The file to add. To change who may read a document, its id or digest is enough"
          : "The document's file, its id (PARTY-DIGEST) or its digest";
  command
      ->add_option(is_document ? "FILE" : absl::AsciiStrToUpper(json_name(*verb.first)), arguments->first,
                   is_document ? document_help : argument_help(*verb.first))
      ->required();
  add_signer_option(*command, *arguments,
                    needs_signing_party(verb) ? kOnlyParty : "the party responsible for this event");
  add_holder_option(*command, verb, arguments->holder);
  for (const EventOption& option : verb.options) add_option(*command, option, *arguments);
  if (verb.group == kCorrectionGroup || verb.event->name == "ban.amend") add_clear_option(*command, verb, *arguments);
  add_attach_options(*command, verb, arguments->attach);
  if (verb.event->name == "cert.record")
    command
        ->add_option("--replaces", arguments->replaced_record,
                     "Under rules version 4, a mistaken record to void in the same transaction. It stays if the new "
                     "record is refused")
        ->type_name("ID");
  if (verb.event->name == kAdmissionEvent) {
    for (const EventOption& option : verb.options)
      if (option.flag != kDecisionFlag) command->get_option(option.flag)->required(false);
    command
        ->add_option(
            "--offer", arguments->offer,
            "The applicant's signed offer from `kimberlite offer`, which supplies the participant's details and keys")
        ->type_name("FILE");
  }
  if (std::ranges::count(event.also_signed_by(), v1::EventOption::SEALED_KEY) > 0)
    command->add_flag("--with-recovery-key", arguments->with_recovery_key,
                      "Sign with the recovery key, to refuse a root key that a motion has assigned to you");
  if (verb.event->name == "receipt.acknowledge")
    command->add_flag("--seals-broken", arguments->seals_broken, "State that a seal was broken or missing on arrival")
        ->excludes("--seals-intact")
        ->excludes("--seals-unreported");
  if (verb.first->is_repeated()) add_listing_arguments(*command, *arguments);
  if (!event.decides().empty()) add_proposal(*command, arguments->proposal);
  if (can_move_write_offs(verb.event->name)) add_move_option(*command, *arguments);
  add_send_options(*command, *arguments, built_for_rules_version(*verb.event));
  add_confidential_options(*command, *verb.event, *arguments);
  if (verb.event->name == kReplaceEvent)
    for (CLI::Option* option : add_key_review_options(*command, arguments->key_review))
      option->excludes("--save")->excludes("--dry-run");
  const auto others = std::make_shared<std::vector<std::string>>();
  if (accepts_several_certificates(verb))
    command
        ->add_option(kNumbersArgument, *others,
                     "More certificate numbers; the command submits the same event for each certificate")
        ->excludes(command->get_option("--save"));
  const auto submit = [&context, &verb, arguments, others] {
    require_without_offer(verb, *arguments);
    require_motion(verb, *arguments);
    require_comment_text(context, verb, *arguments);
    context.action = [&context, &verb, arguments, others] { return submit_all(context, verb, *arguments, *others); };
  };
  if (verb.command() == kCorrectionGroup)
    share_with_corrections(command, context, *arguments, submit);
  else
    command->callback(submit);
}

/// Returns `record` as `cert record`, so that it also appears beside the commands that amend and void its result.
const EventVerb& grouped_record_verb() {
  static const EventVerb kVerb = [] {
    EventVerb verb = *std::ranges::find(event_verbs(), event_kind_named("cert.record"), &EventVerb::event);
    verb.group = "cert";
    return verb;
  }();
  return kVerb;
}

/// Adds `motion carry-out`. REQUIRES: the `motion` command exists.
void add_carry_out(CLI::App& app, Context& context) {
  auto* command = app.get_subcommand("motion")->add_subcommand(
      "carry-out", "Submit the event that an adopted motion has authorized");
  const auto arguments = std::make_shared<EventArguments>();
  command->add_option("ID", arguments->first, "Id of the adopted motion")->required();
  command->add_option("--as", arguments->party, "Code of the participant that signs. Any participant may do so")
      ->type_name("CODE");
  add_send_options(*command, *arguments);
  context.on_run(*command, [&context, arguments] { return submit_one(context, carry_out_motion, *arguments); });
}

}  // namespace

void add_event_commands(CLI::App& app, Context& context, const std::function<bool(std::string_view)>& is_needed) {
  const auto add_verb = [&](const EventVerb& verb) {
    auto* command = parent_of(app, verb).add_subcommand(verb.name, verb.event->option->help());
    if (!verb.alias.empty()) command->alias(verb.alias);
    if (is_needed(verb.name) || (!verb.alias.empty() && is_needed(verb.alias))) define_verb(command, context, verb);
  };
  for (const EventVerb& verb : event_verbs()) add_verb(verb);
  add_verb(grouped_record_verb());
  auto* send = app.add_subcommand("send", "Submit any event, written as JSON, or a signed file that --save wrote");
  send->footer(
      "Run `kimberlite help events` to list the events, and `kimberlite help EVENT` to list an event's fields.");
  const auto arguments = std::make_shared<EventArguments>();
  send->add_option("EVENT", arguments->raw,
                   "The event as a JSON object, with its name in the field \"action\", or the path of a signed file")
      ->required();
  add_signer_option(*send, *arguments, std::string("the event's \"actor\" field, or ") + kOnlyParty);
  send->add_option("--office,--body", arguments->holder, "Office or trader that signs")->type_name("NAME");
  add_move_option(*send, *arguments);
  add_send_options(*send, *arguments);
  context.on_run(*send, [&context, arguments] { return submit_one(context, send_json_or_file, *arguments); });
  add_carry_out(app, context);
  add_key_review_command(app, context);
}

}  // namespace kimberlite::cli
