# Kimberlite has one CMake target for each module. See README.md for how to build and run it.
cmake_minimum_required(VERSION 4.4)
project(kimberlite VERSION 0.6.0 LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
# The code has no modules, and scanning for them would turn off unity builds.
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
list(APPEND CMAKE_MODULE_PATH "${CMAKE_SOURCE_DIR}/deploy/cmake")

# The install target does not depend on `all`, which would also build the tests.
set(CMAKE_SKIP_INSTALL_ALL_DEPENDENCY ON)
option(KIMBERLITE_TESTS "Build the tests" ON)
option(KIMBERLITE_FUZZ "Build the libFuzzer targets (clang only)" OFF)

include(KimberliteToolchain)
include(KimberliteDependencies)
include(KimberliteCommit)

enable_testing()
add_subdirectory(proto)
add_subdirectory(consensus)
add_subdirectory(storage)
add_subdirectory(node)
add_subdirectory(cli)
if(NOT KIMBERLITE_SANITIZE)
  add_subdirectory(deploy)
endif()
if(KIMBERLITE_TESTS OR KIMBERLITE_FUZZ)
  add_subdirectory(tests)
endif()
include(KimberliteBuildTime)
