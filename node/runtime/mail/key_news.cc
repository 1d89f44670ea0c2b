#include "node/runtime/mail/key_news.h"

#include <absl/strings/ascii.h>

#include <set>
#include <string_view>
#include <utility>

#include "node/office/companies.h"
#include "node/office/people/recipients.h"

namespace kimberlite::runtime::mail {
namespace {

constexpr std::string_view kAnnouncedKeyQuery = R"(
SELECT iif(kind = 'trader', holder, ''), (SELECT holder FROM keys r WHERE r.key = k.registered_by),
       awaits_approval IS 1 OR approved_by IS NOT NULL,
       EXISTS (SELECT 1 FROM keys o WHERE o.key <> k.key AND o.party = k.party AND o.kind = k.kind
                 AND o.holder = k.holder AND o.awaits_approval IS NOT 1)
FROM keys k WHERE key = ?)";

struct AnnouncedKey {
  std::string public_key;
  std::string trader;      ///< empty for an office key
  std::string registrant;  ///< the code of the administrator or office that registered it
  bool takes_two_approvals{};
  bool is_further_key{};
};

LedgerNews news_for_person(LedgerNews::Kind kind, const office::Person& person, office::Company company = {}) {
  company.email = person.email;
  return {.kind = kind, .company = std::move(company), .is_personal = true};
}

Result<std::vector<LedgerNews>> news_of_waiting_key(const NewsSources& sources, const AnnouncedKey& key) {
  std::vector<LedgerNews> news;
  if (!key.trader.empty() || sources.key_status(key.public_key) != office::KeyStatus::kNeedsSecondApproval) return news;
  TRY_ASSIGN(const auto others, office::reachable_administrators(sources.store, sources.key_status, key.registrant));
  for (const office::Person& person : others)
    news.push_back(news_for_person(LedgerNews::Kind::kOfficerToApprove, person));
  if (others.empty()) news.push_back({.kind = LedgerNews::Kind::kOfficerToApprove, .company = {}});
  return news;
}

Result<std::vector<LedgerNews>> news_of_approved_key(const NewsSources& sources, const AnnouncedKey& key) {
  using enum LedgerNews::Kind;
  const bool is_officers = key.trader.empty();
  TRY_ASSIGN(const auto owner, office::person_of_key(sources.store, key.public_key));
  TRY_ASSIGN(const auto people, office::reachable_people(sources.store, sources.key_status, key.trader));
  TRY_ASSIGN(const auto saved, office::find_company(sources.store, key.trader));
  const office::Company company = saved.value_or(office::Company{key.trader, {}});
  std::vector<LedgerNews> news;
  for (const office::Person& person : people)
    if (person.id == owner)
      news.insert(news.begin(), news_for_person(is_officers ? kOfficerApproved : kKeyApproved, person, company));
    else if (!is_officers)
      news.push_back(news_for_person(kKeyReplaced, person, company));
  if (saved) news.push_back({.kind = key.is_further_key ? kKeyReplaced : kKeyApproved, .company = company});
  return news;
}

}  // namespace

Result<void> add_key_news(const NewsSources& sources, const std::string& public_key, const std::string& action,
                          Height height, std::vector<LedgerNews>& all) {
  TRY_ASSIGN(auto row, sources.ledger.prepare(kAnnouncedKeyQuery));
  TRY(row.bind(0, std::string_view(public_key)).step());
  const AnnouncedKey key{public_key, row.text(0), row.text(1), row.number(2) != 0, row.number(3) != 0};
  const bool is_first_of_two = key.takes_two_approvals && action == "key.register";
  TRY_ASSIGN(auto found, is_first_of_two ? news_of_waiting_key(sources, key) : news_of_approved_key(sources, key));
  std::set<std::string> told;
  for (LedgerNews& news : found) {
    news.height = height;
    if (told.insert(absl::AsciiStrToLower(news.company.email)).second) all.push_back(std::move(news));
  }
  return {};
}

}  // namespace kimberlite::runtime::mail
