// Encrypts and opens confidential values in the local console. It reads ledger records from any node with the key of
// the browser's user, and sends no price. Thread-safe.
#pragma once

#include <boost/json.hpp>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

#include "cli/home/home.h"
#include "cli/local_console/console_keys.h"
#include "cli/local_console/node_selector.h"
#include "cli/terminal/context.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

class LocalValues {
 public:
  /// `options` select the home folder and the viewing keys. REQUIRES: `keys` and `selector` outlive this object.
  LocalValues(GlobalOptions options, GenesisDocument genesis, const ConsoleKeys& keys, NodeSelector& selector)
      : options_(std::move(options)), genesis_(std::move(genesis)), keys_(keys), selector_(selector) {}

  /// Answers POST /v1/complete as a node does. Fails with BAD_REQUEST, with UNKNOWN_KEY if the console lacks the
  /// request's key, or with the errors of the nodes and their proofs.
  Result<boost::json::object> complete(const std::string& body);
  /// Answers GET /v1/opening/NUMBER with the viewing keys, or else with the seeds from the user's own node. Fails with
  /// NOT_A_PARTICIPANT if no value opens for the user, and with UNAVAILABLE if that is because a node is offline.
  Result<boost::json::object> opening(const ConsoleUser& user, const std::string& number);

 private:
  /// The settings with which requests are made for one user.
  struct Session {
    GlobalOptions options;
    ClientConfig config;  ///< The selected node is the default.
  };
  Result<Session> session_of(const ConsoleUser& user);

  const GlobalOptions options_;
  const GenesisDocument genesis_;
  const ConsoleKeys& keys_;
  NodeSelector& selector_;
  std::mutex mutex_;
  std::map<std::string, std::shared_ptr<const AccessKey>> access_keys_;  ///< at most one for each of the console's keys
};

}  // namespace kimberlite::cli
