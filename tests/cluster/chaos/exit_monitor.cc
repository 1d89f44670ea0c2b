#include "tests/cluster/chaos/exit_monitor.h"

#include <signal.h>
#include <sys/wait.h>

#include <fstream>
#include <sstream>

namespace kimberlite::chaos {

ExitMonitor::ExitMonitor(Testbed& testbed, std::size_t node)
    : testbed_(testbed),
      node_(node),
      file_(testbed.network().log_file(testbed.code(node))),
      begin_(std::filesystem::file_size(file_)) {}

Result<void> ExitMonitor::check_exit_reason() const {
  const auto status = testbed_.network().reap(testbed_.code(node_));
  if (!status) return {};
  std::ifstream file(file_);
  file.seekg(static_cast<std::streamoff>(begin_));
  std::ostringstream text;
  text << file.rdbuf();
  const std::string output = text.str();
  // SIGABRT counts as a deliberate stop: a read that cannot return an error fails an assertion instead.
  const bool stopped = WIFEXITED(*status) || (WIFSIGNALED(*status) && WTERMSIG(*status) == SIGABRT);
  const bool named = output.find("STORE_") != std::string::npos || output.find("JOURNAL_") != std::string::npos;
  if (stopped && named) return {};
  return fail(Reason::STORE_IO, testbed_.code(node_),
              "exited with wait status " + std::to_string(*status) + " without logging a reason: " + output);
}

}  // namespace kimberlite::chaos
