// The import journal records each signed envelope and its verdict, so that a second run submits only what is missing.
// It is an NDJSON file that belongs to one import file and one network. Callers must flush() before they send an
// envelope. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/nodes/submitter.h"
#include "kimberlite/v1/envelope.pb.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"

namespace kimberlite::cli {

/// The events that one line can submit, in order: the record of a printed certificate, the trader's acknowledgement,
/// and the line's own event. Only a receipt confirmation can have the first two. An attestation replaces a cert.issue,
/// and a shipment follows it.
enum class ImportStep { kRecord, kAcknowledgement, kEvent, kAttestation, kShipment };

/// Returns the name under which journals store the step. Envelope nonces derive from it.
std::string_view step_name(ImportStep step);

/// Returns the ids of those accepted envelopes that the ledger has lost (DiscardedEnvelopes).
using FindDiscarded = std::function<Result<std::set<Digest>>(const std::vector<Verdict>& accepted)>;

class ImportJournal {
 public:
  struct Entry {
    std::string envelope;            ///< serialized SignedEnvelope
    std::optional<Verdict> verdict;  ///< nullopt until the verdict is known
    std::string seed = {};           ///< opens the encrypted value in the envelope; empty if there is none

    /// Returns the signed content of the envelope, or nullopt unless it has exactly one event.
    [[nodiscard]] std::optional<v1::Envelope> payload() const;
  };
  using Entries = std::map<std::pair<std::uint64_t, ImportStep>, Entry>;  ///< by line number and step

  /// Opens or creates the journal and locks it exclusively. Fails with BAD_REQUEST if it is corrupt, locked by another
  /// process, or belongs to another file or network. Other failures are STORE_IO.
  static Result<ImportJournal> open(const std::filesystem::path& path, const Digest& file, const Digest& chain_id);

  /// Loads the journal if it exists, without locking it. Later changes are kept in memory only.
  static Result<ImportJournal> open_read_only(const std::filesystem::path& path, const Digest& file,
                                              const Digest& chain_id);

  /// Returns the path in `folder` of an import file's journal. Files are identified by content. If the same content was
  /// imported under another name, returns the existing journal.
  static std::filesystem::path path_of(const std::filesystem::path& folder, const std::string& file_name,
                                       const Digest& file, const Digest& chain_id);
  /// Returns the name of the import file to which the journal at this path belongs.
  static std::string file_name_of(const std::filesystem::path& journal);
  /// Returns the paths of the other journals in the same folder, newest first.
  [[nodiscard]] std::vector<std::filesystem::path> other_journals() const;

  /// Returns a journal's accepted events in line order, or none if it belongs to another network. Ignores an incomplete
  /// last record. Fails with BAD_REQUEST if the journal is corrupt, or with STORE_IO.
  static Result<std::vector<Entry>> accepted_events(const std::filesystem::path& path, const Digest& chain_id);
  /// Returns the envelope ids of the acknowledgements that imports added, from all journals in this one's folder. Fails
  /// like accepted_events().
  [[nodiscard]] Result<std::set<std::string>> added_acknowledgements(const Digest& chain_id) const;

  /// Returns the entry for a line's step, or nullptr if there is none.
  [[nodiscard]] const Entry* find(std::uint64_t line, ImportStep step) const;
  /// Returns Entry::payload() for a line's step, or nullopt if it has no entry.
  [[nodiscard]] std::optional<v1::Envelope> payload(std::uint64_t line, ImportStep step) const {
    const Entry* entry = find(line, step);
    return entry == nullptr ? std::nullopt : entry->payload();
  }
  [[nodiscard]] const Entries& entries() const { return entries_; }
  /// Records a new envelope for the step, and clears the verdict on any earlier envelope. `seed` is the seed of its
  /// encrypted value, if any.
  Result<void> record_envelope(std::uint64_t line, ImportStep step, const std::string& envelope,
                               const std::string& seed = {});
  /// Lets only the file's owner read it. Call it before recording a seed. Fails with STORE_IO.
  Result<void> make_private();
  Result<void> record_verdict(std::uint64_t line, ImportStep step, const Verdict& verdict);
  /// Makes all recorded envelopes survive a power cut, with one sync for all that are new. Verdicts survive only a
  /// crash of this process, because a node repeats a lost one. Fails with STORE_IO.
  Result<void> flush();
  /// Drops the entries of discarded envelopes from memory, so that they count as unsent. Fails with the error of
  /// `find`.
  Result<void> evict_discarded(const FindDiscarded& find);
  /// Drops a finished line's entries from memory, with or without its shipment. Its records stay in the file.
  void evict(std::uint64_t line, bool with_shipment = true);
  /// Drops a line's entries from memory if another party than `party` signed one of them.
  void evict_if_signed_by_other(std::uint64_t line, const std::string& party);
  [[nodiscard]] const std::filesystem::path& path() const { return path_; }

 private:
  explicit ImportJournal(std::filesystem::path path) : path_(std::move(path)) {}
  Result<void> lock();
  /// Loads the entries, and returns the size of the file without an incomplete last record.
  Result<std::size_t> read(const Digest& file, const Digest& chain_id);
  Result<void> append(const std::string& record);
  [[nodiscard]] Result<void> check_stream() const;

  struct CloseDescriptor {
    void operator()(const int* descriptor) const;
  };

  std::filesystem::path path_;
  std::unique_ptr<int, CloseDescriptor> lock_;  ///< null for a journal from open_read_only()
  std::ofstream out_;
  bool needs_sync_ = true;  ///< set at first, because an interrupted run may not have synced its last envelopes
  Entries entries_;
};

}  // namespace kimberlite::cli
