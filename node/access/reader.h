// Defines an authenticated reader, and checks which records of the ledger state it may see. Every response with state
// must pass these checks. node/tables/row_filter.h does the same for the tables. Thread-safe: pure functions.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/crypto/ed25519.h"
#include "proto/state/state_reader.h"

namespace kimberlite::v1 {
class CertificateRecord;
}

namespace kimberlite::access {

/// A proven total becomes public this many quarters after the end of its span, as in the view `published`.
inline constexpr int kProvenTotalDelayQuarters = 2;

/// The part of the ledger that a reader may see.
enum class AccessScope {
  /// Members, observers if the network has confidential values, and every client if the log is public. It does not
  /// include decrypted values, for which may_open_values() is the gate.
  kEverything,
  kWithoutDollars,  ///< Observers: everything except dollar amounts and unpublished review reports.
  kOwnParcels,      ///< Traders: the certificates, licences, notes and write-offs that name them, and public records.
  kOwnApplication,  ///< Applicants: their own reviews and the public records.
  kOwnKeys,         ///< Administrators and leavers: their participant's keys and the public records.
  /// Anonymous clients: public records such as membership, measures and decisions, and the verdict on a certificate.
  kOpenRecords,
};

/// The kind of key that a reader has shown, which decides its access to documents.
enum class KeyRole {
  kNone,        ///< no key, or a trader's or an administrator's
  kGovernment,  ///< a root, office or node key of a current participant
  kDelegate,    ///< a delegate of a current participant
  kObserver,
  kApplicant,
};

struct Reader {
  AccessScope scope = AccessScope::kOpenRecords;
  std::string participant = {};  ///< A trader's or administrator's participant, or an observer's or applicant's code.
  std::string trader = {};       ///< The pseudonym of a trader.
  std::optional<PublicKey> key = {};  ///< The key that the reader authenticated with, if any.
  TimeMs expires_at = {};             ///< When the access token expires, or 0 if access does not expire.
  /// Set if the client's address is trusted, but its request used a host name that the node does not recognize. Holds
  /// that name, for the error message.
  std::string unrecognized_host = {};
  /// True for an office of the node's own participant, and for a program on the node's machine.
  bool is_local = false;
  /// True if a local program without an access token may be passing the response on (Caller::may_be_relayed).
  bool is_relayed = false;
  /// True for a trader of the node's own participant. On a public log, its scope is kEverything too.
  bool is_local_trader = false;
  /// True for an observer that has the scope kEverything because the network has confidential values.
  bool is_observer = false;
  /// True for the root key of a participant that has returned to paper. It can also read the motions that admit it.
  bool is_leaver = false;
  /// The ledger's time, for a reader with a limited scope on a network with confidential values. Otherwise 0.
  TimeMs ledger_time = {};
  KeyRole role = KeyRole::kNone;
  std::string party = {};  ///< The party that the key belongs to, if there is a key.
};

/// Checks whether a reader may make a request. Fails with NOT_A_PARTICIPANT, naming the kind of key required.
using AccessCheck = std::function<Result<void>(const Reader&)>;

/// Returns a NOT_A_PARTICIPANT error. The argument `what` names the requested data, and `whose` names the kind of party
/// whose key may read it, such as "a participant".
std::unexpected<Error> access_denied(const Reader& reader, std::string_view what, std::string_view whose);

/// Checks that the reader may see the unredacted record at the state key `key`. `value` is the record, or nullopt if it
/// does not exist. Every client may see a proven total once kProvenTotalDelayQuarters have passed, and the record of
/// any document that it may read. Fails with NOT_A_PARTICIPANT.
///
/// A trader may see a correction only while the corrected record in `state` names it, and so sees none without `state`.
Result<void> may_read_record(const Reader& reader, std::string_view key, const std::optional<std::string>& value,
                             const StateReader* state = nullptr);
/// Returns the record as the reader may see it, which for observers is without dollar amounts. A trader sees only
/// its own participant's entries in a list of recorded certificates, no allocated sources of a write-off, and no prices
/// in a correction that adds or removes it. Fails with NOT_A_PARTICIPANT if the reader may not see the record at all.
Result<std::optional<std::string>> redacted_record(const Reader& reader, std::string_view key,
                                                   std::optional<std::string> value,
                                                   const StateReader* state = nullptr);
/// Checks that the reader may dry-run an event signed by `key`, given in hex. Members may use any key, because they can
/// read everything. Other readers may use only their own key.
Result<void> may_dry_run(const Reader& reader, std::string_view key);
/// Checks that the reader may list the records whose keys start with `prefix`. The caller must still pass each record
/// through redacted_record().
Result<void> may_list_records(const Reader& reader, std::string_view prefix);
/// Checks that the reader may read log entries. They contain all data, so they require full access.
Result<void> may_read_log(const Reader& reader);
/// Returns true if the reader may see the envelopes that this node has refused, which are not on the log.
bool may_read_refusals(const Reader& reader);

/// Returns true if the reader may see every confidential value that this node can decrypt, with its seed. That is true
/// only for the node's own government and for programs on its machine, even if the log is public. An address in the
/// setting `access.readers` is not enough, because it may belong to a mirror or a proxy.
bool may_open_values(const Reader& reader);
/// Returns true if the reader may see the decrypted values of this certificate. It also passes the traders of the
/// node's participant whom the certificate names. REQUIRES: the certificate is from the ledger, not from a dry run.
bool may_open_values(const Reader& reader, const v1::CertificateRecord& certificate);
/// Returns the NOT_A_PARTICIPANT error for a reader that fails may_open_values(). `what` names the requested data.
std::unexpected<Error> values_denied(std::string_view what);

}  // namespace kimberlite::access
