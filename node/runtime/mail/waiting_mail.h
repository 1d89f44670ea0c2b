// Tells an erasure whether the outbox may still have erased text. Thread-safe: it opens its own connection.
#pragma once

#include <filesystem>
#include <string>

#include "proto/base/types.h"

namespace kimberlite::runtime::mail {

/// Returns true if the outbox in `data_dir` is unreadable, or has a message to this trader or to the staff that may
/// have been composed by `until`. A message to the staff can name any company.
bool has_waiting_mail(const std::filesystem::path& data_dir, const std::string& trader, TimeMs until);

}  // namespace kimberlite::runtime::mail
