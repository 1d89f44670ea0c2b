// One parsed line of an import file. It is kept small, because a file may have a million lines. Thread-safe: plain
// values.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "node/registers/value_marks.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite {
namespace v1 {
class Event;
}

namespace registers {

struct ImportLine;

/// A company's name and address in a register. They are for the office's own records, and never reach the ledger.
/// Either text may be empty.
struct CompanyDetails {
  std::string name;
  std::string address;
  friend auto operator<=>(const CompanyDetails&, const CompanyDetails&) = default;
};

/// The cert.record of a row. It has only the members of an ImportLine that it needs, because every row has one.
struct PrintedLine {
  std::shared_ptr<v1::Event> event;
  std::shared_ptr<const boost::json::object> filled_fields;
  std::shared_ptr<const ValueMarks> marks;
  std::optional<Error> fault;

  [[nodiscard]] ImportLine as_line() const;
};

struct ImportLine {
  std::uint64_t number{};  ///< line number in the file, from 1
  std::uint64_t last{};    ///< line number of the certificate's last row; equal to `number` if it has only one row
  std::string actor;       ///< who signs the event: a participant or observer code, GENESIS or UNSC; empty if not given
  std::string action;      ///< dotted event name; empty if not given
  std::optional<TimeMs> time;        ///< time of the event, used on networks that replay historical data
  std::string expect;                ///< expected outcome: "accepted", "refused" or empty
  std::string reason;                ///< expected reason code of a refusal
  boost::json::object fields;        ///< the raw JSON object; cleared once `event` has been parsed from it
  std::shared_ptr<v1::Event> event;  ///< null if the action is unknown or `fault` is set
  /// An object whose keys are the fields that the user filled in, including those set to 0. It is non-null whenever
  /// `event` is non-null. Lines that fill in the same fields share one object.
  std::shared_ptr<const boost::json::object> filled_fields;
  std::optional<Error> fault;
  /// In a register of imports: the cert.record that must precede `event` if the exporter does not use the ledger, or
  /// the reason why the row supplies none. Null in other files, and under rules that record no printed certificates.
  std::shared_ptr<const PrintedLine> printed;
  /// The marks of `event`, or null if it has none. Lines with the same marks share one object.
  std::shared_ptr<const ValueMarks> marks;
  /// The consignee of an export or the consignor of an import, or null if the row names none.
  std::shared_ptr<const CompanyDetails> foreign_party;
  std::shared_ptr<const std::string> reference;  ///< the office's own reference for a write-off, or null
  /// What the row states about an existing certificate besides `event`, as a serialized v1::CertificateRecord with only
  /// those fields. It is compared with the ledger, and is never signed. Empty if the row states nothing more.
  std::string stated;
  bool has_declared_weight = false;  ///< whether the register lists the printed weight apart from the received one
  bool has_generated_keys = false;   ///< whether the import added keys to the admission in `event`
  /// Whether this is the second event of its row: the cert.ship after a cert.issue with the same `number`.
  bool follows = false;

  /// Sets `fault`, unless an earlier cell has set it. REQUIRES: `event` is not parsed yet.
  void keep_first(std::optional<Error> error) {
    if (!fault) fault = std::move(error);
  }
};

/// Sets the line's fault, and replaces its event with the event's fields, so that reports can still name the
/// certificate.
void reject_line(ImportLine& line, Error fault);

/// Reads the actor, action, time and expected outcome from `line.fields`. Stores any error in `line.fault`.
void read_line_metadata(ImportLine& line);

/// Deduplicates ImportLine::filled_fields, `marks` and `foreign_party`, so that lines share equal objects.
class FilledFieldSets {
 public:
  /// Sets `line.filled_fields` from `line.fields`, and clears `line.fields`. REQUIRES: `line.event` is set.
  void record_names(ImportLine& line);
  /// Adds the filled-in fields of the line `more` to `line.filled_fields`. Call it after the two rows were joined into
  /// one event.
  void join(ImportLine& line, const ImportLine& more);

  /// Sets `line.marks`. A mark of the key "origin" applies to each field of origins that the line fills in.
  void record_marks(ImportLine& line, ValueMarks marks);
  void record_foreign_party(ImportLine& line, const CompanyDetails& party);

 private:
  std::map<ValueMarks, std::shared_ptr<const ValueMarks>> marks_;
  std::map<CompanyDetails, std::shared_ptr<const CompanyDetails>> parties_;
  std::map<std::string, std::shared_ptr<const boost::json::object>> by_names_;
};

}  // namespace registers
}  // namespace kimberlite
