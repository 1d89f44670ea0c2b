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
#include <thread>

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
  std::filesystem::path office_file;
  std::function<std::string()> participant_name;
  std::function<LogSize()> log_size;         ///< returns the size of the final log
  std::function<TimeMs(Height)> block_time;  ///< returns when a final block was made
  ConcernLookup concerns;
};

struct MailCounts {
  std::uint64_t sent{};      ///< since the process started, like `failures` and `dropped`
  std::uint64_t failures{};  ///< failed runs of sendmail
  std::uint64_t dropped{};   ///< messages that were rejected, expired or could not be stored
  std::uint64_t waiting{};
};

class Mailer {
 public:
  /// Starts the thread. If the outbox is new, only the events after the present end of the log cause notifications. A
  /// damaged outbox is replaced with a new one.
  explicit Mailer(MailerParts parts);
  /// Waits for a running sendmail, for at most kSendmailTimeout.
  ~Mailer();
  Mailer(const Mailer&) = delete;
  Mailer& operator=(const Mailer&) = delete;

  /// Writes the notice's message to the outbox, without waiting for sendmail. Returns false if the notice has no
  /// recipient, or if the message could not be stored.
  bool send(const office::Notice& notice);

  /// These two never block.
  [[nodiscard]] MailCounts counts() const { return {sent_, failures_, dropped_, waiting_}; }
  /// Returns a warning for the operator while delivery fails, and an empty string otherwise.
  [[nodiscard]] std::string warning() const;

 private:
  void run();
  Result<bool> work();
  Result<bool> follow_log();
  Result<void> store_news(Outbox& outbox, const NewsBatch& batch);
  Result<void> store(Outbox& outbox, const Mail& mail);
  Result<bool> deliver_next();
  Result<void> with_outbox(const std::function<Result<void>(Outbox&)>& use);
  void drop(std::uint64_t messages, const std::string& why);
  [[nodiscard]] Sender sender() const;

  const MailerParts parts_;
  tables::ConnectionPool tables_;
  std::mutex outbox_mutex_;
  std::optional<Outbox> outbox_;         ///< Empty while the file cannot be opened.
  std::optional<WaitingMail> finished_;  ///< A message that is done, but still in the outbox. Only for the thread.
  std::mutex wake_mutex_;
  std::condition_variable wake_;
  bool has_new_mail_{};  ///< Guarded by `wake_mutex_`, like `is_stopping_`.
  bool is_stopping_{};
  std::atomic<std::uint64_t> sent_;
  std::atomic<std::uint64_t> failures_;
  std::atomic<std::uint64_t> dropped_;
  std::atomic<std::uint64_t> waiting_;
  std::atomic<bool> is_sendmail_failing_;
  std::atomic<bool> is_outbox_failing_;
  std::thread thread_;
};

}  // namespace kimberlite::runtime::mail
