// Opens confidential values for a command. It uses the viewing keys and exports in the home folder or in
// --viewing-keys, and otherwise requests the seeds from the node of the reader's own government. Every seed is checked
// against the value's commitment, and no request contains a price. On a network with plaintext values, it opens nothing
// and makes no requests. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/home/home.h"
#include "cli/terminal/context.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/base/error.h"
#include "proto/confidential/genesis_setting.h"
#include "proto/confidential/keyring.h"
#include "proto/confidential/prices.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

class HttpGet;

/// The most values whose seed or failure is remembered. The cache is cleared when it is full.
inline constexpr std::size_t kRememberedValuesMax = 200'000;
/// The longest chain of mergers that is followed from a certificate's side to the reader.
inline constexpr int kMergersFollowedMax = 8;

/// Returns the secrets in --viewing-keys, or else in the home folder's viewing-keys/, including those in the subfolder
/// of `participant`, which may be empty. Fails with BAD_REQUEST if --viewing-keys is not a folder, or as
/// Keyring::add_folder() does.
Result<Keyring> load_keyring(const GlobalOptions& options, const Digest& chain_id, std::string_view participant = "");

/// Whether the reader can see a value, and if not, why.
enum class ValueAccess {
  kOpens,
  kConfidential,     ///< The value is not meant for this reader.
  kDoesNotOpen,      ///< It is encrypted to the reader's government, but that government's keys do not open it.
  kNodeUnavailable,  ///< It is encrypted to the reader's government, whose node did not respond.
};

class ValueReader {
 public:
  /// Reads as the party in --read-as, or else as each party whose keys are in the home folder. Without any key, it asks
  /// the default node anonymously, which works on that node's machine. `config` may have no nodes, for offline use.
  /// `genesis` defaults to the document of the configured nodes. Fails as load_keyring() does.
  static Result<ValueReader> create(const GlobalOptions& options, const ClientConfig& config,
                                    const GenesisDocument* genesis = nullptr);

  /// Returns true if the network has confidential values.
  [[nodiscard]] bool is_confidential() const { return is_confidential_; }
  /// Uses only the keys and the node of `party` from now on, unless --read-as names the reader.
  void read_as_signer(std::string party);
  /// Remembers the seed of a value that this program has encrypted or was given.
  void add_seed(const std::string& commitment, const std::string& seed);

  /// Looks for the seeds of all values of the certificate. A node that fails to respond is not asked again.
  void fetch_seeds(const v1::CertificateRecord& certificate);
  /// Does the same for many certificates, on several threads and with many requests in flight.
  void fetch_seeds(std::span<const v1::CertificateRecord> certificates);
  /// Looks for the seeds of the values before and after a correction. Only a government gets them from its node.
  void fetch_seeds(const v1::CorrectionRecord& correction);
  /// Announces a later call of fetch_seeds(), so that the requests for many certificates can be in flight together.
  void prefetch_seeds(const v1::CertificateRecord& certificate);
  /// Calls fetch_seeds() and reveal_prices().
  void reveal(v1::CertificateRecord& certificate);
  void reveal(v1::CorrectionRecord& correction);
  /// Returns a view of `state` with revealed prices. REQUIRES: this object and `state` outlive the view.
  RevealedState revealed(const StateReader& state);
  /// Returns a function that opens a value, and looks for its seed if necessary. REQUIRES: this object outlives the
  /// function, and is not moved.
  ValueOpener opener();
  /// Returns the reader's access to one of the record's values. Calls fetch_seeds().
  ValueAccess access_to(const v1::CertificateRecord& certificate, const v1::ConfidentialValue& value);
  ValueAccess access_to(const v1::CorrectionRecord& correction, const v1::ConfidentialValue& value);

 private:
  /// The secrets and the node of one party.
  struct Source {
    std::optional<Keyring> keyring;
    NodeAddress address;
    std::shared_ptr<HttpGet> node;  ///< null if the party has no node that responds
  };
  /// What is known about one value.
  struct Finding {
    std::string seed;
    /// The last result for that seed, with the value's amounts and number. Checking a commitment is slow.
    std::optional<OpenedValue> opened;
    std::pair<std::string, std::string> opened_from;
    /// The value of `reader_changes_` when fetch_seeds() and seek_by_number() last looked for the seed.
    std::optional<std::uint64_t> sought_in;
    std::optional<std::uint64_t> sought_by_number_in;
    ValueAccess failure = ValueAccess::kConfidential;
  };
  using Values = std::vector<const v1::ConfidentialValue*>;

  ValueReader() = default;

  const std::vector<std::string>& readers();
  /// Returns the reader that is `side`, or has taken it over in a merger. Returns "" if there is none.
  std::string reader_for(const std::string& side);
  Source& source_of(const std::string& party);
  /// Looks for seeds in the keyring and at the node of `party`. Returns the access to the values that it does not find.
  ValueAccess seek(const std::string& party, const std::string& number, const Values& values);
  /// Looks for seeds as each side of the certificate that the reader is, and remembers the failures. `id` names the
  /// certificate, or the correction that has this copy of it.
  void seek_as_sides(const v1::CertificateRecord& certificate, const std::string& id, const Values& wanted);
  void seek_by_number(const v1::ConfidentialValue& value);
  /// Opens a value with a remembered seed or with the secrets that all readers of the home folder share.
  std::optional<OpenedValue> open_locally(const v1::ConfidentialValue& value);
  /// Opens the certificates' declared values with the keyring, on several threads.
  void open_in_parallel(const Keyring& keyring, std::span<const v1::CertificateRecord> certificates);
  /// Remembers the result of opening a value, if there is one, and returns it.
  std::optional<OpenedValue> remember(const v1::ConfidentialValue& value, std::optional<OpenedValue> opened);
  Finding& finding_of(const std::string& commitment);

  GlobalOptions options_;
  ClientConfig config_;
  Digest chain_id_{};
  bool is_confidential_ = false;
  std::optional<Keyring> shared_keyring_;
  std::optional<std::vector<std::string>> readers_;
  std::uint64_t reader_changes_ = 0;
  std::map<std::string, Source> sources_;          ///< by party
  std::map<std::string, std::string> successors_;  ///< by participant; empty if it has not merged
  std::map<std::string, Finding> findings_;        ///< by commitment
  std::set<std::string> sought_corrections_;       ///< by id, for the current reader
};

}  // namespace kimberlite::cli
