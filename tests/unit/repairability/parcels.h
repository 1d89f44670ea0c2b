// A model of what physically happens to parcels of diamonds. It uses neither the rules nor their schema. Weights are in
// centicarats, values in cents, and dates in days since 1970. Not thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace kimberlite::repairability {

/// The date on which each history starts: 2007-03-01.
inline constexpr int kFirstDay = 13'573;
/// The participant that can connect during a history.
inline constexpr const char* kJoiner = "AO";

enum class Act : std::uint8_t {
  // These acts create a record.
  kLot,
  kWriteOff,
  kLicence,
  kProduction,
  kPurchase,
  kIssue,
  kRecord,
  // These happen to an existing record.
  kRevocation,
  kExportNote,
  kApproval,
  kShipment,
  kArrival,
  kAcknowledgement,
  kHold,
  kReceipt,
  kSupplement,
  kRefusal,
  kSeizure,
  kRelease,
  kForfeiture,
  kLoss,
  kReturn,
  kReturnReceipt,
  kExporterCloses,
  kImporterCloses,
  kVoiding,
  kExpiry,
  kConnection,
  // These are only ever entered by mistake.
  kWithdrawal,
  kCancellation,
};

/// The weight that is taken from each source.
using Draws = std::map<std::string, std::int64_t>;

/// One thing that happened, or a statement that it did. A step repeats the details of its certificate.
struct Fact {
  Act act{};
  std::string id{};
  int day{};  ///< When it happened. For a recorded certificate, the issue date.
  int until_day{};
  std::string exporter{};  ///< Also the holder of goods that are written off.
  std::string importer{};  ///< Also the holder of a lot.
  std::string seller{};
  std::string buyer{};  ///< The importing trader, or the holder of a licence.
  std::int64_t weight{};
  std::int64_t value{};
  std::uint32_t parcels{};
  std::string kind{};  ///< The HS code, or the kind of licence or write-off.
  std::string area{};
  std::string licence{};
  std::string seal{};
  std::string technical{};
  char document = 'a';  ///< Stands for the digest of a scan, a warranty or private details.
  std::set<std::string> origins{};
  Draws draws{};
  bool on_paper{};          ///< True if the importer was not connected then.
  std::int64_t measured{};  ///< The weight that the office found when it held the goods.
  std::int64_t mined{};     ///< The exporter's own part of goods that also have draws. It is 0 for all other goods.
  std::string mined_in{};   ///< The origin of that part.
  bool is_allocated{};      ///< True if the draws only balance the stock, because nobody knows the true lots.

  [[nodiscard]] bool is_mixed() const { return act == Act::kIssue && mined != 0; }
  /// Returns the weight that the exporter of an issued certificate has mined.
  [[nodiscard]] std::int64_t own_weight() const { return draws.empty() ? weight : mined; }
};

/// A licence, note, lot, write-off or shipment.
struct Item {
  Fact first{};
  std::vector<Fact> steps{};
  std::string state{};
  Fact receipt{};  ///< The totals of what was received; the weight is 0 before that.
  std::int64_t taken{};

  /// Returns the step of this kind, or null.
  [[nodiscard]] const Fact* step(Act act) const;
  [[nodiscard]] bool is_certificate() const { return first.act == Act::kIssue || first.act == Act::kRecord; }
  /// Returns the weight that can still be sold or re-exported.
  [[nodiscard]] std::int64_t left() const;
};

/// The details of a record by name. It is empty for one that is missing, cancelled, voided or expired.
using Description = std::map<std::string, std::string>;
/// Describes everything except the stock, which depends on other records.
Description describe(const Item& item);

class Parcels {
 public:
  /// Starts with the opening lots.
  Parcels();

  /// REQUIRES: the fact is physically possible.
  void apply(const Fact& fact);
  [[nodiscard]] const std::map<std::string, Item>& items() const { return items_; }
  /// Returns the ids of the items, oldest first.
  [[nodiscard]] const std::vector<std::string>& ids() const { return ids_; }
  [[nodiscard]] bool is_connected(const std::string& party) const;

 private:
  void create(const Fact& fact);
  void take(const Draws& draws, int times);

  std::map<std::string, Item> items_;
  std::vector<std::string> ids_;
  bool has_joined_{};
};

}  // namespace kimberlite::repairability
