// Shows the dollars of certificates on a network with confidential values: the amount if the reader can open it, and
// otherwise who can. Records with plaintext values pass through unchanged.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "cli/home/home.h"
#include "cli/nodes/value_reader.h"
#include "cli/terminal/context.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// What a table cell shows in place of an amount that the reader cannot open.
inline constexpr std::string_view kConfidentialCell = "confidential";

/// Returns the JSON form of a revealed certificate without its ciphertext. `declared` and `received` take the place of
/// the amounts that are still unknown. Thread-safe: pure.
boost::json::object fields_without_ciphertext(v1::CertificateRecord certificate, std::string_view declared,
                                              std::string_view received);

/// Not thread-safe.
class ValueDisplay {
 public:
  /// Takes the arguments of ValueReader::create(), and fails as it does.
  static Result<ValueDisplay> create(const GlobalOptions& options, const ClientConfig& config,
                                     const GenesisDocument* genesis = nullptr);

  /// Announces a later call of reveal(), as ValueReader::prefetch_seeds() does.
  void prefetch(const v1::CertificateRecord& certificate) { reader_.prefetch_seeds(certificate); }
  /// Writes the opened dollars into a certificate. The other functions require that this was done.
  void reveal(google::protobuf::Message& record);
  /// Returns the record's fields for a list of labels and values, with a sentence for each unknown amount.
  boost::json::object fields(const google::protobuf::Message& record);
  /// Returns the record's fields for a table row, with a word for each unknown amount.
  boost::json::object cells(const google::protobuf::Message& record);
  /// Sets `output["record"]`, in which unknown amounts are null. For an encrypted certificate, also sets
  /// `output["confidential"]` to {"known_to": [CODE...], "access": "opens", "confidential", "does_not_open" or
  /// "node_unavailable"}.
  void add_record(const google::protobuf::Message& record, boost::json::object& output);
  /// Returns a sentence such as "Confidential: known to Botswana and India" for a value of the certificate.
  std::string known_to(const v1::CertificateRecord& certificate, const v1::ConfidentialValue& value);

 private:
  ValueDisplay(ValueReader reader, ClientConfig config, std::int64_t timeout_ms)
      : reader_(std::move(reader)), config_(std::move(config)), timeout_ms_(timeout_ms) {}

  /// Returns the sentence for a value of the certificate whose amount is unknown.
  std::string describe(const v1::CertificateRecord& certificate, const v1::ConfidentialValue& value);
  /// Returns the first received value that does not open, or else the declared value.
  const v1::ConfidentialValue& unknown_receipt(const v1::CertificateRecord& certificate);
  /// Returns the participant's name, or its code if the name is unavailable.
  std::string name_of(const std::string& code);

  ValueReader reader_;
  ClientConfig config_;
  std::int64_t timeout_ms_;
  std::map<std::string, std::string> names_;  ///< by participant code
};

}  // namespace kimberlite::cli
