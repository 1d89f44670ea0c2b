#include "cli/import/import_file.h"

#include "kimberlite/v1/envelope.pb.h"
#include "node/prepare/rows/placeholders.h"
#include "node/prepare/rows/references.h"
#include "proto/base/formats.h"
#include "proto/messages/envelope.h"

namespace kimberlite::cli {

std::optional<Error> shape_fault(const registers::ImportLine& line, const std::string& default_actor,
                                 const std::set<std::string>& paper_prefixes) {
  if (line.fault || !line.event) return line.fault;
  const v1::Event padded = prepare::with_references(*line.event, [&](const std::string& number) {
    return !is_certificate_id(number) && paper_prefixes.contains(number.substr(0, 2)) ? prepare::number_key(number)
                                                                                      : number;
  });
  return shape_fault(prepare::with_placeholders(padded, *line.filled_fields),
                     line.actor.empty() ? default_actor : line.actor);
}

std::optional<Error> shape_fault(const v1::Event& event, const std::string& party) {
  v1::Envelope envelope;
  envelope.set_chain_id(std::string(Digest::kSize, '\0'));
  envelope.set_participant(party);
  envelope.set_not_after_ms(1);
  envelope.set_nonce(std::string(kNonceBytes, '\0'));
  *envelope.add_events() = event;
  if (auto shape = check_envelope_shape(envelope); !shape) return shape.error();
  return std::nullopt;
}

}  // namespace kimberlite::cli
