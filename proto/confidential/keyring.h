// The secrets with which a program opens confidential values: viewing keys, and the seeds of single values. A keyring
// opens every value that it can, so the caller must check who may see the result. The const members are thread-safe.
#pragma once

#include <cstddef>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/confidential.pb.h"
#include "proto/base/error.h"
#include "proto/confidential/value.h"
#include "proto/confidential/viewing_key.h"
#include "proto/crypto/digest.h"

namespace kimberlite {

/// The name of the folder in which a node or a home keeps its viewing keys.
inline constexpr std::string_view kViewingKeysFolder = "viewing-keys";
inline constexpr std::string_view kViewingKeyExtension = ".key";
inline constexpr std::string_view kValueExportExtension = ".values";
inline constexpr std::uint32_t kValueExportFormat = 1;
/// The largest file of exported values, and the most seeds or proofs in one.
inline constexpr std::size_t kValueExportBytesMax = 256UL * 1024 * 1024;
inline constexpr std::size_t kValueExportEntriesMax = 1'000'000;
/// The most key files and exports in one folder.
inline constexpr std::size_t kKeyringFilesMax = 1'000;

/// Parses a file that `kimberlite values export` wrote, without verifying its proofs. Fails with MALFORMED, naming
/// `file`.
Result<v1::ValueExport> parse_value_export(std::string_view bytes, const std::string& file);

class Keyring {
 public:
  explicit Keyring(const Digest& chain_id) : chain_id_(chain_id) {}

  /// Adds the key files and the exports in `folder`, and ignores its other files. A missing folder adds nothing. Fails
  /// with BAD_CONFIGURATION or MALFORMED, naming the first file that cannot be used, after it has added all others.
  Result<void> add_folder(const std::filesystem::path& folder);
  void add_key(const ViewingKey& key);
  void add_seed(const std::string& commitment, const std::string& seed);

  [[nodiscard]] bool empty() const { return keys_.empty() && seeds_.empty(); }
  [[nodiscard]] bool has_key(std::string_view public_key) const;
  [[nodiscard]] bool has_seed_for(const v1::ConfidentialValue& value) const;
  /// Returns a digest that changes when a key or a seed is added or removed. It reveals no secret.
  [[nodiscard]] Digest fingerprint() const;

  /// Returns the content of a value, or nullopt if no seed or key opens it. It tries each key on both boxes, which
  /// takes about 40 microseconds per attempt.
  [[nodiscard]] std::optional<OpenedValue> open(const v1::ConfidentialValue& value) const;
  /// Returns a function that calls open(). REQUIRES: the keyring outlives the function.
  [[nodiscard]] ValueOpener opener() const;

 private:
  Result<void> add_file(const std::filesystem::path& file);

  Digest chain_id_;
  std::map<std::string, ViewingKey, std::less<>> keys_;  ///< By public key.
  std::multimap<std::string, std::string> seeds_;        ///< By commitment. A wrong seed never hides the right one.
};

}  // namespace kimberlite
