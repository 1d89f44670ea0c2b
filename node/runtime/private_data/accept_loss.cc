#include "node/runtime/private_data/accept_loss.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "node/tables/refusals.h"
#include "proto/base/civil_time.h"
#include "proto/base/files.h"
#include "proto/base/printable.h"
#include "proto/confidential/keyring.h"
#include "storage/read_only_store.h"

namespace kimberlite::runtime::private_data {
namespace {

/// A loss, and the change after which the node no longer misses anything. It returns AcceptedLoss::kept.
struct LossRemedy {
  std::string what;
  std::function<Result<std::filesystem::path>()> apply;
};

std::unexpected<Error> not_a_loss(const Finding& finding) {
  return fail(Reason::WRONG_STATE, std::string(finding.part),
              "nothing was changed, because the data may still be complete", "Fix this first: " + finding.problem);
}

/// Renames a database together with its journals. Returns the new name, or an empty path if there is no database.
Result<std::filesystem::path> set_aside(const std::filesystem::path& file, TimeMs now) {
  const std::string aside = absl::StrCat(file.string(), ".lost-", now.value);
  std::error_code ignored;
  for (const char* suffix : {"-wal", "-shm", "-journal", ""})
    if (std::filesystem::exists(file.string() + suffix, ignored))
      TRY(move_file(file.string() + suffix, aside + suffix, IfExists::kFail));
  return std::filesystem::exists(aside, ignored) ? std::filesystem::path(aside) : std::filesystem::path();
}

Result<void> accept_attachments(const Places& places, const office::LostAttachments& lost) {
  std::set<std::string> ids = read_accepted_attachments(places.data_dir);
  for (const auto& [id, application] : lost) ids.insert(id);
  return write_accepted_attachments(places.data_dir, ids);
}

Result<LossRemedy> attachments_remedy(const Places& places) {
  TRY_ASSIGN(const auto lost, lost_attachments(places));
  return LossRemedy{absl::StrCat(lost.size(), " of the attached files. Their applications still list them."),
                    [places, lost]() -> Result<std::filesystem::path> {
                      TRY(accept_attachments(places, lost));
                      return std::filesystem::path();
                    }};
}

Result<LossRemedy> store_remedy(const Places& places, office::StoreKind kind, const Finding& finding, TimeMs now) {
  const auto checked = open_and_check(places, kind);
  if (checked || checked.error().reason != Reason::STORE_CORRUPT) return not_a_loss(finding);
  auto store = office::Store::open(finding.file, kind);
  const bool is_usable = store && store->check_integrity();
  const auto apply = [places, kind, now, is_usable]() -> Result<std::filesystem::path> {
    TRY_ASSIGN(auto kept, is_usable ? std::filesystem::path() : set_aside(places.file(kind), now));
    // The record must go on reporting the loss until the ids have skipped, in case this is interrupted.
    TRY(write_database_record(places.data_dir, part_of(kind), {.is_replaced = true}));
    TRY(office::Store::create(places.file(kind), kind));
    TRY(prepare_after_gap(places.file(kind), kind, {std::nullopt, now}));
    TRY(adopt_store(places.data_dir, kind));
    return kept;
  };
  return LossRemedy{absl::StrCat("records in ", finding.file.filename().string(), " (", checked.error().message.text(),
                                 "). The node carries on with ",
                                 is_usable ? "the records that this file has." : "a new, empty file."),
                    apply};
}

LossRemedy refusals_remedy(const Places& places, TimeMs now) {
  const auto apply = [places, now]() -> Result<std::filesystem::path> {
    const std::filesystem::path file = places.refusals_file();
    const bool is_damaged = tables::is_damaged(file, [] { return false; });
    TRY_ASSIGN(auto kept, is_damaged ? set_aside(file, now) : std::filesystem::path());
    TRY(make_folder(file.parent_path()));
    TRY(tables::Refusals::open(file));
    TRY(write_database_record(places.data_dir, kRefusalsPart, {}));
    return kept;
  };
  return {"the earlier rejections in refusals.sqlite. The node carries on with the later ones.", apply};
}

Result<LossRemedy> keys_remedy(const Places& places, const Finding& finding) {
  KeysRecord record = read_keys_record(places.data_dir);
  Keyring keyring(places.chain_id);
  // A file that cannot be read now may have one of the missing keys.
  if (const auto added = keyring.add_folder(places.viewing_keys_dir); !added)
    return not_a_loss({finding.part, finding.file, added.error().field + ": " + added.error().message.text()});
  const KeysRecord missing = missing_keys(places, record, keyring);
  if (!missing.keys.empty()) record.accepted_up_to = std::max(record.accepted_up_to, missing.keys.rbegin()->first);
  std::erase_if(record.keys, [&](const auto& key) { return missing.keys.contains(key.first); });
  std::erase_if(record.exports, [&](const std::string& name) { return missing.exports.contains(name); });
  return LossRemedy{describe_keys(missing) + ". The node carries on with its other keys and exports.",
                    [places, record]() -> Result<std::filesystem::path> {
                      TRY(write_keys_record(places.data_dir, record));
                      return std::filesystem::path();
                    }};
}

Result<LossRemedy> remedy_for(const Places& places, const Finding& finding, TimeMs now) {
  for (const office::StoreKind kind : kStoreKinds)
    if (finding.part == part_of(kind)) return store_remedy(places, kind, finding, now);
  if (finding.part == kAttachmentsPart) return attachments_remedy(places);
  return finding.part == kRefusalsPart ? refusals_remedy(places, now) : keys_remedy(places, finding);
}

}  // namespace

Result<AcceptedLoss> accept_loss(const Places& places, std::string_view part, std::string_view user, TimeMs now,
                                 const std::function<Result<void>()>& before_change) {
  if (storage::is_in_use(places.data_dir / "store"))
    return fail(Reason::STORE_LOCKED, places.data_dir.string(), "the node is running",
                "Stop it, and run the command again.");
  const std::vector<Finding> findings = inspect(places);
  const auto finding = std::ranges::find(findings, part, &Finding::part);
  if (finding == findings.end() || finding->problem.empty())
    return fail(Reason::WRONG_STATE, std::string(part), "the node has not lost this part, so nothing was changed",
                "`kimberlited doctor` names the lost parts.");
  TRY_ASSIGN(auto remedy, remedy_for(places, *finding, now));
  TRY(before_change());
  TRY(log_accepted_loss(places.data_dir, printable(absl::StrCat(format_time(now), " ", std::string(user),
                                                                " accepted the loss of ", remedy.what))));
  TRY_ASSIGN(auto kept, remedy.apply());
  return AcceptedLoss{std::move(remedy.what), std::move(kept)};
}

}  // namespace kimberlite::runtime::private_data
