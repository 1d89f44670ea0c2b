// Measures client latency when a node is killed or stopped under load.
#include <csignal>

#include "tests/bench/load.h"
#include "tests/bench/studies.h"

namespace kimberlite::bench {
namespace {

constexpr std::int64_t kUpMs = 60'000;
constexpr double kBeforeSeconds = 3;

bool study_loss(const LossStudy& study, const char* how, int signal, ReportText& text) {
  cluster::DaemonNetwork network({.nodes = 4});
  network.start_all();
  if (!network.wait_all_ready(kUpMs)) {
    text.line("the nodes did not become ready:%s", network.describe().c_str());
    return false;
  }
  auto staying = network.codes();
  const std::string leaving = staying.back();
  staying.pop_back();
  Load load(network, {.codes = staying});
  const auto before = load.open_loop(study.rate, kBeforeSeconds);
  const auto envelopes = load.sign(static_cast<std::size_t>(study.rate * study.seconds));
  network.signal(leaving, signal);
  const auto after = load.open_loop(envelopes, study.rate);
  text.line("| %s | %.1f, %.1f | %.1f, %.1f | %zu |", how, before.p50_ms, before.p99_ms, after.p50_ms, after.p99_ms,
            after.not_final_count);
  return network.wait_equal(1);
}

}  // namespace

bool study_losses(const LossStudy& study, ReportText& text) {
  text.line("\n| one of four nodes | p50, p99 ms before | in the first %.0f s after | not final |", study.seconds);
  text.line("|---|---:|---:|---:|");
  const bool killed = study_loss(study, "killed", SIGKILL, text);
  return study_loss(study, "stopped", SIGTERM, text) && killed;
}

}  // namespace kimberlite::bench
