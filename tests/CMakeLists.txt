# The tests mirror the source tree, and each folder declares its own programs. See tests/README.md for how to run them.

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # GCC guesses that a returned reference points into a temporary argument. The tests' keys are in a static cache.
  add_compile_options(-Wno-dangling-reference)
endif()

# tests/run builds only what the chosen tests need. A test named TARGET or TARGET.SUFFIX needs that target, and any other
# test needs script_programs. tests/ctest sets the time limit for all tests.

# Registers a GoogleTest program with ctest, split into `processes` shards. Further arguments are ctest properties.
function(kimberlite_cases program label processes)
  foreach(process RANGE 1 ${processes})
    math(EXPR shard "${process} - 1")
    add_test(NAME ${program}.${process} COMMAND ${program})
    set_tests_properties(${program}.${process} PROPERTIES LABELS "${label};cases"
      ENVIRONMENT "GTEST_TOTAL_SHARDS=${processes};GTEST_SHARD_INDEX=${shard}" ${ARGN})
  endforeach()
endfunction()

# Links a test program with the daemon's allocator, which saves a fifth of the time of tests that mostly allocate.
# Sanitizer builds have their own allocator.
function(kimberlite_use_jemalloc)
  if(NOT KIMBERLITE_SANITIZE)
    foreach(program IN LISTS ARGN)
      target_link_libraries(${program} PRIVATE PkgConfig::jemalloc)
    endforeach()
  endif()
endfunction()

# Compiles a product source outside the unity build, so that a test program can link its own version of that object.
function(kimberlite_replaceable library source)
  set_source_files_properties("${CMAKE_SOURCE_DIR}/${source}" TARGET_DIRECTORY ${library}
    PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()

# Builds `program` with a copy of a product source in which `text` is replaced. Such broken variants show that a test or
# its oracle detects the fault. Configuration fails if the source does not contain `text`.
function(kimberlite_break program library source text replacement)
  kimberlite_replaceable(${library} ${source})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/${source}")
  file(READ "${CMAKE_SOURCE_DIR}/${source}" content)
  string(FIND "${content}" "${text}" found)
  if(found EQUAL -1)
    message(FATAL_ERROR "\"${text}\" is no longer in ${source}: update the call of kimberlite_break for ${program}")
  endif()
  string(REPLACE "${text}" "${replacement}" content "${content}")
  file(CONFIGURE OUTPUT "${CMAKE_CURRENT_BINARY_DIR}/${program}_broken.cc" CONTENT "${content}" @ONLY)
  target_sources(${program} PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/${program}_broken.cc")
endfunction()

# Optimizing a test takes longer than it saves, especially under sanitizers. Simulations and benchmarks do not use these
# flags, and are optimized like the product.
set(KIMBERLITE_QUICKLY_BUILT -Og)
if(KIMBERLITE_SANITIZE)
  set(KIMBERLITE_QUICKLY_BUILT -O0)
  add_compile_options(-O0)
endif()

# Test programs share one precompiled header, so all of them need the flags that some libraries would add.
add_compile_definitions(GTEST_HAS_PTHREAD=1)
add_compile_options(-pthread)
# GoogleTest's EXPECT macros expand to an if-else, so GCC warns about every unbraced `if` that contains one.
add_compile_options(-Wno-dangling-else)
file(CONFIGURE OUTPUT "${CMAKE_CURRENT_BINARY_DIR}/test_headers.cc" CONTENT "")
add_library(test_headers OBJECT EXCLUDE_FROM_ALL "${CMAKE_CURRENT_BINARY_DIR}/test_headers.cc")
target_compile_options(test_headers PRIVATE ${KIMBERLITE_QUICKLY_BUILT})
target_link_libraries(test_headers PRIVATE kimberlite_warnings kimberlite_proto)
target_precompile_headers(test_headers PRIVATE
  <algorithm> <chrono> <filesystem> <fstream> <functional> <map> <memory> <random> <set> <sstream> <string> <thread> <vector>
  <absl/strings/str_cat.h> <absl/strings/str_join.h> <boost/json.hpp> <gmock/gmock.h> <gtest/gtest.h>
  <kimberlite/v1/envelope.pb.h> <kimberlite/v1/event.pb.h> <kimberlite/v1/proof.pb.h> <kimberlite/v1/state.pb.h>)

# Makes every target in the current folder use the shared precompiled header.
function(kimberlite_share_headers)
  get_property(programs DIRECTORY PROPERTY BUILDSYSTEM_TARGETS)
  foreach(program IN LISTS programs)
    kimberlite_reuse_headers(${program} test_headers)
  endforeach()
endfunction()

add_subdirectory(world)
if(KIMBERLITE_TESTS)
  foreach(folder unit simulation twins cluster compatibility manual bench)
    if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt")
      add_subdirectory(${folder})
    endif()
  endforeach()
endif()
if(KIMBERLITE_FUZZ)
  add_subdirectory(fuzz)
endif()
