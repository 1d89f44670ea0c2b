// A node's check of the certificate in a file. It needs no key, and knows facts that no file can show. It carries no
// proof, so it can only make the result for a file worse. Thread-safe, except for the arguments.
#pragma once

#include <boost/json/object.hpp>
#include <optional>
#include <ostream>

#include "cli/custody/chain_concerns.h"
#include "cli/nodes/tile_source.h"
#include "kimberlite/v1/certificate_state.pb.h"
#include "node/facts/verdicts/printed_certificate.h"
#include "proto/state/state_proof.h"

namespace kimberlite::cli {

struct NodeCheck {
  v1::PaperVerdict headline{};
  boost::json::object words = {};  ///< has the keys "verdict", "headline", "title", "text" and "order"
  ChainConcerns concerns = {};
  bool has_other_state{};  ///< true if the certificate's state differs from that in the file

  /// Returns true if the node could not check everything, or may not tell this reader everything.
  [[nodiscard]] bool is_partial() const;
  /// Returns true if the node's headline is worse than that of `proven`.
  [[nodiscard]] bool overrules(const facts::CertificateAssessment& proven) const;
  /// Prints the verdict if `with_verdict`, and the concerns that `shown` lacks. Prints nothing if there is neither.
  void print(std::ostream& out, const ChainConcerns& shown, bool with_verdict) const;
};

/// Returns nullopt unless the file is about a certificate. Without a usable response, the headline is CANNOT_TELL, and
/// the text gives the cause.
std::optional<NodeCheck> request_node_check(TileSource& node, const ProvenState& file);

}  // namespace kimberlite::cli
