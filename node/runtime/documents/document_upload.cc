#include "node/runtime/documents/document_upload.h"

#include <algorithm>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/clock/ledger_clock.h"
#include "node/ledger/documents/document_quota.h"
#include "node/ledger/parameters/parameters.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/runtime/documents/document_records.h"
#include "node/runtime/platform/clock.h"
#include "proto/messages/schema.h"

namespace kimberlite::runtime::documents {
namespace {

/// Checks the rules version and the party's quota as the next block would.
Result<void> check_could_be_added(const storage::Snapshot& state, const std::string& party, std::uint64_t bytes) {
  const ledger::Transaction records(state);
  v1::NetworkRecord network = ledger::load_network(records);
  const TimeMs block_time = std::max(state.tip().block_time_ms, wall_now_ms());
  const std::uint32_t version = ledger::rules_version_in_force(network, block_time);
  if (const std::uint32_t needed = event_kind_of(*v1::DocumentAdd::descriptor())->since; version < needed)
    return fail(Reason::NOT_YET_IN_FORCE, "rules",
                "documents require rules version " + std::to_string(needed) + ", but the network uses version " +
                    std::to_string(version));
  const TimeMs now = ledger::current_time(records, network, block_time);
  ledger::apply_due_parameter_changes(network, now, version);
  TRY(ledger::document_quota_after(records, network, party, now, bytes));
  return {};
}

}  // namespace

Upload::Upload(Parts parts, DocumentId id, std::unique_ptr<FileWriter> file)
    : parts_(std::move(parts)), id_(std::move(id)), file_(std::move(file)) {}

Result<std::unique_ptr<Upload>> Upload::begin(Parts parts, const DocumentId& id, std::uint64_t bytes) {
  TRY(check_document_size(bytes));
  if (parts.files.is_refused(id))
    return fail(Reason::DOCUMENT_REFUSED, "digest", "this node's operator has chosen not to keep this file");
  const auto state = parts.snapshot();
  const std::optional<v1::DocumentRecord> listed = find_listed(*state, id);
  if (listed && listed->bytes() != bytes)
    return fail(Reason::EXISTS_ALREADY, "bytes",
                "the ledger lists this document with " + std::to_string(listed->bytes()) + " bytes, but the file has " +
                    std::to_string(bytes),
                "Upload the original file, or withdraw the document first.");
  if (!listed) {
    TRY(check_could_be_added(*state, id.party, bytes));
    TRY(parts.files.check_incoming_limits(id, bytes));
  }
  TRY_ASSIGN(auto file, parts.files.begin(id, bytes));
  return std::unique_ptr<Upload>(new Upload(std::move(parts), id, std::move(file)));
}

Result<void> Upload::append(std::string_view data) {
  if (file_->written() != 0) return file_->append(data);
  head_.append(data);
  if (head_.size() < std::min<std::uint64_t>(kDocumentHeadBytes, file_->bytes())) return {};
  TRY(check_not_a_key_file(head_));
  return file_->append(std::exchange(head_, {}));
}

Result<bool> Upload::finish() {
  TRY(file_->finish());
  const bool is_listed = find_listed(*parts_.snapshot(), id_).has_value();
  // Other uploads of the party may have finished since this one began.
  if (!is_listed) TRY(parts_.files.check_incoming_limits(id_, file_->bytes()));
  TRY(parts_.files.add_incoming(id_, *file_));
  parts_.uploaded(id_);
  return is_listed;
}

}  // namespace kimberlite::runtime::documents
