#include "cli/nodes/filled_fields.h"

#include "node/guidance/corrections/defaults.h"
#include "node/guidance/corrections/filled_price.h"

namespace kimberlite::cli {

Result<void> check_filled_fields(RemoteState& stated, RemoteState& proven, const v1::Event& completed,
                                 const boost::json::object& typed, const ValueOpener& open) {
  const auto check = [&](const StateReader& proofs) -> Result<void> {
    TRY(guidance::check_filled_importer(proofs, completed, typed));
    TRY_ASSIGN(auto price, stated.read([&](const StateReader& claims) {
      return guidance::check_filled_price(claims, proofs, completed, typed, open);
    }));
    return price;
  };
  TRY_ASSIGN(auto checked, proven.read(check));
  return checked;
}

}  // namespace kimberlite::cli
