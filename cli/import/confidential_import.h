// The additional steps of an import on a network with confidential values. The importer works on plaintext, and passes
// each event through prepare() just before it signs. Not thread-safe.
#pragma once

#include <boost/json.hpp>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "cli/home/wallet.h"
#include "cli/import/import_file.h"
#include "cli/import/imported_review_texts.h"
#include "cli/import/journal.h"
#include "cli/nodes/remote_state.h"
#include "cli/signing/cached_ledger.h"
#include "kimberlite/v1/state.pb.h"
#include "node/prepare/encryption.h"
#include "proto/confidential/keyring.h"

namespace kimberlite::cli {

/// The most opened values, and the most proven records, that an import keeps in memory.
inline constexpr std::size_t kImportCacheEntriesMax = 20'000;

/// One call of open_ahead() ends after this many lines, or when it has found this many certificates.
inline constexpr std::size_t kLinesOpenedAhead = 256;

/// Opens a value that the import did not make, with the viewing keys or the node of `party`.
using PartyOpener = std::function<std::optional<OpenedValue>(const std::string& party, const v1::ConfidentialValue&)>;
/// Looks for the seeds of the certificates' values with many requests in flight, so that the opener needs no request.
using SeedFetcher = std::function<void(const std::string& party, std::span<const v1::CertificateRecord>)>;

struct ConfidentialOptions {
  PartyOpener open;
  SeedFetcher fetch_seeds;
  /// Reads a record from a verified proof. It is empty in a dry run, which sends nothing.
  RemoteState::Fetch prove;
  std::filesystem::path home;  ///< receives new viewing keys, and the unpublished texts of reviews
  bool saves = true;           ///< false in a dry run, which writes no file
};

/// Returns the folder in which a home keeps the unpublished texts of imported reviews.
std::filesystem::path imported_reviews_folder(const std::filesystem::path& home);

/// Counts, by event name, the lines from `first_line` to `last_line` with a price that their event cannot carry.
std::map<std::string, std::uint64_t> count_dropped_prices(const ImportFile& file, std::uint64_t first_line,
                                                          std::uint64_t last_line);

class ConfidentialImport {
 public:
  /// Makes `completion` reveal prices, also with the seeds in the journal. REQUIRES: `completion` outlives this object.
  ConfidentialImport(ConfidentialOptions options, const Digest& chain_id, CachedLedger& completion,
                     const ImportJournal& journal);
  ConfidentialImport(const ConfidentialImport&) = delete;
  ConfidentialImport& operator=(const ConfidentialImport&) = delete;

  /// Returns the event to sign, which has no plaintext price and no unpublished text. The inner error is a refusal of
  /// the event, with the reason that the rules give for plaintext. The outer error comes from the nodes or the disk, or
  /// from a node that contradicts the proofs. `typed` has the fields that the event's line states.
  Result<Result<prepare::Encrypted>> prepare(const Signer& signer, TimeMs ledger_time, const v1::Event& event,
                                             const boost::json::object& typed);

  /// Returns the line that is about to be handled for the offset 0, and then the later ones. Returns null at the end.
  using UpcomingLine = std::function<const registers::ImportLine*(std::size_t offset)>;
  /// Fetches the seeds for the certificates that the upcoming lines name, because each can take a request to a node.
  /// Does nothing if an earlier call covered the first line, or if no value has needed the opener since the last fetch.
  /// Errors are left to the lines. `default_actor` is the party for lines without one.
  void open_ahead(const UpcomingLine& upcoming, const std::string& default_actor);

  /// Notes that a line which expects to be accepted has finished, with any outcome.
  void note_finished(const v1::Event& event);
  /// Returns the events that the finished lines call for: the first viewing key of a new participant whose root key is
  /// in the wallet, and the dissents and comments of a published review. Each is returned once. If there are any, no
  /// line is in flight. Fails with the errors of the nodes, or those of find_or_create_viewing_key().
  Result<std::vector<PartyEvent>> follow_ups(Wallet& wallet, TimeMs ledger_time);

 private:
  std::optional<OpenedValue> open(const v1::ConfidentialValue& value);
  /// Returns the certificates that the event names, that have `party` as a side, and that have a value whose seed is
  /// unknown. Fails with the errors of the nodes.
  Result<std::vector<v1::CertificateRecord>> unopened_certificates(const std::string& party, const v1::Event& event);
  /// Returns a record from a proof. It requests another proof only when the node states a different record.
  Result<std::optional<std::string>> proven_record(const std::string& party, const std::string& key);
  Result<void> add_viewing_keys(Wallet& wallet, TimeMs ledger_time, std::vector<PartyEvent>& events);

  const ConfidentialOptions options_;
  const Digest chain_id_;
  CachedLedger& completion_;
  ReviewTexts reviews_;
  Keyring seeds_;                                             ///< at most two seeds for each line
  std::map<std::string, OpenedValue> opened_;                 ///< by the value's commitment, amounts and number
  std::map<std::string, std::optional<std::string>> proven_;  ///< by state key
  std::set<std::string> admitted_;   ///< participants that finished lines admit, and that may lack a viewing key
  std::set<std::string> published_;  ///< reviews that finished lines publish
  bool may_have_follow_ups_ = false;
  bool has_used_opener_ = false;
  std::set<std::uint64_t> covered_lines_;  ///< the numbers of the lines that open_ahead() has covered
};

}  // namespace kimberlite::cli
