#include "cli/import/validator_change.h"

#include <vector>

#include "proto/base/printable.h"
#include "proto/messages/envelope.h"

namespace kimberlite::cli {

Result<std::optional<ValidatorChange>> predict_validator_change(const SignedBytes& envelope, const Digest& chain_id,
                                                                TimeMs ledger_time, const RemoteState::Fetch& read) {
  const auto opened = open_envelope(envelope.bytes, chain_id);
  if (!opened) return std::nullopt;
  return RemoteState(read).read(
      [&](const StateReader& state) { return prepare::validator_change_by(state, ledger_time, **opened); });
}

std::optional<std::string> quorum_warning(const ValidatorChange& change, const v1::GetStatusResponse& status) {
  const std::vector<std::string> offline(status.away().begin(), status.away().end());
  const auto warning = prepare::quorum_warning(change, offline);
  return warning ? std::optional(printable(warning->text)) : std::nullopt;
}

}  // namespace kimberlite::cli
