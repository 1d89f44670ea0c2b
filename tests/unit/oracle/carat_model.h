// An independent account of the carats. Every weight and date in it comes from the text of an event, and it calls none
// of the product's formulas. The ledger tells it only which events took effect, each certificate's id and state, the
// rules version, and who is connected. It does not know mergers, or the notes behind an export note. Not thread-safe.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "kimberlite/v1/certificate_state.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "tests/unit/repairability/offices.h"
#include "tests/unit/repairability/parcels.h"
#include "tests/world/ledger.h"

namespace kimberlite::oracle {

/// The centicarats that are left of an import or a declared lot.
struct Pile {
  std::string holder;
  std::int64_t free{};
  std::int64_t frozen{};
};

/// Centicarats by the origins that were declared together, such as "BW or NA". They are not rounded.
using Blend = std::map<std::string, double>;

/// The entry that stands for the exporter's own part of mixed production.
struct MinedPart {
  std::int64_t weight{};
  std::string origin;
  std::string zone;
  repairability::Draws notes;
};

class CaratModel {
 public:
  explicit CaratModel(const v1::Genesis& genesis);

  /// REQUIRES: the envelope has one event, and `world` is the ledger just after it.
  void apply(const repairability::AcceptedEnvelope& accepted, const test::World& world);

  /// Returns the piles that are not empty, by the id of their import or lot.
  [[nodiscard]] std::map<std::string, Pile> stock() const;
  /// Returns centicarats by participant, flow, quarter and partner, as in "ZA export 2007Q1 IN".
  [[nodiscard]] std::map<std::string, std::int64_t> flows() const;
  /// Returns the mined centicarats that have left, by exporter, importer and month, as in "ZA IN 2007-03".
  [[nodiscard]] std::map<std::string, std::int64_t> mined_exports() const;
  /// Returns the mined parts of the certificates that hold their sources, by certificate.
  [[nodiscard]] std::map<std::string, MinedPart> mined_parts() const;
  /// Returns what each certificate consists of that holds its sources, and is or descends from mixed production.
  [[nodiscard]] std::map<std::string, Blend> mixed_blends() const;
  /// Returns what the shipments consist of, by quarter, exporter and importer, as in "2007Q1 ZA IN".
  [[nodiscard]] std::map<std::string, Blend> shipped_blends() const;
  /// Adds the names of the rare situations that the goods are in.
  void note_situations(std::set<std::string>& reached) const;

 private:
  struct Delivery {
    std::string id;
    std::string date;
    std::int64_t weight{};
  };
  struct Shipment {
    v1::CertificateState state{};
    std::string exporter;
    std::string importer;
    std::string date;
    std::int64_t weight{};
    repairability::Draws draws;
    std::set<std::string> origins;
    MinedPart mined;  ///< Its weight is 0 unless production is mixed.
    bool is_production{};
    bool is_allocated{};
    std::vector<Delivery> deliveries;
    bool is_recorded{};
    bool is_contested{};
    bool has_paper_receipt{};
    /// If corrections have added carats without the exporter's word, the lowest weight that the record has had since.
    std::optional<std::int64_t> trusted_weight;

    [[nodiscard]] bool holds_sources() const;
    [[nodiscard]] bool has_left() const;
  };

  void take_effect(const boost::json::object& event, const std::string& id, const test::World& world);
  void restate(Shipment& shipment, const boost::json::object& event) const;
  void receive(Shipment& shipment, const boost::json::object& event) const;
  static void correct_receipt(Shipment& shipment, const boost::json::object& event);
  static void set_total(Shipment& shipment, std::int64_t total);
  static void restate_parts(Shipment& shipment, const boost::json::object& event);
  [[nodiscard]] bool has_mixed_goods(const std::string& id) const;
  [[nodiscard]] std::int64_t used_weight(const std::string& id) const;
  void add_blend(const std::string& id, double weight, std::int64_t taken, Blend& blend) const;

  std::string today_;
  bool has_corrections_{};
  std::map<std::string, Shipment> shipments_;
  std::map<std::string, Pile> lots_;
  std::map<std::string, std::set<std::string>> lot_origins_;
  std::map<std::string, repairability::Draws> write_offs_;
  std::map<std::string, boost::json::object> proposals_;  ///< By the state key of their correction.
};

}  // namespace kimberlite::oracle
