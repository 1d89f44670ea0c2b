// The implementation of Store on a Database. Writes must come from one thread; snapshot() and statistics() may be
// called from any thread.
#pragma once

#include <rocksdb/write_batch.h>

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "storage/internal/database.h"
#include "storage/internal/height_mark.h"
#include "storage/internal/records.h"
#include "storage/internal/snapshot.h"
#include "storage/store.h"

namespace kimberlite::storage {

/// Like Store::open, but on the given environment, so that tests can inject disk failures and lost writes. `env` must
/// outlive the store.
Result<std::unique_ptr<Store>> open_store(const StoreOptions& options, rocksdb::Env& env);

class DatabaseStore final : public Store {
 public:
  /// REQUIRES: `record` is the database's tip and has been validated, and the height mark `mark` was opened in
  /// `directory`.
  DatabaseStore(std::filesystem::path directory, const Digest& chain_id, std::shared_ptr<const Database> database,
                TipRecord record, HeightMark mark);

  [[nodiscard]] std::shared_ptr<const Snapshot> snapshot() const override;
  Result<void> commit(std::span<const FinalBlock> blocks, std::string_view finalization) override;
  [[nodiscard]] std::optional<Height> height_before_loss() const override { return height_before_loss_; }
  [[nodiscard]] std::string finalization() const override;
  Result<void> keep_certificates(std::span<const std::string> certificates) override;
  [[nodiscard]] std::vector<std::string> kept_certificates() const override;
  Result<void> put_bodies(std::span<const Body> bodies) override;
  [[nodiscard]] std::optional<std::string> body(Height height, const Digest& block) const override;
  void for_each_body(const std::function<void(Body)>& each) const override;
  Result<void> put_checkpoint(std::string_view note) override;
  [[nodiscard]] std::string checkpoint() const override;
  Result<void> put_evidence(std::string_view evidence) override;
  [[nodiscard]] std::vector<std::string> evidence() const override;
  [[nodiscard]] bool journal_created(const PublicKey& node_key) const override;
  Result<void> set_journal_created(const PublicKey& node_key) override;
  [[nodiscard]] bool key_retired(const PublicKey& node_key) const override;
  Result<void> retire_key(const PublicKey& node_key) override;
  [[nodiscard]] StoreStatistics statistics() const override;

 private:
  // These reads cannot return an error, so they abort the process on damage.
  [[nodiscard]] std::string read(Family family, std::string_view key) const;
  void scan(Family family, std::string_view first_key, const Database::Visit& visit) const;
  /// Calls the callback `each` with the key and value of every certificate that keep_certificates() stored.
  void for_each_kept(const std::function<void(const std::string& key, std::string value)>& each) const;
  Result<void> write(rocksdb::WriteBatch& batch, bool sync);
  Result<void> set_flag(const std::string& key);

  const std::filesystem::path directory_;
  const Digest chain_id_;
  const std::shared_ptr<const Database> database_;
  const std::shared_ptr<PageCache> pages_;
  TipRecord record_;
  HeightMark mark_;
  const std::optional<Height> height_before_loss_;
  // keys of stored bodies in height order, so that commit() can delete them without a scan
  std::set<std::string> body_keys_;
  std::set<std::string> kept_keys_;  // keys written by keep_certificates(), which commit() also deletes
  std::atomic<std::uint64_t> synced_writes_{0};
  mutable std::mutex snapshot_mutex_;  // guards only `snapshot_`
  std::shared_ptr<const Snapshot> snapshot_;
};

}  // namespace kimberlite::storage
