#include "cli/local_console/price_routing.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <boost/json.hpp>
#include <string>
#include <vector>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/encryption.h"
#include "node/prepare/request/request_json.h"
#include "proto/base/encoding.h"
#include "proto/base/json_object.h"
#include "proto/confidential/prices.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"

namespace kimberlite::cli {
namespace {

std::unexpected<Error> uncheckable_envelope() {
  return fail(Reason::BAD_REQUEST, "envelope",
              "the envelope is malformed or has an event that this release does not support, so it could not be "
              "checked for prices and was not sent",
              "Reload the page and try again.");
}

Result<void> check_signed_envelope(std::string_view bytes) {
  v1::SignedEnvelope signed_envelope;
  if (!signed_envelope.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) return uncheckable_envelope();
  return check_no_plaintext_price(signed_envelope.payload());
}

Result<void> check_signed_envelopes(std::string_view body) {
  const auto object = parse_object(std::string(body), "body");
  const auto* list = object ? object->if_contains("envelopes") : nullptr;
  if (list == nullptr || !list->is_array()) return uncheckable_envelope();
  for (const boost::json::value& entry : list->get_array()) {
    const auto bytes = entry.is_string() ? from_base64(std::string_view(entry.get_string())) : std::nullopt;
    if (!bytes) return uncheckable_envelope();
    TRY(check_signed_envelope(*bytes));
  }
  return {};
}

/// Returns true unless the request is valid, and none of its events can have or show a price or the text of a review.
bool needs_local_completion(std::string_view body) {
  const auto request = prepare::parse_completion_request(std::string(body));
  return !request || std::ranges::any_of(request->events, [](const prepare::TypedEvent& one) {
    const EventKind* kind = one.event ? event_kind_named(event_name(*one.event)) : nullptr;
    return kind == nullptr || !kind->price_fields.empty() || kind->name.starts_with("review.") ||
           prepare::involves_correction(*one.event) || !prepare::check_proposed_event(*one.event);
  });
}

/// Returns true if a query has a condition on dollars, or a cursor in rows that are ordered by dollars.
bool states_dollars(std::string_view query) {
  const auto names_dollars = [](const std::string& text) {
    return text.contains("cents") || text.contains("usd") || text.contains('%');
  };
  bool has_cursor = false;
  bool is_ordered_by_dollars = false;
  const std::vector<std::string> parameters = absl::StrSplit(absl::AsciiStrToLower(std::string(query)), '&');
  for (const std::string& parameter : parameters) {
    const std::string name = parameter.substr(0, parameter.find('='));
    if (names_dollars(name)) return true;
    has_cursor = has_cursor || name == "after";
    is_ordered_by_dollars = is_ordered_by_dollars || (name == "order" && names_dollars(parameter));
  }
  return has_cursor && is_ordered_by_dollars;
}

}  // namespace

Result<void> check_no_plaintext_price(std::string_view payload) {
  v1::Envelope envelope;
  if (!envelope.ParseFromArray(payload.data(), static_cast<int>(payload.size()))) return uncheckable_envelope();
  for (const v1::Event& event : envelope.events()) {
    const auto content = open_event(event);
    if (!content) return uncheckable_envelope();
    TRY(prepare::check_proposed_event(event));
    if (const std::string field = find_plaintext_price(*content->kind, *content->message); !field.empty())
      return fail(
          Reason::VALUE_NOT_ENCRYPTED, json_field_path(field),
          "this network keeps prices confidential, so the local console neither signs nor sends a plaintext price",
          "Reload the page and enter the event again.");
  }
  return {};
}

Result<PriceRoute> route_of_request(std::string_view target, std::string_view body) {
  const std::string_view path = target.substr(0, target.find('?'));
  const std::string_view query = target.substr(std::min(target.size(), path.size() + 1));
  if (path == "/v1/office-notes" || path == "/v1/trade-draft" || states_dollars(query)) return PriceRoute::kOwnNode;
  if (body.empty()) {
    if (path.starts_with(kOpeningPathPrefix)) return PriceRoute::kOpening;
    // The code on a printed certificate has the form SITE/#NUMBER.ENVELOPE.SEED.
    const std::string_view fragment = query.substr(std::min(query.size(), query.find("%23")));
    return path == "/v1/code" && std::ranges::count(fragment, '.') > 1 ? PriceRoute::kOwnNode : PriceRoute::kAnyNode;
  }
  if (path == "/v1/complete") return needs_local_completion(body) ? PriceRoute::kCompletion : PriceRoute::kAnyNode;
  if (path == "/v1/envelope")
    TRY(check_signed_envelope(body));
  else if (path == "/v1/envelopes")
    TRY(check_signed_envelopes(body));
  else if (path == "/v1/dry-run" || path == "/v1/trial")
    TRY(check_no_plaintext_price(body));
  else
    return PriceRoute::kOwnNode;
  return PriceRoute::kAnyNode;
}

}  // namespace kimberlite::cli
