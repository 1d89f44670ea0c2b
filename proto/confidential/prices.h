// Finds, removes and restores the plaintext prices in events, certificates and corrections. A price is a field with
// the schema option `price`. Thread-safe if the opener and the state reader are.
#pragma once

#include <google/protobuf/message.h>

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "proto/confidential/value.h"
#include "proto/messages/schema.h"
#include "proto/state/state_reader.h"

namespace kimberlite {
namespace v1 {
class CorrectionRecord;
}

/// Returns the path of the event's first price that is not 0, such as "hs_lines[1].value_cents", or "" if it has none.
std::string find_plaintext_price(const EventKind& kind, const google::protobuf::Message& event);
/// Sets all prices of an event to 0.
void clear_prices(const EventKind& kind, google::protobuf::Message& event);

/// Returns the event's encrypted value, or null if it has none.
const v1::ConfidentialValue* encrypted_value_of(const EventKind& kind, const google::protobuf::Message& event);
/// Returns the certificate's declared, received and earlier values, each once.
std::vector<const v1::ConfidentialValue*> values_of(const v1::CertificateRecord& certificate);
/// Returns the values of the certificate before and after the correction, each once.
std::vector<const v1::ConfidentialValue*> values_of(const v1::CorrectionRecord& correction);

/// Writes the event's opened value into its prices, and keeps the encrypted value. Returns false, and changes nothing,
/// if the event has no value that opens. The result is for display only: never sign or send it.
bool reveal_prices(const EventKind& kind, google::protobuf::Message& event, const ValueOpener& open);
/// Writes the opened values into `value_cents`, the goods lines, the deliveries and `received_value_cents`. A field
/// stays 0, which means unknown, unless all of its values open.
void reveal_prices(v1::CertificateRecord& certificate, const ValueOpener& open);
/// Does the same for the certificate before and after the correction. The stored proposal stays encrypted.
void reveal_prices(v1::CorrectionRecord& correction, const ValueOpener& open);

/// A view of the state in which certificates and corrections have their prices revealed. Code that advises or displays
/// can read it like the state of a plaintext network. Never give it to the rules, and never prove anything against it.
class RevealedState final : public StateReader {
 public:
  using Filter = std::function<bool(const v1::CertificateRecord&)>;
  using CorrectionFilter = std::function<bool(const v1::CorrectionRecord&)>;

  /// Reveals every value that `open` opens. REQUIRES: `state` outlives this object.
  RevealedState(const StateReader& state, ValueOpener open) : state_(state), open_(std::move(open)) {}
  /// Reveals only the records that pass their filter. With a `filter` alone, it reveals no correction.
  RevealedState(const StateReader& state, ValueOpener open, Filter filter, CorrectionFilter correction_filter = {})
      : state_(state),
        open_(std::move(open)),
        filter_(std::move(filter)),
        correction_filter_(std::move(correction_filter)) {}

  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override;
  [[nodiscard]] const StateLister* lister() const override { return state_.lister(); }

 private:
  const StateReader& state_;
  const ValueOpener open_;
  const Filter filter_;
  const CorrectionFilter correction_filter_;
};

}  // namespace kimberlite
