#include "cli/recovery/signed_recoveries.h"

#include <absl/cleanup/cleanup.h>
#include <absl/strings/str_split.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <vector>

#include "cli/home/files.h"
#include "cli/network/genesis_review.h"

namespace kimberlite::cli {
namespace {

constexpr std::string_view kRecordFolder = "signed-recoveries";

std::filesystem::path record_file(const std::filesystem::path& home, const RecoveryPlan& plan) {
  return home / kRecordFolder / (plan.last.chain_id.hex() + "-epoch-" + std::to_string(plan.last.epoch.value));
}

/// Returns the text of `file`, which lists the proposals signed for one epoch, or "" if it does not exist. Fails if the
/// last proposal listed is neither this plan's nor the one whose fingerprint is `superseded`.
Result<std::string> read_checked(const std::filesystem::path& file, const RecoveryPlan& plan,
                                 std::string_view superseded) {
  auto text = read_text_file(file);
  if (!text) return text.error().reason == Reason::NOT_FOUND ? std::string() : text;
  const std::vector<std::string> lines = absl::StrSplit(*text, '\n', absl::SkipWhitespace());
  if (lines.empty()) return text;
  const std::string earlier = lines.back().substr(0, lines.back().find(' '));
  if (earlier == plan.block.hex() || earlier == ungrouped_fingerprint(std::string(superseded))) return text;
  return fail(
      Reason::RECOVERY_ALREADY_SIGNED, "FILE",
      "a different proposal was already signed in this home folder for epoch " + std::to_string(plan.last.epoch.value),
      "Signing two proposals for one epoch can fork the log. Add --supersede " + earlier +
          " only if all signers agree that the earlier proposal will never be carried out.");
}

}  // namespace

Result<void> check_first_signature(const std::filesystem::path& home, const RecoveryPlan& plan,
                                   std::string_view superseded) {
  TRY(read_checked(record_file(home, plan), plan, superseded));
  return {};
}

Result<void> record_signature(const std::filesystem::path& home, const RecoveryPlan& plan, const std::string& party,
                              std::string_view superseded) {
  const auto file = record_file(home, plan);
  TRY(make_folder(file.parent_path()));
  const int folder = ::open(file.parent_path().c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (folder < 0) return fail(Reason::STORE_IO, file.parent_path().string(), "this folder cannot be opened");
  const absl::Cleanup unlock = [folder] { ::close(folder); };
  if (::flock(folder, LOCK_EX) != 0)
    return fail(Reason::STORE_IO, file.parent_path().string(), "this folder cannot be locked");
  TRY_ASSIGN(const auto text, read_checked(file, plan, superseded));
  return replace_output_file(file, text + plan.block.hex() + " " + party + "\n");
}

}  // namespace kimberlite::cli
