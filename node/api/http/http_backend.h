// The interface through which the HTTP handlers access the node. Tests can substitute their own functions.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/service.pb.h"
#include "node/access/read_access.h"
#include "node/office/store.h"
#include "node/runtime/daemon/tables_state.h"
#include "node/tables/connection_pool.h"
#include "proto/base/error.h"
#include "proto/confidential/keyring.h"
#include "proto/crypto/digest.h"
#include "proto/validators/validator_set.h"
#include "storage/store.h"

namespace kimberlite::office {
struct Notice;
struct Session;
}  // namespace kimberlite::office

namespace kimberlite::runtime {
class Node;
namespace documents {
class DocumentService;
}
namespace private_data {
class ActivityRecorder;
}
}  // namespace kimberlite::runtime

namespace kimberlite::api {

/// Maximum time that an HTTP request waits for an envelope to become final or for a proof to be signed.
inline constexpr std::int64_t kHttpWaitMs = 5'000;

/// Whether the node is making progress. If it is not, the field `why` gives the reason in one sentence.
struct Readiness {
  bool ready{};
  std::string why;
  std::vector<std::string> warnings = {};  ///< problems for the operator to fix, one sentence each
};

/// The checkpoint that is served to clients.
struct ServedCheckpoint {
  std::string note;         ///< with the validators' signatures only; empty if there is no checkpoint yet
  std::string cosigned;     ///< `note` plus the validators' C2SP witness cosignatures
  ValidatorSet validators;  ///< the validators that sign checkpoints of this log size
};

/// The node's functions that the HTTP handlers call. All are called on HTTP threads and must be thread-safe. `status`,
/// `submit`, `submit_many`, `find` and `prove` may block, for at most kHttpWaitMs.
struct HttpBackend {
  std::function<std::shared_ptr<const storage::Snapshot>()> snapshot;
  std::function<ServedCheckpoint()> checkpoint;
  /// Returns the metrics in Prometheus text format.
  std::function<std::string()> metrics;
  std::function<Readiness()> readiness;
  /// Returns the genesis document.
  std::function<std::string()> genesis;
  /// Dry runs fail before this time under every rules version, as submissions do.
  TimeMs genesis_time{};
  /// Authenticates the caller and runs the callback `check_access` on the resulting reader, like
  /// `runtime::Node::reader`.
  std::function<Result<access::Reader>(const access::Caller& caller, const access::AccessCheck& check_access)>
      authorize;
  /// Return the states of the tables and of their copy with decrypted values, like `runtime::Node`. Read both files
  /// through open_tables().
  std::function<runtime::TablesState()> tables;
  std::function<runtime::TablesState()> opened_tables = [] { return runtime::TablesState(); };
  /// Returns the path of the SQLite file that records the envelopes that this node refused.
  std::function<std::filesystem::path()> refusals;
  /// Pool of connections to the tables file and the refusals file.
  std::shared_ptr<tables::ConnectionPool> table_connections = std::make_shared<tables::ConnectionPool>();
  /// Reports an error from the tables file or the refusals file as suspected corruption, like
  /// `runtime::Node::report_table_error`.
  std::function<void(const Error& why)> report_table_error;
  /// The code of the participant that runs this node.
  std::string participant = {};
  /// Returns the keys with which this node opens confidential values. The result is never null.
  std::function<std::shared_ptr<const Keyring>()> keyring = [] { return std::make_shared<const Keyring>(Digest{}); };
  /// Run `work` on the officers' notes and on the office's records, like `runtime::private_data::Keeper`.
  std::function<Result<void>(bool is_write, const std::function<Result<void>(office::Store&)>& work)> use_notes;
  std::function<Result<void>(bool is_write, const std::function<Result<void>(office::Session&)>& work)> use_office = {};
  /// Returns the path of the SQLite file with the office's private records (node/office/).
  std::function<std::filesystem::path()> office = {};
  /// Opens that file for reading, unless it is lost.
  std::function<Result<office::Store>()> open_office = {};
  /// Queues an e-mail about a change of those records, like `office::SendNotice`. Null if the node sends no e-mail.
  std::function<bool(const office::Notice&)> send_notice = {};
  std::function<bool(std::string_view trader)> is_mail_failing = {};  ///< like that of `office::Session`
  /// Logs sign-ins, downloads and notes. Null for a backend without office records.
  runtime::private_data::ActivityRecorder* activity = nullptr;
  /// The node's documents. Only the requests below kDocumentPathPrefix need them.
  runtime::documents::DocumentService* documents = nullptr;
  Digest chain_id = {};
  /// The validators of epoch 1.
  ValidatorSet genesis_validators = {};
  /// The public contact details of the node's operator; empty if there are none.
  std::string operator_contact = {};
  /// Return the serialised messages of the functions with the same names in `runtime::Node`.
  std::function<std::vector<std::string>()> evidence = {};
  std::function<std::vector<std::string>()> recovery_conflicts = {};
  /// Parses an uploaded register (an office's spreadsheet of certificates) in a separate process and returns the JSON
  /// result, like `registers::run_reader_process`.
  std::function<Result<std::string>(std::string_view request)> read_register;

  std::function<Result<v1::GetStatusResponse>()> status;
  /// Submits a serialised SignedEnvelope.
  std::function<Result<v1::SubmitResponse>(const std::string& signed_envelope)> submit;
  /// Submits several envelopes and returns their outcomes in order. Envelopes that the node was too busy to accept are
  /// reported as pending. The whole call fails with UNAVAILABLE if the node is stopping, or if it would reject an
  /// envelope but its state may be out of date. The client should then send all the envelopes to another node.
  std::function<Result<std::vector<v1::SubmitResponse>>(const std::vector<std::string>& signed_envelopes)> submit_many;
  /// Returns the outcome of a submitted envelope.
  std::function<Result<v1::GetEnvelopeResponse>(const Digest& id)> find;
  /// Returns a proof of the value of a state key in the snapshot `at`.
  std::function<Result<v1::StateProof>(const storage::Snapshot& at, const std::string& key)> prove;
};

/// Returns a backend that calls `node`. The node must outlive the backend.
HttpBackend make_http_backend(runtime::Node& node);

}  // namespace kimberlite::api
