// Takes one event from the command line to the ledger: fills in defaults, chooses the key, signs and submits. Not
// thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cli/documents/attachments.h"
#include "cli/event/event_verbs.h"
#include "cli/event/keys/review_arguments.h"
#include "cli/event/possession_proofs.h"
#include "cli/event/price_encryption.h"
#include "cli/event/proposal.h"
#include "cli/home/home.h"
#include "cli/home/pending_envelopes.h"
#include "cli/home/signer_choice.h"
#include "cli/home/wallet.h"
#include "cli/nodes/remote_state.h"
#include "cli/nodes/submitter.h"
#include "cli/nodes/value_reader.h"
#include "cli/signing/cached_ledger.h"
#include "cli/signing/certificate_signer.h"
#include "cli/terminal/context.h"
#include "kimberlite/v1/event.pb.h"
#include "node/prepare/advice.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/stock/allocation.h"
#include "proto/rules_features.h"

namespace kimberlite::cli {

/// The command-line arguments of an event command.
struct EventArguments {
  std::string first;                                      ///< the positional argument: the event's first field
  std::string party;                                      ///< --as
  std::string holder;                                     ///< --body: the office or trader that signs
  std::map<std::string, std::string> texts;               ///< single-valued options, by flag
  std::map<std::string, std::vector<std::string>> lists;  ///< repeated options, by flag
  std::map<std::string, bool> switches;                   ///< boolean options, by flag
  std::set<std::string> given_switches;                   ///< the switches that were given, also as --flag=false
  std::string raw;                                        ///< for `send`: the whole event as JSON
  bool seals_broken = false;                              ///< --seals-broken
  bool yes = false;                                       ///< --yes
  bool dry_run = false;                                   ///< --dry-run
  bool quorum_checked = false;     ///< whether the caller has already checked that the event leaves a quorum online
  bool with_recovery_key = false;  ///< Sign with the recovery key instead of the usual key.
  ProposalArguments proposal;      ///< --propose, --closes and --meeting
  std::string offer;               ///< --offer: the applicant's signed offer file, which supplies an admission's fields
  std::string save;                ///< --save: file to write the signed envelope to, instead of sending it
  std::uint32_t rules = 0;         ///< --rules: the network's rules version, for signing offline; 0 if it was not given
  KeyReviewArguments key_review;   ///< the further options of `key replace`
  std::vector<std::string> proof_files = {};  ///< --with-proof: proofs of the records that encryption needs offline
  std::string findings_file = {};             ///< --findings of the review commands
  std::string replaced_record = {};           ///< --replaces of `record`
  std::vector<std::string> cleared = {};      ///< --clear: options, without their dashes
  AttachOptions attach = {};                  ///< --audience, --reader and --no-readers
};

class EventSubmission {
 public:
  /// REQUIRES: `context` outlives this object.
  EventSubmission(const Context& context, ClientConfig config, GenesisDocument genesis);

  Result<Verdict> submit(const EventVerb& verb, EventArguments arguments);
  /// Submits `arguments.raw`, which is an event in JSON or the path of a file that --save wrote.
  Result<Verdict> submit_raw(const EventArguments& arguments);
  /// Submits the event that an adopted motion contains. `arguments.first` is the motion's id.
  Result<Verdict> carry_out(EventArguments arguments);
  /// Returns a hint for the user on who acts next, and how. For a certificate event, the hint includes the
  /// certificate's new state. May be empty.
  [[nodiscard]] std::string next_step_text();
  /// Returns the id of the record that an accepted event created for a motion, if it is not the id in the event.
  [[nodiscard]] std::string created_id();
  /// Returns the party that signed the event.
  [[nodiscard]] const std::string& party() const { return party_; }
  /// Returns the name of the submitted event, such as "cert.ship".
  [[nodiscard]] const std::string& action() const { return action_; }
  /// Returns the event's certificate number, or "" if it is not about a certificate.
  [[nodiscard]] const std::string& number() const { return number_; }
  /// Returns the id that an accepted cert.record gave the certificate. Otherwise returns number().
  [[nodiscard]] std::string certificate_id();
  /// Returns the event as it was signed, including the defaults that were filled in.
  [[nodiscard]] const v1::Event& event() const { return event_; }
  /// If the event has an encrypted value, returns the event with its dollars instead.
  [[nodiscard]] const std::optional<v1::Event>& plaintext() const { return plaintext_; }
  /// Returns the warnings about the event, and the concerns of its certificate.
  [[nodiscard]] const prepare::Advice& advice() const { return advice_; }
  /// Returns the printed warnings that are not about unusual values, such as a warning that the event would halt the
  /// network.
  [[nodiscard]] const std::vector<std::string>& safety_warnings() const { return safety_warnings_; }
  /// Returns whether the user declined at the confirmation prompt.
  [[nodiscard]] bool declined() const { return declined_; }
  /// Returns whether the envelope was written to a file instead of being sent.
  [[nodiscard]] bool saved() const { return saved_; }
  /// Returns whether no event was sent, because the document is already on the ledger as requested. The verdict is then
  /// empty.
  [[nodiscard]] bool was_unnecessary() const { return attachments_.needs_no_event() && !saved_; }
  /// Returns the documents that the envelope adds.
  [[nodiscard]] const Attachments& attachments() const { return attachments_; }
  /// Returns whether the event proposes, signs or rejects a correction.
  [[nodiscard]] bool is_correction() const;
  /// Returns that correction after the event or its dry run, or nullopt if it could not be read.
  [[nodiscard]] const std::optional<v1::CorrectionRecord>& correction() const { return correction_; }
  /// Returns whether no event was sent, because it only repeats correction(). The verdict is then empty.
  [[nodiscard]] bool repeats_correction() const { return repeats_correction_; }
  /// Returns the lots that were chosen as the event's sources, if it asked for that.
  [[nodiscard]] const std::optional<prepare::Allocation>& allocation() const { return allocation_; }

 private:
  using FoundCorrection = std::optional<v1::CorrectionRecord>;
  using CorrectionQuery = std::function<FoundCorrection(const prepare::CorrectionReader&)>;

  /// For an event correct.*, chooses the key and `party`, or completes the event if a motion is to contain it.
  Result<void> prepare_correction(const EventArguments& arguments, v1::Event& event, std::string& party);
  /// Notes whether the completed plaintext event repeats a correction. Fails as check_filled_fields() does.
  Result<void> check_completed(const v1::Event& event, const boost::json::object& typed);
  /// Prints what a correction would change, and whose signature would still be missing.
  void review_correction(const SignedBytes& envelope);
  /// Replaces the forecast of a correction with the record that the accepted event wrote.
  void read_correction(const Result<Verdict>& verdict);
  /// Names the re-exports in a refusal that they caused.
  [[nodiscard]] Result<Verdict> with_reexports(Result<Verdict> verdict) const;
  /// Runs the query with the prices that the signer can open.
  FoundCorrection find_correction(const StateReader& state, const CorrectionQuery& find);
  /// Returns whether a correction has undone the step that this envelope entered.
  bool was_undone(const Digest& envelope_id);
  /// Submits a signed transaction file unchanged. This needs no key.
  Result<Verdict> submit_file(const EventArguments& arguments);
  /// Returns the party that signs, and replaces a printed number in `arguments.first` with the id of its record. Also
  /// calls fetch_ledger_time().
  Result<std::string> choose_party(const EventVerb& verb, EventArguments& arguments);
  Result<std::string> party_for(const EventVerb& verb, const EventArguments& arguments);
  /// Returns the party that adds or withdraws a document. Replaces a document's id in `arguments.first` with its
  /// digest.
  Result<std::string> document_party(EventArguments& arguments) const;
  Result<std::string> recording_party(const EventArguments& arguments) const;
  Result<CertificateSigner> certificate_signer(const EventKind& event, const std::string& number,
                                               const std::string& party);
  /// Returns current_state(), or the records of the genesis document if the event is signed offline.
  RemoteState known_state();
  Result<std::string> chair();
  std::string exporter(const std::string& number);
  std::string unknown_trader_message(const std::string& party, const v1::Event& event) const;
  Error explain_missing_key(const std::string& party, Error missing) const;
  void apply_send_options(const EventArguments& arguments);
  /// Adds the proofs of possession that `sources` can give, if the rules version has a field for them.
  Result<void> add_key_proofs(const std::string& party, const ProofSources& sources, bool proposes, v1::Event& event);
  /// Sets the ledger's time and rules version. `stated_rules` is the value of --rules.
  Result<void> fetch_ledger_time(std::uint32_t stated_rules);
  /// Returns a view of the ledger that includes the submitted event, if there is one.
  RemoteState current_state();
  /// Fills in the defaults of `event` and signs it. `typed` is the JSON from which the event was parsed, and shows
  /// which fields the user has set.
  Result<SignedBytes> sign(const std::string& party, v1::Event& event, const boost::json::object& typed,
                           std::string holder);
  /// Returns the typed certificate number with the leading zeros that the ledger needs. For a new record, it tells the
  /// user if they differ. A malformed number stays unchanged.
  [[nodiscard]] std::string with_leading_zeros(const EventKind& event, const std::string& typed) const;
  /// If an acknowledgement says nothing about the seals, asks about them on a terminal. Without an answer, leaves them
  /// unreported if the rules allow that.
  void ask_about_seals(v1::Event& event, const boost::json::object& typed) const;
  /// Gives a completed event its sources if it asks for that, and prints them. Fails with the allocation's refusal.
  Result<void> allocate_sources(v1::Event& event);
  /// Sets `advice_` for a completed event that `party_` signs.
  void fetch_advice(const v1::Event& event);
  /// Adds a warning to `advice_` if the envelope's `other_events` leave little of the document quota.
  void advise_on_attachments(const std::vector<v1::Event>& other_events);
  /// On a network with confidential values, lets completion read the signer's prices, and replaces unpublished text in
  /// `event` with its digest.
  Result<void> prepare_confidential_event(const std::string& party, v1::Event& event);
  /// Returns the event to sign. Removes the prices from `event` that cannot be encrypted, and warns about them.
  Result<v1::Event> encrypt(v1::Event& event);
  /// Prints the event and the ledger records that it refers to. Does so if the user will be asked to confirm, or if the
  /// signature approves content that the user did not type, such as a motion's event.
  void show_to_signer(const std::string& party, const v1::Event& event);
  /// Prints a warning if the envelope would leave fewer than a quorum of validators online.
  void warn_about_quorum(const std::string& party, const SignedBytes& envelope);
  void warn(std::string text);
  Result<Verdict> submit_signed(const std::string& party, const v1::Event& event, const SignedBytes& envelope);
  /// Submits the envelope. If an earlier command sent the same event and got no outcome, resends the earlier envelope
  /// instead, so that the event takes effect only once.
  Result<Verdict> submit_deduplicated(const SignedBytes& envelope, const std::string& party);
  /// Uploads the file of an unchanged document if the signer's node lacks it, and sends no event.
  Result<Verdict> repair_document(const SignedBytes& envelope);
  Result<Verdict> run_dry_run(const SignedBytes& envelope);

  const Context& context_;
  GenesisDocument genesis_;
  Wallet wallet_;
  SignerChoice choice_;
  ClientConfig config_;
  Submitter submitter_;
  PendingEnvelopes pending_;
  prepare::TableLookup tables_;
  CachedLedger completion_;
  PriceEncryption encryption_;
  Attachments attachments_;
  std::optional<ValueReader> values_;  ///< nullopt on a network with plaintext values
  std::vector<std::string> proof_files_;
  std::string findings_file_;
  std::string replaced_record_;
  std::string party_;
  std::string signing_key_;  ///< the public key that signed the event
  std::string acts_for_;     ///< the side that is not connected and whose event is signed; otherwise empty
  std::string action_;
  std::string number_;
  v1::Event event_;
  std::optional<v1::Event> plaintext_;
  std::set<std::string> as_declared_;  ///< the JSON names of the fields that were copied from the certificate
  std::optional<Signer> correction_signer_;
  FoundCorrection correction_;
  bool repeats_correction_{};
  std::optional<prepare::Allocation> allocation_;
  prepare::Advice advice_;
  std::vector<std::string> safety_warnings_;
  std::optional<v1::GetStatusResponse> status_;  ///< nullopt if the event is signed offline, for --save
  TimeMs ledger_time_;
  std::uint32_t rules_version_{kFirstRulesVersion};  ///< the network's current rules version
  bool rules_assumed_{};                             ///< whether `rules_version_` is only that of the genesis document
  bool prompts_user_{};                              ///< whether the user must confirm before sending
  bool dry_run_{};
  bool declined_{};
  bool quorum_checked_{};
  bool with_recovery_key_ = false;
  bool from_motion_or_offer_{};  ///< whether the event's fields came from a motion or an offer
  std::string save_;             ///< file to write instead of sending
  bool saved_{};
  std::string key_file_;  ///< the key file given as the event's first argument, if any
};

}  // namespace kimberlite::cli
