# Kimberlite has one CMake target for each module. See README.md for how to build and run it.
cmake_minimum_required(VERSION 3.25)
project(kimberlite VERSION 0.6.0 LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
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
# Optimization doubles the compile time under sanitizers. It pays off only in the modules where tests are CPU-bound, so
# the other modules are not optimized.
if(KIMBERLITE_SANITIZE)
  foreach(module boost registers access tables net runtime console api cli)
    target_compile_options(kimberlite_${module} PRIVATE -O0)
  endforeach()
endif()
# These modules mostly put messages together, and leave the heavy work to libraries and the other modules. With less
# optimization, they compile in two thirds of the time.
if(CMAKE_BUILD_TYPE STREQUAL Release AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  foreach(target kimberlite_cli kimberlite_guidance kimberlite_office kimberlited)
    target_compile_options(${target} PRIVATE -O1 -fno-inline-functions-called-once)
    # Newer compilers refuse a header that was precompiled with -O2, because that level also sets machine options.
    if(CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 13)
      set_target_properties(${target} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
    endif()
  endforeach()
endif()
if(KIMBERLITE_TESTS OR KIMBERLITE_FUZZ)
  add_subdirectory(tests)
endif()
# Under sanitizers the targets have different flags, so they cannot share a header.
if(NOT KIMBERLITE_SANITIZE)
  include(KimberlitePrecompiledHeaders)
endif()
