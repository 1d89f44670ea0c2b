// The remark requests under /v1/office/.
#include <utility>
#include "node/office/remarks.h"
#include "node/office/routes/routes.h"

namespace kimberlite::office {
namespace {

json::object to_json(const Remark& remark) {
  json::object object{{"id", remark.id},     {"number", remark.number}, {"trader", remark.trader},
                      {"kind", remark.kind}, {"text", remark.text},     {"at", format_time(remark.at)}};
  set_unless_empty(object, "response", remark.response);
  return object;
}

Response get_remarks(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto number, fields.has("number") ? fields.certificate_id() : std::string());
  TRY_ASSIGN(const auto remarks, list_remarks(session, number));
  json::array list;
  for (const Remark& remark : remarks) list.push_back(to_json(remark));
  return json::object{{"remarks", std::move(list)}};
}

bool is_remark_kind(std::string_view text) {
  return text == kComment || text == kDiscrepancy;
}

Response post_remark(Session& session, const RequestFields& fields) {
  if (fields.has("close")) {
    TRY_ASSIGN(const auto id, fields.id("close"));
    TRY_ASSIGN(const auto response, fields.required_text("response", kMessageRule));
    TRY(close_remark(session, id, response));
    return json::object{};
  }
  TRY_ASSIGN(const auto number, fields.certificate_id());
  TRY_ASSIGN(const auto kind, fields.code("kind", is_remark_kind, "comment or discrepancy"));
  TRY_ASSIGN(const auto text, fields.required_text("text", kMessageRule));
  TRY(add_remark(session, number, kind, text));
  return json::object{};
}

}  // namespace

Routes remark_routes() {
  return {{"remarks", false, get_remarks}, {"remarks", true, post_remark}};
}

}  // namespace kimberlite::office
