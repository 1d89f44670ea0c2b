#include "cli/import/line_completion.h"

#include "cli/home/wallet.h"
#include "cli/signing/signers.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"

namespace kimberlite::cli {

ParticipantNames participant_names(const GenesisDocument& genesis) {
  ParticipantNames names;
  for (const auto& participant : genesis.genesis->participants()) names.emplace(participant.code(), participant.name());
  return names;
}

void complete_lines(ImportFile& file, const GenesisDocument& genesis, const std::string& default_actor,
                    const std::filesystem::path& home) {
  Wallet wallet(home / "keys");
  const Signers signers(wallet, genesis, nullptr);
  if (file.reading && default_actor.empty())
    for (registers::ImportLine& line : file.reading->withdrawn) line.actor = signers.party_of_line(*line.event);
  for (registers::ImportLine& line : file.lines) {
    if (!line.event || !line.actor.empty() || !default_actor.empty()) continue;
    line.actor = signers.party_of_line(*line.event);
    const EventKind& kind = *event_kind_named(event_name(*line.event));
    if (kind.option->signed_by() != v1::EventOption::EXPORTING_BODY || kind.certificate_number_fields.empty()) continue;
    const std::string number = event_certificate_number(*line.event);
    if (!is_certificate_id(number) && !line.fault)
      line.fault = Error{Reason::MALFORMED_NUMBER, "number", invalid_number_message(number)};
  }
}

}  // namespace kimberlite::cli
