// Builders for the events of documents, and for a review whose report they can name.
#pragma once

#include <cstdint>
#include <string>

#include "kimberlite/v1/documents.pb.h"
#include "tests/unit/rules_4/rules_4_world.h"

namespace kimberlite::ledger {

/// Returns a `document.add` of a PDF file whose digest is test::digest_of(letter).
inline v1::Event add_document(char letter, const std::string& audience, const boost::json::object& more = {}) {
  const v1::Event event = event_from({{"action", "document.add"},
                                      {"digest", test::digest_of(letter)},
                                      {"bytes", 50'000},
                                      {"type", "pdf"},
                                      {"audience", audience}});
  return test::with(event, more);
}

inline v1::Event withdraw_document(char letter) {
  return event_from({{"action", "document.withdraw"}, {"digest", test::digest_of(letter)}, {"cause", "wrong file"}});
}

inline v1::DocumentRecord document_in(const test::World& world, const std::string& party, char letter) {
  return record_in<v1::DocumentRecord>(world, party + "-" + test::digest_of(letter));
}

/// Makes GW an observer from civil society, which a review team needs.
inline void allow_review_teams(v1::Genesis& genesis) {
  genesis.mutable_observers(1)->set_kind("civil_society");
}

/// Runs the review RV-ZA-2007 until its leader BW can publish the report digest_of('r'). IN, AE and WDC sign the
/// report, and GW dissents. REQUIRES: the world's genesis document went through allow_review_teams().
inline void prepare_review_report(test::World& world) {
  const auto step = [](const std::string& action, boost::json::object fields) {
    fields["action"] = "review." + action;
    fields["id"] = "RV-ZA-2007";
    return event_from(fields);
  };
  accept(world, test::root("EC"), R"({"action":"review.open_round","round":1})");
  accept(world, test::root("ZA"),
         step("invite", {{"round", 1}, {"from_date", date_in(world, 1)}, {"to_date", date_in(world, 2)}}));
  accept(world, test::root("EC"),
         step("team", {{"leader", "BW"},
                       {"governments", boost::json::array{"IN", "AE"}},
                       {"observers", boost::json::array{"WDC", "GW"}}}));
  world.advance_days(2);
  accept(world, test::root("BW"), step("report", {{"digest", test::digest_of('r')}}));
  const v1::Event sign = step("sign", {{"digest", test::digest_of('r')}, {"findings_digest", sha256("").hex()}});
  for (const test::Signer& member : {test::root("IN"), test::root("AE"), test::observer("WDC")})
    accept(world, member, sign);
  accept(world, test::observer("GW"), test::with(sign, {{"dissent", "too mild"}}));
  accept(world, test::root("ZA"), step("comment", {{"text", "noted"}, {"digest", test::digest_of('c')}}));
}

inline constexpr const char* kPublishReview = R"({"action":"review.publish","id":"RV-ZA-2007"})";

}  // namespace kimberlite::ledger
