#include "cli/network/founding.h"

#include <absl/strings/str_cat.h>
#include <google/protobuf/util/json_util.h>
#include <google/protobuf/util/message_differencer.h>

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>

#include "cli/network/participant_list.h"
#include "proto/base/text_file.h"
#include "proto/base/utf8.h"
#include "proto/confidential/viewing_key.h"
#include "proto/genesis/offer_check.h"
#include "proto/log/signed_note.h"
#include "proto/messages/file_kind.h"

namespace kimberlite::cli {
namespace {

using google::protobuf::util::MessageDifferencer;

/// The key name on an offer's signature lines that hold proofs. It is in lower case, so no participant has this code.
constexpr std::string_view kProofLineName = "proof";

/// The key name on the signature line that holds the viewing key, followed by the root key's signature.
constexpr std::string_view kViewingKeyLineName = "viewing-key";

/// Returns the hash that identifies the proof line of a key. REQUIRES: `public_key` has 32 bytes.
std::uint32_t proof_line_hash(const std::string& public_key) {
  return NoteVerifier{std::string(kProofLineName), PublicKey::from_bytes(public_key).value()}.key_hash();
}

std::unexpected<Error> invalid_offer(
    const std::string& file, std::string_view cause,
    Remedy remedy = "Ask the participant to create it again with `kimberlite offer`.") {
  return fail(Reason::BAD_REQUEST, file, cause, std::move(remedy));
}

/// Checks that the offer contains exactly one participant, and otherwise only that participant's prefixes and lots.
Result<void> check_part(const v1::Genesis& part, const std::string& file) {
  if (part.participants_size() != 1) return invalid_offer(file, "an offer must contain exactly one participant");
  const std::string& code = part.participants(0).code();
  if (part.participants(0).unconnected()) return invalid_offer(file, "the offer marks " + code + " as not connected");
  v1::Genesis others = part;
  others.clear_participants();
  others.clear_prefixes();
  others.clear_lots();
  const bool own = std::ranges::all_of(part.prefixes(), [&](const auto& one) { return one.participant() == code; }) &&
                   std::ranges::all_of(part.lots(), [&](const auto& one) { return one.holder() == code; });
  if (!own || others.ByteSizeLong() > 0)
    return invalid_offer(file, "the offer may contain only the participant " + code + " and its prefixes and lots");
  return {};
}

/// Returns whether both lists have the same entries for which `own` returns true, in the same order.
bool have_same_entries(const auto& one, const auto& other, const auto& own) {
  return std::ranges::equal(one | std::views::filter(own), other | std::views::filter(own), MessageDifferencer::Equals);
}

/// Checks each offer, and that no two offers have the same node address.
Result<void> check_offers(const std::map<std::string, const OfferFile*>& by_code, std::uint32_t rules) {
  std::map<std::string, const OfferFile*> by_address;
  for (const auto& [code, offer] : by_code) {
    TRY(check_offer(offer->part, rules, offer->file));
    const std::string& typed = offer->part.participants(0).node_address();
    if (typed.empty()) continue;
    TRY_ASSIGN(const auto address, canonical_node_address(typed, offer->file));
    if (const auto [first, is_new] = by_address.emplace(address, offer); !is_new)
      return fail(Reason::BAD_CONFIGURATION, offer->file,
                  absl::StrCat(code, " has the same node address as ", first->second->part.participants(0).code(),
                               " in ", first->second->file, ": ", address),
                  "Each node needs its own address. Ask the participant whose address is wrong for a new offer.");
  }
  return {};
}

/// Adds the participant and file to each path in an error of parse_genesis. `sources` maps entries such as "lots[1]" to
/// the offers that they came from.
Error with_offer_sources(Error error, const std::map<std::string, const OfferFile*>& sources) {
  const auto source_of = [&](std::string_view path) {
    const auto found = sources.find(std::string(path.substr(0, path.find(']') + 1)));
    return found == sources.end() ? nullptr : found->second;
  };
  std::string message;
  for (std::string_view rest = error.message.cause(); !rest.empty();) {
    const std::string_view word = rest.substr(0, std::max<std::size_t>(1, rest.find_first_of(" :\n")));
    rest.remove_prefix(word.size());
    message.append(word);
    if (const OfferFile* offer = source_of(word))
      message.append(" (").append(offer->part.participants(0).code()).append(" in ").append(offer->file).append(")");
  }
  error.message = Explanation(message, error.message.remedy());
  if (const OfferFile* offer = source_of(error.field)) error.field = offer->file;
  return error;
}

std::uint32_t viewing_key_line_hash(const PublicKey& root) {
  return NoteVerifier{std::string(kViewingKeyLineName), root}.key_hash();
}

/// Returns the viewing key in an offer, "" if it has none, or nullopt if `root` has not signed it for this offer.
std::optional<std::string> signed_viewing_key(const SignedNote& note, const PublicKey& root) {
  const auto line = std::ranges::find(note.signatures, kViewingKeyLineName, &NoteSignature::name);
  if (line == note.signatures.end()) return "";
  std::string key = line->signature.substr(0, kViewingKeyBytes);
  const auto signature = Signature::from_bytes(std::string_view(line->signature).substr(key.size()));
  if (!signature || !verify_tagged(root, kOfferViewingKeyTag, key + note.text, *signature)) return std::nullopt;
  return key;
}

Result<v1::Genesis> read_exact_offer(std::string_view text, const std::string& file) {
  const auto note = parse_note(text);
  if (!note)
    return invalid_offer(file, "this file is not a signed offer (" + note.error().message.text() + ")",
                         "Use a file written by `kimberlite offer`.");
  v1::Genesis part;
  const auto read = google::protobuf::util::JsonStringToMessage(note->text, &part);
  if (!read.ok())
    return invalid_offer(file, "this file is not a signed offer (" + read.ToString() + ")",
                         "Use a file written by `kimberlite offer`.");
  TRY(check_part(part, file));
  const v1::GenesisParticipant& participant = part.participants(0);
  const auto root = PublicKey::from_bytes(participant.root_key());
  if (!root) return invalid_offer(file, "the offer has no root key");
  const auto signers = verify_note(*note, {{.name = participant.code(), .key = *root}});
  const auto viewing_key = signed_viewing_key(*note, *root);
  if (!signers || signers->empty() || !viewing_key)
    return fail(Reason::PROOF_INVALID, file,
                "the offer was altered, or was not signed by the root key of " + participant.code(),
                "An e-mail program may have wrapped its lines or changed its characters. Ask the participant to send "
                "it again, in a ZIP archive.");
  if (!viewing_key->empty()) part.mutable_participants(0)->set_viewing_key(*viewing_key);
  return part;
}

}  // namespace

std::vector<NewKey> keys_in_offer(const v1::Genesis& part) {
  const v1::GenesisParticipant& own = part.participants(0);
  v1::ParticipantAdmit admission;
  admission.set_code(own.code());
  admission.set_root_key(own.root_key());
  admission.set_node_key(own.node_key());
  const auto copy = [](const v1::GenesisKey& from, v1::NamedKey& to) {
    to.set_holder(from.holder());
    to.set_public_key(from.public_key());
  };
  for (const v1::GenesisKey& office : own.bodies()) copy(office, *admission.add_bodies());
  for (const v1::GenesisKey& trader : own.traders()) copy(trader, *admission.add_traders());
  return new_keys_in(admission, {}, {});
}

std::string format_offer(const v1::Genesis& part, const SecretKey& root, const ProofsByKey& proofs) {
  v1::Genesis text = part;
  text.mutable_participants(0)->clear_viewing_key();
  SignedNote note{.text = format_genesis(text), .signatures = {}};
  if (!note.text.ends_with('\n')) note.text += '\n';
  if (const std::string& key = part.participants(0).viewing_key(); !key.empty())
    note.signatures.push_back({std::string(kViewingKeyLineName), viewing_key_line_hash(root.public_key()),
                               key + std::string(root.sign_tagged(kOfferViewingKeyTag, key + note.text).view())});
  for (const auto& [public_key, proof] : proofs)
    note.signatures.push_back({std::string(kProofLineName), proof_line_hash(public_key), std::string(proof.view())});
  // The root key's signature comes last, so that a file whose end was cut off fails to verify.
  note.signatures.push_back(sign_note(note.text, part.participants(0).code(), root));
  return format_note(note);
}

ProofsByKey proofs_in_offer(std::string_view text, const v1::Genesis& part) {
  ProofsByKey proofs;
  const auto note = parse_note(normalize_text_file(text));
  if (!note) return proofs;
  for (NewKey& key : keys_in_offer(part)) {
    if (key.public_key.size() != PublicKey::kSize) continue;
    const std::uint32_t hash = proof_line_hash(key.public_key);
    for (const NoteSignature& line : note->signatures) {
      key.proof = line.signature;
      if (line.name == kProofLineName && line.key_hash == hash && is_proven(key))
        proofs.emplace(key.public_key, Signature::from_bytes(key.proof).value());
    }
  }
  return proofs;
}

Result<v1::Genesis> read_offer(std::string_view text, const std::string& file) {
  if (auto exact = read_exact_offer(text, file)) return exact;
  const std::string normal = normalize_text_file(text);
  auto offer = read_exact_offer(normal, file);
  if (const Explanation wrong = offer ? Explanation() : describe_wrong_file(text, FileKind::kOffer); !wrong.empty())
    return fail(Reason::BAD_REQUEST, file, wrong);
  // The signature line begins with a dash that is not ASCII, so a change of the character set always destroys it.
  if (!offer && normal.contains("\"root_key\"") && (!is_utf8(normal) || !normal.contains("\n\n\u2014 ")))
    return invalid_offer(file, "the offer's signature line is missing or damaged",
                         "A program probably changed the file's character encoding from UTF-8, or cut off its end. Ask "
                         "the participant to send it again, in a ZIP archive.");
  if (!offer && normal.contains("\n\n\u2014 ") && !parse_note(normal))
    return invalid_offer(file, "the offer's signature line is damaged",
                         "An e-mail program probably wrapped the line, or added text after it. Ask the participant to "
                         "send it again, in a ZIP archive.");
  return offer;
}

void add_offer_to(v1::Genesis& genesis, const v1::Genesis& offer, const ParticipantList* list) {
  genesis.mutable_participants()->MergeFrom(offer.participants());
  if (!has_confidential_values(genesis)) genesis.mutable_participants()->rbegin()->clear_viewing_key();
  genesis.mutable_prefixes()->MergeFrom(offer.prefixes());
  genesis.mutable_lots()->MergeFrom(offer.lots());
  const std::string& code = offer.participants(0).code();
  if (std::ranges::any_of(genesis.prefixes(), [&](const auto& entry) { return entry.participant() == code; })) return;
  v1::GenesisPrefix& prefix = *genesis.add_prefixes();
  const ShippedParticipant* shipped = list != nullptr && list->completes_named ? list->find(code) : nullptr;
  prefix.set_prefix(shipped == nullptr ? code : shipped->prefix);
  prefix.set_participant(code);
}

Result<GenesisDocument> genesis_from_offers(const NetworkTemplate& wanted, const std::vector<OfferFile>& offers) {
  std::map<std::string, const OfferFile*> by_code;
  for (const OfferFile& offer : offers) {
    const std::string& code = offer.part.participants(0).code();
    if (const auto [first, is_new] = by_code.emplace(code, &offer); !is_new)
      return fail(Reason::BAD_REQUEST, code,
                  "there are two offers from this participant, " + first->second->file + " and " + offer.file,
                  "Ask the participant which one is current, and remove the other.");
  }
  v1::Genesis genesis = *wanted.genesis;
  for (const v1::GenesisParticipant& listed : genesis.participants())
    if (const auto offer = by_code.find(listed.code()); offer != by_code.end())
      return fail(Reason::BAD_REQUEST, offer->second->file,
                  listed.code() + " has made this offer, but the template lists it as not connected",
                  "Remove it from the template, or omit the offer.");
  TRY(check_offers(by_code, genesis.rules()));
  std::map<std::string, const OfferFile*> sources;
  for (const OfferFile* offer : by_code | std::views::values) {
    const auto record = [&](const std::string& list, int begin, int end) {
      for (int index = begin; index < end; ++index) sources.emplace(list + "[" + std::to_string(index) + "]", offer);
    };
    const int prefixes = genesis.prefixes_size();
    const int lots = genesis.lots_size();
    add_offer_to(genesis, offer->part, wanted.list);
    record("participants", genesis.participants_size() - 1, genesis.participants_size());
    record("prefixes", prefixes, genesis.prefixes_size());
    record("lots", lots, genesis.lots_size());
  }
  if (wanted.list != nullptr) add_shipped_participants(genesis, *wanted.list);
  auto document = parse_genesis(format_genesis(genesis));
  if (!document) return std::unexpected(with_offer_sources(document.error(), sources));
  return document;
}

std::vector<std::string> differences_from_offer(const v1::Genesis& document, const v1::Genesis& offer,
                                                const NetworkTemplate* network_template) {
  v1::GenesisParticipant own = offer.participants(0);
  if (!has_confidential_values(document)) own.clear_viewing_key();
  const auto found = std::ranges::find(document.participants(), own.code(), &v1::GenesisParticipant::code);
  if (found == document.participants().end() || found->unconnected())
    return {"participants: " + own.code() + " is missing"};
  std::vector<std::string> fields;
  const auto& type = *own.GetDescriptor();
  for (int index = 0; index < type.field_count(); ++index) {
    MessageDifferencer differencer;
    for (int other = 0; other < type.field_count(); ++other)
      if (other != index) differencer.IgnoreField(type.field(other));
    if (!differencer.Compare(own, *found)) fields.push_back(type.field(index)->name());
  }
  v1::Genesis expected = network_template == nullptr ? v1::Genesis() : *network_template->genesis;
  const ParticipantList* list = network_template == nullptr ? nullptr : network_template->list;
  add_offer_to(expected, offer, list);
  if (list != nullptr) add_shipped_participants(expected, *list);
  const auto holds = [&](const v1::GenesisLot& lot) { return lot.holder() == own.code(); };
  if (!have_same_entries(document.lots(), expected.lots(), holds)) fields.emplace_back("lots");
  const auto numbers = [&](const v1::GenesisPrefix& prefix) { return prefix.participant() == own.code(); };
  if (!have_same_entries(document.prefixes(), expected.prefixes(), numbers)) fields.emplace_back("prefixes");
  return fields;
}

}  // namespace kimberlite::cli
