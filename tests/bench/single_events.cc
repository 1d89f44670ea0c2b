#include "tests/bench/single_events.h"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <random>
#include <string_view>
#include <vector>

#include "cli/home/viewing_keys.h"
#include "node/prepare/encryption.h"
#include "proto/base/civil_time.h"
#include "proto/confidential/keyring.h"
#include "proto/state/state_reader.h"
#include "tests/bench/require.h"
#include "tests/world/events.h"

namespace kimberlite::bench {
namespace {

constexpr std::size_t kEventsPerCertificate = 5;
constexpr double kReexportShare = 0.3;
constexpr std::int64_t kSingleEventTimeoutMs = 120'000;
constexpr std::uint64_t kSealNumbers = 1'000'000;

/// Reads each record from a node when it is needed.
class NodeState : public StateReader {
 public:
  explicit NodeState(cli::NodeClient& node) : node_(node) {}
  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override {
    return value_or_throw(node_.value(std::string(key)));
  }

 private:
  cli::NodeClient& node_;
};

class SingleEventTrade {
 public:
  SingleEventTrade(cluster::DaemonNetwork& network, const std::string& code)
      : network_(network), node_(network.client(code)), state_(node_), keyring_(network.genesis().chain_id) {
    for (const std::string& party : network.codes())
      keyring_.add_key(value_or_throw(
          cli::load_viewing_key(cli::home_viewing_key_file(network.folder(), party, cli::kFirstViewingKeySerial))));
  }

  /// Takes the next certificate from its issue to its receipt. The participants export in turn.
  void trade_certificate() {
    const std::vector<std::string>& codes = network_.codes();
    const std::string& exporter = codes[traded_ % codes.size()];
    const std::string& importer = codes[(traded_ + 1 + random_() % (codes.size() - 1)) % codes.size()];
    const std::string number = test::certificate_number(exporter, 1 + traded_++ / codes.size());
    const v1::CertificateIssue issue = next_issue(exporter, number, importer);
    const std::int64_t weight = issue.weight_centicarats();
    const std::string seal = "S" + std::to_string(random_() % kSealNumbers);
    const cli::Signer trader = value_or_throw(network_.wallet().trader(importer, importer + "-TRADER-01"));
    submit(office(exporter), encrypted(exporter, test::event_of(issue)));
    submit(office(exporter), test::with(test::ship(number), {{"seals", boost::json::array{seal}}}));
    submit(office(importer), test::arrive(number));
    submit(trader, encrypted(importer, test::acknowledge(number, weight)));
    submit(office(importer), encrypted(importer, test::confirm(number, importer, weight)));
    stocks_[importer].push_back({{number, weight}, issue.origin()});
  }

 private:
  struct Lot {
    test::Draw whole;
    std::string origin;
  };

  static TimeMs now() {
    const auto time = std::chrono::system_clock::now().time_since_epoch();
    return TimeMs{std::chrono::duration_cast<std::chrono::milliseconds>(time).count()};
  }

  v1::CertificateIssue next_issue(const std::string& exporter, const std::string& number, const std::string& importer) {
    std::vector<Lot>& stock = stocks_[exporter];
    if (stock.empty() || !std::bernoulli_distribution(kReexportShare)(random_)) {
      const auto weight = std::uniform_int_distribution<std::int64_t>(test::kWeight / 2, test::kWeight)(random_);
      return test::production(day_of(now()), number, importer, weight);
    }
    const Lot source = stock.back();
    stock.pop_back();
    return test::reexport(day_of(now()), number, importer, {source.whole}, source.origin);
  }

  cli::Signer office(const std::string& code) {
    return value_or_throw(network_.wallet().office(code, code + "-AUTHORITY"));
  }

  [[nodiscard]] v1::Event encrypted(const std::string& party, const v1::Event& event) const {
    const prepare::EncryptionContext context{state_, now(), network_.genesis().chain_id.view(), party,
                                             keyring_.opener()};
    return value_or_throw(prepare::encrypt_prices(context, event)).event;
  }

  void submit(const cli::Signer& signer, const v1::Event& event) {
    const auto response = value_or_throw(node_.submit(network_.sign(signer, event), kSingleEventTimeoutMs));
    require(response.outcome() == v1::OUTCOME_FINAL, "an event did not become final. " + response.refusal().message());
  }

  cluster::DaemonNetwork& network_;
  cli::NodeClient& node_;
  NodeState state_;
  Keyring keyring_;
  std::mt19937_64 random_;  // Its default seed gives every run the same trade.
  std::size_t traded_{};
  std::map<std::string, std::vector<Lot>> stocks_;  // Each participant's imports that were not re-exported.
};

}  // namespace

void trade_in_single_events(cluster::DaemonNetwork& network, const std::string& code, std::size_t events) {
  SingleEventTrade trade(network, code);
  for (std::size_t submitted = 0; submitted < events; submitted += kEventsPerCertificate) trade.trade_certificate();
}

}  // namespace kimberlite::bench
