#include "tests/cluster/chaos/clients.h"

#include <chrono>
#include <memory>
#include <random>
#include <stdexcept>

#include "cli/home/signing.h"
#include "kimberlite/v1/event.pb.h"
#include "tests/cluster/chaos/calls.h"

namespace kimberlite::chaos {
namespace {

constexpr std::int64_t kSubmitMs = 3'000;
constexpr std::int64_t kReadMs = 1'000;
constexpr std::size_t kReaders = 2;
// Pace the clients: chaos runs test correctness rather than throughput, and share the machine with the daemons.
constexpr std::chrono::milliseconds kBetweenCertificates{30};
constexpr std::chrono::milliseconds kBetweenTries{20};
constexpr std::chrono::milliseconds kBetweenReads{15};
constexpr int kLightPauseFactor = 16;
constexpr std::int64_t kHurryUs = 400'000;

std::vector<std::unique_ptr<cli::NodeClient>> connect(const std::vector<cli::NodeAddress>& addresses,
                                                      std::int64_t timeout_ms) {
  std::vector<std::unique_ptr<cli::NodeClient>> clients;
  for (const auto& address : addresses) clients.push_back(std::make_unique<cli::NodeClient>(address, timeout_ms));
  return clients;
}

}  // namespace

Clients::Clients(Testbed& testbed, std::uint64_t seed, bool is_light)
    : testbed_(testbed), codes_(testbed.network().codes()), is_light_(is_light) {
  std::vector<cli::Signer> signers;
  for (const auto& code : codes_) {
    addresses_.push_back(testbed.network().address(code));
    const auto signer = testbed.network().wallet().office(code, code + "-AUTHORITY");
    if (!signer) throw std::runtime_error(signer.error().to_string());
    signers.push_back(*signer);
  }
  for (std::size_t home = 0; home < codes_.size(); ++home)
    threads_.emplace_back([this, home, signer = signers[home]] { write(home, signer); });
  for (std::size_t reader = 0; reader < kReaders; ++reader)
    threads_.emplace_back([this, seed, reader] { read(seed + reader); });
}

Clients::~Clients() {
  stop();
}

void Clients::hurry() {
  hurry_until_us_ = now_us() + kHurryUs;
}

void Clients::pause(std::chrono::milliseconds time) const {
  std::this_thread::sleep_for(time);
  for (int step = 1; is_light_ && step < kLightPauseFactor && now_us() > hurry_until_us_; ++step)
    std::this_thread::sleep_for(time);
}

void Clients::stop() {
  stopping_ = true;
  for (auto& thread : threads_) thread.join();
  threads_.clear();
}

void Clients::write(std::size_t home, const cli::Signer& signer) {
  const auto nodes = connect(addresses_, kSubmitMs);
  const std::string& importer = codes_[(home + 1) % codes_.size()];
  for (std::uint64_t number = 1; !stopping_; ++number) {
    const auto event = cluster::DaemonNetwork::issue_event(codes_[home], importer, number);
    Certificate certificate{.number = event.certificate_issue().number(),
                            .envelope = testbed_.network().sign(signer, event)};
    certificate.id = cli::id_of_signed_bytes(certificate.envelope);
    const auto is_final = [&](std::size_t node) {
      return submit(testbed_, node, *nodes[node], certificate.envelope, kSubmitMs).outcome == CallOutcome::kFinal;
    };
    for (std::size_t node = home; !is_final(node); node = (node + 1) % nodes.size()) {
      if (stopping_) return;
      std::this_thread::sleep_for(kBetweenTries);
    }
    remember(certificate);
    pause(kBetweenCertificates);
  }
}

void Clients::read(std::uint64_t seed) {
  const auto nodes = connect(addresses_, kReadMs);
  std::mt19937_64 random(seed);
  while (!stopping_) {
    pause(kBetweenReads);
    const std::size_t node = random() % nodes.size();
    const auto kind = random() % 4;
    const auto certificate = recall(random());
    if (kind < 2 || certificate.envelope.empty())
      record_status(testbed_, node, *nodes[node]);
    else if (kind == 2)
      find(testbed_, node, *nodes[node], certificate.id);
    else
      find_state(testbed_, node, *nodes[node], certificate.id, certificate.number);
  }
}

void Clients::remember(const Certificate& certificate) {
  const std::lock_guard lock(mutex_);
  if (final_.size() < kRememberedMax)
    final_.push_back(certificate);
  else
    final_[next_final_++ % kRememberedMax] = certificate;
}

Clients::Certificate Clients::recall(std::uint64_t random) {
  const std::lock_guard lock(mutex_);
  return final_.empty() ? Certificate{} : final_[random % final_.size()];
}

}  // namespace kimberlite::chaos
