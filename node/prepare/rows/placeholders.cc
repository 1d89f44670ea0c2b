#include "node/prepare/rows/placeholders.h"

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/state_view.h"
#include "node/prepare/completion.h"
#include "proto/crypto/digest.h"

namespace kimberlite::prepare {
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

v1::Event with_placeholders(const v1::Event& event, const boost::json::object& typed) {
  return complete(PlaceholderLedger(), {}, {.holder = "XX-OFFICE"}, event, typed).event;
}

std::map<const v1::Event*, std::vector<EventWarning>> outliers_among(const std::vector<const v1::Event*>& events) {
  const facts::StateView empty([](std::string_view) { return std::nullopt; });
  const UsualLookup usual = [medians = usual_among(events)](const std::string&) { return medians; };
  std::map<const v1::Event*, std::vector<EventWarning>> outliers;
  for (const v1::Event* event : events)
    if (auto warnings = warnings_about(empty, *event, usual); !warnings.empty()) outliers[event] = std::move(warnings);
  return outliers;
}

}  // namespace kimberlite::prepare
