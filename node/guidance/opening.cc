#include "node/guidance/opening.h"

#include <cstdint>
#include <optional>
#include <utility>

#include "proto/base/decimal.h"
#include "proto/base/encoding.h"
#include "proto/confidential/prices.h"

namespace kimberlite::guidance {

boost::json::object opening_to_json(const v1::CertificateRecord& certificate, const ValueOpener& open) {
  boost::json::array values;
  for (const v1::ConfidentialValue* value : values_of(certificate)) {
    const std::optional<OpenedValue> opened = open(*value);
    if (!opened) continue;
    boost::json::array lines;
    for (const std::int64_t cents : opened->line_cents) lines.emplace_back(format_hundredths(cents));
    values.push_back(boost::json::object{{"commitment", to_hex(value->commitment())},
                                         {"seed", to_hex(opened->seed)},
                                         {"usd", format_hundredths(opened->cents)},
                                         {"lines", std::move(lines)}});
  }
  return {{"number", certificate.number()}, {"values", std::move(values)}};
}

}  // namespace kimberlite::guidance
