#include "tests/simulation/whole_node/checks.h"

#include <sys/wait.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <map>
#include <set>
#include <string>

#include "kimberlite/v1/peer.pb.h"
#include "tests/simulation/whole_node/oracle.h"
#include "tests/simulation/whole_node/run.h"
#include "tests/world/full_run.h"

namespace kimberlite::whole_node {

namespace {

using simulation::expect;

bool determinism(std::uint64_t first_seed) {
  constexpr std::uint64_t kSeeds = 3;
  std::set<std::uint64_t> traces;
  bool same = true;
  for (std::uint64_t seed = first_seed; seed < first_seed + kSeeds; ++seed) {
    const std::uint64_t trace = run({.seed = seed}).trace_hash;
    same = same && trace == run({.seed = seed}).trace_hash;
    traces.insert(trace);
  }
  const bool good = expect(same, "the same seed gives the same trace");
  return expect(traces.size() == kSeeds, "different seeds give different traces") && good;
}

struct Canary {
  Broken broken;
  std::string property;
  std::string what;
  bool calm{};
  bool disaster{};
  std::uint64_t seeds_skipped{};  ///< For a rare violation, the search starts at a seed that is known to show it.
};

bool canary(std::uint64_t first_seed) {
  constexpr std::uint64_t kSeedsMax = 300;
  const std::vector<Canary> canaries{
      {Broken::kForgetfulJournal, "S3", "a journal that forgets synced votes"},
      {Broken::kForgetfulStore, "S4", "a store that loses committed blocks in a restart"},
      {Broken::kJournalWithStore, "S3", "a journal that is lost together with the store"},
      {Broken::kOtherRules, "S5", "nodes whose state does not match their log"},
      {Broken::kRottenJournals, "S3", "journals with the same corruption in both copies"},
      {Broken::kLostFenceRecord, "S1", "nodes that keep voting after signing a recovery statement", false, true},
      {Broken::kIgnoresRules, "S2", "nodes that accept invalid events, with a Byzantine peer"},
      {Broken::kFastClocks, "S2", "clocks that all run an hour ahead"},
      {Broken::kTooManyDead, "L1", "f + 1 validators that never come back"},
      {Broken::kNeverIdle, "Q1", "a node that is never quiet"},
      {Broken::kUndeclaredByzantine, "S3", "a node that votes twice"},
      {Broken::kUndeclaredByzantine, "S6", "a node that signs logs that do not exist"},
      {Broken::kTooManyByzantine, "S1", "f + 1 liars", false, false, 22},
      {Broken::kAnySignature, "S1", "nodes that verify no signatures, with a Byzantine peer"},
      {Broken::kAnySnapshot, "S1", "a node that accepts any snapshot, with a Byzantine peer", true, false, 18},
  };
  bool good = true;
  for (const Canary& one : canaries) {
    std::string seen = "no violation in " + std::to_string(kSeedsMax) + " seeds";
    for (std::uint64_t seed = first_seed + one.seeds_skipped; seed < first_seed + kSeedsMax; ++seed) {
      const auto violation =
          run({.seed = seed, .broken = one.broken, .calm = one.calm, .disaster = one.disaster}).violation;
      if (!violation || !violation->starts_with(one.property + ":")) continue;
      seen = "seed " + std::to_string(seed) + ", " + violation->substr(0, violation->find('\n'));
      break;
    }
    good = expect(seen.starts_with("seed"), one.what + ": " + seen) && good;
  }
  return good;
}

/// Checks that a node which accepts a forged log range halts, at the latest when it executes that range. The runs
/// happen in a child process, because halting ends the process. REQUIRES: no simulation has run yet, since forking is
/// unsafe once a store has started threads.
bool credulous(std::uint64_t first_seed) {
  constexpr std::uint64_t kSeedsMax = 300;
  std::fflush(nullptr);
  const pid_t child = fork();
  if (child == 0) {
    if (std::freopen("/dev/null", "w", stderr) == nullptr) std::_Exit(0);
    for (std::uint64_t seed = first_seed; seed < first_seed + kSeedsMax; ++seed)
      run({.seed = seed, .broken = Broken::kAnyRange, .calm = true});
    std::_Exit(0);
  }
  int status = 0;
  const bool stopped = child > 0 && waitpid(child, &status, 0) == child && status != 0;
  return expect(stopped, stopped ? "nodes that accept any range of the log stop themselves"
                                 : "no node stopped in " + std::to_string(kSeedsMax) + " seeds");
}

/// Requires evidence in only half of the runs, because a node can detect a double vote only if it receives both votes,
/// directly or in a certificate.
bool evidence(std::uint64_t first_seed) {
  using simulation::Fault;
  constexpr std::uint64_t kSeeds = 60;
  constexpr std::uint64_t kEquivocationsMin = 5;
  const std::uint64_t runs_wanted = test::is_full_run() ? kSeeds : 2;
  std::uint64_t equivocated = 0;
  std::uint64_t named = 0;
  bool good = true;
  for (std::uint64_t seed = first_seed; seed < first_seed + kSeeds && equivocated < runs_wanted; ++seed) {
    const auto result = run({.seed = seed});
    if (result.violation) good = expect(false, "seed " + std::to_string(seed) + ": " + *result.violation);
    if (result.faults.of(Fault::kDoubleVote) + result.faults.of(Fault::kEquivocation) < kEquivocationsMin) continue;
    ++equivocated;
    if (result.evidence > 0) ++named;
  }
  return expect(equivocated > 0 && named * 2 >= equivocated, "evidence names only validators that voted twice, in " +
                                                                 std::to_string(named) + " of " +
                                                                 std::to_string(equivocated) + " runs") &&
         good;
}

/// Networks of each size recover without a violation. With one statement fewer, the oracle finds a lost final block.
bool recovery(std::uint64_t first_seed) {
  constexpr std::uint64_t kSeedsMax = 60;
  const std::uint64_t recoveries = test::is_full_run() ? 3 : 1;
  bool good = true;
  for (const std::size_t replicas : {4, 5, 6, 7, 9}) {
    const std::string size = std::to_string(replicas) + " validators";
    std::uint64_t recovered = 0;
    for (std::uint64_t seed = first_seed; seed < first_seed + kSeedsMax && recovered < recoveries; ++seed) {
      const auto result = run({.seed = seed, .replicas = replicas, .disaster = true});
      if (result.violation) good = expect(false, size + ", seed " + std::to_string(seed) + ": " + *result.violation);
      recovered += result.faults.of(simulation::Fault::kQuorumLost);
    }
    good = expect(recovered >= recoveries, size + " recover " + std::to_string(recovered) + " times") && good;
    std::string lost;
    std::uint64_t tried = first_seed;
    for (; tried < first_seed + kSeedsMax; ++tried) {
      lost = run({.seed = tried, .replicas = replicas, .broken = Broken::kTooFewStatements, .disaster = true})
                 .violation.value_or("");
      if (lost.starts_with("S1:")) break;
    }
    good = expect(lost.starts_with("S1:"), size + " with too few statements: seed " + std::to_string(tried) + ", " +
                                               lost.substr(0, lost.find('\n'))) &&
           good;
  }
  return good;
}

bool quiet(std::uint64_t first_seed) {
  bool good = true;
  for (const std::size_t replicas : {2, 3, 4, 7}) {
    const std::string seen = run({.seed = first_seed, .replicas = replicas, .calm = true}).violation.value_or("");
    good = expect(seen.empty(), std::to_string(replicas) + " fault-free nodes send messages only for events" +
                                    (seen.empty() ? "" : ": " + seen)) &&
           good;
  }
  return good;
}

// Checks that the trace can describe anything a Byzantine node sends, including garbage and votes of an invalid kind.
bool words(std::uint64_t /*first_seed*/) {
  v1::PeerMessage vote;
  vote.mutable_vote()->mutable_vote()->set_kind(static_cast<v1::VoteKind>(9));
  v1::PeerMessage certificate;
  certificate.mutable_certificate()->set_kind(static_cast<v1::VoteKind>(9));
  bool good = true;
  for (const std::string& frame :
       {vote.SerializeAsString(), certificate.SerializeAsString(), std::string(), std::string(9, '\xff')}) {
    const std::string seen = describe_frame(frame);
    good = expect(!seen.empty(), "a frame of " + std::to_string(frame.size()) + " bytes: " + seen) && good;
  }
  return good;
}

}  // namespace

const simulation::Checks& checks() {
  static const simulation::Checks all{{"determinism", determinism}, {"canary", canary},      {"credulous", credulous},
                                      {"evidence", evidence},       {"judge", check_oracle}, {"quiet", quiet},
                                      {"join", check_idle_join},    {"recovery", recovery},  {"thin", check_thin_links},
                                      {"wipe", check_lost_votes},   {"words", words}};
  return all;
}

}  // namespace kimberlite::whole_node
