// The office's private records, as plain values. node/console/api/office.ts describes their JSON form.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "proto/base/types.h"

namespace kimberlite::office {

/// A company that the node's participant has enrolled as a trader. Its texts are UTF-8 without control characters,
/// except that the address may have line feeds.
struct Company {
  std::string trader;  ///< the pseudonym on the ledger
  std::string name;
  std::string address = {};
  std::string email = {};  ///< empty, or an address that passes is_email_address()
  std::string phone = {};
  bool wants_mail = false;
};

/// The name and salt whose digest is the `private_digest` of a trader's key on the ledger.
struct RegisteredName {
  std::string trader;
  std::string public_key;  ///< in hex
  std::string name;
  std::string salt;  ///< in hex
};

/// The company at the other end of a certificate: an export's consignee, or an import's consignor.
struct ForeignParty {
  std::string name;
  std::string address;
};

/// The states of invitations and applications, as they are stored and sent.
namespace state {
inline constexpr std::string_view kOpen = "open";
inline constexpr std::string_view kExpired = "expired";
inline constexpr std::string_view kCancelled = "cancelled";
inline constexpr std::string_view kSubmitted = "submitted";
inline constexpr std::string_view kNeedsSecondApproval = "needs_second_approval";
inline constexpr std::string_view kApproved = "approved";
inline constexpr std::string_view kChangesNeeded = "changes_needed";
inline constexpr std::string_view kRejected = "rejected";
inline constexpr std::string_view kWithdrawn = "withdrawn";
}  // namespace state

/// The part of an application that the trader writes.
struct ApplicationContent {
  std::string event;  ///< a JSON object with fields of `cert.issue`. It contains the price.
  ForeignParty consignee;
  std::string remark;
};

/// A trader's application for a certificate.
struct Application {
  std::int64_t id{};
  std::int64_t revision{};
  std::string state;
  std::string trader;
  TimeMs submitted;
  std::string reason;          ///< why the office rejected it or asked for changes, or empty
  std::string number;          ///< the reserved or issued certificate number, or empty
  std::string private_digest;  ///< in hex
  ApplicationContent content;
};

inline constexpr std::string_view kComment = "comment";
inline constexpr std::string_view kDiscrepancy = "discrepancy";

/// A trader's message to the office about one shipment.
struct Remark {
  std::int64_t id{};
  std::string number;
  std::string trader;
  std::string kind;  ///< kComment or kDiscrepancy
  std::string text;
  TimeMs at;
  std::string response;  ///< empty until the office closes a discrepancy
};

/// A change of the records about which a company or its office may be notified.
struct Notice {
  enum class Kind {
    kInvitation,
    kApplicationRejected,
    kChangesRequested,
    kDiscrepancyClosed,
    kAddressRetired,  ///< The company no longer gets mail at `company.email`. Waiting messages must not go there.
    kKeySubmitted,    ///< This kind and the following ones are for the office.
    kApplicationSubmitted,
    kDiscrepancyReported,
    kOfficerKeySubmitted,
    kStaffChanged,
  };
  Kind kind{};
  Company company;               ///< If the office has saved no company for the trader, only `trader` is set.
  std::int64_t id{};             ///< the id of the invitation, application or remark
  std::string number = {};       ///< the certificate of a discrepancy
  std::string token = {};        ///< the secret of an invitation's link, /enrol#TOKEN. Never log or store it.
  std::string new_address = {};  ///< replaces a retired address; empty if the company gets no more mail
  bool is_personal = false;  ///< true if `company.email` is a person's address. For staff, `company` has nothing else.
};

}  // namespace kimberlite::office
