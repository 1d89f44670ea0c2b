// Guidance (node/guidance/) for whoever signs here, by what nodes know: fills in what an event leaves open, and says
// what looks odd about it. Not thread-safe.
#pragma once

#include <boost/json.hpp>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/home/wallet.h"
#include "cli/nodes/remote_state.h"
#include "cli/nodes/submitter.h"
#include "cli/nodes/usual_figures.h"
#include "kimberlite/v1/state.pb.h"
#include "node/guidance/doubts.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::cli {

/// How long a certificate is taken to be as it was read.
inline constexpr std::chrono::seconds kCertificatesKept{5};

class EventCompletion {
 public:
  /// `judge` must outlive this object.
  EventCompletion(EventJudge& judge, UsualOf usual_of);
  EventCompletion(const EventCompletion&) = delete;
  EventCompletion& operator=(const EventCompletion&) = delete;

  /// The event as `signer` signs it. `typed`, `written`: as guidance::complete has them. Errors: those of the nodes.
  Result<v1::Event> complete(const Signer& signer, TimeMs ledger_time, const v1::Event& event,
                             const boost::json::object& typed, std::optional<std::int32_t> written = {});
  /// What looks odd about a complete event; nothing where no node tells what it is compared with.
  std::vector<guidance::Doubt> doubts(const Signer& signer, const v1::Event& event);
  /// Who confirms what the party receives. Errors: those of the nodes.
  Result<v1::ReceiptPolicy> receipt_policy(const std::string& party, TimeMs ledger_time);
  /// A certificate as it is now. UNKNOWN_CERTIFICATE if there is none of this number, or UNAVAILABLE if only a node
  /// that is not ready reports that; errors of the nodes.
  Result<v1::CertificateRecord> certificate(const std::string& party, const std::string& number);
  /// Whether somebody entered the event before, as guidance::is_on_ledger has it. Errors: those of the nodes.
  Result<bool> is_on_ledger(const std::string& party, const v1::Event& event);
  /// The ledger took this event: what was read before may be outdated.
  void taken(const v1::Event& event);
  /// The next question about a certificate asks a node, for others go on meanwhile.
  void forget_certificates();

 private:
  template <typename Read>
  auto read(const std::string& party, const Read& read) {
    if (std::chrono::steady_clock::now() - forgotten_ > kCertificatesKept) forget_certificates();
    party_ = party;
    return state_.read(read);
  }
  const EventJudge& judge_;
  std::string party_;                                     ///< whose node is asked
  std::chrono::steady_clock::time_point forgotten_ = {};  ///< when no certificate was known
  RemoteState state_;
  UsualOf usual_of_;
  std::map<std::string, std::optional<tables::UsualFigures>> usual_;  ///< by exporter
};

}  // namespace kimberlite::cli
