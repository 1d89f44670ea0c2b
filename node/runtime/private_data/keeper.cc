#include "node/runtime/private_data/keeper.h"

#include <absl/strings/str_cat.h>
#include <pthread.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <utility>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/transaction.h"
#include "node/ledger/voting_set.h"
#include "node/office/activity/note_gaps.h"
#include "node/office/applications/attachments_in_notes.h"
#include "node/office/erasure/retention.h"
#include "node/office/ownership.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/platform/log.h"
#include "node/runtime/private_data/ledger_position.h"
#include "node/runtime/private_data/new_records.h"
#include "proto/base/encoding.h"
#include "proto/base/files.h"
#include "proto/base/processor_time.h"
#include "proto/confidential/keyring.h"

namespace kimberlite::runtime::private_data {
namespace {

/// The pause after a look is at least this many times the processor time that it took, however large the files are.
constexpr int kPauseFactor = 20;
/// How long a request to a new validator waits for it to start voting.
constexpr std::chrono::seconds kFirstVoteWait{3};
constexpr std::chrono::seconds kJobRetryInterval{30};
/// A job gets a warning after this many failures in a row, because a backup can hold it up for a while.
constexpr int kJobFailuresQuiet = 4;
/// Attachments are moved for about this long in each look, because the office's writers wait meanwhile.
constexpr std::chrono::milliseconds kMovingTime{500};
/// Photographs can make the notes file too large to read after each change. Above this size, it is read only when it
/// has been replaced or has caused an error, and after kRereadInterval.
constexpr off_t kLargeNotesBytes = 64L * 1024 * 1024;

bool is_file_present(const std::filesystem::path& file) {
  std::error_code status;
  return std::filesystem::exists(file, status) || status;
}

/// A file that was copied into place may have a wider mode.
void make_private(const std::filesystem::path& file) {
  namespace fs = std::filesystem;
  constexpr fs::perms kPrivate = fs::perms::owner_read | fs::perms::owner_write;
  std::error_code ignored;
  if (fs::status(file, ignored).permissions() != kPrivate) fs::permissions(file, kPrivate, ignored);
}

}  // namespace

bool Keeper::Reread::is_due(const std::filesystem::path& file) {
  struct stat status{};
  const int result = ::stat(file.c_str(), &status);
  std::string seen = absl::StrCat(result, " ", status.st_ino, " ", status.st_size, " ", status.st_ctim.tv_sec, " ",
                                  status.st_ctim.tv_nsec);
  // While another program reads, changes stay in the write-ahead log.
  if (struct stat log{}; ::stat((file.native() + "-wal").c_str(), &log) == 0 && log.st_size > 0)
    absl::StrAppend(&seen, " ", log.st_size);
  if (status.st_size > kLargeNotesBytes && file.filename() == office::kNotesFileName)
    seen = absl::StrCat(status.st_ino);
  const auto now = std::chrono::steady_clock::now();
  if (seen == stamp && now < at) return false;
  stamp = std::move(seen);
  at = now + kRereadInterval;
  return true;
}

Keeper::Keeper(Parts parts)
    : parts_(std::move(parts)), is_readiness_recorded_(read_ready_key(places().data_dir) == parts_.node_key.hex()) {
  const bool is_empty = std::ranges::none_of(kStoreKinds, [this](office::StoreKind kind) {
    return is_file_present(places().file(kind)) || read_database_record(places().data_dir, part_of(kind));
  });
  began_empty_ = (is_empty && !parts_.is_key_retired()) || read_first_key(places().data_dir) == parts_.node_key.hex();
  // If this fails, the node forgets its beginning at a restart.
  if (began_empty_) static_cast<void>(write_first_key(places().data_dir, parts_.node_key.hex()));
  // The thread repeats these steps, and reports their failures. They must precede the first request and backup.
  for (const office::StoreKind kind : kStoreKinds) static_cast<void>(create_if_new(kind));
  look_at_viewing_keys();
  thread_ = std::thread([this] { run(); });
}

Keeper::~Keeper() {
  {
    const std::lock_guard lock(mutex_);
    is_stopping_ = true;
  }
  changed_.notify_all();
  thread_.join();
  record_readiness();
  look_for_emptied_folder();
}

void Keeper::set_status(bool is_progressing, bool votes, bool is_key_refused) {
  is_key_refused_ = is_key_refused;
  is_progressing_ = is_progressing;
  if (is_progressing) has_progressed_ = true;
  if (!votes || has_voted_) return;
  const std::lock_guard lock(mutex_);
  has_voted_ = true;
  changed_.notify_all();
}

Keeper::Report Keeper::report() const {
  const std::lock_guard lock(mutex_);
  Report report{other_warnings_, other_warnings_.size()};
  for (const StoreState& store : stores_) {
    if (!store.error) continue;
    report.warnings.push_back(store.warning);
    if (!store.is_locked) ++report.losses;
  }
  for (const Job* job : {&erasures_, &attachments_})
    if (!job->warning.empty()) report.warnings.push_back(job->warning);
  return report;
}

Result<office::Store> Keeper::open_store(office::StoreKind kind) {
  {
    // SQLite would use the intact pages of a damaged file.
    const std::lock_guard lock(mutex_);
    const std::optional<Error>& error = state_of(kind).error;
    if (error && error->reason == Reason::STORE_CORRUPT) return std::unexpected(*error);
  }
  TRY_ASSIGN(auto store, open_recorded(places(), kind));
  TRY(store.add_missing_tables());
  return store;
}

// A validator in an empty data folder votes only after it has found that its key is new. It does so within moments of
// being ready, which is why a request waits.
bool Keeper::knows_its_past() const {
  if (!began_empty_ || !ledger::voting_set(*parts_.snapshot()).validators.index_of(parts_.node_key)) return true;
  std::unique_lock lock(mutex_);
  return changed_.wait_for(lock, kFirstVoteWait, [this] { return has_voted_.load(); });
}

Result<void> Keeper::check_ownership(office::StoreKind kind) const {
  if (!office::is_current_node(*parts_.snapshot(), parts_.participant, parts_.node_key))
    return fail(
        Reason::UNAVAILABLE, std::string(part_of(kind)),
        "this node is not the current node of " + parts_.participant +
            ", so it does not change the office's records or notes",
        "It has been replaced, or its new key is not in use yet. Use the current node, or ask your administrator.");
  // Peers reject a node that was replaced long ago, so its own log never tells it. Their silence is only an outage.
  const bool is_in_outage = is_readiness_recorded_ && !is_key_refused_;
  if ((has_progressed_ || is_in_outage) && knows_its_past()) return {};
  return fail(Reason::UNAVAILABLE, std::string(part_of(kind)),
              "this node has not joined the network with its key, so it cannot tell whether its records are the "
              "current ones",
              "Try again when the node is ready. If it has been replaced, use the current node.");
}

// After a failure, the next look tries again.
void Keeper::record_readiness() {
  if (has_progressed_ && !is_readiness_recorded_ && write_ready_key(places().data_dir, parts_.node_key.hex()))
    is_readiness_recorded_ = true;
}

Result<void> Keeper::use_store(office::StoreKind kind, bool is_write,
                               const std::function<Result<void>(office::Store&)>& work) {
  if (is_write) TRY(check_ownership(kind));
  auto store = open_store(kind);
  auto done = store ? work(*store) : std::unexpected(store.error());
  if (done) record_write_count(kind, *store);
  if (!done && (done.error().reason == Reason::STORE_CORRUPT || done.error().system_code == EBUSY))
    state_of(kind).is_suspect = true;
  return done;
}

Result<void> Keeper::use_office(bool is_write, const std::function<Result<void>(office::Session&)>& work) {
  return use_store(office::StoreKind::kOffice, is_write, [&](office::Store& store) -> Result<void> {
    std::unique_lock lock(mutex_);
    const std::optional<Height> since = followed_;
    lock.unlock();
    // The status is read first, so that the snapshot is at least as new as the one that it describes.
    const bool is_current = is_progressing_;
    const auto state = parts_.snapshot();
    office::Session session{.store = store,
                            .ledger = *state,
                            .participant = parts_.participant,
                            .now = recording_time(state->tip().block_time_ms),
                            .chain_id = std::string(places().chain_id.view()),
                            .visit_new_records = records_changed_since(*state, since),
                            .position = position_of(*state),
                            .is_ledger_current = is_current,
                            .use_notes = std::bind_front(&Keeper::use_store, this, office::StoreKind::kNotes)};
    session.visit_all_records = records_changed_since(*state, std::nullopt);
    session.retention_years = parts_.retention_years;
    session.deletion_time = deletion_time(state->tip().block_time_ms);
    session.data_dir = places().data_dir;
    TRY(work(session));
    lock.lock();
    if (followed_ == since) followed_ = state->tip().height;
    return {};
  });
}

// A record that cannot be written stays too low, which refuses nothing. The next use of the store tries again.
void Keeper::record_write_count(office::StoreKind kind, office::Store& store) {
  const auto count = store.write_count();
  const std::lock_guard lock(state_of(kind).record_mutex);
  const auto record = read_database_record(places().data_dir, part_of(kind));
  if (count && (!record || (!record->is_replaced && record->write_count < *count)))
    static_cast<void>(write_database_record(places().data_dir, part_of(kind), {*count}));
}

void Keeper::run() {
  pthread_setname_np(pthread_self(), "kimberlite-priv");
  std::unique_lock lock(mutex_);
  while (!is_stopping_) {
    lock.unlock();
    const auto began = thread_processor_time();
    look();
    const auto pause =
        std::max<std::chrono::nanoseconds>(kLookInterval, (thread_processor_time() - began) * kPauseFactor);
    lock.lock();
    changed_.wait_for(lock, pause, [this] { return is_stopping_; });
  }
}

void Keeper::look() {
  record_readiness();
  look_for_emptied_folder();
  look_at_refusals();
  look_at_attachments();
  std::vector<std::string> warnings{refusals_problem_, attachments_problem_, look_at_viewing_keys()};
  std::erase(warnings, "");
  for (const std::filesystem::path& file : parts_.startup_files)
    if (!is_file_present(file))
      warnings.push_back(file.string() +
                         " has been deleted or moved, so the node will not vote after its next start. Put back that "
                         "very file, or replace the node key. See manual/operations/keys.md.");
  {
    const std::lock_guard lock(mutex_);
    other_warnings_ = std::move(warnings);
  }
  for (const office::StoreKind kind : kStoreKinds) look_at_store(kind);
  follow_ledger();
  erase_due_data();
  move_attachments();
}

Result<void> Keeper::create_if_new(office::StoreKind kind) {
  StoreState& state = state_of(kind);
  state.has_existed = state.has_existed || read_database_record(places().data_dir, part_of(kind));
  if (state.has_existed) return {};
  auto store = office::Store::create(places().file(kind), kind);
  // A full disk can leave an empty file, which never had records. A damaged file of an earlier release did.
  if (!store && store.error().reason == Reason::STORE_IO) return std::unexpected(store.error());
  state.has_existed = true;
  if (!store) return write_database_record(places().data_dir, part_of(kind), {});
  record_write_count(kind, *store);
  return {};
}

Result<void> Keeper::check_store(office::StoreKind kind, bool is_suspect) {
  TRY(create_if_new(kind));
  TRY_ASSIGN(auto store, open_and_check(places(), kind));
  make_private(places().file(kind));
  TRY(store.set_journal_mode());
  record_write_count(kind, store);
  return is_suspect ? store.check_write_lock() : Result<void>();
}

void Keeper::look_at_store(office::StoreKind kind) {
  StoreState& state = state_of(kind);
  const bool is_suspect = state.is_suspect.exchange(false);
  if (!state.reread.is_due(places().file(kind)) && !is_suspect) return;
  const auto checked = check_store(kind, is_suspect);
  std::string warning = checked ? "" : store_problem(places(), kind, checked.error());
  const bool is_locked = !checked && checked.error().system_code == EBUSY;
  const std::lock_guard lock(mutex_);
  state.is_locked = is_locked;
  state.warning = std::move(warning);
  state.error = checked ? std::nullopt : std::optional(checked.error());
  if (checked) return;
  state.is_suspect = true;
  // Another copy of the file may take this one's place.
  if (kind == office::StoreKind::kOffice && checked.error().reason == Reason::STORE_CORRUPT) followed_.reset();
}

// An emptied data folder has lost the records too. If the key came without its tie (daemon/key_ties.h), only its
// earlier votes show that they existed.
void Keeper::look_for_emptied_folder() {
  if (!began_empty_ || (!has_voted_ && !parts_.is_key_retired())) return;
  for (const office::StoreKind kind : kStoreKinds) {
    if (has_voted_) break;
    const std::lock_guard lock(state_of(kind).record_mutex);
    if (!write_database_record(places().data_dir, part_of(kind), {.is_replaced = true})) return;
    state_of(kind).is_suspect = true;
  }
  if (write_first_key(places().data_dir, "")) began_empty_ = false;
}

void Keeper::look_at_refusals() {
  if (!refusals_reread_.is_due(places().refusals_file())) return;
  const auto finding = inspect_refusals(places());
  refusals_problem_ = finding ? finding->problem : "";
  const bool is_new = finding && !read_database_record(places().data_dir, kRefusalsPart);
  if (is_new && !write_database_record(places().data_dir, kRefusalsPart, {})) refusals_reread_ = {};
}

// Adding or removing a file changes the folder. A store that cannot be read has its own warning.
void Keeper::look_at_attachments() {
  const bool has_changed = attachments_reread_.is_due(office::AttachmentFiles(places().data_dir).folder());
  // A loss also ends if its application is erased.
  if (!has_changed && attachments_problem_.empty()) return;
  if (has_changed) static_cast<void>(forget_repaired_attachments(places()));
  const auto missing = missing_attachments(places());
  if (!missing) attachments_reread_ = {};
  attachments_problem_ = missing ? attachments_problem(*missing) : "";
}

std::string Keeper::look_at_viewing_keys() const {
  const auto state = parts_.snapshot();
  const auto registered = ledger::Transaction(*state).find<v1::ViewingKeyRecord>(parts_.participant);
  const auto keyring = parts_.keyring();
  const KeysRecord recorded = read_keys_record(places().data_dir);
  KeysRecord record = recorded;
  const auto add = [&](const auto& key) {
    // A node that is restored from a backup has no record of the keys that it had since. Until it has the current key,
    // it warns of that one instead.
    const bool was_skipped = !recorded.keys.empty() && keyring->has_key(registered->public_key()) &&
                             key.serial() > std::max(recorded.keys.rbegin()->first, recorded.accepted_up_to);
    if (was_skipped || keyring->has_key(key.public_key())) record.keys.emplace(key.serial(), to_hex(key.public_key()));
  };
  if (registered) {
    add(*registered);
    std::ranges::for_each(registered->earlier(), add);
    record.exports.merge(exports_in_folder(places()));
  }
  // After a failure, the next look finds the same difference.
  if (record != recorded) static_cast<void>(write_keys_record(places().data_dir, record));
  const KeysRecord missing = missing_keys(places(), record, *keyring);
  return missing.empty() && registered ? newer_key_problem(places(), *registered) : keys_problem(places(), missing);
}

// Each request follows the ledger too. Doing it here keeps that work small, and updates the records that the mail
// reads.
void Keeper::follow_ledger() {
  const Height height = parts_.snapshot()->tip().height;
  {
    const std::lock_guard lock(mutex_);
    if (followed_ == height || state_of(office::StoreKind::kOffice).error) return;
  }
  static_cast<void>(use_office(false, [](office::Session& session) {
    return session.store.read([&] { return office::follow_ledger(session); });
  }));
}

bool Keeper::may_run(const Job& job) const {
  {
    const std::lock_guard lock(mutex_);
    if (std::ranges::any_of(stores_, [](const StoreState& store) { return store.error.has_value(); })) return false;
  }
  return std::chrono::steady_clock::now() >= job.retry_at && check_ownership(office::StoreKind::kOffice);
}

void Keeper::run_job(Job& job, const std::function<Result<void>(office::Session&)>& work) {
  const auto done = use_office(true, [&](office::Session& session) -> Result<void> {
    TRY(session.store.read([&] { return office::follow_ledger(session); }));
    return work(session);
  });
  job.failures = done ? 0 : job.failures + 1;
  std::string warning;
  if (!done) {
    const Error& why = done.error();
    log_event(Level::kWarn, job.delay_event, {{"part", why.field}, {"why", why.message.text()}});
    job.reread = {};
    job.retry_at = std::chrono::steady_clock::now() + kJobRetryInterval;
    if (job.failures > kJobFailuresQuiet || is_out_of_space(why))
      warning = absl::StrCat(job.delay_text, ", because ", why.message.text());
  }
  const std::lock_guard lock(mutex_);
  job.warning = std::move(warning);
}

void Keeper::erase_due_data() {
  if (!may_run(erasures_)) return;
  const std::int32_t today = day_of(deletion_time(parts_.snapshot()->tip().block_time_ms));
  const bool is_retention_due = is_progressing_ && retention_day_ != today;
  if (!erasures_.reread.is_due(places().file(office::StoreKind::kOffice)) && !is_retention_due) return;
  run_job(erasures_, [&](office::Session& session) -> Result<void> {
    TRY(office::log_gaps_of_notes(session));
    // A failure of the retention period must not hold up an administrator's erasure.
    Result<void> retained = is_retention_due ? office::apply_retention(session) : Result<void>();
    if (is_retention_due && retained) retention_day_ = today;
    TRY_ASSIGN(const auto erasures, office::finish_erasures(session, parts_.has_waiting_mail));
    for (const office::Erasure& erasure : erasures)
      if (erasure.state == "complete")
        log_event(Level::kInfo, "erasure_completed", {{"kind", erasure.kind}, {"subject", erasure.subject}});
      else
        erasures_.reread = {};
    return retained;
  });
}

void Keeper::move_attachments() {
  if (!may_run(attachments_) || !attachments_.reread.is_due(places().file(office::StoreKind::kNotes))) return;
  run_job(attachments_, [this](office::Session& session) -> Result<void> {
    for (const auto end = std::chrono::steady_clock::now() + kMovingTime; std::chrono::steady_clock::now() < end;) {
      TRY_ASSIGN(const bool has_worked, office::move_next_out_of_notes(session));
      if (!has_worked) return {};
    }
    attachments_.reread = {};
    return {};
  });
}

}  // namespace kimberlite::runtime::private_data
