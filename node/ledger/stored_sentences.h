// Every sentence that the rules write into a record. FROZEN: these bytes are under the state root, so a node that words
// one differently computes another root and stops, and old logs no longer replay. Never change one. A new sentence
// needs a new rules version, and a line in tests/data/vectors/stored-sentences.txt.
//
// An error may quote these sentences, but no record may quote an error. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

#include "node/ledger/concat.h"

namespace kimberlite::ledger::stored_sentences {

// Why the goods of a recorded certificate are held, in its history.

inline std::string presented_twice() {
  return "another certificate with this number has been presented";
}

inline std::string not_a_participant(std::string_view code) {
  return concat({code, " is not currently a participant"});
}

inline std::string barred_from_trade(std::string_view measure, std::string_view code) {
  return concat({"the measure ", measure, " bars ", code, " from trade"});
}

inline std::string origin_embargoed(std::string_view measure, std::string_view origin) {
  return concat({"the measure ", measure, " bans trade in diamonds from ", origin});
}

inline std::string exports_restricted(std::string_view measure, std::string_view exporter) {
  return concat({"the measure ", measure, " restricts the exports of ", exporter});
}

/// `goods` is one of the next three phrases.
inline std::string imports_banned(std::string_view importer, std::string_view goods, std::string_view instrument) {
  return concat({importer, " bans imports of diamonds ", goods, " (legal basis: ", instrument, ")"});
}

inline std::string goods_of_origin(std::string_view origin) {
  return concat({"from ", origin});
}

inline std::string goods_of_exporter(std::string_view exporter) {
  return concat({"that are exported from ", exporter});
}

inline std::string goods_of_unknown_origin() {
  return "of unknown origin";
}

/// Returns two reasons, either of which may be empty, as the cause of one history line.
inline std::string join_causes(std::string_view first, std::string_view second) {
  return concat({first, first.empty() || second.empty() ? "" : "; ", second});
}

/// Why a certificate that a leaver never shipped is voided. `id` names the record of its paper.
inline std::string received_as(std::string_view id) {
  return concat({"the goods were received as ", id});
}

/// The decision that ends a measure when its participant recovers its root key.
inline std::string root_key_replaced() {
  return "the root key was replaced";
}

/// The decision that ends the membership of a participant that merges into another.
inline std::string merged_into(std::string_view code) {
  return concat({"part of ", code});
}

/// The text of the indication that a declined review mission raises.
inline std::string mission_declined(std::string_view cause) {
  return concat({"declined the mission: ", cause});
}

}  // namespace kimberlite::ledger::stored_sentences
