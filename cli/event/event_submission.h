// One event from the command line to the ledger: completes what was typed, finds who signs, signs and submits. Not
// thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/event/event_verbs.h"
#include "cli/event/proposal.h"
#include "cli/home/home.h"
#include "cli/home/signer_choice.h"
#include "cli/home/unanswered.h"
#include "cli/home/wallet.h"
#include "cli/import/event_completion.h"
#include "cli/nodes/submitter.h"
#include "cli/terminal/context.h"
#include "kimberlite/v1/event.pb.h"
#include "node/guidance/doubts.h"

namespace kimberlite::cli {

/// What was typed for one event.
struct EventArguments {
  std::string first;                                      ///< the event's first field
  std::string party;                                      ///< --as
  std::string body;                                       ///< --body
  std::map<std::string, std::string> texts;               ///< by flag
  std::map<std::string, std::vector<std::string>> lists;  ///< by flag
  std::map<std::string, bool> switches;                   ///< by flag
  std::string raw;                                        ///< `send`: the whole event as JSON
  bool yes = false;                                       ///< --yes
  bool dry_run = false;                                   ///< --dry-run
  bool quorum_checked = false;  ///< the caller has already warned if the change stops the network
  ProposalArguments proposal;   ///< --propose, --closes
  std::string offer;            ///< --offer: file from which an admission is filled in
  std::string save;             ///< --save: file for the signed envelope, which is not sent
};

class EventSubmission {
 public:
  /// `context` outlives this object.
  EventSubmission(const Context& context, ClientConfig config, GenesisDocument genesis);

  Result<Verdict> submit(const EventVerb& verb, EventArguments arguments);
  Result<Verdict> submit_raw(const EventArguments& arguments);
  /// Sends the event that an adopted motion holds; `first` names the motion.
  Result<Verdict> carry_out(EventArguments arguments);
  /// How the certificate stands after the event, and who does what next; empty for other events.
  [[nodiscard]] std::string outlook();
  /// Dotted name of the event that was submitted.
  [[nodiscard]] const std::string& action() const { return action_; }
  /// The certificate's number; empty for other events.
  [[nodiscard]] const std::string& number() const { return number_; }
  /// The event as it was signed, with what was filled in.
  [[nodiscard]] const v1::Event& event() const { return event_; }
  /// What looked odd about it.
  [[nodiscard]] const std::vector<guidance::Doubt>& doubts() const { return doubts_; }
  /// The warnings that were printed before sending, such as that the event stops the network.
  [[nodiscard]] const std::vector<std::string>& warnings() const { return warnings_; }
  /// Whether the person was asked and said no.
  [[nodiscard]] bool declined() const { return declined_; }
  /// Whether the envelope was written to a file in place of being sent.
  [[nodiscard]] bool saved() const { return saved_; }

 private:
  Result<std::string> party_for(const EventVerb& verb, const EventArguments& arguments);
  Result<std::string> chair();
  std::string exporter(const std::string& number);
  std::string trader_trouble(const std::string& party, const v1::Event& event) const;
  Error whose_key(const std::string& party, Error missing) const;
  void take_manners(const EventArguments& arguments);
  Result<void> claim_key(const std::string& party, v1::Event& event);
  Result<void> learn_ledger_time();
  /// Completes the event first. `typed`: the object from which it was read.
  Result<SignedBytes> sign(const std::string& party, v1::Event& event, const boost::json::object& typed,
                           std::string holder);
  /// Prints the event and the records that it refers to, if the signer is prompted or did not type all that it
  /// approves.
  void show_to_signer(const std::string& party, const v1::Event& event);
  /// Prints a warning if the envelope would leave fewer than a quorum of validators online.
  void warn_about_quorum(const std::string& party, const SignedBytes& envelope);
  void warn(std::string text);
  Result<Verdict> submit_signed(const std::string& party, const v1::Event& event, const SignedBytes& envelope);
  Result<Verdict> submit_patiently(const SignedBytes& envelope, const std::string& party);
  /// Sends what says the same and was not answered, if there is any, and the envelope otherwise.
  Result<Verdict> submit_once(const SignedBytes& envelope, const std::string& party);
  Result<Verdict> rehearse(const SignedBytes& envelope);

  const Context& context_;
  GenesisDocument genesis_;
  Wallet wallet_;
  SignerChoice choice_;
  ClientConfig config_;
  Submitter submitter_;
  Unanswered unanswered_;
  EventCompletion completion_;
  std::string action_;
  std::string number_;
  v1::Event event_;
  std::vector<guidance::Doubt> doubts_;
  std::vector<std::string> warnings_;
  std::optional<v1::GetStatusResponse> status_;  ///< nullopt: the event is signed offline, for --save
  TimeMs ledger_time_;
  std::uint32_t rules_{1};  ///< newest number of the network's
  bool asks_{};             ///< a person is shown the event before it is sent
  bool dry_run_{};          ///< nothing is sent
  bool declined_{};
  bool quorum_checked_{};
  bool untyped_{};    ///< the event comes from a motion or an offer, not from the command line
  std::string save_;  ///< file to write in place of sending
  bool saved_{};
  std::string key_file_;  ///< by which the event names the key that it is about
};

}  // namespace kimberlite::cli
