// Decides who gets a notification, and writes it in English. A notification never quotes an amount, a remark or a
// reason, because any of them could reveal a price. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "node/office/records.h"
#include "node/runtime/mail/message.h"

namespace kimberlite::runtime::mail {

/// The office in whose name the node writes.
struct Sender {
  std::string participant;     ///< the participant's name, such as "Botswana"
  std::string office_address;  ///< empty if the office gets no notifications
  std::string site;            ///< the public URL of the web console; empty if it has none
};

/// Something on the ledger that concerns one of the participant's traders.
struct LedgerNews {
  enum class Kind { kKeyApproved, kKeyReplaced, kApplicationApproved, kShipped, kArrived, kHeld, kConfirmed, kShort };
  Kind kind{};
  office::Company company;
  std::string number = {};     ///< the certificate, if the news is about one
  std::int64_t application{};  ///< the id of an approved application
};

/// Return nullopt if the recipient has no address or wants no mail, and for an invitation if there is no site to link.
std::optional<Mail> mail_about(const office::Notice& notice, const Sender& sender);
std::optional<Mail> mail_about(const LedgerNews& news, const Sender& sender);

}  // namespace kimberlite::runtime::mail
