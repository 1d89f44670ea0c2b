#include "node/facts/opening.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "node/ledger/transaction.h"
#include "proto/base/decimal.h"
#include "proto/base/encoding.h"
#include "proto/base/formats.h"
#include "proto/confidential/prices.h"

namespace kimberlite::facts {

bool is_certificate_correction_id(std::string_view id) {
  const std::size_t letter = id.find_last_not_of("0123456789");
  if (letter == std::string_view::npos || letter == 0 || letter + 1 == id.size()) return false;
  const std::string_view infix = id.substr(letter - 1, 2);
  return (infix == "-C" || infix == "-R") && is_certificate_id(id.substr(0, letter - 1));
}

std::vector<v1::CorrectionRecord> corrections_to_open(const StateReader& state,
                                                      const v1::CertificateRecord& certificate) {
  const ledger::Transaction records(state);
  const std::uint32_t count = certificate.proposals().count();
  std::vector<v1::CorrectionRecord> corrections;
  for (std::uint32_t age = 0; age < std::min(count, kOpenedCorrectionsMax); ++age)
    if (auto found = records.find<v1::CorrectionRecord>(certificate.number() + "-C" + std::to_string(count - age)))
      corrections.push_back(*std::move(found));
  return corrections;
}

boost::json::object opening_to_json(const v1::CertificateRecord& certificate, const ValueOpener& open,
                                    const std::vector<v1::CorrectionRecord>& corrections) {
  std::vector<const v1::ConfidentialValue*> all = values_of(certificate);
  for (const v1::CorrectionRecord& correction : corrections)
    std::ranges::copy(values_of(correction), std::back_inserter(all));
  boost::json::array values;
  std::set<std::pair<std::string, std::string>> listed;
  for (const v1::ConfidentialValue* value : all) {
    const std::pair content{value->commitment(), value->amounts()};
    const std::optional<OpenedValue> opened = listed.contains(content) ? std::nullopt : open(*value);
    if (!opened) continue;
    listed.insert(content);
    boost::json::array lines;
    for (const std::int64_t cents : opened->line_cents) lines.emplace_back(format_hundredths(cents));
    values.push_back(boost::json::object{{"commitment", to_hex(value->commitment())},
                                         {"seed", to_hex(opened->seed)},
                                         {"usd", format_hundredths(opened->cents)},
                                         {"lines", std::move(lines)}});
  }
  return {{"number", certificate.number()}, {"values", std::move(values)}};
}

}  // namespace kimberlite::facts
