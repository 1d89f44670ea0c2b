#include "cli/nodes/value_reader.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <boost/json.hpp>
#include <chrono>
#include <set>
#include <sstream>
#include <thread>
#include <tuple>
#include <utility>

#include "cli/home/access_key.h"
#include "cli/home/stored_key.h"
#include "cli/home/viewing_keys.h"
#include "cli/home/wallet.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/http_get.h"
#include "kimberlite/v1/corrections.pb.h"
#include "node/facts/opening.h"
#include "proto/base/encoding.h"
#include "proto/base/formats.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

constexpr unsigned kOpeningThreadsMax = 8;

/// Returns the party's key file that reads most values without a prompt, or an empty path if it has none.
std::filesystem::path key_for_opening(const std::filesystem::path& folder) {
  std::set<std::tuple<bool, bool, std::filesystem::path>> candidates;
  std::error_code status;
  for (const auto& file : std::filesystem::directory_iterator(folder, status)) {
    const std::string name = file.path().filename().string();
    const bool is_trader = name.starts_with("trader-");
    if (!name.ends_with(".key") || !(is_trader || name.starts_with("body-") || name == "root.key")) continue;
    std::ostringstream ignored_warnings;
    if (const auto stored = read_stored_key(file.path(), ignored_warnings))
      candidates.emplace(stored->needs_unlocking(), is_trader, file.path());
  }
  return candidates.empty() ? std::filesystem::path() : std::get<std::filesystem::path>(*candidates.begin());
}

/// Together with the commitment, they decide what a seed opens.
std::pair<std::string, std::string> amounts_and_number_of(const v1::ConfidentialValue& value) {
  return {value.amounts(), value.number()};
}

std::string opening_path(const std::string& number) {
  return "/v1/opening/" + number;
}

/// Returns true if --read-as names a trader, who may not use its government's viewing keys.
bool reads_as_trader(const GlobalOptions& options) {
  const std::size_t slash = options.read_as.find('/');
  if (slash == std::string::npos) return false;
  return !Wallet(std::filesystem::path(options.home) / "keys")
              .has_key(options.read_as.substr(0, slash), options.read_as.substr(slash + 1));
}

/// Returns the seeds in a response of /v1/opening, by commitment. They are not checked yet.
std::multimap<std::string, std::string> seeds_in_opening(const std::string& body) {
  std::multimap<std::string, std::string> seeds;
  boost::system::error_code invalid;
  const boost::json::value response = boost::json::parse(body, invalid);
  const boost::json::value* values = response.is_object() ? response.get_object().if_contains("values") : nullptr;
  if (values == nullptr || !values->is_array()) return seeds;
  for (const boost::json::value& value : values->get_array()) {
    if (!value.is_object()) continue;
    const auto commitment = from_hex(text_at(value.get_object(), "commitment"));
    const auto seed = from_hex(text_at(value.get_object(), "seed"));
    if (commitment && seed) seeds.emplace(*commitment, *seed);
  }
  return seeds;
}

}  // namespace

Result<Keyring> load_keyring(const GlobalOptions& options, const Digest& chain_id, std::string_view participant) {
  std::error_code status;
  if (!options.viewing_keys.empty() && !std::filesystem::is_directory(options.viewing_keys, status))
    return fail(Reason::BAD_REQUEST, "--viewing-keys", options.viewing_keys + " is not a folder",
                "Give the folder that contains the viewing keys.");
  Keyring keyring(chain_id);
  TRY(add_home_viewing_keys(
      keyring,
      options.viewing_keys.empty() ? home_viewing_keys(options.home) : std::filesystem::path(options.viewing_keys),
      participant));
  return keyring;
}

Result<ValueReader> ValueReader::create(const GlobalOptions& options, const ClientConfig& config,
                                        const GenesisDocument* genesis) {
  ValueReader reader;
  if (genesis == nullptr && !config.nodes.empty()) genesis = config.nodes.front().genesis.get();
  if (genesis == nullptr || !has_confidential_values(*genesis)) return reader;
  reader.options_ = options;
  reader.config_ = config;
  reader.chain_id_ = genesis->chain_id;
  reader.is_confidential_ = true;
  TRY_ASSIGN(reader.shared_keyring_, load_keyring(options, genesis->chain_id));
  if (!options.read_as.empty()) reader.readers_ = std::vector{options.read_as.substr(0, options.read_as.find('/'))};
  return reader;
}

void ValueReader::read_as_signer(std::string party) {
  std::vector<std::string> signer{std::move(party)};
  if (!options_.read_as.empty() || readers_ == signer) return;
  readers_ = std::move(signer);
  // A value that the previous reader could not open may be meant for this one.
  ++reader_changes_;
  sought_corrections_.clear();
}

void ValueReader::add_seed(const std::string& commitment, const std::string& seed) {
  finding_of(commitment).seed = seed;
}

const std::vector<std::string>& ValueReader::readers() {
  if (readers_) return *readers_;
  std::vector<std::string> parties = Wallet(std::filesystem::path(options_.home) / "keys").parties();
  if (parties.empty() && !config_.nodes.empty()) {
    const NodeAddress node = config_.default_first().front();
    const RequestKind kind{NodePort::kGrpc, options_.timeout_s * 1000};
    if (const auto status = call_unless_silent(node, kind, [&] { return NodeClient(node, kind.timeout_ms).status(); }))
      parties.push_back(status->participant());
  }
  std::erase_if(parties, [](const std::string& party) { return !is_participant_code(party); });
  return readers_.emplace(std::move(parties));
}

std::string ValueReader::reader_for(const std::string& side) {
  std::string code = side;
  for (int mergers = 0; !code.empty() && !readers().empty() && mergers <= kMergersFollowedMax; ++mergers) {
    if (std::ranges::count(readers(), code) > 0) return code;
    if (config_.nodes.empty()) break;
    const auto [successor, is_new] = successors_.try_emplace(code);
    if (is_new) {
      const auto stored = value_at_any_node(config_, options_.timeout_s * 1000, "participant/" + code);
      v1::ParticipantRecord participant;
      if (stored && *stored && participant.ParseFromString(**stored)) successor->second = participant.successor();
    }
    code = successor->second;
  }
  return "";
}

ValueReader::Source& ValueReader::source_of(const std::string& party) {
  const auto [found, is_new] = sources_.try_emplace(party);
  Source& source = found->second;
  if (!is_new) return source;
  // If a file in the party's subfolder is unusable, its node still has the keys.
  if (auto keyring = load_keyring(options_, chain_id_, reads_as_trader(options_) ? "" : party))
    source.keyring = *std::move(keyring);
  if (config_.nodes.empty()) return source;
  const NodeAddress* named = config_.find(party);
  const NodeAddress& node = named == nullptr ? config_.node_for(party) : *named;
  if (node.http.empty()) return source;
  // The configured key is preferred where it belongs to this party, because it may already be unlocked.
  const std::filesystem::path keys = std::filesystem::path(options_.home) / "keys";
  std::shared_ptr<const AccessKey> key = node.access_key;
  if (!key || (options_.read_as.empty() && Wallet(keys).parties().size() > 1)) {
    const std::filesystem::path file = key_for_opening(keys / party);
    key = file.empty() ? nullptr : std::make_shared<const AccessKey>(party, file, chain_id_);
  }
  source.address = node;
  source.node = std::make_shared<HttpGet>(node.http, options_.timeout_s * 1000, std::move(key), node.tls);
  return source;
}

ValueReader::Finding& ValueReader::finding_of(const std::string& commitment) {
  if (findings_.size() >= kRememberedValuesMax && !findings_.contains(commitment)) {
    findings_.clear();
    sought_corrections_.clear();
  }
  return findings_[commitment];
}

std::optional<OpenedValue> ValueReader::open_locally(const v1::ConfidentialValue& value) {
  if (!shared_keyring_) return std::nullopt;
  if (const auto known = findings_.find(value.commitment()); known != findings_.end()) {
    const Finding& finding = known->second;
    if (finding.opened && finding.opened_from == amounts_and_number_of(value)) return finding.opened;
    if (auto opened = remember(value, open_value(value, chain_id_.view(), finding.seed))) return opened;
  }
  return remember(value, shared_keyring_->open(value));
}

std::optional<OpenedValue> ValueReader::remember(const v1::ConfidentialValue& value,
                                                 std::optional<OpenedValue> opened) {
  if (!opened) return std::nullopt;
  Finding& finding = finding_of(value.commitment());
  finding.seed = opened->seed;
  finding.opened_from = amounts_and_number_of(value);
  return finding.opened = std::move(opened);
}

ValueAccess ValueReader::seek(const std::string& party, const std::string& number, const Values& values) {
  Source& source = source_of(party);
  Values missing;
  for (const v1::ConfidentialValue* value : values)
    if (!open_locally(*value) && !(source.keyring && remember(*value, source.keyring->open(*value))))
      missing.push_back(value);
  if (missing.empty()) return ValueAccess::kOpens;
  if (config_.nodes.empty() || (!is_certificate_id(number) && !facts::is_certificate_correction_id(number)))
    return ValueAccess::kConfidential;
  if (!source.node) return ValueAccess::kNodeUnavailable;
  const auto body = call_unless_silent(source.address, {NodePort::kHttp, options_.timeout_s * 1000},
                                       [&] { return source.node->get(opening_path(number)); });
  if (!body && body.error().reason != Reason::UNAVAILABLE) return ValueAccess::kConfidential;
  if (!body) {
    source.node.reset();
    return ValueAccess::kNodeUnavailable;
  }
  const auto seeds = seeds_in_opening(*body);
  for (const v1::ConfidentialValue* value : missing)
    for (auto [seed, end] = seeds.equal_range(value->commitment()); seed != end; ++seed)
      remember(*value, open_value(*value, chain_id_.view(), seed->second));
  return ValueAccess::kDoesNotOpen;
}

void ValueReader::seek_as_sides(const v1::CertificateRecord& certificate, const std::string& id, const Values& wanted) {
  for (const bool is_exporter : {true, false}) {
    Values boxed = wanted;
    std::erase_if(boxed, [&](const v1::ConfidentialValue* value) {
      return (is_exporter ? value->exporter_box() : value->importer_box()).empty();
    });
    const std::string party =
        boxed.empty() ? "" : reader_for(is_exporter ? certificate.exporter() : certificate.importer());
    if (party.empty()) continue;
    const ValueAccess failure = seek(party, id, boxed);
    if (failure == ValueAccess::kOpens || failure == ValueAccess::kConfidential) continue;
    for (const v1::ConfidentialValue* value : boxed) finding_of(value->commitment()).failure = failure;
  }
}

void ValueReader::fetch_seeds(const v1::CertificateRecord& certificate) {
  Values wanted = is_confidential_ ? values_of(certificate) : Values();
  std::erase_if(wanted, [&](const v1::ConfidentialValue* value) {
    return finding_of(value->commitment()).sought_in == reader_changes_ || open_locally(*value);
  });
  seek_as_sides(certificate, certificate.number(), wanted);
  for (const v1::ConfidentialValue* value : wanted) finding_of(value->commitment()).sought_in = reader_changes_;
}

void ValueReader::fetch_seeds(std::span<const v1::CertificateRecord> certificates) {
  if (!is_confidential_) return;
  if (readers().size() == 1)
    if (const std::optional<Keyring>& keyring = source_of(readers().front()).keyring; keyring && !keyring->empty())
      open_in_parallel(*keyring, certificates);
  for (const v1::CertificateRecord& certificate : certificates) prefetch_seeds(certificate);
  for (const v1::CertificateRecord& certificate : certificates) fetch_seeds(certificate);
}

void ValueReader::open_in_parallel(const Keyring& keyring, std::span<const v1::CertificateRecord> certificates) {
  const std::size_t threads = std::clamp(std::thread::hardware_concurrency(), 1U, kOpeningThreadsMax);
  std::vector<std::optional<OpenedValue>> opened(certificates.size());
  const auto open_share = [&](std::size_t first) {
    for (std::size_t at = first; at < certificates.size(); at += threads)
      opened[at] = keyring.open(certificates[at].declared_value());
  };
  std::vector<std::jthread> workers;
  for (std::size_t first = 1; first < threads; ++first) workers.emplace_back(open_share, first);
  open_share(0);
  workers.clear();
  for (std::size_t at = 0; at < certificates.size(); ++at)
    remember(certificates[at].declared_value(), std::move(opened[at]));
}

void ValueReader::fetch_seeds(const v1::CorrectionRecord& correction) {
  if (sought_corrections_.size() >= kRememberedValuesMax) sought_corrections_.clear();
  if (!is_confidential_ || !sought_corrections_.insert(correction.id()).second) return;
  // A redirect keeps the commitment, so a value that was sought in vain may be meant for the reader in another copy.
  for (const v1::CorrectedRecord* copy : {&correction.after(), &correction.before()}) {
    Values wanted = values_of(copy->certificate());
    std::erase_if(wanted, [&](const v1::ConfidentialValue* value) { return open_locally(*value).has_value(); });
    seek_as_sides(copy->certificate(), correction.id(), wanted);
  }
}

void ValueReader::prefetch_seeds(const v1::CertificateRecord& certificate) {
  if (!is_confidential_ || !certificate.has_declared_value() || !is_certificate_id(certificate.number())) return;
  // A response that fetch_seeds() does not take would stay in memory, and be out of date when it is needed.
  const v1::ConfidentialValue& declared = certificate.declared_value();
  if (finding_of(declared.commitment()).sought_in == reader_changes_ || open_locally(declared)) return;
  for (const bool is_exporter : {true, false}) {
    if ((is_exporter ? declared.exporter_box() : declared.importer_box()).empty()) continue;
    const std::string party = reader_for(is_exporter ? certificate.exporter() : certificate.importer());
    if (party.empty()) continue;
    const Source& source = source_of(party);
    const RequestKind kind{NodePort::kHttp, options_.timeout_s * 1000};
    if (source.node && !(source.keyring && remember(declared, source.keyring->open(declared))) &&
        !failover_list().silence_of(source.address, kind, std::chrono::steady_clock::now()))
      source.node->prefetch(opening_path(certificate.number()));
    return;  // The first side's node normally has all seeds.
  }
}

void ValueReader::seek_by_number(const v1::ConfidentialValue& value) {
  Finding& finding = finding_of(value.commitment());
  if (finding.sought_in == reader_changes_ ||
      std::exchange(finding.sought_by_number_in, reader_changes_) == reader_changes_)
    return;
  // The value of a recorded certificate has only the importer's box, and states the printed number instead of the id.
  const bool needs_id = value.exporter_box().empty() && !is_recorded_id(value.number());
  for (const std::string& party : readers()) {
    const std::string id = needs_id ? absl::StrCat(value.number(), "-", party) : value.number();
    ValueAccess access = seek(party, id, {&value});
    for (char digit = '2'; needs_id && access == ValueAccess::kDoesNotOpen && digit <= '9' && !open_locally(value);
         ++digit)
      access = seek(party, id + digit, {&value});
    if (open_locally(value)) return;
  }
  if (!needs_id || config_.nodes.empty() || readers().empty()) return;
  // A recording that waits for a second key has no certificate yet.
  const auto stored = value_at_any_node(config_, options_.timeout_s * 1000, "recordings/" + value.number());
  if (v1::RecordingsRecord recordings; stored && *stored && recordings.ParseFromString(**stored))
    for (const v1::PendingCorrection& pending : recordings.proposals().pending())
      if (std::ranges::count(readers(), pending.participant()) > 0) seek(pending.participant(), pending.id(), {&value});
}

void ValueReader::reveal(v1::CertificateRecord& certificate) {
  fetch_seeds(certificate);
  reveal_prices(certificate, [this](const v1::ConfidentialValue& value) { return open_locally(value); });
}

void ValueReader::reveal(v1::CorrectionRecord& correction) {
  fetch_seeds(correction);
  // A dry run's correction is not on the ledger, but its certificate is.
  fetch_seeds(correction.before().certificate());
  reveal_prices(correction, [this](const v1::ConfidentialValue& value) { return open_locally(value); });
}

RevealedState ValueReader::revealed(const StateReader& state) {
  return {state, [this](const v1::ConfidentialValue& value) { return open_locally(value); },
          [this](const v1::CertificateRecord& certificate) {
            fetch_seeds(certificate);
            return true;
          },
          [this](const v1::CorrectionRecord& correction) {
            fetch_seeds(correction);
            // A dry run's correction is not on the ledger, but its certificate is.
            fetch_seeds(correction.before().certificate());
            return true;
          }};
}

ValueOpener ValueReader::opener() {
  return [this](const v1::ConfidentialValue& value) {
    auto opened = open_locally(value);
    if (opened || !is_confidential_ || value.commitment().empty()) return opened;
    seek_by_number(value);
    return open_locally(value);
  };
}

ValueAccess ValueReader::access_to(const v1::CertificateRecord& certificate, const v1::ConfidentialValue& value) {
  fetch_seeds(certificate);
  return open_locally(value) ? ValueAccess::kOpens : finding_of(value.commitment()).failure;
}

ValueAccess ValueReader::access_to(const v1::CorrectionRecord& correction, const v1::ConfidentialValue& value) {
  fetch_seeds(correction);
  return open_locally(value) ? ValueAccess::kOpens : finding_of(value.commitment()).failure;
}

}  // namespace kimberlite::cli
