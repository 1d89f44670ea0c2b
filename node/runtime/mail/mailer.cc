#include "node/runtime/mail/mailer.h"

#include <pthread.h>

#include <algorithm>
#include <chrono>
#include <system_error>
#include <utility>

#include "node/office/session.h"
#include "node/runtime/mail/sendmail.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/platform/log.h"

namespace kimberlite::runtime::mail {
namespace {

/// How often an idle mailer looks for new events and due retries.
constexpr std::chrono::seconds kIdleInterval{1};
/// A block's time comes from its proposer, whose clock may be this far behind this machine's.
constexpr std::int64_t kBlockTimeSlackMs = 60'000;
constexpr std::size_t kMessageIdBytes = 16;

/// Returns false if the recipient has had this news already. A trader hears of each change of a shipment once. The
/// office hears of a task at most once a day, so that repeated reports cannot fill the outbox.
Result<bool> is_unannounced(Outbox& outbox, const LedgerNews& news) {
  if (news.number.empty() || news.kind == LedgerNews::Kind::kApplicationApproved) return true;
  const TimeMs now = wall_now_ms();
  if (news.page.empty()) return outbox.announce(news.number, std::to_underlying(news.kind), now);
  return outbox.announce(news.number + " " + std::to_string(std::to_underlying(news.kind)), day_of(now), now);
}

}  // namespace

Mailer::Mailer(MailerParts parts) : parts_(std::move(parts)) {
  // The outbox is opened before any client can submit an event, so that its cursor precedes them all. If that fails,
  // the thread tries again and logs the error.
  (void)with_outbox([](Outbox&) { return Result<void>(); });
  thread_ = std::thread([this] { run(); });
}

Mailer::~Mailer() {
  {
    const std::lock_guard lock(wake_mutex_);
    is_stopping_ = true;
  }
  wake_.notify_one();
  thread_.join();
}

bool Mailer::send(const office::Notice& notice) {
  const std::optional<Mail> mail = mail_about(notice, sender(), parts_.concerns);
  if (!mail) return false;
  const Result<void> stored = with_outbox([&](Outbox& outbox) { return store(outbox, *mail); });
  if (!stored) {
    drop(1, stored.error().message);
    return false;
  }
  const std::lock_guard lock(wake_mutex_);
  has_new_mail_ = true;
  wake_.notify_one();
  return true;
}

std::string Mailer::warning() const {
  if (is_outbox_failing_)
    return "the node cannot use its outbox for e-mail. Check the disk, and see mail_paused in the node's log.";
  if (is_sendmail_failing_ && waiting_ > 0)
    return "the node cannot send e-mail, and will try again. Check mail.sendmail, and see mail_failed in the node's "
           "log.";
  return {};
}

void Mailer::run() {
  pthread_setname_np(pthread_self(), "kimberlite-mail");
  std::string logged_error;
  for (bool is_stopping = false; !is_stopping;) {
    const Result<bool> has_more = work();
    const std::string error = has_more ? "" : has_more.error().message;
    if (!error.empty() && error != logged_error) log_event(Level::kWarn, "mail_paused", {{"why", error}});
    logged_error = error;
    std::unique_lock lock(wake_mutex_);
    if (!has_more.value_or(false))
      wake_.wait_for(lock, kIdleInterval, [this] { return is_stopping_ || has_new_mail_; });
    has_new_mail_ = false;
    is_stopping = is_stopping_;
  }
}

// Returns true if more work may be waiting. Delivery goes on while the tables or the office's records are unreadable.
Result<bool> Mailer::work() {
  const Result<bool> has_read = follow_log();
  TRY_ASSIGN(const bool has_tried, deliver_next());
  return has_tried ? Result<bool>(true) : has_read;
}

// Stores the messages about the next part of the log, together with the new cursor. Returns true if there was one.
Result<bool> Mailer::follow_log() {
  LogCursor cursor;
  TRY(with_outbox([&](Outbox& outbox) -> Result<void> {
    TRY_ASSIGN(const LogCursor stored, outbox.cursor());
    cursor = stored;
    return {};
  }));
  const std::uint64_t log_size = parts_.log_size().value;
  std::error_code ignored;
  if (cursor.next_index >= log_size || !std::filesystem::exists(parts_.tables_file, ignored)) return false;
  TRY_ASSIGN(const auto ledger, tables_.borrow(parts_.tables_file, {}, {.scope = access::AccessScope::kEverything}));
  TRY_ASSIGN(auto records, office::Store::open(parts_.office_file));
  // A node that downloads the log sees old events for the first time, so the cursor alone does not exclude them.
  const std::int64_t oldest_ms =
      std::max(cursor.enabled.value - kBlockTimeSlackMs, wall_now_ms().value - kMailLifetimeMs);
  const auto is_recent = [&](Height height) { return parts_.block_time(height).value >= oldest_ms; };
  TRY_ASSIGN(const NewsBatch batch,
             read_news(*ledger, records, parts_.participant, cursor.next_index, log_size, is_recent));
  if (batch.next_index == cursor.next_index) return false;
  TRY(with_outbox([&](Outbox& outbox) { return outbox.transact([&] { return store_news(outbox, batch); }); }));
  return batch.next_index == cursor.next_index + kNewsEntriesMax;
}

Result<void> Mailer::store_news(Outbox& outbox, const NewsBatch& batch) {
  const Sender office = sender();
  for (const LedgerNews& news : batch.news) {
    const std::optional<Mail> mail = mail_about(news, office, parts_.concerns);
    if (!mail) continue;
    TRY_ASSIGN(const bool is_new, is_unannounced(outbox, news));
    if (!is_new) continue;
    const Result<void> stored = store(outbox, *mail);
    if (!stored && stored.error().reason != Reason::RECORD_FULL) return stored;
    if (!stored) drop(1, stored.error().message);
  }
  return outbox.advance(batch.next_index);
}

Result<void> Mailer::store(Outbox& outbox, const Mail& mail) {
  const TimeMs now = wall_now_ms();
  return outbox.add(mail.to, format_message(mail, parts_.settings.from, now, office::random_hex(kMessageIdBytes)), now);
}

// Returns true if a message was due. If the disk is full, `finished_` keeps a sent message from being sent again.
Result<bool> Mailer::deliver_next() {
  const auto remove_finished = [this](Outbox& outbox) -> Result<void> {
    if (finished_) TRY(outbox.remove(*finished_));
    finished_.reset();
    return {};
  };
  std::optional<WaitingMail> mail;
  TRY(with_outbox([&](Outbox& outbox) -> Result<void> {
    TRY(remove_finished(outbox));
    TRY_ASSIGN(const auto expired, outbox.expire(wall_now_ms()));
    if (expired > 0) drop(static_cast<std::uint64_t>(expired), "sendmail did not accept them in time");
    TRY_ASSIGN(auto due, outbox.next_due(wall_now_ms()));
    mail = std::move(due);
    return {};
  }));
  if (!mail) return false;

  const Delivery delivery = run_sendmail(parts_.settings, mail->to, mail->message);
  is_sendmail_failing_ = delivery.outcome == Delivery::Outcome::kFailed;
  if (delivery.outcome == Delivery::Outcome::kSent) {
    ++sent_;
  } else {
    ++failures_;
    log_event(Level::kWarn, "mail_failed", {{"why", delivery.why}});
  }
  if (delivery.outcome == Delivery::Outcome::kFailed) {
    TRY(with_outbox([&](Outbox& outbox) { return outbox.postpone(*mail, wall_now_ms()); }));
    return true;
  }
  if (delivery.outcome == Delivery::Outcome::kRejected) drop(1, "sendmail rejected the recipient or the message");
  finished_ = std::move(mail);
  TRY(with_outbox(remove_finished));
  return true;
}

// Opens the outbox if necessary, and calls `use` under the lock. Removes a damaged file, which nothing can repair.
Result<void> Mailer::with_outbox(const std::function<Result<void>(Outbox&)>& use) {
  const std::lock_guard lock(outbox_mutex_);
  Result<void> done = [&]() -> Result<void> {
    if (!outbox_) {
      TRY_ASSIGN(auto opened, Outbox::open(parts_.outbox_file, {parts_.log_size().value, wall_now_ms()}));
      outbox_ = std::move(opened);
    }
    TRY(use(*outbox_));
    TRY_ASSIGN(const auto waiting, outbox_->size());
    waiting_ = static_cast<std::uint64_t>(waiting);
    return {};
  }();
  is_outbox_failing_ = !done && done.error().reason != Reason::RECORD_FULL;
  if (!done && done.error().reason == Reason::STORE_CORRUPT) {
    log_event(Level::kError, "mail_outbox_damaged", {{"file", parts_.outbox_file.string()}});
    outbox_.reset();
    tables::remove_database(parts_.outbox_file);
  }
  return done;
}

void Mailer::drop(std::uint64_t messages, const std::string& why) {
  dropped_ += messages;
  log_event(Level::kWarn, "mail_dropped", {{"messages", messages}, {"why", why}});
}

Sender Mailer::sender() const {
  return {parts_.participant_name(), parts_.settings.office, parts_.public_address};
}

}  // namespace kimberlite::runtime::mail
