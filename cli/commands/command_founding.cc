// The commands `offer`, `network gather` and `network check`, with which participants found a network without sharing
// secret keys.
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <google/protobuf/util/json_util.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <boost/json.hpp>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "cli/commands/commands.h"
#include "cli/home/files.h"
#include "cli/home/home.h"
#include "cli/home/viewing_keys.h"
#include "cli/home/wallet.h"
#include "cli/network/founding.h"
#include "cli/network/founding_warnings.h"
#include "cli/network/genesis_review.h"
#include "cli/network/permanent_choices.h"
#include "cli/terminal/context.h"
#include "node/prepare/warnings/territory_warnings.h"
#include "proto/base/decimal.h"
#include "proto/base/encoding.h"
#include "proto/base/text_file.h"
#include "proto/crypto/digest.h"
#include "proto/genesis/genesis_copy.h"
#include "proto/genesis/offer_check.h"
#include "proto/log/signed_note.h"
#include "proto/messages/file_kind.h"
#include "proto/rules_features.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

/// The largest size of a line that ends an offer: its signature, or the proof of one key.
constexpr std::size_t kOfferSignatureBytesMax = 128;
constexpr std::size_t kOfferViewingKeyBytesMax = 160;

struct OfferArguments {
  std::string code;
  std::string name;
  std::string role;
  std::uint32_t member_states = 1;
  std::string address;
  std::string node_key;
  std::string prefix;
  std::vector<std::string> offices;
  std::vector<std::string> traders;
  std::vector<std::string> lots;
  std::vector<std::string> proofs;
  std::string out;
};

/// Returns the public key for one of the participant's key files, such as "root.key".
using PublicKeySource = std::function<Result<std::string>(const std::string& file)>;

/// Parses a public key of 64 hexadecimal digits. `option` names the source in the error.
Result<std::string> parse_public_key_option(const std::string& option, const std::string& digits) {
  const auto bytes = from_hex(digits);
  const auto key = bytes ? PublicKey::from_bytes(*bytes) : std::nullopt;
  if (!key)
    return fail(Reason::BAD_REQUEST, option, "\"" + digits + "\" is not a public key",
                "Specify the 64 hexadecimal digits that `kimberlite keys show` prints.");
  return std::string(key->view());
}

/// Fills `entry` with the name and public key of an office or trader. The option value `typed` is "NAME:KEY" or just
/// "NAME". Without KEY, the key is loaded from the home folder, or generated there.
Result<void> add_holder(const PublicKeySource& key_of, const std::string& kind, const std::string& typed,
                        v1::GenesisKey& entry) {
  const std::size_t colon = typed.find(':');
  entry.set_holder(typed.substr(0, colon));
  TRY_ASSIGN(auto key, colon == std::string::npos ? key_of(kind + "-" + entry.holder() + ".key")
                                                  : parse_public_key_option("--" + kind, typed.substr(colon + 1)));
  entry.set_public_key(std::move(key));
  return {};
}

/// Sets the lot's origins from a list such as "BW,NA,unknown". A lot with one origin, or none, needs no list, and is
/// thus valid under every rules version.
void set_typed_origins(const std::string& typed, v1::GenesisLot& lot) {
  std::set<std::string> origins = absl::StrSplit(typed, ',', absl::SkipEmpty());
  const bool has_unknown = origins.erase("unknown") > 0;
  if (origins.empty()) return;
  if (origins.size() == 1 && !has_unknown) return lot.set_origin(*origins.begin());
  lot.mutable_origins()->Add(origins.begin(), origins.end());
  lot.set_unknown_origin(has_unknown);
}

/// Parses an opening stock lot given as "LOT:ORIGINS:CARATS", and adds it to the partial genesis document `part`.
Result<void> add_lot(const std::string& typed, const std::string& holder, v1::Genesis& part) {
  const std::size_t first = typed.find(':');
  const std::size_t second = typed.find(':', first + 1);
  const auto weight = parse_hundredths(second == std::string::npos ? "" : std::string_view(typed).substr(second + 1));
  if (!weight)
    return fail(Reason::BAD_REQUEST, "--lot", "\"" + typed + "\" is not a valid lot",
                "Use the format LOT:ORIGIN:CARATS, such as OPEN-BW:BW:1000.00.");
  v1::GenesisLot& lot = *part.add_lots();
  lot.set_lot(typed.substr(0, first));
  lot.set_holder(holder);
  set_typed_origins(typed.substr(first + 1, second - first - 1), lot);
  lot.set_weight_centicarats(*weight);
  return {};
}

Result<void> add_keys(const PublicKeySource& key_of, const OfferArguments& arguments,
                      v1::GenesisParticipant& participant) {
  TRY_ASSIGN(const auto root, key_of("root.key"));
  participant.set_root_key(root);
  TRY_ASSIGN(const auto next, key_of("next.key"));
  participant.set_next_root_digest(std::string(sha256(next).view()));
  for (const std::string& office : arguments.offices) {
    v1::GenesisKey& entry = *participant.add_bodies();
    TRY(add_holder(key_of, "body", office, entry));
    entry.set_exporting(true);
    entry.set_importing(true);
  }
  for (const std::string& trader : arguments.traders)
    TRY(add_holder(key_of, "trader", trader, *participant.add_traders()));
  if (arguments.address.empty()) return {};
  TRY_ASSIGN(const auto node, arguments.node_key.empty() ? key_of("node.key")
                                                         : parse_public_key_option("--node-key", arguments.node_key));
  participant.set_node_key(node);
  participant.set_node_address(arguments.address);
  return {};
}

/// Builds the offer, and checks it as `network gather` will. The template is not known yet, so this assumes the newest
/// rules version, whose checks are the strictest.
Result<v1::Genesis> checked_offer(const OfferArguments& arguments, const PublicKeySource& key_of,
                                  const std::string& file) {
  v1::Genesis part;
  v1::GenesisParticipant& participant = *part.add_participants();
  participant.set_code(arguments.code);
  participant.set_name(arguments.name);
  participant.set_member_states(arguments.member_states);
  participant.set_role(arguments.role);
  for (const std::string& lot : arguments.lots) TRY(add_lot(lot, arguments.code, part));
  if (!arguments.prefix.empty()) {
    v1::GenesisPrefix& prefix = *part.add_prefixes();
    prefix.set_prefix(arguments.prefix);
    prefix.set_participant(arguments.code);
  }
  TRY(add_keys(key_of, arguments, participant));
  TRY(check_offer(part, kNewestRulesVersion, file));
  const std::size_t keys = keys_in_offer(part).size();
  const std::size_t signatures = 1 + (keys <= kOfferProofsMax ? keys : 0);
  if (format_genesis(part).size() + signatures * kOfferSignatureBytesMax + kOfferViewingKeyBytesMax > kNoteBytesMax)
    return fail(Reason::BAD_REQUEST, file,
                "the offer would be larger than the limit of " + std::to_string(kNoteBytesMax) + " bytes",
                "Register some of the traders later, or combine lots.");
  return part;
}

/// Parses and verifies the values of --proof, each of which is "KEY:SIGNATURE" for one of the keys in `part`.
Result<ProofsByKey> typed_offer_proofs(const std::vector<std::string>& values, const v1::Genesis& part) {
  std::vector<NewKey> keys = keys_in_offer(part);
  ProofsByKey proofs;
  for (const std::string& typed : values) {
    const std::size_t colon = typed.find(':');
    const auto key = std::ranges::find(keys, from_hex(typed.substr(0, colon)).value_or(""), &NewKey::public_key);
    if (colon == std::string::npos || key == keys.end())
      return fail(Reason::BAD_REQUEST, "--proof",
                  "each proof must have the form KEY:SIGNATURE, where KEY is a public key that you gave with "
                  "--node-key, --office or --trader",
                  "Check the public key.");
    key->proof = from_hex(typed.substr(colon + 1)).value_or("");
    if (!is_proven(*key))
      return fail(Reason::BAD_REQUEST, "--proof", absl::StrCat("the proof for ", key->description, " is not valid"),
                  "Have the key's holder create it with `kimberlite keys prove` and the option --admission.");
    proofs.emplace(key->public_key, Signature::from_bytes(key->proof).value());
  }
  return proofs;
}

/// The keys in the home folder that an offer uses, by public key.
using OfferKeys = std::map<std::string, const SecretKey*>;

/// Adds the proofs of the keys in the home folder to those that were `typed`, and warns about keys that have none.
ProofsByKey complete_offer_proofs(const Context& context, const v1::Genesis& part, const OfferKeys& own,
                                  ProofsByKey typed) {
  const std::vector<NewKey> keys = keys_in_offer(part);
  if (keys.size() > kOfferProofsMax) return {};  // Such an offer can only found a network, which needs no proofs.
  std::vector<std::string> unproven;
  for (const NewKey& key : keys) {
    if (const auto secret = own.find(key.public_key); secret != own.end())
      typed.emplace(key.public_key, secret->second->sign_tagged(kKeyClaimTag, key.claim));
    if (!typed.contains(key.public_key)) unproven.push_back(key.description);
  }
  if (!unproven.empty())
    context.err << "warning: the offer has no proof of possession for these keys: " << absl::StrJoin(unproven, ", ")
                << ". You can found a network with it. To join a network under rules version "
                << first_version_with(RulesFeature::kEveryKeyProvesPossession)
                << " or later, have each key's holder run `kimberlite keys prove` with --admission, and write the "
                   "offer again with --proof KEY:SIGNATURE.\n";
  return typed;
}

Result<void> write_offer(const Context& context, const OfferArguments& arguments, const std::string& file) {
  std::error_code status;
  if (std::filesystem::exists(file, status))
    return fail(Reason::BAD_REQUEST, file, "this file already exists", "Choose another file name with --out.");
  // Check with placeholder keys first, so that a rejected offer leaves no key files behind.
  const auto placeholder = [](const std::string& name) { return std::string(sha256(name).view()); };
  TRY_ASSIGN(const auto draft, checked_offer(arguments, placeholder, file));
  TRY_ASSIGN(const auto typed_proofs, typed_offer_proofs(arguments.proofs, draft));
  OfferKeys own;
  Wallet wallet(std::filesystem::path(context.options.home) / "keys", context.err);
  const auto home_key = [&](const std::string& name) -> Result<std::string> {
    TRY_ASSIGN(const auto signer, wallet.find_or_create(arguments.code, name, true));
    return own.emplace(signer.key->public_key().view(), signer.key).first->first;
  };
  TRY_ASSIGN(auto part, checked_offer(arguments, home_key, file));
  // The template is not known yet, so every offer has a viewing key. A network with plaintext values ignores it.
  TRY_ASSIGN(const auto viewing_key, find_or_create_viewing_key(home_viewing_key_file(
                                         context.options.home, arguments.code, kFirstViewingKeySerial)));
  part.mutable_participants(0)->set_viewing_key(viewing_key.public_key());
  TRY_ASSIGN(const auto root, wallet.root(arguments.code));
  return write_new_file(file, format_offer(part, *root.key, complete_offer_proofs(context, part, own, typed_proofs)));
}

/// Warns if the root key has a passphrase or is on a token, but the recovery key that can replace it is unprotected.
void warn_about_recovery_key(const Context& context, const std::string& code) {
  const auto folder = std::filesystem::path(context.options.home) / "keys" / code;
  std::ostringstream repeated_warnings;
  const auto root = read_stored_key(folder / "root.key", repeated_warnings);
  const auto next = read_stored_key(folder / "next.key", repeated_warnings);
  if (!root || !next || !root->needs_unlocking() || next->needs_unlocking()) return;
  const std::string file = (folder / "next.key").string();
  context.err << "warning: your root key is protected, but the recovery key " << file
              << " is not, and anyone who copies it can replace your root key. Run `kimberlite keys protect " << file
              << "`, and move the file to offline storage.\n";
}

CommandResult make_offer(const Context& context, OfferArguments arguments) {
  if (arguments.offices.empty()) arguments.offices.push_back(arguments.code + "-AUTHORITY");
  const std::string file = arguments.out.empty() ? arguments.code + ".offer" : arguments.out;
  TRY(write_offer(context, arguments, file));
  warn_about_recovery_key(context, arguments.code);
  context.print(json::object{{"file", file}},
                "Wrote " + file +
                    ". It contains your public keys, node address and opening stock, signed with the root key of " +
                    arguments.code + ".\nYour secret keys are in " + context.options.home + "/keys/" + arguments.code +
                    ". Do not share them.\nIf the network has confidential values, your node also needs " +
                    home_viewing_key_file(context.options.home, arguments.code, kFirstViewingKeySerial).string() +
                    ". Back it up.\nNext: send the offer to the person who collects the offers. Keep a copy, so "
                    "that you can check the genesis document\nwith `kimberlite network check`.\n");
  return ExitCode::kOk;
}

struct GatherArguments {
  std::string template_file;
  std::vector<std::string> offers;
  std::string out;
};

Result<NetworkTemplate> load_founding_template(const std::string& file) {
  TRY_ASSIGN(const auto text, read_file(file));
  return explain_wrong_file(parse_founding_template(text, file), text, FileKind::kTemplate, file);
}

Result<std::vector<OfferFile>> load_offers(const std::vector<std::string>& files) {
  std::vector<OfferFile> offers;
  for (const std::string& file : files) {
    TRY_ASSIGN(const auto text, read_file(file, kOfferFileBytesMax));
    TRY_ASSIGN(auto offer, read_offer(text, file));
    offers.push_back({file, std::move(offer)});
  }
  return offers;
}

std::vector<std::string> warnings_for_founders(const GenesisDocument& document, const NetworkTemplate* source) {
  std::vector<std::string> warnings = founding_warnings(document, source);
  for (const prepare::EventWarning& warning : prepare::territory_warnings(document)) warnings.push_back(warning.text);
  return warnings;
}

/// Adds the keys that both commands print with --json. Without the template, `left_to_default` is null.
json::object with_founding_review(json::object result, const v1::Genesis& genesis, const NetworkTemplate* source,
                                  const std::vector<std::string>& warnings) {
  json::array permanent;
  for (const PermanentChoice& choice : permanent_choices(genesis))
    permanent.push_back(json::object{
        {"field", choice.field},
        {"statement", choice.statement},
        {"left_to_default", source == nullptr ? json::value() : json::value(is_left_to_default(choice, *source))}});
  result["permanent"] = std::move(permanent);
  result["warnings"] = json::value_from(warnings);
  result["cautions"] = json::value_from(unconnected_warnings(genesis));
  return result;
}

CommandResult gather_offers(const Context& context, const GatherArguments& arguments) {
  TRY_ASSIGN(const auto wanted, as_usage_error(load_founding_template(arguments.template_file)));
  TRY_ASSIGN(const auto offers, as_usage_error(load_offers(arguments.offers)));
  TRY_ASSIGN(const auto document, as_usage_error(genesis_from_offers(wanted, offers)));
  TRY(write_new_file(arguments.out, document.bytes));
  const std::vector<std::string> warnings = warnings_for_founders(document, &wanted);
  if (context.options.json) {
    context.out << with_founding_review({{"file", arguments.out}, {"chain_id", document.chain_id.hex()}},
                                        *document.genesis, &wanted, warnings)
                << '\n';
  } else {
    print_genesis(document, context.out);
    context.out << "Next: send " << arguments.out
                << " to all participants. Each participant must check it against its own offer and\nthe agreed "
                   "template with `kimberlite network check`.\n";
  }
  print_founding_warnings(context.err, warnings);
  return ExitCode::kOk;
}

struct GenesisCheckArguments {
  std::string file;
  std::vector<std::string> offers;
  std::string template_file;
  bool joining = false;
};

/// How a genesis document compares with the offers and the template.
struct GenesisComparison {
  std::vector<std::string> fields;    ///< paths of the differing fields, for --json
  std::vector<std::string> problems;  ///< one sentence each
  std::vector<FieldDifference> from_template;
  std::optional<NetworkTemplate> agreed;  ///< the content of --template
  /// false if there is no problem, or the document only lacks a participant that may join later
  bool contradicts = false;
};

void compare_with_offer(const GenesisCheckArguments& arguments, const v1::Genesis& document, const std::string& file,
                        const v1::Genesis& offer, GenesisComparison& comparison) {
  const std::string& code = offer.participants(0).code();
  const bool is_founder = std::ranges::any_of(
      document.participants(), [&](const auto& one) { return one.code() == code && !one.unconnected(); });
  if (!is_founder && arguments.joining) return;
  const std::vector<std::string> fields =
      differences_from_offer(document, offer, comparison.agreed ? &*comparison.agreed : nullptr);
  if (fields.empty()) return;
  comparison.fields.insert(comparison.fields.end(), fields.begin(), fields.end());
  if (!is_founder) {
    comparison.problems.push_back(code + " is not a founder in this document. If " + code +
                                  " is joining a running network, add --joining. If it should be a founder, ask for a "
                                  "document that includes its offer");
    return;
  }
  comparison.contradicts = true;
  comparison.problems.push_back("The document differs from the offer " + file +
                                " in these fields: " + absl::StrJoin(fields, ", "));
  if (arguments.template_file.empty() && (fields.back() == "prefixes" || fields.back() == "lots"))
    comparison.problems.emplace_back("If the agreed template assigns prefixes or lots, add --template");
}

Result<GenesisComparison> compare_genesis(const GenesisCheckArguments& arguments, const v1::Genesis& document) {
  TRY_ASSIGN(const auto offers, load_offers(arguments.offers));
  GenesisComparison comparison;
  if (!arguments.template_file.empty()) {
    TRY_ASSIGN(const auto wanted, load_founding_template(arguments.template_file));
    comparison.agreed = wanted;
    auto found = differences_from_template(document, wanted, offers);
    if (!found)
      return fail(found.error().reason, arguments.template_file,
                  "this template cannot be combined with the participants in the genesis document (" +
                      found.error().message.text() + ")",
                  "Check that you specified the agreed template.");
    comparison.from_template = *std::move(found);
  }
  for (const FieldDifference& difference : comparison.from_template) comparison.fields.push_back(difference.path);
  if (!comparison.fields.empty()) {
    comparison.contradicts = true;
    comparison.problems.push_back("The document differs from the template " + arguments.template_file +
                                  " in these fields: " + absl::StrJoin(comparison.fields, ", "));
    if (std::ranges::any_of(comparison.fields, [](const std::string& path) { return path.starts_with("prefixes"); }))
      comparison.problems.emplace_back("If another participant offered its own prefix, add its offer with --offer");
  }
  for (const OfferFile& offer : offers) compare_with_offer(arguments, document, offer.file, offer.part, comparison);
  return comparison;
}

void print_comparison(const GenesisCheckArguments& arguments, const GenesisComparison& comparison, std::ostream& out) {
  if (!comparison.from_template.empty()) {
    out << "\nThese fields differ from the template:\n\n";
    print_differences(comparison.from_template, "template", out);
  } else if (!arguments.template_file.empty()) {
    out << "The document matches the template.\n";
  } else if (!arguments.joining) {
    out << "To see which permanent choices were left to a default, add --template.\n";
  }
  if (arguments.offers.empty() || !comparison.problems.empty()) return;
  out << (arguments.joining
              ? "A participant that joins later is admitted or connected by a motion, so its keys are not in this "
                "document.\nConfirm the fingerprint with an existing participant.\n"
              : "The document contains your offer exactly as you signed it.\n");
}

/// Returns a warning if the document is not what `network gather` writes for its content, and otherwise "".
std::string changed_genesis_warning(const GenesisDocument& document) {
  v1::Genesis as_written;  // unlike document.genesis, without the defaults filled in
  if (!google::protobuf::util::JsonStringToMessage(document.bytes, &as_written).ok()) return "";
  const std::string gathered = format_genesis(as_written);
  if (gathered == normalize_text_file(document.bytes)) return genesis_layout_warning(document);
  return "the indentation, field order, line ends or other formatting of the genesis document differ from what "
         "`kimberlite network gather` writes, which changes its fingerprint. This copy has the fingerprint " +
         document.chain_id.hex() + ", and with the usual formatting it has " +
         tagged_digest(kGenesisTag, gathered).hex() +
         ". Keep the file only if the other participants have the first fingerprint. Otherwise ask for an exact copy.";
}

CommandResult check_document(const Context& context, const GenesisCheckArguments& arguments) {
  TRY_ASSIGN(const auto document, as_usage_error(load_genesis(arguments.file)));
  TRY_ASSIGN(const auto comparison, as_usage_error(compare_genesis(arguments, *document.genesis)));
  const NetworkTemplate* source = comparison.agreed && comparison.from_template.empty() ? &*comparison.agreed : nullptr;
  // A running network may have changed its rules version and measures since its genesis.
  auto warnings = arguments.joining ? std::vector<std::string>() : warnings_for_founders(document, source);
  if (const std::string warning = changed_genesis_warning(document); !warning.empty()) warnings.push_back(warning);
  if (context.options.json) {
    json::array non_default;
    for (const FieldDifference& one : differences_from_defaults(*document.genesis))
      non_default.push_back(json::object{{"field", one.path}, {"value", one.actual}, {"default", one.expected}});
    json::object result{{"chain_id", document.chain_id.hex()},
                        {"differs", json::array(comparison.fields.begin(), comparison.fields.end())},
                        {"non_default", std::move(non_default)},
                        {"document", all_fields(*document.genesis)}};
    context.out << with_founding_review(std::move(result), *document.genesis, source, warnings) << '\n';
  } else {
    print_genesis(document, context.out);
    print_comparison(arguments, comparison, context.out);
    if (arguments.joining && has_confidential_values(*document.genesis))
      context.out
          << "This network has confidential values. After your admission, register your viewing key with\n`kimberlite "
             "key rotate-viewing --as CODE`. Until then, you cannot issue certificates or read their values.\n";
  }
  print_founding_warnings(context.err, warnings);
  if (comparison.problems.empty()) return ExitCode::kOk;
  Explanation problems("the check failed", absl::StrJoin(comparison.problems, ". ") + ".");
  if (!comparison.contradicts)
    return context.report(Error{Reason::NOT_FOUND, arguments.file, problems}, ExitCode::kVerificationFailed);
  problems.add_remedy("Do not start a node with this document.");
  return fail(Reason::PROOF_INVALID, arguments.file, problems);
}

void add_genesis_check(CLI::App& network, Context& context) {
  auto* check = network.add_subcommand("check",
                                       "Print every field of a genesis document, and compare it with your signed offer "
                                       "and the settings that the founders agreed on");
  auto* arguments = context.run_with_arguments(*check, check_document);
  check->add_option("FILE", arguments->file, "Genesis document to check")->required();
  check
      ->add_option(
          "--offer", arguments->offers,
          "File from `kimberlite offer` whose details the genesis document must contain, usually your own (repeatable)")
      ->expected(1)
      ->allow_extra_args(false)
      ->take_all()
      ->type_name("FILE");
  check->add_option("--template", arguments->template_file, "Your own copy of the template that the founders agreed on")
      ->type_name("FILE");
  check->add_flag("--joining", arguments->joining,
                  "Do not require your offer to be in the document, because you are joining a running network");
}

void add_offer(CLI::App& app, Context& context) {
  auto* command = app.add_subcommand("offer", "Write a signed offer with your public keys, to found or join a network");
  const auto arguments = std::make_shared<OfferArguments>();
  command->add_option("CODE", arguments->code, "Participant code, such as BW")->required();
  command->add_option("--name", arguments->name, "Participant name, such as Botswana")->required();
  command->add_option("--role", arguments->role, "The participant's role in the diamond trade")
      ->required()
      ->check(CLI::IsMember({"producer", "trader", "both"}));
  command->add_option("--member-states", arguments->member_states, "Number of states that the participant represents")
      ->check(CLI::Range(1, 100))
      ->capture_default_str();
  command
      ->add_option("--address", arguments->address,
                   "Address at which other nodes connect to your node; omit it if you will not run a validator")
      ->type_name("HOST:PORT");
  command
      ->add_option("--node-key", arguments->node_key,
                   "Public key of your node, if you generated the key on the node's machine")
      ->type_name("KEY");
  command
      ->add_option("--office,--body", arguments->offices,
                   "Office that handles exports and imports, optionally with its public key (repeatable; default: your "
                   "participant code followed by -AUTHORITY, such as BW-AUTHORITY)")
      ->type_name("NAME[:KEY]");
  command->add_option("--trader", arguments->traders, "Trader to register, optionally with its public key (repeatable)")
      ->type_name("NAME[:KEY]");
  command
      ->add_option("--proof", arguments->proofs,
                   "Proof of possession for a key that you gave as a public key, from `kimberlite keys prove` with "
                   "--admission (repeatable)")
      ->type_name("KEY:SIGNATURE");
  command
      ->add_option("--lot", arguments->lots,
                   "Lot of rough diamonds that the participant already has when it joins, such as OPEN-BW:BW:1000.00. "
                   "For a mixed lot, list the origins, as in OPEN-IN:BW,NA,unknown:1000.00 (repeatable)")
      ->type_name("LOT:ORIGIN:CARATS");
  command
      ->add_option("--prefix", arguments->prefix,
                   "Prefix of the participant's certificate numbers (default: the prefix with which the network lists "
                   "the participant, or else its code)")
      ->type_name("LETTERS");
  command
      ->add_option("--out", arguments->out,
                   "Offer file to write (default: named after the participant code, such as BW.offer)")
      ->type_name("FILE");
  command->footer(
      "The command generates any missing keys in your participant's part of the home folder, such as keys/BW, and a "
      "viewing key in viewing-keys/. It needs "
      "no network connection.");
  context.on_run(*command, [&context, arguments] { return make_offer(context, *arguments); });
}

}  // namespace

void add_founding_commands(CLI::App& app, Context& context) {
  add_offer(app, context);
  auto* network = app.get_subcommand("network");
  auto* gather = network->add_subcommand(
      "gather", "Build the genesis document from the founders' offers; the same input always gives the same document");
  auto* arguments = context.run_with_arguments(*gather, gather_offers);
  gather->add_option("OFFER", arguments->offers, "Offer files written by `kimberlite offer`")->required();
  gather->add_option("--template", arguments->template_file, "TOML file with all network settings except the founders")
      ->required()
      ->type_name("FILE");
  gather->add_option("--out", arguments->out, "Genesis document to write")->required()->type_name("FILE");
  add_genesis_check(*network, context);
}

}  // namespace kimberlite::cli
