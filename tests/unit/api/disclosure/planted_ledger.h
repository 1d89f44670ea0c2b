// Plays history.txt, which describes its own format, through the real rules and into real tables. Not thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <fstream>
#include <set>
#include <string>
#include <vector>

#include "node/access/reader.h"
#include "tests/unit/tables/ledger_with_tables.h"
#include "tests/world/keys.h"

namespace kimberlite::api {

/// A text that only one event has put on the ledger.
struct PlantedMarker {
  std::string text;
  std::string event;                      ///< The kind of that event.
  std::set<std::string> exceptions = {};  ///< The readers that may see it without its record.
};

class PlantedLedger : public tables::LedgerWithTables {
 public:
  /// Founds a members-only network.
  explicit PlantedLedger(bool is_confidential);

  /// Plays the lines up to the next "pause", or to the end. An invalid or refused line fails the test.
  void play();
  /// Returns the reader "visitor", or that of a signer such as "BW/office". Throws if its key gives no access.
  [[nodiscard]] access::Reader reader_named(const std::string& name) const;

  std::vector<PlantedMarker> markers;
  std::set<std::string> played_kinds;
  std::set<std::string> textless_kinds;

 private:
  void play_line(const std::string& line);
  std::string fill_placeholders(std::string json, const std::string& event);
  void enter(const test::Signer& signer, const boost::json::object& fields);
  void pass_days(int days);

  const std::string values_;  ///< "plaintext" or "confidential"
  std::ifstream history_;
  std::string last_event_;
};

}  // namespace kimberlite::api
