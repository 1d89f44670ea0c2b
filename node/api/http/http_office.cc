#include "node/api/http/http_office.h"

#include <boost/json.hpp>

#include "kimberlite/v1/state.pb.h"
#include "node/api/caller.h"
#include "node/api/http/check_rate_limiter.h"
#include "node/ledger/transaction.h"
#include "node/office/requests.h"

namespace kimberlite::api {
namespace {

Result<office::User> admit_to_enrolment(const ApiRequest& request) {
  static CheckRateLimiter rate_limiter;
  if (rate_limiter.try_acquire(client_address(request.caller.address, request.forwarded_for))) return office::User{};
  return fail(Reason::OVERLOADED, "token",
              "your address has sent too many enrolment requests. Wait a minute, and open the link again.");
}

Result<office::User> admit_to_records(const HttpBackend& backend, const ApiRequest& request, std::string_view target) {
  const auto check_access = [&](const access::Reader& reader) {
    return office::check_signed_in(office_user(backend, reader), target);
  };
  TRY_ASSIGN(const auto reader, backend.authorize(request.caller, check_access));
  return office_user(backend, reader);
}

Result<boost::json::object> apply_office_request(const HttpBackend& backend, const ApiRequest& request) {
  const std::string_view target = std::string_view(request.target).substr(kOfficePrefix.size());
  const bool needs_key = !office::check_signed_in({}, target);
  TRY_ASSIGN(const auto user, needs_key ? admit_to_records(backend, request, target) : admit_to_enrolment(request));
  boost::json::object response;
  TRY(backend.use_office(request.is_post, [&](office::Session& session) -> Result<void> {
    session.user = user;
    session.is_mail_failing = backend.is_mail_failing;
    TRY_ASSIGN(response, office::respond(session, {target, request.is_post, request.body}, backend.send_notice));
    return {};
  }));
  return response;
}

}  // namespace

office::User office_user(const HttpBackend& backend, const access::Reader& reader) {
  using Role = office::User::Role;
  if (!reader.key) return {};
  const std::string public_key = reader.key->hex();
  if (reader.is_local_trader) return {Role::kTrader, reader.trader, public_key};
  const auto snapshot = backend.snapshot();
  const auto key = ledger::Transaction(*snapshot).find<v1::KeyRecord>(public_key);
  if (!key) return {};
  if (key->kind() == v1::KEY_KIND_ADMINISTRATOR && key->party() == backend.participant)
    return {Role::kAdministrator, key->holder(), public_key};
  if (reader.is_local && key->kind() == v1::KEY_KIND_BODY) return {Role::kOfficer, key->holder(), public_key};
  if (reader.is_local && key->kind() == v1::KEY_KIND_ROOT) return {Role::kOfficer, key->party(), public_key, true};
  return {};
}

bool is_office_post_path(std::string_view path) {
  return path.starts_with(kOfficePrefix) && office::accepts_post(path.substr(kOfficePrefix.size()));
}

ApiResponse handle_office(const HttpBackend& backend, const ApiRequest& request) {
  const auto result = apply_office_request(backend, request);
  if (result) return {200, "application/json", kCacheNoStore, false, boost::json::serialize(*result) + "\n"};
  ApiResponse response = error_response(office::error_for_user(result.error()));
  response.cache_control = kCacheNoStore;
  return response;
}

}  // namespace kimberlite::api
