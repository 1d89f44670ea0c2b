#include "node/runtime/mail/notifications.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>

#include <algorithm>
#include <iterator>
#include <string_view>
#include <utility>

#include "node/facts/concerns/title_line.h"
#include "node/office/invitations.h"
#include "node/office/texts.h"
#include "proto/base/civil_time.h"

namespace kimberlite::runtime::mail {
namespace {

/// The texts of one kind of notification. They may contain the placeholders that compose() lists.
struct Wording {
  const char* subject;
  const char* text;
  const char* page = "/certificate/{number}";  ///< the path of the page to link
  bool is_for_office = false;
  const char* instruction = "";  ///< what the importer is to do with the goods, unless a concern stops them
};

Wording wording_of(const office::Notice& notice) {
  using enum office::Notice::Kind;
  switch (notice.kind) {
    case kInvitation:
      if (notice.is_personal && notice.company.trader.empty())
        return {"Your invitation to the Kimberley Process ledger",
                "Your Kimberley Process office invites you to create your key as an officer. The link below works "
                "once, and expires in {days} days. Do not forward it.",
                "/enrol#{token}"};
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
    case kOfficerKeySubmitted:
      return {"An officer's key needs approval",
              "An invited officer has created a key. Before you approve it, ask the officer for the key code, in "
              "person or by telephone.",
              "/people", true};
    case kStaffChanged:
      return {"Your details or a colleague's were changed",
              "The name or e-mail address of an officer or administrator was changed. If you did not expect this, "
              "check the list of people. Administrators can see who changed it in the activity log.",
              "/people", true};
    case kAddressRetired:
      break;
  }
  std::unreachable();
}

constexpr const char* kConfirmDelivery = " Confirm the delivery when you have received and checked the goods.";

/// An event that has its own wording, because the state that it leads to would not explain what happened.
struct EventWording {
  std::string_view event;
  Wording wording;
};

constexpr Wording kRemovedReceiptWording{
    "The import of {record} is no longer confirmed",
    "The confirmation of shipment {record} has been withdrawn, so the import receipt no longer stands."};
constexpr Wording kVoidedRecordWording{"The record of {record} is void",
                                       "The importing office has voided its record of certificate {record}."};

constexpr EventWording kEventWordings[] = {
    {"receipt.withdraw", kRemovedReceiptWording},
    {"seizure.release", {"Shipment {number} was released", "The seizure of shipment {number} has ended."}},
    {"cert.void_record", kVoidedRecordWording}};

/// The wording of a state. Texts are the same for both companies.
struct StateWording {
  v1::CertificateState state;
  Wording wording;
  bool is_shipped = true;  ///< false if the importer has not been told of the certificate
};

constexpr StateWording kStateWordings[] = {
    {v1::CERTIFICATE_STATE_PENDING_COAPPROVAL,
     {"Certificate {number} needs an expert's approval",
      "The goods of certificate {number} may not leave until an expert has approved the export."},
     false},
    {v1::CERTIFICATE_STATE_ISSUED,
     {"Certificate {number} was approved by an expert", "An expert has approved the export with certificate {number}."},
     false},
    {v1::CERTIFICATE_STATE_VOIDED,
     {"Certificate {number} is void", "The office has voided certificate {number}, so no goods may travel with it."},
     false},
    {v1::CERTIFICATE_STATE_EXPIRED,
     {"Certificate {number} has expired", "Certificate {number} has expired, so no goods may travel with it."},
     false},
    {v1::CERTIFICATE_STATE_SHIPPED, {"Shipment {number} is on its way", "Shipment {number} has been sent.", "/my"}},
    {v1::CERTIFICATE_STATE_ARRIVED,
     {"Shipment {number} has arrived", "Shipment {number} has arrived.", "/my", false, kConfirmDelivery}},
    {v1::CERTIFICATE_STATE_HELD,
     {"Shipment {number} is on hold", "Shipment {number} is on hold. Contact the office for the next steps."}},
    {v1::CERTIFICATE_STATE_CONFIRMED,
     {"The import of {number} is confirmed", "The import of shipment {number} has been confirmed."}},
    {v1::CERTIFICATE_STATE_CONFIRMED_SHORT,
     {"The import of {number} is partly confirmed",
      "The import of shipment {number} has been confirmed in part, because some of the goods are missing."}},
    {v1::CERTIFICATE_STATE_REFUSED,
     {"The import of {number} was refused",
      "The importing office has refused shipment {number}, so it will not be delivered."}},
    {v1::CERTIFICATE_STATE_RETURNING,
     {"Shipment {number} is being returned", "Shipment {number} is on its way back to the exporting country."}},
    {v1::CERTIFICATE_STATE_RETURNED,
     {"Shipment {number} was returned", "Shipment {number} is back in the exporting country."}},
    {v1::CERTIFICATE_STATE_LOST,
     {"Shipment {number} was reported as lost",
      "Shipment {number} or its certificate has been reported as lost. Contact the office for the next steps."}},
    {v1::CERTIFICATE_STATE_REPLACED,
     {"Certificate {number} was replaced",
      "A new certificate has replaced certificate {number}, so no goods may travel with the old one."}},
    {v1::CERTIFICATE_STATE_SEIZED,
     {"Shipment {number} was seized",
      "Shipment {number} has been seized, and cannot be delivered. Contact the office for the next steps."}},
    {v1::CERTIFICATE_STATE_FORFEITED,
     {"Shipment {number} was forfeited",
      "The seized shipment {number} has been declared forfeited, so it will not be delivered."}},
    {v1::CERTIFICATE_STATE_CLOSED_BY_REVIEW,
     {"Certificate {number} is closed", "Certificate {number} has been closed, so its goods will not be delivered."}}};

std::optional<Wording> wording_of_change(const LedgerNews& news) {
  if (news.change.signer == news.company.trader) return std::nullopt;
  const auto* event = std::ranges::find(kEventWordings, news.event, &EventWording::event);
  if (event != std::end(kEventWordings)) return event->wording;
  const auto* state = std::ranges::find(kStateWordings, news.change.state, &StateWording::state);
  if (state == std::end(kStateWordings) || (news.is_importer && !state->is_shipped)) return std::nullopt;
  Wording wording = state->wording;
  if (!news.is_importer) wording.instruction = "";
  return wording;
}

/// The wording of each LedgerNews::effect. The last one is the general one.
constexpr EventWording kEffectWordings[] = {
    {"removed",
     {"{record} no longer names your company",
      "After a correction, {record} no longer names your company. If you did not expect this, contact the office."}},
    {"named", {"{record} now names your company", "After a correction, {record} names your company."}},
    {"recorded", {"Certificate {record} was recorded", "The importing office has recorded certificate {record}."}},
    {"cancelled",
     {"Shipment {record} was cancelled",
      "The exporting office has cancelled shipment {record}, so no goods may travel with its certificate."}},
    {"record voided", kVoidedRecordWording},
    {"redirected",
     {"Shipment {record} has a new destination",
      "The exporting office has changed the destination of certificate {record}. Earlier printed copies are out of "
      "date."}},
    {"receipt removed", kRemovedReceiptWording},
    {"undone",
     {"An entry for {record} was undone",
      "An office has undone a mistaken entry for certificate {record}, so an earlier message may no longer be true. "
      "Sign in to see its state."}},
    {"note",
     {"Note {record} was corrected",
      "The office has corrected or cancelled note {record}. The buyer must sign a corrected purchase again."}},
    {"write-off",
     {"Write-off {record} was undone", "An office has undone write-off {record}, so its carats are back in stock."}},
    {"amended",
     {"{record} was corrected",
      "An office has corrected {record}. Sign in to see the changes, and check any printed copy against them."}}};

Wording wording_of_correction(const LedgerNews& news) {
  Wording wording =
      std::ranges::find(std::begin(kEffectWordings), std::end(kEffectWordings) - 1, news.effect, &EventWording::event)
          ->wording;
  wording.is_for_office = !news.page.empty();
  if (news.number.empty()) wording.page = "/my";
  if (wording.is_for_office) wording.page = "{page}";
  return wording;
}

std::optional<Wording> wording_of(const LedgerNews& news) {
  using enum LedgerNews::Kind;
  switch (news.kind) {
    case kKeyApproved:
      return Wording{
          "Your key has been approved",
          "The office has approved your company's key, so you can now sign in. If you did not create this key, "
          "contact the office immediately.",
          "/signin"};
    case kKeyReplaced:
      return Wording{
          "Your company has a new key",
          "The office has approved a new key for your company. If you did not ask for a new key, contact the "
          "office immediately.",
          "/signin"};
    case kOfficerToApprove:
      return Wording{"An officer's key needs a second approval",
                     "An administrator has approved an officer's key. Before you give the second approval, ask the "
                     "officer for the key code, in person or by telephone.",
                     "/people", true};
    case kOfficerApproved:
      return Wording{"Your key has been approved",
                     "Your key as an officer has been approved, so you can now sign in. If you did not create this "
                     "key, tell all your administrators immediately.",
                     "/signin"};
    case kApplicationApproved:
      return Wording{"Application {id} was approved",
                     "The office has approved your application {id}. The certificate's number is {number}.",
                     "/application/{id}"};
    case kStateChanged:
      return wording_of_change(news);
    case kImporterReport:
      return Wording{"Discrepancy reported for {number}",
                     "The importing trader's report on shipment {number} needs your attention.", "{page}", true};
    case kDispute:
      return Wording{"The receipt of {number} is disputed",
                     "The importing trader disputes the receipt of shipment {number}.", "{page}", true};
    case kDuplicate:
      return Wording{"A duplicate of {number} was reported",
                     "A second printed certificate with the number {number} was reported.", "{page}", true};
    case kPresentedTwice:
      return Wording{"The number of {number} was presented twice",
                     "Another certificate with the same number as {number} has been presented.", "{page}", true};
    case kContested:
      return Wording{"The exporter contests {number}",
                     "The exporter contests certificate {number}, which you recorded.", "{page}", true};
    case kCorrected:
      return wording_of_correction(news);
    case kCorrectionToSign:
      return Wording{
          "Correction {correction} needs your signature",
          "Correction {correction} is waiting for a signature of your authority. Check it, and then sign or refuse it.",
          "{page}", true};
    case kCorrectionRefused:
      return Wording{"Correction {correction} was refused",
                     "Your correction {correction} was refused, so the entry is unchanged. Sign in to read the reason.",
                     "{page}", true};
    case kOriginToAdd:
      return Wording{"Re-export {number} lacks an origin",
                     "A source of re-export {number} was corrected, and has an origin that the re-export does not "
                     "name. Correct the re-export.",
                     "{page}", true};
  }
  std::unreachable();
}

/// Returns a paragraph with a line for each concern, or "" if there is nothing to report.
std::string concerns_paragraph(const facts::Concerns& concerns) {
  if (concerns.list.empty() && concerns.missing.empty()) return "";
  std::string lines = concerns.list.empty() ? "" : "Open concerns (sign in for the details):\n";
  for (const facts::Concern& concern : concerns.list) absl::StrAppend(&lines, "- ", facts::title_line(concern), "\n");
  if (const std::string unchecked = facts::describe_unchecked(concerns); !unchecked.empty())
    absl::StrAppend(&lines, unchecked, "\n");
  return lines + "\n";
}

std::optional<Mail> compose(const Wording& wording, const office::Notice& facts, const LedgerNews& news,
                            const Sender& sender, const ConcernLookup& concerns_of) {
  const office::Company& company = facts.company;
  const bool is_for_company = !wording.is_for_office && !facts.is_personal;
  const std::string& to = is_for_company || facts.is_personal ? company.email : sender.office_address;
  if (!office::is_email_address(to) || (is_for_company && !company.wants_mail)) return std::nullopt;
  const std::string& name = company.name.empty() ? company.trader : company.name;
  // All placeholders are replaced in one pass, so that a name that looks like one stays as it is.
  const auto filled = [&](const char* text) {
    return absl::StrReplaceAll(text, {{"{company}", name},
                                      {"{id}", std::to_string(facts.id)},
                                      {"{number}", facts.number},
                                      {"{page}", news.page},
                                      {"{correction}", news.correction},
                                      {"{record}", news.corrected.empty() ? facts.number : news.corrected},
                                      {"{token}", facts.token},
                                      {"{days}", std::to_string(office::kInvitationLifetimeMs / kDayMs)}});
  };
  const facts::Concerns concerns =
      facts.number.empty() ? facts::Concerns() : concerns_of(facts.number, wording.is_for_office ? "" : company.trader);
  const bool is_stopped = concerns.level() == facts::ConcernLevel::kStop;
  std::string body = wording.is_for_office || name.empty() ? "" : filled("Dear {company},\n\n");
  if (is_stopped)
    absl::StrAppend(&body, "Do not release, confirm or re-export these goods.",
                    wording.is_for_office ? "" : " Contact the office.", "\n\n");
  absl::StrAppend(&body, filled(wording.text), is_stopped ? "" : wording.instruction, "\n\n",
                  concerns_paragraph(concerns));
  const std::string site = sender.site.substr(0, sender.site.find_last_not_of('/') + 1);
  if (!site.empty()) absl::StrAppend(&body, site, filled(wording.page), "\n\n");
  absl::StrAppend(&body, "Kimberley Process office, ", sender.participant, "\n");
  if (is_for_company) body += "To stop these messages, sign in and open Company details, or ask the office.\n";
  return Mail{to, wording.is_for_office ? "" : company.name, (is_stopped ? "STOP: " : "") + filled(wording.subject),
              std::move(body), wording.is_for_office ? "" : company.trader};
}

}  // namespace

std::optional<Mail> mail_about(const office::Notice& notice, const Sender& sender, const ConcernLookup& concerns_of) {
  if (notice.kind == office::Notice::Kind::kAddressRetired) return std::nullopt;
  if (notice.kind == office::Notice::Kind::kInvitation && sender.site.empty()) return std::nullopt;
  return compose(wording_of(notice), notice, {}, sender, concerns_of);
}

std::optional<Mail> mail_about(const LedgerNews& news, const Sender& sender, const ConcernLookup& concerns_of) {
  const std::optional<Wording> wording = wording_of(news);
  if (!wording) return std::nullopt;
  return compose(
      *wording,
      {.company = news.company, .id = news.application, .number = news.number, .is_personal = news.is_personal}, news,
      sender, concerns_of);
}

}  // namespace kimberlite::runtime::mail
