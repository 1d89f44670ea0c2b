// Prints the standalone verifier exactly as nodes serve it. The build runs this program to make the release's copy.
#include <cstdlib>
#include <iostream>

#include "node/console/pages.h"

int main() {
  const auto page = kimberlite::console::page_at(kimberlite::console::kVerifierPath, "");
  if (!page) return EXIT_FAILURE;
  std::cout << page->body << std::flush;
  return std::cout ? EXIT_SUCCESS : EXIT_FAILURE;
}
