// Collects and prints the concerns of all certificates, lots, licences and notes in a chain of custody. They come from
// a node or from an evidence file. Thread-safe, except for the object that is changed.
#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <list>
#include <optional>
#include <ostream>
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

  /// Returns the level of the worst concern, or nullopt if there is none.
  [[nodiscard]] std::optional<facts::ConcernLevel> level() const;
  [[nodiscard]] bool is_fully_checked() const { return unchecked_.missing.empty(); }

  /// Prints the concerns, worst first, and what was not checked, followed by an empty line. A concern that several
  /// records share has one line. Prints nothing if everything was checked and nothing was found.
  void print(std::ostream& out) const;
  /// Sets the keys "concerns" and "unchecked" as /v1/concerns does. Each concern names its record in the key "record".
  void add_to_json(boost::json::object& object) const;

 private:
  struct Listed {
    facts::ConcernLevel level;
    std::string record;  ///< The id of a certificate or lot, or the state key of a licence or note.
    std::string source;  ///< The record from which it is inherited, or empty.
    std::string text;
    boost::json::object json;
  };

  /// Adds one of the "records" of /v1/concerns. Throws if the object has another form.
  void add(const boost::json::object& record);
  void sort();

  std::list<Listed> concerns_;
  facts::Concerns unchecked_;  ///< Has only the facts that were not checked.
};

}  // namespace kimberlite::cli
