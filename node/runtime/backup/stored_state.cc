#include "node/runtime/backup/stored_state.h"

#include <sys/types.h>
#include <unistd.h>

#include <array>
#include <utility>

#include "node/runtime/backup/file_pieces.h"
#include "node/runtime/daemon/startup.h"
#include "proto/base/child_process.h"
#include "proto/base/files.h"
#include "storage/read_only_store.h"

namespace kimberlite::runtime::backup {
namespace {

/// How often the store is opened before a failure counts. See storage::open_while_running.
constexpr int kStoreOpenAttemptsMax = 3;

Result<std::string> run_state_query(const Configuration& configuration, const StateQuery& query) {
  TRY_ASSIGN(const auto configured, read_genesis(configuration));
  TRY_ASSIGN(const auto stored, genesis_for_store(configuration, configured));
  TRY_ASSIGN(const auto state, storage::open_while_running(configuration.data_dir / "store", stored.genesis.chain_id));
  if (!state.snapshot) return std::string();
  return query(stored.genesis, *state.snapshot);
}

}  // namespace

std::optional<std::string> query_stored_state(const Configuration& configuration, const StateQuery& query) {
  std::array<int, 2> ends{};
  if (::pipe(ends.data()) != 0) return std::nullopt;
  const pid_t child = ::fork();
  if (child == 0) {
    ::close(ends[0]);
    for (int attempt = 0; attempt < kStoreOpenAttemptsMax; ++attempt)
      if (const auto result = run_state_query(configuration, query))
        ::_exit(write_to_descriptor(ends[1], "pipe", *result) ? 0 : 1);
    ::_exit(1);
  }
  ::close(ends[1]);
  auto result = content_of([&ends](const Sink& sink) { return read_pieces(ends[0], "pipe", sink); });
  ::close(ends[0]);
  if (child < 0 || !exits_successfully(child) || !result) return std::nullopt;
  return *std::move(result);
}

}  // namespace kimberlite::runtime::backup
