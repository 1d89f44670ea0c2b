// Reads a chain of custody from state records, such as a node's state or the records of an evidence file.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/custody/record_source.h"

namespace kimberlite::v1 {
class CertificateRecord;
}

namespace kimberlite::custody {

/// The most text that one record adds to a chain, which repeats it for each link. The rules write much less.
inline constexpr std::size_t kRecordTextBytesMax = 2'048;
/// The same for a correction, which appears once, and can remove every territory from a list of origins.
inline constexpr std::size_t kCorrectionTextBytesMax = 4'096;

/// Returns the value of a state key, or nullopt if it is absent. Its errors end the traversal.
using ReadValue = std::function<Result<std::optional<std::string>>(const std::string& key)>;
/// Has the contract of RecordSource::find_reexports(), which the state alone cannot answer.
using FindReexports =
    std::function<Result<std::vector<std::string>>(const std::vector<std::string>& names, std::size_t count_max)>;

/// Returns false if the certificate has returned its carats to its sources, or has passed them to a replacement.
bool keeps_its_draws(const v1::CertificateRecord& certificate);

/// Fails with impossible_chain() if a record names another that is absent, does not parse, or exceeds
/// kRecordTextBytesMax, and with PROOF_INVALID if its write-offs do not fit its weight. Not thread-safe.
class StateRecords final : public RecordSource {
 public:
  StateRecords(ReadValue read_value, FindReexports find);

  Result<void> read_goods(const std::vector<std::string>& names, bool needs_origins,
                          const std::function<bool(Goods)>& visit) override;
  Result<std::vector<std::string>> find_reexports(const std::vector<std::string>& names,
                                                  std::size_t count_max) override;
  Result<std::optional<NamedDraws>> read_export_note(const std::string& number) override;
  Result<std::string> read_replaced(const std::string& number) override;
  Result<std::string> read_replaced_if_corrected(const std::string& number) override;
  Result<std::optional<Note>> read_note(const std::string& id) override;
  Result<std::vector<Correction>> read_corrections(const std::vector<RecordName>& records,
                                                   std::size_t count_max) override;

 private:
  /// Returns a note that has only the fields of the licence `id`.
  Result<Note> read_licence(const std::string& id);
  /// Reads the notes behind a released export note, only because the format of evidence files includes them.
  Result<void> read_released_notes(NamedDraws draws);

  ReadValue read_value_;
  FindReexports find_;
  std::map<std::string, Note> licences_;  ///< Many notes share a licence, which is parsed only once.
  std::set<std::string> released_notes_;
};

}  // namespace kimberlite::custody
