# Kimberlite: one target a room, and who may link (and so include) whom. README.md says how to build and run.
cmake_minimum_required(VERSION 3.25)
project(kimberlite VERSION 0.3.1 LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
list(APPEND CMAKE_MODULE_PATH "${CMAKE_SOURCE_DIR}/deploy/cmake")

# Installing builds nothing: the tests would come along.
set(CMAKE_SKIP_INSTALL_ALL_DEPENDENCY ON)
option(KIMBERLITE_TESTS "Build the tests" ON)
option(KIMBERLITE_FUZZ "Build the libFuzzer targets (clang only)" OFF)

include(KimberliteToolchain)
include(KimberliteDependencies)

enable_testing()
add_subdirectory(proto)
add_subdirectory(consensus)
add_subdirectory(storage)
add_subdirectory(node)
add_subdirectory(cli)
if(NOT KIMBERLITE_SANITIZE)
  add_subdirectory(deploy)
endif()
# Under sanitizers a compiler optimises for as long as it translates. That pays where tests compute: rules, trees and disks.
# Those of the thread sanitizer wait.
if(KIMBERLITE_SANITIZE)
  set(rooms boost registers access tables net runtime console api cli)
  if(KIMBERLITE_SANITIZE STREQUAL "thread")
    list(APPEND rooms schema rpc proto consensus storage ledger)
  endif()
  foreach(room IN LISTS rooms)
    target_compile_options(kimberlite_${room} PRIVATE -O0)
  endforeach()
endif()
if(KIMBERLITE_TESTS OR KIMBERLITE_FUZZ)
  add_subdirectory(tests)
endif()
