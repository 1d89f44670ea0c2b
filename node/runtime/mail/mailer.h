// Sends the notifications of the node's participant by e-mail. Its own thread follows the query tables and runs
// sendmail. A message is sent once, also across restarts. Only a crash just after sendmail has accepted it repeats it,
// with the same Message-ID. Thread-safe.
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "node/office/records.h"
#include "node/runtime/mail/ledger_news.h"
#include "node/runtime/mail/mail_settings.h"
#include "node/runtime/mail/notifications.h"
#include "node/runtime/mail/outbox.h"
#include "node/tables/connection_pool.h"

namespace kimberlite::runtime::mail {

/// What the mailer needs from the node. The functions are called on any thread.
struct MailerParts {
  Settings settings;
  std::string participant;     ///< the participant's code
  std::string public_address;  ///< empty if messages can have no links
  std::filesystem::path outbox_file;
  std::filesystem::path tables_file;
  /// Calls its argument with the office's records, or fails if they are unusable.
  std::function<Result<void>(const std::function<Result<void>(office::Store&)>&)> use_office;
  std::function<std::string()> participant_name;
  std::function<LogSize()> log_size;         ///< returns the size of the final log
  std::function<TimeMs(Height)> block_time;  ///< returns when a final block was made
  std::function<TimeMs()> last_block_time;
  CertificateLookup certificate;
  office::KeyStatusLookup key_status;
  ConcernLookup concerns;
  /// Returns false if the ledger names another key as the participant's node. That node then sends the notifications.
  std::function<bool()> is_current_node;
};

struct MailCounts {
  std::uint64_t sent{};      ///< since the process started, like `failures` and `dropped`
  std::uint64_t failures{};  ///< failed runs of sendmail
  std::uint64_t dropped{};   ///< messages that expired or could not be stored
  std::uint64_t waiting{};
  std::uint64_t failing{};  ///< waiting messages that have failed at least once
};

class Mailer {
 public:
  /// Starts the thread. If the outbox is new, only the events after the present end of the log cause notifications. A
  /// lost or damaged outbox is replaced with a new one, and reported if it had waiting messages.
  explicit Mailer(MailerParts parts);
  /// Waits for a running sendmail, for at most kSendmailTimeout.
  ~Mailer();
  Mailer(const Mailer&) = delete;
  Mailer& operator=(const Mailer&) = delete;

  /// Writes the notice's message to the outbox, without waiting for sendmail. Returns false if the notice has no
  /// recipient or a removed one, if the message could not be stored, or if it must wait because no e-mail is getting
  /// through. For a retired address, it redirects or removes the waiting messages instead.
  bool send(const office::Notice& notice);

  // The following functions never wait for the disk or for sendmail.

  /// Reports whether the node is making progress with the network, whether its tables have caught up, and its final
  /// height. A later block may outdate an event, or replace this node. The mailer therefore delivers nothing before the
  /// node has first made progress, and reads news only while both are true.
  void set_status(bool is_progressing, bool are_tables_current, Height height);
  /// Returns true if a message to this company has failed, and still waits.
  [[nodiscard]] bool is_failing_for(std::string_view trader) const;
  [[nodiscard]] MailCounts counts() const;
  /// Returns the operator's warnings about messages that wait, were given up or were lost.
  [[nodiscard]] std::vector<std::string> warnings() const;

 private:
  void run();
  Result<bool> work();
  Result<bool> follow_log();
  Result<NewsBatch> read_batch(const LogCursor& cursor, std::uint64_t end_index);
  Result<void> store_news(Outbox& outbox, const LedgerNews& news, const Sender& office);
  Result<void> store(Outbox& outbox, const Mail& mail, const std::string& topic);
  Result<void> withdraw_dead_invitations();
  Result<bool> deliver_next(bool may_send);
  Result<void> with_outbox(const std::function<Result<void>(Outbox&)>& use);
  [[nodiscard]] bool is_for_removed_person(const std::string& trader, const std::string& address) const;
  void drop(std::uint64_t messages, const std::string& why);
  [[nodiscard]] Sender sender() const;

  const MailerParts parts_;
  tables::ConnectionPool tables_;
  std::mutex outbox_mutex_;
  std::optional<Outbox> outbox_;         ///< Empty while the file cannot be opened.
  std::optional<WaitingMail> finished_;  ///< A message that was sent, but is still in the outbox. Only for the thread.
  std::uint64_t recorded_drops_{};       ///< The value of `dropped_` that the outbox knows. Guarded like `outbox_`.
  std::atomic<std::uint64_t> retired_addresses_;  ///< Grows only under `outbox_mutex_`.
  mutable std::mutex state_mutex_;
  OutboxState state_;  ///< Guarded by `state_mutex_`.
  std::mutex wake_mutex_;
  std::condition_variable wake_;
  bool has_new_mail_{};  ///< Guarded by `wake_mutex_`, like `is_stopping_`.
  bool is_stopping_{};
  std::atomic<std::uint64_t> sent_;
  std::atomic<std::uint64_t> failures_;
  std::atomic<std::uint64_t> dropped_;
  std::atomic<bool> has_progressed_;
  std::atomic<bool> is_caught_up_;
  std::atomic<std::uint64_t> first_live_height_;  ///< The first block after the node first caught up, or 0 until then.
  std::atomic<bool> is_replaced_;
  std::atomic<bool> is_news_unreadable_;
  std::atomic<bool> is_outbox_failing_;
  std::thread thread_;
};

}  // namespace kimberlite::runtime::mail
