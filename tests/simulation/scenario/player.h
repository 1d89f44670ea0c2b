// Plays a scenario, line by line, on a simulated cluster with fixed timing, and records a trace of what the replicas
// do. Every packet takes 10 ms, disks and execution take no time, and Δ is 1000 ms. The commands are listed in
// tests/simulation/scenarios/README.md. Not thread-safe.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "consensus/leader_order.h"
#include "tests/simulation/replicas/deployment.h"
#include "tests/simulation/scenario/script.h"

namespace kimberlite::scenario {

class Player {
 public:
  Player();
  /// Executes one command. Throws std::runtime_error with the line number if the command is invalid or its expectation
  /// fails, and simulation::Violation if a consensus property is violated.
  void play(const Line& line);
  /// The commands played so far and the replicas' actions, one per line.
  [[nodiscard]] const std::vector<std::string>& trace() const { return trace_; }

 private:
  /// A cursor over a command's arguments.
  class Words;
  using Verb = void (Player::*)(Words&);

  void replicas(Words& words);
  void submit(Words& words);
  void events(Words& words);
  void run(Words& words);
  void until(Words& words);
  void cut(Words& words);
  void heal(Words& words);
  void drop(Words& words);
  void deliver(Words& words);
  void crash(Words& words);
  void start(Words& words);
  void pause(Words& words);
  void stall(Words& words);
  void back_up(Words& words);
  void roll_back(Words& words);
  void lose_disk(Words& words);
  void vote(Words& words);
  void propose(Words& words);
  void trace_switch(Words& words);
  void expect(Words& words);

  /// Parses a node: its number, or "L3" for the leader of view 3.
  [[nodiscard]] simulation::NodeId node_of(const std::string& word) const;
  /// Parses the remaining words as nodes. "all" means all running nodes.
  [[nodiscard]] std::vector<simulation::NodeId> nodes_of(Words& words) const;
  [[nodiscard]] bool holds(Words& words);
  [[nodiscard]] bool holds_at(const std::string& what, std::uint64_t number, simulation::NodeId id) const;
  [[nodiscard]] bool falls_quiet();
  void send_all(simulation::NodeId from, const std::vector<simulation::NodeId>& to, const consensus::Message& message);
  void note_proposal(const simulation::Packet& packet);
  void add_trace_line(const std::string& line);

  std::map<std::string, Verb> verbs_;
  std::unique_ptr<simulation::Deployment> deployment_;
  std::unique_ptr<consensus::LeaderOrder> order_;
  std::map<View, consensus::BlockRef> proposed_;  ///< the first block seen in each view
  std::vector<std::function<bool(simulation::NodeId, simulation::NodeId, const simulation::Packet&)>> drops_;
  std::vector<std::string> trace_;
  bool tracing_{true};
  std::uint64_t made_up_ = 0;
};

}  // namespace kimberlite::scenario
