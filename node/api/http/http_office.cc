#include "node/api/http/http_office.h"

#include <boost/json.hpp>

#include <absl/strings/ascii.h>
#include <algorithm>
#include <chrono>
#include <functional>
#include <set>
#include "kimberlite/v1/state.pb.h"
#include "node/api/caller.h"
#include "node/api/http/check_rate_limiter.h"
#include "node/api/http/http_tables.h"
#include "node/ledger/transaction.h"
#include "node/office/erasure/party.h"
#include "node/office/request_fields.h"
#include "node/office/requests.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/private_data/activity_recorder.h"
#include "proto/base/json_object.h"

namespace kimberlite::api {
namespace {

Result<office::User> admit_to_enrolment(const ApiRequest& request) {
  static CheckRateLimiter rate_limiter;
  if (rate_limiter.try_acquire(client_address(request.caller.address, request.forwarded_for))) return office::User{};
  return fail(Reason::OVERLOADED, "token", "your address has sent too many enrolment requests",
              "Wait a minute, and open the link again.");
}

Result<office::User> admit_to_records(const HttpBackend& backend, const ApiRequest& request, std::string_view target) {
  const auto check_access = [&](const access::Reader& reader) {
    return office::check_signed_in(office_user(backend, reader), target);
  };
  TRY_ASSIGN(const auto reader, backend.authorize(request.caller, check_access));
  return office_user(backend, reader);
}

Result<std::int64_t> count_signed_events(const HttpBackend& backend, const std::set<std::string>& keys, TimeMs since) {
  // The office's writers wait meanwhile.
  constexpr std::chrono::seconds kTablesWait{2};
  const TableWait wait{.height = backend.snapshot()->tip().height.value,
                       .deadline = std::chrono::steady_clock::now() + kTablesWait};
  const auto count = [&]() -> Result<std::int64_t> {
    TRY_ASSIGN(const auto opened, open_tables(backend, {.scope = access::AccessScope::kEverything}, wait));
    // No index has the times, so the inner query finds where the period begins in the log.
    TRY_ASSIGN(auto events, opened.database->prepare(
                                "SELECT count(*) FROM events WHERE public_key IN (SELECT value FROM json_each(?)) "
                                "AND log_index > coalesce((SELECT log_index FROM events WHERE at < ? "
                                "ORDER BY log_index DESC LIMIT 1), -1)"));
    TRY(events.bind(0, office::sql_list(keys)).bind(1, format_time(since)).step());
    return events.number(0);
  }();
  if (count) return count;
  return fail(Reason::UNAVAILABLE, "tables",
              "the node cannot count this person's signatures until its tables are current", "Try again in a minute.");
}

Result<boost::json::object> apply_office_request(const HttpBackend& backend, const ApiRequest& request) {
  const std::string_view target = std::string_view(request.target).substr(kOfficePrefix.size());
  const bool needs_key = !office::check_signed_in({}, target);
  TRY_ASSIGN(const auto user, needs_key ? admit_to_records(backend, request, target) : admit_to_enrolment(request));
  boost::json::object response;
  TRY(backend.use_office(request.is_post, [&](office::Session& session) -> Result<void> {
    session.user = user;
    session.is_mail_failing = backend.is_mail_failing;
    session.count_signatures = std::bind_front(count_signed_events, std::cref(backend));
    TRY_ASSIGN(response, office::respond(session, {target, request.is_post, request.body}, backend.send_notice));
    return {};
  }));
  return response;
}

/// A client must not be able to write sentences into the log.
bool is_download_name(std::string_view text) {
  constexpr std::size_t kBytesMax = 100;
  return !text.empty() && text.size() <= kBytesMax &&
         std::ranges::all_of(text, [](char c) { return absl::ascii_isalnum(c) || c == '.' || c == '-' || c == '_'; });
}

Result<boost::json::object> apply_activity_report(const HttpBackend& backend, const ApiRequest& request) {
  TRY_ASSIGN(const auto user, admit_to_records(backend, request, "activity"));
  TRY_ASSIGN(const auto body, parse_object(request.body, "body"));
  const office::RequestFields fields(body);
  const auto is_action = [](std::string_view text) { return text == "sign_in" || text == "download"; };
  TRY_ASSIGN(const auto action, fields.code("action", is_action, "sign_in or download"));
  if (action == "sign_in") {
    backend.activity->record_sign_in(user.public_key, runtime::wall_now_ms());
    return boost::json::object{};
  }
  TRY_ASSIGN(const auto file,
             fields.code("file", is_download_name,
                         "a file name of at most 100 ASCII letters, digits, dots, hyphens and underscores"));
  backend.activity->record_download(user.public_key, runtime::wall_now_ms(), file);
  return boost::json::object{};
}

Result<boost::json::object> apply_activity_search(const HttpBackend& backend, const ApiRequest& request) {
  TRY_ASSIGN(const auto user, admit_to_records(backend, request, "activity"));
  TRY_ASSIGN(const bool is_current, user.administers() ? backend.activity->flush() : true);
  if (is_current) return apply_office_request(backend, request);
  return fail(Reason::UNAVAILABLE, "activity",
              "the node is still adding the ledger's earlier events to the activity log", "Try again in a minute.");
}

ApiResponse office_response(const Result<boost::json::object>& result) {
  ApiResponse response = result ? json_response(*result) : error_response(office::error_for_user(result.error()));
  response.cache_control = kCacheNoStore;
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
  const bool is_own_administrator = key->kind() == v1::KEY_KIND_ADMINISTRATOR && key->party() == backend.participant;
  return reader.is_local || is_own_administrator ? office::user_of_key(*key) : office::User{};
}

bool is_office_post_path(std::string_view path) {
  return path.starts_with(kOfficePrefix) && office::accepts_post(path.substr(kOfficePrefix.size()));
}

Result<ApiResponse> handle_office(const HttpBackend& backend, const ApiRequest& request) {
  return office_response(apply_office_request(backend, request));
}

Result<ApiResponse> handle_activity_search(const HttpBackend& backend, const ApiRequest& request) {
  return office_response(apply_activity_search(backend, request));
}

Result<ApiResponse> handle_activity_report(const HttpBackend& backend, const ApiRequest& request) {
  return office_response(apply_activity_report(backend, request));
}

void log_download(const HttpBackend& backend, const access::Reader& reader, const std::string& what) {
  if (backend.activity != nullptr && (reader.is_local || (reader.key && reader.party == backend.participant)))
    backend.activity->record_download(reader.key ? reader.key->hex() : "", runtime::wall_now_ms(), what);
}

}  // namespace kimberlite::api
