// Decides who hears of a new key of an office or a company. Not thread-safe.
#pragma once

#include <string>
#include <vector>

#include "node/runtime/mail/ledger_news.h"

namespace kimberlite::runtime::mail {

/// Adds the news of the event `action`, which is `key.register` or `key.approve`. An approved key is announced to its
/// person, its company and that company's other people. An office key that waits is announced to the administrators who
/// can approve it. Fails like read_news().
Result<void> add_key_news(const NewsSources& sources, const std::string& public_key, const std::string& action,
                          Height height, std::vector<LedgerNews>& all);

}  // namespace kimberlite::runtime::mail
