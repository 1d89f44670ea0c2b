// Decides who gets a notification, and writes it in English. A notification never quotes an amount, a remark or a
// reason, because any of them could reveal a price. It therefore names a certificate's concerns only by their titles.
// Thread-safe: pure.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "node/facts/concerns/concern.h"
#include "node/office/records.h"
#include "node/runtime/mail/message.h"
#include "node/runtime/mail/state_changes.h"

namespace kimberlite::runtime::mail {

/// The office in whose name the node writes.
struct Sender {
  std::string participant;     ///< the participant's name, such as "Botswana"
  std::string office_address;  ///< empty if the office gets no notifications
  std::string site;            ///< the public URL of the web console; empty if it has none
};

/// Something on the ledger that concerns one of the participant's traders, or its office.
struct LedgerNews {
  /// The outbox stores these values, so add a new kind at the end.
  enum class Kind {
    kKeyApproved,
    kKeyReplaced,
    kApplicationApproved,
    kStateChanged,
    kImporterReport,
    kDispute,
    kDuplicate,
    kPresentedTwice,
    kContested,
    kCorrected,
    kCorrectionToSign,
    kCorrectionRefused,
    kOriginToAdd,
    kOfficerToApprove,
    kOfficerApproved,
  };
  Kind kind{};
  office::Company company;      ///< empty if the news is a task of the office
  std::string number = {};      ///< the certificate, if the news is about one that the recipient may read
  Height height = {};           ///< the block of the event
  std::int64_t application{};   ///< the id of an approved application
  std::string page = {};        ///< the page of a task, from the view `today`; empty for a trader's news
  std::string correction = {};  ///< the id of the correction, if the news is about one
  std::string corrected = {};   ///< the certificate, licence or note of an applied correction
  std::string effect = {};      ///< what an applied correction means for the recipient, such as "cancelled"
  bool is_personal{};           ///< as in office::Notice
  // The remaining fields are for kStateChanged. A trader's kCorrected has the certificate's new state in `change`.
  std::string event = {};  ///< such as "cert.seize"
  StateChange change = {};
  bool is_importer{};  ///< false if the company is the exporter
};

/// Returns the open concerns of a certificate as the trader with this pseudonym may see them, or as the office may if
/// `trader` is empty.
using ConcernLookup = std::function<facts::Concerns(const std::string& number, const std::string& trader)>;

/// Return nullopt if the recipient has no address or wants no mail, for an invitation if there is no site to link, for
/// a company's own action, and for an importer before the goods are shipped.
/// `concerns_of` is called only for a message about a certificate.
std::optional<Mail> mail_about(const office::Notice& notice, const Sender& sender, const ConcernLookup& concerns_of);
std::optional<Mail> mail_about(const LedgerNews& news, const Sender& sender, const ConcernLookup& concerns_of);

}  // namespace kimberlite::runtime::mail
