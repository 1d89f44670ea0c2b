#include "node/api/http/http_values.h"

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/opening.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/transaction.h"
#include "node/prepare/encryption.h"

namespace kimberlite::api {
namespace {

namespace json = boost::json;

/// Returns the certificates that `number` can mean at this node, and whose values the reader may open.
std::vector<v1::CertificateRecord> certificates_to_open(const HttpBackend& backend, const StateReader& state,
                                                        const access::Reader& reader, std::string_view number) {
  std::vector<v1::CertificateRecord> certificates;
  const std::string typed = facts::whole_number(state, number);
  // Stop before reading it, so that the response time does not show whether the certificate exists.
  if (typed.empty() || (!access::may_open_values(reader) && !reader.is_local_trader)) return certificates;
  const ledger::Transaction records(state);
  for (const std::string& id : facts::resolve_number(state, typed, backend.participant)) {
    auto certificate = records.find<v1::CertificateRecord>(id);
    if (certificate && access::may_open_values(reader, *certificate)) certificates.push_back(*std::move(certificate));
  }
  return certificates;
}

}  // namespace

ValueOpener node_opener(const HttpBackend& backend) {
  return [keyring = backend.keyring()](const v1::ConfidentialValue& value) { return keyring->open(value); };
}

Result<ApiResponse> handle_opening(const HttpBackend& backend, const ApiRequest& request, std::string_view number) {
  const auto snapshot = backend.snapshot();
  if (!prepare::has_confidential_values(*snapshot))
    return fail(Reason::NOT_CONFIDENTIAL, "number",
                "the values on this network are plaintext, so there is nothing to decrypt",
                "Read the certificate at /v1/record/certificate/NUMBER.");
  std::vector<v1::CertificateRecord> found;
  const auto check_access = [&](const access::Reader& reader) -> Result<void> {
    found = certificates_to_open(backend, *snapshot, reader, number);
    if (found.empty() && !access::may_open_values(reader)) return access::values_denied("number");
    return {};
  };
  TRY_ASSIGN(const auto reader, backend.authorize(request.caller, check_access));
  const auto respond = [&](const v1::CertificateRecord& certificate,
                           const std::vector<v1::CorrectionRecord>& corrections) {
    const json::object opening = facts::opening_to_json(certificate, node_opener(backend), corrections);
    return ApiResponse{200, "application/json", kCacheNoStore, false, json::serialize(opening) + "\n"};
  };
  const bool opens_corrections = access::may_open_values(reader);
  if (opens_corrections && facts::is_certificate_correction_id(number)) {
    if (const auto correction = ledger::Transaction(*snapshot).find<v1::CorrectionRecord>(number))
      return respond(correction->after().certificate(), {*correction});
    return fail(Reason::NOT_FOUND, "number", "the ledger has no correction with this id",
                "Give an id such as BW-0002601-C1.");
  }
  if (found.empty())
    return fail(Reason::NOT_FOUND, "number", "the ledger has no certificate with this number",
                "Give a number such as BW-0002601.");
  if (found.size() > 1) {
    std::vector<std::string> ids;
    for (const v1::CertificateRecord& certificate : found) ids.push_back(certificate.number());
    return fail(Reason::BAD_REQUEST, "number", facts::ambiguous_number_message(number, ids));
  }
  if (!opens_corrections) return respond(found.front(), {});
  return respond(found.front(), facts::corrections_to_open(*snapshot, found.front()));
}

void add_value_access(const HttpBackend& backend, const access::Caller& caller, json::object& status) {
  if (!prepare::has_confidential_values(*backend.snapshot())) return;
  // The status is public, so an invalid access token is no error here.
  const access::Reader reader =
      backend.authorize(caller, [](const access::Reader&) { return Result<void>(); }).value_or(access::Reader{});
  status["confidential_values"] = true;
  status["value_access"] = access::may_open_values(reader) ? "all" : reader.is_local_trader ? "own" : "none";
}

}  // namespace kimberlite::api
