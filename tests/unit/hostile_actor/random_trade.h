// Builds random events of trade and random corrections. Many are plausible, and none needs to be true. Not thread-safe.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <string>

#include "tests/unit/hostile_actor/balances.h"
#include "tests/unit/hostile_actor/random_source.h"
#include "tests/world/ledger.h"

namespace kimberlite::test {

struct Move {
  Signer signer;
  v1::Event event;
};

enum class TradeFocus : std::uint8_t {
  kAllGoods,
  kProduction,  ///< Most certificates are for production, which is often mixed with imports or entered late.
  kDeparture,   ///< A participant returns to paper, and comes back.
};

class RandomTrade {
 public:
  /// The arguments must outlive this object, and `books` must follow `world`. Most trade involves `suspect`.
  RandomTrade(const World& world, const Books& books, RandomSource& random, std::string suspect, TradeFocus focus);

  Move ordinary_event();
  /// Returns a correction or one of the released events that now propose one, with the office that could sign it.
  Move correction();
  /// Imposes or lifts an embargo, a suspension or a ban, or amends a ban.
  Move restriction();
  /// Returns a write-off or the undoing of one, with the office that could sign it.
  Move write_off();
  /// Returns the JSON of an event for a new motion, which adds stock, or imposes or lifts an embargo.
  boost::json::object decision();
  /// Makes the next events likely to be about this certificate.
  void follow(const std::string& number) { current_ = number; }

 private:
  std::string any_party();
  std::int64_t near(std::int64_t weight);
  const v1::CertificateRecord& any_certificate();
  std::string any_source(const std::string& holder);
  Signer office_for(const std::string& side, const std::string& other) const;
  Move new_certificate();
  Move new_production();
  Move mine_event();
  [[nodiscard]] bool is_in_focus(const v1::CertificateRecord& record) const;
  std::int64_t noted_weight(std::int64_t weight, std::int64_t mined);
  Move exporter_step(const v1::CertificateRecord& record);
  Move importer_step(const v1::CertificateRecord& record);
  Move report(const v1::CertificateRecord& record);
  Move mine_correction();
  void change_field(const v1::CertificateRecord& record, v1::CorrectCertificate& event);
  void change_production(const v1::CertificateRecord& record, v1::CorrectCertificate& event);
  v1::Event amendment(const v1::CertificateRecord& record);

  const World& world_;
  const Books& books_;
  RandomSource& random_;
  const std::string suspect_;
  const TradeFocus focus_;
  std::string current_;  ///< The certificate that the last event was about.
  std::uint64_t serial_ = 100'000;
};

}  // namespace kimberlite::test
