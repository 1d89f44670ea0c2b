#include "node/runtime/documents/replicator.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "node/ledger/rules.h"
#include "node/runtime/documents/document_records.h"

namespace kimberlite::runtime::documents {

Replicator::Replicator(net::PeerNetwork& network, FileStore& files, CopyCounter& copies, std::uint64_t bytes_per_second)
    : files_(files),
      copies_(copies),
      channel_(network),
      fetcher_({channel_, files, bytes_per_second, [this](const DocumentId& id) { refresh(id); }}),
      sender_({channel_, bytes_per_second, [this](const DocumentId& id) { return open_listed(id); },
               [this](const DocumentId& id, const FileReader& file) { on_damaged(id, file); }}),
      scrubber_(files, [this](const DocumentId& id, const FileReader& file) { on_damaged(id, file); }) {}

void Replicator::advance(std::shared_ptr<const storage::Snapshot> state, TimeMs now) {
  state_ = std::move(state);
  now_ = now;
  channel_.use_state(state_);
}

void Replicator::connected(std::size_t peer) {
  disconnected(peer);
  channel_.connected(peer);
  fetcher_.connected(now_);
}

void Replicator::disconnected(std::size_t peer) {
  channel_.disconnected(peer);
  fetcher_.disconnected(peer);
  sender_.disconnected(peer);
  copies_.disconnected(peer);
}

void Replicator::receive(std::size_t peer, const DocumentId& id, const v1::DocumentMessage& message) {
  if (!channel_.is_eligible(peer)) return;
  if (message.has_query()) channel_.send(peer, id, holding_message(open_listed(id) != nullptr));
  if (message.has_request()) sender_.on_request(peer, id, message.request().offset(), now_);
  if (message.has_piece()) fetcher_.on_piece(peer, id, message.piece(), now_);
  if (message.has_busy()) fetcher_.on_busy(peer, id, now_);
  if (message.has_holding()) {
    fetcher_.on_holding(peer, id, message.holding().has_file());
    copies_.on_holding(peer, id, message.holding().has_file());
  }
}

std::unique_ptr<FileReader> Replicator::open_listed(const DocumentId& id) const {
  const auto record = files_.is_refused(id) ? std::nullopt : find_listed(*state_, id);
  return record ? files_.open(id, record->bytes()) : nullptr;
}

// The time of the last block is used, so that a wrong clock on this machine cannot delete a file early.
TimeMs Replicator::ledger_time() const {
  return ledger::ledger_time(*state_, state_->tip().block_time_ms);
}

// The sender calls this during a transfer, so the survey does the rest.
void Replicator::on_damaged(const DocumentId& id, const FileReader& file) {
  files_.set_aside(id, file);
  refresh_all();
}

void Replicator::refresh(const DocumentId& id) {
  const std::optional<v1::DocumentRecord> record = find_record(*state_, id);
  if (!record) return;
  Counts outcome;
  reconcile(*record, outcome);
  if (outcome.stored != 0) channel_.broadcast(id, holding_message(true));
  refresh_all();
}

void Replicator::reconcile(const v1::DocumentRecord& record, Counts& counts) {
  const DocumentId id = id_of(record);
  if (record.withdrawn_ms() != 0) return reconcile_withdrawn(id, record);
  if (files_.is_refused(id)) {
    files_.remove(id);
    ++counts.refused;
    return;
  }
  const FileState state = files_.settle(id, record.bytes());
  ++(state == FileState::kStored ? counts.stored : state == FileState::kDamaged ? counts.damaged : counts.missing);
  if (state == FileState::kStored)
    fetcher_.forget(id);
  else
    fetcher_.want(id, record.bytes(), now_);
}

void Replicator::reconcile_withdrawn(const DocumentId& id, const v1::DocumentRecord& record) {
  fetcher_.forget(id);
  sender_.cancel(id);
  if (!files_.has_any_file(id)) return;
  const TimeMs deletion{record.withdrawn_ms() + kWithdrawnFileDays * kDayMs};
  if (ledger_time() >= deletion || files_.is_refused(id)) return files_.remove(id);
  next_deletion_ = std::min(next_deletion_.value_or(deletion), deletion);
}

void Replicator::continue_survey() {
  if (next_deletion_ && ledger_time() >= *next_deletion_) {
    next_deletion_.reset();
    refresh_all();
  }
  if (!survey_ && now_ >= survey_due_) {
    survey_.emplace();
    survey_due_ = TimeMs{now_.value + kSurveyEveryMs};
  }
  if (!survey_ || now_ < survey_->next_page) return;
  const std::vector<v1::DocumentRecord> page = records_after(*state_, survey_->last, kSurveyPageRecords);
  for (const v1::DocumentRecord& record : page) reconcile(record, survey_->counts);
  if (page.size() == kSurveyPageRecords) {
    survey_->last = id_of(page.back());
    survey_->next_page = TimeMs{now_.value + kSurveyPagePauseMs};
    return;
  }
  counts_ = survey_->counts;
  survey_.reset();
  files_.remove_expired_incoming(*state_);
}

void Replicator::tick() {
  continue_survey();
  scrubber_.tick(*state_, now_);
  fetcher_.tick(now_);
  sender_.tick(now_);
  while (copies_.has_query() && count_query_rate_.take(1, now_))
    if (const std::optional<DocumentId> id = copies_.next_query()) channel_.broadcast(*id, query_message());
}

bool Replicator::is_busy() const {
  return survey_ || now_ >= survey_due_ || scrubber_.is_busy(now_) || fetcher_.is_busy(now_) || sender_.is_busy() ||
         copies_.has_query();
}

std::string Replicator::warning() const {
  const std::string problem = fetcher_.disk_problem();
  if (problem.empty()) return {};
  return "missing documents are not being fetched, because " + problem +
         ". Check the disk of node.data_dir, and the setting documents.free_megabytes_min.";
}

}  // namespace kimberlite::runtime::documents
