// Decides which record a certificate command is about, and which party signs it. A printed number can have several
// records, and the connected side signs for a side that is not connected. Thread-safe if the state reader is.
#pragma once

#include <string>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "proto/base/error.h"
#include "proto/messages/schema.h"
#include "proto/state/state_reader.h"

namespace kimberlite::cli {

struct CertificateSigner {
  std::string party;
  std::string id;          ///< the number of an issued certificate, or the id of a recorded one
  std::string acts_for{};  ///< the side that is not connected and whose event `party` signs; otherwise empty
};

/// What the user typed, and which keys are available.
struct SignerRequest {
  std::string number;             ///< a printed number or an id
  std::string party;              ///< the value of --as, or empty
  std::vector<std::string> held;  ///< the parties that have keys in the home folder
};

/// Finds the record that the user means, and its signer. Among several records it prefers those that the user can sign
/// for, then those that are not voided, and then the one that the exporter issued. Fails with BAD_REQUEST if that
/// leaves several, with UNKNOWN_CERTIFICATE if there is none, and with NOT_CONNECTED if neither side can sign.
Result<CertificateSigner> find_certificate_signer(const StateReader& state, const EventKind& event,
                                                  const SignerRequest& request);

/// Like find_certificate_signer(), for signing offline. It uses only the text of the number and the genesis state.
/// Fails with BAD_REQUEST if these do not determine the id or the signer.
Result<CertificateSigner> find_offline_signer(const StateReader& genesis, const EventKind& event,
                                              const SignerRequest& request);

}  // namespace kimberlite::cli
