// Finds the measures and bans that concern a certificate's goods although the rules do not apply them to it. Not
// thread-safe, like the context.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/finding.h"
#include "node/ledger/context.h"
#include "proto/state/state_reader.h"

namespace kimberlite::facts {

/// Returns the exporter of a certificate from paper that leaves an origin open, unless it lists that country as an
/// origin. Returns "" for any other certificate.
std::string presumed_origin(const v1::CertificateRecord& certificate);

/// Returns a concern if an embargo or a ban would cover `certificate`, had it listed `origin`. That is the
/// presumed_origin() of the record `paper`, which is the certificate itself or an earlier record of its goods.
std::optional<Concern> find_unstated_origin(const ledger::Context& context, const v1::CertificateRecord& certificate,
                                            const std::string& paper, const std::string& origin);

/// Appends the restrictions on the certificate's presumed origin, and a ban under which a correction has put its
/// received goods. REQUIRES: `findings` has the results of find_restrictions(), which are not repeated.
void find_unapplied_restrictions(const ledger::Context& context, const v1::CertificateRecord& certificate,
                                 Findings& findings);

/// A motion that can still lead to a measure that bars trade.
struct ProposedMeasure {
  std::string target;
  bool is_embargo{};  ///< True if it would also cover the target's diamonds in other countries.
  Concern concern;
};

/// Reads all motions, because the ledger has no list of the open ones. Returns nullopt if they cannot be listed.
std::optional<std::vector<ProposedMeasure>> proposed_measures(const ledger::Context& context,
                                                              const StateLister& lister);

/// Appends the proposals that would cover the certificate's exporter, an origin or, before shipment, its importer.
void find_proposed_measures(const std::vector<ProposedMeasure>& proposals, const v1::CertificateRecord& certificate,
                            Findings& findings);

/// Appends the further proposals that would cover one of `origins`, which the earlier records of the goods suggest.
void find_proposed_embargoes(const std::vector<ProposedMeasure>& proposals, const v1::CertificateRecord& certificate,
                             const std::set<std::string>& origins, Findings& findings);

}  // namespace kimberlite::facts
