// The print requests under /v1/office/.
#include <cstddef>

#include "node/office/printing/letterhead.h"
#include "node/office/printing/originals.h"
#include "node/office/routes/routes.h"

namespace kimberlite::office {
namespace {

constexpr std::size_t kPrintRequestIdBytes = 16;

json::object letterhead_to_json(const Letterhead& letterhead) {
  return {{"name", letterhead.name}, {"address", letterhead.address}};
}

Response get_prints(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto number, fields.certificate_id());
  TRY_ASSIGN(const auto id, fields.has("request_id") ? fields.hex("request_id", kPrintRequestIdBytes) : std::string());
  TRY_ASSIGN(const auto status, print_status(session, number, id));
  json::object response{{"count", status.count},
                        {"needs_reason", status.needs_reason},
                        {"authority", letterhead_to_json(status.authority)}};
  json::array& times = response["printed_at"].emplace_array();
  for (const TimeMs at : status.printed_at) times.emplace_back(format_time(at));
  if (status.obstacle) response["obstacle"] = status.obstacle->field;
  return response;
}

Response post_print(Session& session, const RequestFields& fields) {
  PrintRequest request;
  TRY_ASSIGN(request.number, fields.certificate_id());
  TRY_ASSIGN(request.revision, fields.id("revision"));
  TRY_ASSIGN(request.reason, fields.text("reason", kMessageRule));
  TRY_ASSIGN(request.request_id, fields.hex("request_id", kPrintRequestIdBytes));
  TRY_ASSIGN(const auto printed, record_print(session, request));
  return json::object{{"print", printed.count},
                      {"exporter", party_to_json(printed.exporter)},
                      {"importer", party_to_json(printed.importer)},
                      {"authority", letterhead_to_json(printed.authority)}};
}

Response post_letterhead(Session& session, const RequestFields& fields) {
  Letterhead letterhead;
  TRY_ASSIGN(letterhead.name, fields.required_text("name", kNameRule));
  TRY_ASSIGN(letterhead.address, fields.text("address", kAddressRule));
  TRY(save_letterhead(session, letterhead));
  return json::object{};
}

}  // namespace

Routes print_routes() {
  return {{"prints", false, get_prints}, {"prints", true, post_print}, {"letterhead", true, post_letterhead}};
}

}  // namespace kimberlite::office
