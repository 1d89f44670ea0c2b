// Reserves a range of ports for a shell test, prints the first port, and holds the range until its parent exits.
#include <sys/prctl.h>
#include <unistd.h>

#include <csignal>
#include <iostream>

#include "tests/world/ports.h"

int main() {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  const kimberlite::test::PortRange ports;
  // If the parent exited before the call above, this write fails and ends the program.
  if (!(std::cout << ports.first() << '\n' << std::flush)) return 1;
  pause();
}
