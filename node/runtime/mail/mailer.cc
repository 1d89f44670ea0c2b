#include "node/runtime/mail/mailer.h"

#include <pthread.h>

#include <algorithm>
#include <chrono>
#include <set>
#include <system_error>
#include <utility>

#include "node/office/invitations.h"
#include "node/office/people/recipients.h"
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
constexpr std::string_view kInvitationTopicPrefix = "invitation ";

/// Returns the topic of a change of state, on which a newer message outdates the earlier ones. Other news has none.
std::string topic_of(const LedgerNews& news) {
  if (news.change.state == v1::CERTIFICATE_STATE_UNSPECIFIED) return "";
  return (news.corrected.empty() ? news.number : news.corrected) + " for " + news.company.trader;
}

std::string invitation_topic(std::int64_t id) {
  return std::string(kInvitationTopicPrefix) + std::to_string(id);
}

/// Returns false if the recipient has had this news already. A trader hears of each change of a shipment once. The
/// office hears of a task at most once a day, so that repeated reports cannot fill the outbox.
Result<bool> is_unannounced(Outbox& outbox, const LedgerNews& news, TimeMs now) {
  if (const std::string topic = topic_of(news); !topic.empty()) {
    TRY_ASSIGN(const auto told, outbox.announce(topic, news.change.state, now));
    return is_news(news.change, told ? std::optional(static_cast<v1::CertificateState>(*told)) : std::nullopt);
  }
  if (news.page.empty()) return true;
  const std::string task = news.number + news.correction + " " + std::to_string(std::to_underlying(news.kind));
  TRY_ASSIGN(const auto day, outbox.announce(task, day_of(now), now));
  return day != day_of(now);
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
  if (notice.kind == office::Notice::Kind::kAddressRetired) {
    // A failure raises the warning about the outbox.
    (void)with_outbox([&](Outbox& outbox) {
      ++retired_addresses_;
      const office::Company& company = notice.company;
      return outbox.retire_address(company.trader, company.email, notice.new_address);
    });
    return false;
  }
  const std::optional<Mail> mail = mail_about(notice, sender(), parts_.concerns);
  if (!mail || is_for_removed_person(mail->trader, mail->to)) return false;
  const std::string topic = notice.kind == office::Notice::Kind::kInvitation ? invitation_topic(notice.id) : "";
  const bool is_delayed = [&] {
    const std::lock_guard lock(state_mutex_);
    return state_.is_channel_failing || state_.failed_traders.contains(mail->trader);
  }();
  const Result<void> stored = with_outbox([&](Outbox& outbox) { return store(outbox, *mail, topic); });
  if (!stored) {
    drop(1, stored.error().message.text());
    return false;
  }
  const std::lock_guard lock(wake_mutex_);
  has_new_mail_ = true;
  wake_.notify_one();
  return !is_delayed;
}

void Mailer::set_status(bool is_progressing, bool are_tables_current, Height height) {
  if (is_progressing) has_progressed_ = true;
  if (std::uint64_t unset = 0; is_progressing) first_live_height_.compare_exchange_strong(unset, height.value + 1);
  is_caught_up_ = is_progressing && are_tables_current;
}

bool Mailer::is_failing_for(std::string_view trader) const {
  const std::lock_guard lock(state_mutex_);
  return state_.failed_traders.contains(trader);
}

MailCounts Mailer::counts() const {
  const std::lock_guard lock(state_mutex_);
  return {sent_, failures_, dropped_, static_cast<std::uint64_t>(state_.waiting),
          static_cast<std::uint64_t>(state_.failed)};
}

std::vector<std::string> Mailer::warnings() const {
  std::vector<std::string> all;
  const auto warn_if = [&all](bool applies, const char* text) {
    if (applies) all.emplace_back(text);
  };
  warn_if(is_outbox_failing_,
          "the node cannot use its outbox for e-mail. Check the disk, and see mail_paused in the node's log.");
  warn_if(is_news_unreadable_,
          "e-mail about new events is waiting, because the node cannot read its tables or the office's records. See "
          "mail_paused in the node's log.");
  const std::lock_guard lock(state_mutex_);
  warn_if(is_replaced_ && state_.waiting > 0,
          "the node holds back its waiting e-mail, because its key is not the participant's node key. To discard the "
          "messages, remove mail.sendmail.");
  warn_if(state_.is_channel_failing,
          "the node cannot send e-mail, and will try again. Check mail.sendmail and the mail server, and see "
          "mail_failed in the node's log.");
  warn_if(state_.failed > 0 && !state_.is_channel_failing,
          "some e-mail is waiting after a failure, although later messages were sent. See mail_failed in the node's "
          "log, and ask your officers to correct any wrong address.");
  warn_if(state_.has_dropped,
          "the node has given up e-mail in the last 24 hours. See mail_dropped in the node's log, and ask your "
          "officers to send any open invitations again.");
  warn_if(state_.was_lost,
          "the outbox with waiting e-mail was lost or damaged in the last 24 hours. Check the disk, and ask your "
          "officers to send any open invitations again.");
  return all;
}

void Mailer::run() {
  pthread_setname_np(pthread_self(), "kimberlite-mail");
  std::string logged_error;
  for (bool is_stopping = false; !is_stopping;) {
    const Result<bool> has_more = work();
    const std::string error = has_more ? "" : has_more.error().message.text();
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
  // This is read first, so that the check of the key covers the blocks that the node had missed.
  const bool has_progressed = has_progressed_;
  is_replaced_ = !parts_.is_current_node();
  const Result<bool> has_read = follow_log();
  is_news_unreadable_ = !has_read && !is_outbox_failing_;
  const bool may_send = has_progressed && !is_replaced_;
  if (may_send) TRY(withdraw_dead_invitations());
  TRY_ASSIGN(const bool has_tried, deliver_next(may_send));
  return has_tried ? Result<bool>(true) : has_read;
}

// Stores the messages about the next part of the log, together with the new cursor. Returns true if there was one.
Result<bool> Mailer::follow_log() {
  LogCursor cursor;
  TRY(with_outbox([&](Outbox& outbox) -> Result<void> {
    TRY_ASSIGN(cursor, outbox.cursor());
    return {};
  }));
  const std::uint64_t log_size = parts_.log_size().value;
  if (!is_caught_up_ || cursor.next_index >= log_size) return false;
  const std::uint64_t retired_before = retired_addresses_;
  TRY_ASSIGN(const NewsBatch batch, read_batch(cursor, log_size));
  if (batch.next_index == cursor.next_index) return false;
  const Sender office = sender();
  const auto store_batch = [&](Outbox& outbox) -> Result<void> {
    // The batch may contain an address that has just been corrected, so it must be read again.
    if (retired_addresses_ != retired_before) return {};
    for (const LedgerNews& news : batch.news) TRY(store_news(outbox, news, office));
    return outbox.advance(batch.next_index);
  };
  TRY(with_outbox([&](Outbox& outbox) { return outbox.transact([&] { return store_batch(outbox); }); }));
  return batch.next_index == cursor.next_index + kNewsEntriesMax;
}

Result<NewsBatch> Mailer::read_batch(const LogCursor& cursor, std::uint64_t end_index) {
  // The node's key is checked after the end was chosen, so that the check covers all of these entries.
  if (!parts_.is_current_node()) return NewsBatch{{}, end_index};
  TRY_ASSIGN(const auto ledger, tables_.borrow(parts_.tables_file, {}, {.scope = access::AccessScope::kEverything}));
  // A node that downloads the log sees old events for the first time, so the cursor alone does not exclude them.
  const auto is_recent = [&](Height height) {
    const std::int64_t slack_ms = height.value >= first_live_height_ ? kBlockTimeSlackMs : 0;
    return parts_.block_time(height).value >= cursor.enabled.value - slack_ms;
  };
  NewsBatch batch;
  TRY(parts_.use_office([&](office::Store& records) -> Result<void> {
    const NewsSources sources{*ledger, records, parts_.participant, parts_.certificate, parts_.key_status};
    TRY_ASSIGN(batch, read_news(sources, cursor.next_index, end_index, is_recent));
    return {};
  }));
  return batch;
}

Result<void> Mailer::store_news(Outbox& outbox, const LedgerNews& news, const Sender& office) {
  // Of the changes that the node missed while it was stopped, only the latest is still true.
  if (news.change.is_superseded && news.height.value < first_live_height_) return {};
  TRY_ASSIGN(const bool is_new, is_unannounced(outbox, news, recording_time(parts_.last_block_time())));
  const std::optional<Mail> mail = is_new ? mail_about(news, office, parts_.concerns) : std::nullopt;
  if (!mail) return {};
  if (parts_.block_time(news.height).value < deletion_time(parts_.last_block_time()).value - kMailLifetimeMs) {
    drop(1, "the event is too old to be announced");
    return {};
  }
  Result<void> stored = store(outbox, *mail, topic_of(news));
  if (stored || stored.error().reason != Reason::RECORD_FULL) return stored;
  drop(1, stored.error().message.text());
  return {};
}

Result<void> Mailer::store(Outbox& outbox, const Mail& mail, const std::string& topic) {
  const TimeMs now = recording_time(parts_.last_block_time());
  const std::string id = office::random_hex(kMessageIdBytes);
  return outbox.add({mail.to, format_message(mail, parts_.settings.from, now, id), mail.trader, topic}, now);
}

// Asks the office's records, because a link can end in many ways: it is cancelled, replaced, used, or lost in a
// restore.
Result<void> Mailer::withdraw_dead_invitations() {
  // The outbox is read first, because an invitation is committed before its message is stored.
  std::set<std::string> dead;
  TRY(with_outbox([&](Outbox& outbox) -> Result<void> {
    TRY_ASSIGN(dead, outbox.topics(kInvitationTopicPrefix));
    return {};
  }));
  if (dead.empty()) return {};
  const Result<void> checked = parts_.use_office([&](office::Store& records) -> Result<void> {
    TRY_ASSIGN(const auto open, office::open_invitation_ids(records));
    for (const std::int64_t id : open) dead.erase(invitation_topic(id));
    return {};
  });
  // Without the records, every link may still be valid.
  if (!checked || dead.empty()) return {};
  return with_outbox([&](Outbox& outbox) -> Result<void> {
    for (const std::string& topic : dead) TRY(outbox.withdraw(topic));
    return {};
  });
}

// Returns true if a message was due. If the disk is full, `finished_` keeps a sent message from being sent again.
Result<bool> Mailer::deliver_next(bool may_send) {
  const auto remove_finished = [this](Outbox& outbox) -> Result<void> {
    if (finished_) TRY(outbox.remove_sent(*finished_));
    finished_.reset();
    return {};
  };
  std::optional<WaitingMail> mail;
  TRY(with_outbox([&](Outbox& outbox) -> Result<void> {
    TRY(remove_finished(outbox));
    TRY_ASSIGN(const auto expired, outbox.expire(deletion_time(parts_.last_block_time())));
    if (expired > 0) drop(static_cast<std::uint64_t>(expired), "sendmail did not accept them in time");
    TRY_ASSIGN(mail, outbox.next_due(wall_now_ms()));
    return {};
  }));
  if (!mail || !may_send) return false;
  if (is_for_removed_person(mail->trader, mail->to)) {
    TRY(with_outbox([&](Outbox& outbox) { return outbox.retire_address(mail->trader, mail->to, ""); }));
    return true;
  }

  const Delivery delivery = run_sendmail(parts_.settings, mail->to, mail->message);
  if (delivery.outcome != Delivery::Outcome::kSent) {
    log_event(Level::kWarn, "mail_failed", {{"trader", mail->trader}, {"why", delivery.why}});
    const bool blames_message = delivery.outcome == Delivery::Outcome::kRejected;
    const Result<void> postponed =
        with_outbox([&](Outbox& outbox) { return outbox.postpone(*mail, blames_message, wall_now_ms()); });
    ++failures_;
    TRY(postponed);
    return true;
  }
  finished_ = std::move(mail);
  const Result<void> removed = with_outbox(remove_finished);
  ++sent_;
  TRY(removed);
  return true;
}

// Opens the outbox if necessary, and calls `use` under the lock. Removes a damaged file, which nothing can repair.
Result<void> Mailer::with_outbox(const std::function<Result<void>(Outbox&)>& use) {
  const std::lock_guard lock(outbox_mutex_);
  Result<void> done = [&]() -> Result<void> {
    // SQLite would go on reading a deleted file.
    if (std::error_code error; !std::filesystem::exists(parts_.outbox_file, error) && !error) outbox_.reset();
    if (!outbox_) {
      TRY_ASSIGN(auto opened, Outbox::open(parts_.outbox_file, {parts_.log_size().value, wall_now_ms()}));
      outbox_ = std::move(opened);
    }
    TRY(use(*outbox_));
    if (const std::uint64_t dropped = dropped_; dropped != recorded_drops_) {
      TRY(outbox_->record_drop(wall_now_ms()));
      recorded_drops_ = dropped;
    }
    TRY_ASSIGN(auto state, outbox_->update_state(wall_now_ms()));
    const std::lock_guard state_lock(state_mutex_);
    state_ = std::move(state);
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

// Unreadable records must not hold back a warning about a shipment, so they count as no removal.
bool Mailer::is_for_removed_person(const std::string& trader, const std::string& address) const {
  bool is_stopped = false;
  (void)parts_.use_office([&](office::Store& records) -> Result<void> {
    TRY_ASSIGN(is_stopped, office::is_mail_stopped(records, parts_.key_status, trader, address));
    return {};
  });
  return is_stopped;
}

void Mailer::drop(std::uint64_t messages, const std::string& why) {
  dropped_ += messages;
  log_event(Level::kWarn, "mail_dropped", {{"messages", messages}, {"why", why}});
}

Sender Mailer::sender() const {
  return {parts_.participant_name(), parts_.settings.office, parts_.public_address};
}

}  // namespace kimberlite::runtime::mail
