// Verifies the content of a file from `kimberlite values export`, with only the genesis document. Thread-safe: pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/confidential.pb.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/confidential/value.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

/// One value of a certificate. A receipt that repeats the declared value has its own entry.
struct ExportedValue {
  std::string_view role;              ///< "declared", "received" or "earlier"
  std::optional<OpenedValue> opened;  ///< nullopt if no seed in the export opens the value
};

/// A certificate as its proof shows it, or as it was before a proven correction. The latter has only earlier values.
struct ExportedCertificate {
  v1::CertificateRecord record;
  Height height;  ///< the block at which the record is proven
  TimeMs block_time;
  std::vector<ExportedValue> values;
};

/// Returns the values that a correction removed from its certificate, or sealed again for another importer.
std::vector<const v1::ConfidentialValue*> replaced_values(const v1::CorrectionRecord& correction);

/// Verifies each proof, and opens the certificates' values with the seeds. Fails with the errors of
/// verify_state_proof(), or with PROOF_INVALID if the export is empty, a proof is not of a certificate or an applied
/// correction, a record appears twice, or a seed opens none of the values.
Result<std::vector<ExportedCertificate>> verify_value_export(const v1::ValueExport& content,
                                                             const GenesisDocument& genesis);

}  // namespace kimberlite::cli
