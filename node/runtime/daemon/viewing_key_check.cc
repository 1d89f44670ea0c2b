#include "node/runtime/daemon/viewing_key_check.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <sys/stat.h>

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <system_error>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/genesis_state.h"
#include "node/ledger/lookups/confidentiality.h"
#include "node/ledger/state_key.h"
#include "node/runtime/private_data/inventory.h"
#include "proto/base/civil_time.h"
#include "proto/confidential/keyring.h"
#include "storage/read_only_store.h"

namespace kimberlite::runtime {
namespace {

using FindingKind = ViewingKeyFinding::Kind;

/// Returns a record of the genesis state, or an empty one.
template <typename Record>
Record initial_record(const GenesisDocument& genesis, std::string_view id = {}) {
  const StateChanges state = ledger::genesis_state(genesis);
  Record record;
  if (const auto found = state.find(ledger::key_of<Record>(id)); found != state.end())
    record.ParseFromString(found->second);
  return record;
}

/// Returns the sorted names of the keys and exports in `folder` that every user may read.
std::vector<std::string> world_readable_secrets(const std::filesystem::path& folder) {
  namespace fs = std::filesystem;
  std::vector<std::string> names;
  std::error_code error;
  for (fs::directory_iterator entry(folder, error), end; !error && entry != end && names.size() < kKeyringFilesMax;
       entry.increment(error)) {
    const fs::path extension = entry->path().extension();
    std::error_code unknown;
    const fs::perms permissions = entry->status(unknown).permissions();
    if ((extension == kViewingKeyExtension || extension == kValueExportExtension) && !unknown &&
        (permissions & fs::perms::others_read) != fs::perms::none)
      names.push_back(entry->path().filename().string());
  }
  std::ranges::sort(names);
  return names;
}

/// Returns the time from which the key's age counts. The ledger dates a founder's first key by `genesis_time`, which
/// can be long before the founding, so a first key counts as no older than the node's genesis file.
std::int64_t viewing_key_start_ms(const Configuration& configuration, const v1::ViewingKeyRecord& record) {
  struct stat file{};
  if (record.serial() != 1 || ::stat(configuration.genesis_file.c_str(), &file) != 0) return record.from_ms();
  return std::max<std::int64_t>(record.from_ms(), file.st_mtim.tv_sec * 1'000);
}

}  // namespace

bool uses_viewing_keys(const GenesisDocument& genesis) {
  return ledger::has_confidential_values(initial_record<v1::NetworkRecord>(genesis));
}

Result<v1::ViewingKeyRecord> stored_viewing_key(const Configuration& configuration, const GenesisDocument& genesis) {
  TRY_ASSIGN(const auto state, storage::open_read_only(configuration.data_dir / "store", genesis.chain_id));
  if (!state) return initial_record<v1::ViewingKeyRecord>(genesis, configuration.participant);
  v1::ViewingKeyRecord record;
  if (const auto value = state->get(ledger::key_of<v1::ViewingKeyRecord>(configuration.participant)))
    record.ParseFromString(*value);
  return record;
}

std::vector<ViewingKeyFinding> check_viewing_keys(const Configuration& configuration, const Digest& chain_id,
                                                  const v1::ViewingKeyRecord& record, std::optional<TimeMs> now) {
  const std::string& code = configuration.participant;
  const std::filesystem::path& directory = configuration.viewing_keys_dir;
  const std::string folder = directory.string();
  const std::string rotate = "`kimberlite key rotate-viewing --as " + code + "`";
  std::vector<ViewingKeyFinding> findings;
  const auto add = [&](FindingKind kind, const auto&... parts) { findings.push_back({kind, absl::StrCat(parts...)}); };

  Keyring keyring(chain_id);
  if (const auto added = keyring.add_folder(directory); !added)
    add(FindingKind::kProblem, added.error().field, ": ", added.error().message.text());
  if (const auto names = world_readable_secrets(directory); !names.empty())
    add(FindingKind::kProblem, "every user may read these files in ", folder, ": ", absl::StrJoin(names, ", "),
        ". Restrict them with `chmod 600`.");
  if (record.serial() == 0) {
    add(FindingKind::kProblem, code,
        " has registered no viewing key, so it can neither issue certificates nor read their values. Run ", rotate,
        ".");
    return findings;
  }

  const std::string since = format_date(day_of(TimeMs{record.from_ms()}));
  if (keyring.has_key(record.public_key()))
    add(FindingKind::kOk, "the node has the current viewing key of ", code, " (number ", record.serial(), ", since ",
        since, ")");
  else
    add(FindingKind::kProblem, private_data::current_key_problem(directory, record));
  std::vector<std::uint32_t> missing;
  for (const v1::EarlierViewingKey& earlier : record.earlier())
    if (!keyring.has_key(earlier.public_key())) missing.push_back(earlier.serial());
  if (!missing.empty())
    add(FindingKind::kNote, folder, " lacks these earlier viewing keys: ", absl::StrJoin(missing, ", "),
        ". Unless you erased them on purpose, restore them from a backup, or add your partners' exports.");
  if (now && now->value - viewing_key_start_ms(configuration, record) > kViewingKeyAgeDaysMax * kDayMs)
    add(FindingKind::kProblem, "the current viewing key has been in use since ", since,
        ", which is more than a year. Rotate it with ", rotate, ".");
  return findings;
}

}  // namespace kimberlite::runtime
