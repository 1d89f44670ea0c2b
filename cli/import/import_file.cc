#include "cli/import/import_file.h"

#include <string_view>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/prepare/completion.h"
#include "proto/messages/envelope.h"

namespace kimberlite::cli {
namespace {

/// A fake state in which every record that an event can act on exists, so that defaults can be filled in with
/// well-formed values.
class PlaceholderLedger : public StateReader {
 public:
  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override {
    if (key == "network") return v1::NetworkRecord().SerializeAsString();
    if (key.starts_with("correction/")) {
      v1::CorrectionRecord correction;
      correction.set_envelope_id(std::string(Digest::kSize, 'x'));
      return correction.SerializeAsString();
    }
    if (key.starts_with("licence/")) {
      v1::LicenceRecord licence;
      licence.set_kind("mine");
      licence.set_holder("XX-MINE");
      licence.set_until_day(1);
      return licence.SerializeAsString();
    }
    if (key.starts_with("trade-note/")) {
      v1::TradeNoteRecord note;
      note.set_licence("XX-L-1");
      return note.SerializeAsString();
    }
    if (!key.starts_with("certificate/")) return std::nullopt;
    v1::CertificateRecord certificate;
    certificate.set_exporter("XX");
    certificate.set_importer("XX");
    certificate.set_technical("XX-T000001");
    certificate.set_number(std::string(key.substr(key.find('/') + 1)));
    certificate.set_issue_day(1);
    certificate.set_expiry_day(1);
    certificate.add_hs_lines()->set_code("710231");
    return certificate.SerializeAsString();
  }
};

}  // namespace

std::optional<Error> shape_fault(const registers::ImportLine& line, const std::string& default_actor) {
  if (line.fault || !line.event) return line.fault;
  return shape_fault(
      prepare::complete(PlaceholderLedger(), {}, {.holder = "XX-OFFICE"}, *line.event, *line.filled_fields).event,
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
