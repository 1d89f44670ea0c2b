#include "node/api/http/http_register.h"

#include <boost/json.hpp>
#include <string>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/api/http/company_names.h"
#include "node/api/http/http_completion.h"
#include "node/ledger/rules.h"
#include "node/ledger/state_key.h"
#include "node/prepare/request/reading_comparison.h"
#include "proto/base/json_object.h"
#include "proto/text/message_json.h"

namespace kimberlite::api {
namespace {

constexpr unsigned kForbidden = 403;

/// Returns the participant's name, such as "Botswana" for BW, or the code if the ledger has no name.
std::string participant_name(const StateReader& state, const std::string& participant) {
  v1::ParticipantRecord record;
  const auto value = state.get(ledger::key_of<v1::ParticipantRecord>(participant));
  return value && record.ParseFromString(*value) && !record.name().empty() ? record.name() : participant;
}

Result<access::Reader> uploader(const HttpBackend& backend, const access::Caller& caller) {
  return backend.authorize(caller, [](const access::Reader&) { return Result<void>(); });
}

/// Runs the register reader. It first adds the traders and companies that the caller may read to the request's line of
/// JSON, and then compares the rows with the ledger.
Result<std::string> read_and_compare(const HttpBackend& backend, const ApiRequest& request) {
  TRY_ASSIGN(const auto reader, uploader(backend, request.caller));
  const auto names = company_names_for(backend, reader);
  if (!names) return std::unexpected(office::error_for_user(names.error()));
  const std::string_view line = std::string_view(request.body).substr(0, request.body.find('\n'));
  auto parsed = parse_object(line, "question");
  if (!parsed) return backend.read_register(request.body);  // The reader explains a malformed request.
  boost::json::object& header = *parsed;
  prepare::add_traders_to_request(record_lister(*backend.snapshot(), reader), header);
  if (!names->empty()) header["companies"] = boost::json::value_from(*names);
  TRY_ASSIGN(auto response, backend.read_register(boost::json::serialize(header).append(request.body, line.size())));
  if (reader.scope != access::AccessScope::kEverything) return response;
  const auto snapshot = backend.snapshot();
  return prepare::with_comparison(std::move(response), text_at(header, "party"), *snapshot,
                                  ledger::ledger_time(*snapshot, snapshot->tip().block_time_ms),
                                  lookups_for(backend, *snapshot, reader));
}

}  // namespace

std::optional<ApiResponse> check_register_upload(const HttpBackend& backend, const access::Caller& caller) {
  const auto reader = uploader(backend, caller);
  if (!reader) return error_response(reader.error());
  if (reader->is_local) return std::nullopt;
  const std::string name = participant_name(*backend.snapshot(), backend.participant);
  ApiResponse response =
      error_response({Reason::WRONG_PARTY, "participant",
                      "this node belongs to " + name +
                          ", and accepts registers (spreadsheets of certificates) only from that participant's offices",
                      "Open the web console of your own node, or run `kimberlite console`."});
  response.status = kForbidden;
  return response;
}

Result<ApiResponse> handle_register(const HttpBackend& backend, const ApiRequest& request) {
  TRY_ASSIGN(auto response, read_and_compare(backend, request));
  const unsigned status = registers::is_error_response(response) ? 400 : 200;
  return ApiResponse{status, "application/json", kCacheNoStore, false, std::move(response)};
}

}  // namespace kimberlite::api
