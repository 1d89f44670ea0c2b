// A fixture with the steps of disaster recovery (deploy/manual/operations/disaster-recovery.md) on a network of real
// daemons. Not thread-safe.
#pragma once

#include <gmock/gmock.h>
#include <signal.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "proto/validators/validator_set.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::cluster {

class RecoveryFixture : public ::testing::Test {
 protected:
  using Words = std::vector<std::string>;
  static constexpr int kDaemonRefuses = 3;

  explicit RecoveryFixture(const NetworkOptions& options = {}) : network_(kept_or_new_network(options)) {
    std::filesystem::create_directory(network_.folder() / ".files");
  }
  ~RecoveryFixture() override {
    network_.kill_all();
    if (!std::filesystem::exists(prepared_folder())) kept_.reset();
  }
  static void TearDownTestSuite() { kept_.reset(); }

  /// Runs `prepare` on the new network in the suite's first test, and restores the resulting files in each later test.
  /// REQUIRES: `prepare` leaves all nodes stopped.
  void prepare_once(const std::function<void()>& prepare) const {
    namespace fs = std::filesystem;
    if (fs::exists(prepared_folder())) {
      fs::remove_all(network_.folder());
      fs::copy(prepared_folder(), network_.folder(), fs::copy_options::recursive);
      return;
    }
    prepare();
    if (!HasFailure()) fs::copy(network_.folder(), prepared_folder(), fs::copy_options::recursive);
  }

  /// Returns a path in a hidden folder, which the signer's search for lower bounds skips.
  std::string file(const std::string& name) const { return (network_.folder() / ".files" / name).string(); }
  std::filesystem::path data(const std::string& code) const { return network_.node_folder(code) / "data"; }

  /// Runs `kimberlite`, checks its exit status, and returns its output.
  std::string cli(const Words& command, int exit_code = 0) const {
    return run_cli_checked(network_, command, exit_code).output;
  }
  /// Runs `kimberlited` with a stopped node's configuration, checks its exit status, and returns its output.
  std::string run_daemon(const std::string& code, Words command, int exit_code = 0) const {
    command.insert(command.end(), {"--config", network_.configuration(code).string()});
    const auto printed = DaemonNetwork::run_daemon(command);
    EXPECT_EQ(printed.exit_code, exit_code) << printed.output;
    return printed.output;
  }
  /// Like run_daemon(), for a subcommand of `kimberlited recovery`.
  std::string run_recovery(const std::string& code, Words command, int exit_code = 0) const {
    command.insert(command.begin(), "recovery");
    return run_daemon(code, std::move(command), exit_code);
  }

  void stop(const Words& codes) {
    for (const std::string& code : codes)
      if (network_.runs(code)) network_.signal(code, SIGTERM);
  }
  /// Starts the nodes and waits until they respond, whether or not they have a quorum.
  void start(const Words& codes) {
    for (const std::string& code : codes) network_.start(code);
    for (const std::string& code : codes) ASSERT_TRUE(network_.wait_ready(code, kWaitTimeoutMs, false)) << code;
  }
  /// Finalizes one block with certificate `number`, and waits until every running node has it.
  void finalize(const std::string& code, std::uint64_t number) {
    commit(network_, code, number);
    catch_up_with(code);
  }
  /// Like finalize(), but every one of `voters` votes for the block, because only a bare quorum runs meanwhile.
  /// Otherwise a slow node can receive each block when it is already final, and then has no vote to make a statement
  /// from. REQUIRES: all nodes run, and `voters` are at most a quorum.
  void finalize_with_votes_of(const Words& voters, std::uint64_t number) {
    const std::size_t validators = network_.codes().size();
    Words spare = network_.codes();
    std::erase_if(spare, [&](const std::string& code) { return std::ranges::contains(voters, code); });
    spare.resize(validators - quorum(validators));
    stop(spare);
    commit(network_, voters.front(), number);
    start(spare);
    catch_up_with(voters.front());
  }

  void back_up(const std::string& code, const std::string& name) const {
    std::filesystem::copy(data(code), file(code + "." + name), std::filesystem::copy_options::recursive);
  }
  void restore(const std::string& code, const std::string& name) const {
    std::filesystem::remove_all(data(code));
    std::filesystem::copy(file(code + "." + name), data(code), std::filesystem::copy_options::recursive);
  }

  /// Makes the statements of stopped nodes, and returns their files.
  Words statements(const Words& codes) const {
    Words files;
    for (const std::string& code : codes) {
      files.push_back(file(code + ".statement"));
      run_recovery(code, {"statement", "--out", files.back()});
    }
    return files;
  }
  /// Makes new node keys and their signed registrations with the help of a running node, and returns the files.
  Words registrations(const std::string& running, const Words& codes) const {
    Words files;
    for (const std::string& code : codes) {
      files.push_back(file(code + ".registration"));
      cli({"keys", "new", file(code + ".key")});
      cli({"--node", network_.address(running).grpc, "node", "register", file(code + ".key"), "--as", code, "--save",
           files.back()});
    }
    return files;
  }
  /// Gives a stopped node an empty data folder and the key that registrations() made.
  void replace_machine(const std::string& code) const {
    network_.wipe(code);
    install_key(code);
  }
  void install_key(const std::string& code) const {
    std::filesystem::copy_file(file(code + ".key"), network_.node_folder(code) / "node.key",
                               std::filesystem::copy_options::overwrite_existing);
  }

  std::string propose(const std::string& code, const std::string& name, const std::vector<Words>& arguments,
                      int exit_code = 0) const {
    Words command{"propose", "--out", file(name)};
    for (const Words& some : arguments) command.insert(command.end(), some.begin(), some.end());
    return run_recovery(code, command, exit_code);
  }
  void sign(const std::string& name, const Words& codes) const {
    for (const std::string& code : codes) cli({"network", "recovery", file(name), "--as", code});
  }

  bool eventually_votes_in(const std::string& code, std::uint64_t epoch) {
    return wait_until(kWaitTimeoutMs, [&] {
      const auto status = network_.client(code).status();
      return status && status->epoch() == epoch && status->validator();
    });
  }

  DaemonNetwork& network_;

 private:
  void catch_up_with(const std::string& code) {
    ASSERT_TRUE(network_.wait_equal(test::must(network_.client(code).status())->final_height(), kWaitTimeoutMs))
        << network_.describe();
  }
  static DaemonNetwork& kept_or_new_network(const NetworkOptions& options) {
    if (!kept_) kept_ = std::make_unique<ReadyNetwork>(options);
    return *kept_;
  }
  std::filesystem::path prepared_folder() const { return network_.folder().parent_path() / "prepared"; }

  static inline std::unique_ptr<ReadyNetwork> kept_;
};

}  // namespace kimberlite::cluster
