// Which key signs an event: by the event's kind, the acting party and the genesis document's bodies.
// Not thread-safe: remembers who issued what.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "cli/home/wallet.h"
#include "proto/base/error.h"
#include "proto/genesis.h"

namespace kimberlite {
namespace v1 {
class Event;
}

namespace cli {

enum class BodyRole { kExporting, kImporting, kAny };

/// The participant to which the register gives the prefix of a certificate's number; empty if it gives it to none.
std::string exporter_of(const GenesisDocument& genesis, std::string_view number);

/// Whether the event is the daily work of an office, a trader or the replay clock. Such events approve no other party's
/// text and never change the validator set.
bool is_routine_event(const v1::Event& event);

class SignerChoice {
 public:
  /// Both must outlive this object.
  SignerChoice(Wallet& wallet, const GenesisDocument& genesis) : wallet_(wallet), genesis_(genesis) {}

  /// The key with which `party` signs the event. `body` names the signing body, the trader of an acknowledgement, or
  /// the file of a node's key. If it is empty, the body is the first of these that exists: the one that the event
  /// names; the one that issued the certificate, unless an importing body must sign; the party's first with the role
  /// that the event asks for. BAD_REQUEST if the home lacks the key or the party has no such body, and after a token
  /// has rejected a PIN, whichever key would sign.
  Result<Signer> choose(const std::string& party, const v1::Event& event, const std::string& body = {});

 private:
  Result<Signer> find_key(const std::string& party, const v1::Event& event, const std::string& body);
  Result<Signer> body_with_role(const std::string& party, BodyRole role, const std::string& number);

  Wallet& wallet_;
  const GenesisDocument& genesis_;
  std::map<std::string, std::string> issuing_body_;  ///< certificate number -> body, of issues signed here
};

}  // namespace cli
}  // namespace kimberlite
