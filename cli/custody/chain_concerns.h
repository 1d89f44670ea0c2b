// Collects and prints the concerns of all certificates, lots, licences and notes in a chain of custody. They come from
// a node or from an evidence file. Thread-safe, except for the object that is changed.
#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <list>
#include <optional>
#include <ostream>
#include <set>
#include <string>

#include "cli/terminal/context.h"
#include "node/custody/evidence.h"
#include "node/facts/concerns/concern.h"

namespace kimberlite::cli {

class ChainConcerns {
 public:
  /// Assesses the records of a file.
  static ChainConcerns of_evidence(const custody::VerifiedEvidence& evidence);
  /// Asks a node about the chain of the certificate `number`. Fails like query_tables(), or with MALFORMED.
  static Result<ChainConcerns> from_node(const Context& context, const std::string& number);
  /// Reads the concerns of the certificate `id` in a response of /v1/check. Fails with MALFORMED.
  static Result<ChainConcerns> of_response(const std::string& id, const boost::json::object& response);
  /// Lists the concerns of a single record, without its name.
  static ChainConcerns of_one(const facts::Concerns& concerns);

  /// Returns what was not checked, and the concerns that `shown` has for none of its records.
  [[nodiscard]] ChainConcerns beyond(const ChainConcerns& shown) const;

  /// Returns the level of the worst concern, or nullopt if there is none.
  [[nodiscard]] std::optional<facts::ConcernLevel> level() const;
  [[nodiscard]] bool is_fully_checked() const { return unchecked_.missing.empty(); }
  [[nodiscard]] const std::set<facts::Facts>& unexamined() const { return unchecked_.unexamined; }

  /// Prints the concerns, worst first, and what was not checked or examined, followed by an empty line. A concern that
  /// several records share has one line. Prints nothing if there is none of these.
  void print(std::ostream& out) const;
  /// Sets the keys of facts::add_to_json(). Each concern names its record in the key "record".
  void add_to_json(boost::json::object& object) const;

 private:
  struct Listed {
    facts::ConcernLevel level;
    std::string record;  ///< The id of a certificate or lot, or the state key of a licence or note.
    std::string source;  ///< The record from which it is inherited, or empty.
    std::string text;
    boost::json::object json;
  };

  /// Adds an object with the keys of facts::add_to_json(). Throws if it has another form.
  void add(const std::string& id, const boost::json::object& record);
  void add(const std::string& id, const facts::Concerns& concerns);
  /// Sorts the concerns, and leaves those of a licence or note only with that record.
  void arrange();

  std::list<Listed> concerns_;
  facts::Concerns unchecked_;  ///< Has only the facts that were not checked or examined.
};

}  // namespace kimberlite::cli
