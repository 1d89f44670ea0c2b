// Where the HTTP side's answers come from. A node fills them in; tests may put others in their place.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/service.pb.h"
#include "node/access/read_access.h"
#include "node/tables/waiting_tables.h"
#include "proto/base/error.h"
#include "proto/digest.h"
#include "proto/validator_set.h"
#include "storage/store.h"

namespace kimberlite::runtime {
class Node;
}

namespace kimberlite::api {

/// Longest that an answer over HTTP waits until an envelope is final, or a proof signed.
inline constexpr std::int64_t kHttpWaitMs = 5'000;

/// Whether the node makes progress. If not, `why` says it in one sentence with names.
struct Readiness {
  bool ready{};
  std::string why;
  std::vector<std::string> warnings = {};  ///< what its operator should mend, a sentence each
  std::string tables_old = {};             ///< why its tables may lack what is final; empty: they have it
};

/// The checkpoint that readers get.
struct ServedCheckpoint {
  std::string note;         ///< with the validators' signatures alone; empty: none yet
  std::string cosigned;     ///< the same with their cosignatures
  ValidatorSet validators;  ///< who signs a log of its size
};

/// Every function is called on HTTP threads and must be thread-safe. The last five may wait, for kHttpWaitMs at most.
struct HttpParts {
  std::function<std::shared_ptr<const storage::Snapshot>()> snapshot;
  std::function<ServedCheckpoint()> checkpoint;
  /// Prometheus text.
  std::function<std::string()> metrics;
  std::function<Readiness()> readiness;
  /// The genesis document.
  std::function<std::string()> genesis;
  /// Who asks, if `may` lets him have what he asks for: as runtime::Node::reader.
  std::function<Result<access::Reader>(const access::Caller& caller, const access::Check& may)> reader;
  /// The file of the node's tables (node/tables/).
  std::function<std::filesystem::path()> tables;
  /// The file of what this node refused.
  std::function<std::filesystem::path()> refusals;
  /// Connections to both.
  std::shared_ptr<tables::WaitingTables> waiting_tables = std::make_shared<tables::WaitingTables>();
  /// Told of each error that these files gave: as runtime::Node::doubt_tables.
  std::function<void(const Error& why)> doubt_tables;
  /// The file of what the offices of the node's participant write down.
  std::function<std::filesystem::path()> notes;
  /// What a file says, by the question about it: as registers::ask_reader.
  std::function<Result<std::string>(std::string_view question)> read_register;

  std::function<Result<v1::GetStatusResponse>()> status;
  /// Submits a serialised SignedEnvelope.
  std::function<Result<v1::SubmitResponse>(const std::string& signed_envelope)> submit;
  /// The same for many at once, in their order. Those that the node had no time for are pending. Returns UNAVAILABLE
  /// if the node is stopping or too stale to reject one of them; the client then sends them all to another node.
  std::function<Result<std::vector<v1::SubmitResponse>>(const std::vector<std::string>& signed_envelopes)> submit_many;
  /// What became of an envelope.
  std::function<Result<v1::GetEnvelopeResponse>(const Digest& id)> find;
  /// The proof of a key's value as of now.
  std::function<Result<v1::StateProof>(const std::string& key)> prove;
};

/// Those of a node, which outlives them.
HttpParts http_parts_of(runtime::Node& node);

}  // namespace kimberlite::api
