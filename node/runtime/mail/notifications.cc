#include "node/runtime/mail/notifications.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>

#include <string_view>
#include <utility>

#include "node/guidance/concerns/title_line.h"
#include "node/office/invitations.h"
#include "node/office/texts.h"
#include "proto/base/civil_time.h"

namespace kimberlite::runtime::mail {
namespace {

/// The texts of one kind of notification. They may contain the placeholders that compose() lists.
struct Wording {
  const char* subject;
  const char* text;
  const char* page;  ///< the path of the page to link
  bool is_for_office = false;
  const char* instruction = "";  ///< what to do with the goods, unless a concern stops them
};

Wording wording_of(office::Notice::Kind kind) {
  using enum office::Notice::Kind;
  switch (kind) {
    case kInvitation:
      return {"Your invitation to the Kimberley Process ledger",
              "Your Kimberley Process office invites you to create your company's key for the certificate ledger. The "
              "link below works once, and expires in {days} days. Do not forward it.",
              "/enrol#{token}"};
    case kApplicationRejected:
      return {"Application {id} was rejected",
              "The office has rejected your application {id} for a certificate. Sign in to read the reason.",
              "/application/{id}"};
    case kChangesRequested:
      return {"Application {id} needs changes",
              "The office has returned your application {id} for changes. Sign in to read the reason, and submit the "
              "application again.",
              "/application/{id}"};
    case kDiscrepancyClosed:
      return {"The office has answered your report on {number}",
              "The office has answered the discrepancy that you reported for shipment {number}. Sign in to read the "
              "response.",
              "/certificate/{number}"};
    case kKeySubmitted:
      return {"New enrolment: {company}", "{company} has created a key, which is waiting for approval.",
              "/today?list=enrolments", true};
    case kApplicationSubmitted:
      return {"Application {id} from {company}", "{company} has submitted application {id} for a certificate.",
              "/application/{id}", true};
    case kDiscrepancyReported:
      return {"Discrepancy reported for {number}", "{company} has reported a discrepancy in shipment {number}.",
              "/certificate/{number}", true};
  }
  std::unreachable();
}

Wording wording_of(LedgerNews::Kind kind) {
  using enum LedgerNews::Kind;
  switch (kind) {
    case kKeyApproved:
      return {"Your key has been approved",
              "The office has approved your company's key, so you can now sign in. If you did not create this key, "
              "contact the office immediately.",
              "/signin"};
    case kKeyReplaced:
      return {"Your company has a new key",
              "The office has approved a new key for your company. If you did not ask for a new key, contact the "
              "office immediately.",
              "/signin"};
    case kApplicationApproved:
      return {"Application {id} was approved",
              "The office has approved your application {id}. The certificate's number is {number}.",
              "/application/{id}"};
    case kShipped:
      return {"Shipment {number} is on its way", "Shipment {number} has been sent to your company.", "/my"};
    case kArrived:
      return {"Shipment {number} has arrived", "Shipment {number} has arrived.", "/my", false,
              " Confirm the delivery when you have received and checked the goods."};
    case kHeld:
      return {"Shipment {number} is on hold", "Shipment {number} is on hold. Contact the office for the next steps.",
              "/certificate/{number}"};
    case kConfirmed:
      return {"The import of {number} is confirmed", "The import of shipment {number} has been confirmed.",
              "/certificate/{number}"};
    case kShort:
      return {"The import of {number} is partly confirmed",
              "The import of shipment {number} has been confirmed in part, because some of the goods are missing.",
              "/certificate/{number}"};
    case kWithdrawn:
      return {"The import of {number} is no longer confirmed",
              "The office has withdrawn its confirmation of shipment {number}, so the import receipt no longer stands.",
              "/certificate/{number}"};
    case kVoided:
      return {"Certificate {number} is void",
              "The office has voided certificate {number}, so no goods may travel with it.", "/certificate/{number}"};
    case kImporterReport:
      return {"Discrepancy reported for {number}",
              "The importing trader's report on shipment {number} needs your attention.", "{page}", true};
    case kDispute:
      return {"The receipt of {number} is disputed", "The importing trader disputes the receipt of shipment {number}.",
              "{page}", true};
    case kDuplicate:
      return {"A duplicate of {number} was reported",
              "A second printed certificate with the number {number} was reported.", "{page}", true};
    case kPresentedTwice:
      return {"The number of {number} was presented twice",
              "Another certificate with the same number as {number} has been presented.", "{page}", true};
    case kContested:
      return {"The exporter contests {number}", "The exporter contests certificate {number}, which you recorded.",
              "{page}", true};
  }
  std::unreachable();
}

/// Returns a paragraph with a line for each concern, or "" if there is nothing to report.
std::string concerns_paragraph(const guidance::Concerns& concerns) {
  if (concerns.list.empty() && concerns.missing.empty()) return "";
  std::string lines = concerns.list.empty() ? "" : "Open concerns (sign in for the details):\n";
  for (const guidance::Concern& concern : concerns.list)
    absl::StrAppend(&lines, "- ", guidance::title_line(concern), "\n");
  if (const std::string unchecked = guidance::describe_unchecked(concerns); !unchecked.empty())
    absl::StrAppend(&lines, unchecked, "\n");
  return lines + "\n";
}

std::optional<Mail> compose(const Wording& wording, const office::Notice& facts, const std::string& page,
                            const Sender& sender, const ConcernLookup& concerns_of) {
  const office::Company& company = facts.company;
  const std::string& to = wording.is_for_office ? sender.office_address : company.email;
  if (!office::is_email_address(to) || (!wording.is_for_office && !company.wants_mail)) return std::nullopt;
  const std::string& name = company.name.empty() ? company.trader : company.name;
  // All placeholders are replaced in one pass, so that a name that looks like one stays as it is.
  const auto filled = [&](const char* text) {
    return absl::StrReplaceAll(text, {{"{company}", name},
                                      {"{id}", std::to_string(facts.id)},
                                      {"{number}", facts.number},
                                      {"{page}", page},
                                      {"{token}", facts.token},
                                      {"{days}", std::to_string(office::kInvitationLifetimeMs / kDayMs)}});
  };
  const guidance::Concerns concerns = facts.number.empty()
                                          ? guidance::Concerns()
                                          : concerns_of(facts.number, wording.is_for_office ? "" : company.trader);
  const bool is_stopped = concerns.level() == guidance::ConcernLevel::kStop;
  std::string body = wording.is_for_office ? "" : filled("Dear {company},\n\n");
  if (is_stopped)
    absl::StrAppend(&body, "Do not release, confirm or re-export these goods.",
                    wording.is_for_office ? "" : " Contact the office.", "\n\n");
  absl::StrAppend(&body, filled(wording.text), is_stopped ? "" : wording.instruction, "\n\n",
                  concerns_paragraph(concerns));
  const std::string site = sender.site.substr(0, sender.site.find_last_not_of('/') + 1);
  if (!site.empty()) absl::StrAppend(&body, site, filled(wording.page), "\n\n");
  absl::StrAppend(&body, "Kimberley Process office, ", sender.participant, "\n");
  if (!wording.is_for_office) body += "To stop these messages, sign in and open Company details, or ask the office.\n";
  return Mail{to, wording.is_for_office ? "" : company.name, (is_stopped ? "STOP: " : "") + filled(wording.subject),
              std::move(body)};
}

}  // namespace

std::optional<Mail> mail_about(const office::Notice& notice, const Sender& sender, const ConcernLookup& concerns_of) {
  if (notice.kind == office::Notice::Kind::kInvitation && sender.site.empty()) return std::nullopt;
  return compose(wording_of(notice.kind), notice, "", sender, concerns_of);
}

std::optional<Mail> mail_about(const LedgerNews& news, const Sender& sender, const ConcernLookup& concerns_of) {
  return compose(wording_of(news.kind), {.company = news.company, .id = news.application, .number = news.number},
                 news.page, sender, concerns_of);
}

}  // namespace kimberlite::runtime::mail
