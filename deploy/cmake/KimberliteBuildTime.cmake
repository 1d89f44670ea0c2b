# Keeps the build short: chooses how far each target is optimized, and which precompiled header it uses. Include this file
# after all targets exist.

# The code of these targets runs for every event or every simulated message, and is fully optimized.
set(computing_targets
  kimberlite_consensus kimberlite_custody kimberlite_ledger kimberlite_storage
  bench_load bench_tests kimberlite-bench node_simulation scenarios simulated_cluster simulation simulation_tests
  test_ledger test_world twins_network)
# These targets mostly put messages together, and leave the heavy work to libraries and the targets above.
set(coordinating_targets
  kimberlite_access kimberlite_api kimberlite_cli kimberlite_commands kimberlite_facts kimberlite_guidance kimberlite_net
  kimberlite_prepare kimberlite_office kimberlite_registers kimberlite_runtime kimberlite_tables kimberlited)
# These are optimized as little, but use no precompiled header.
set(supporting_targets kimberlite_boost kimberlite_console kimberlite_rpc kimberlite_schema)

# Under sanitizers, optimization doubles the compile time. The targets then have too many different flags to share a header.
if(KIMBERLITE_SANITIZE)
  foreach(target IN LISTS coordinating_targets ITEMS kimberlite_boost kimberlite_console)
    target_compile_options(${target} PRIVATE -O0)
  endforeach()
  return()
endif()

if(CMAKE_CXX_FLAGS_RELEASE STREQUAL -O2 AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  # This takes two thirds of the time of -O2.
  set(light_optimization -O1 -fno-inline-functions-called-once)
  # These passes do little for code that mostly calls functions. Without them, GCC's guesses about uninitialized variables
  # are false, so only the preset dev makes them.
  list(APPEND light_optimization -Wno-maybe-uninitialized -fira-region=one
    -fno-cprop-registers -fno-dse -fno-forward-propagate -fno-if-conversion -fno-if-conversion2 -fno-ipa-modref
    -fno-move-loop-invariants -fno-shrink-wrap -fno-thread-jumps -fno-tree-bit-ccp -fno-tree-ch -fno-tree-copy-prop
    -fno-tree-dominator-opts -fno-tree-dse -fno-tree-loop-optimize -fno-tree-pta -fno-tree-reassoc -fno-tree-sink
    -fno-tree-slsr)
endif()
foreach(target IN LISTS coordinating_targets supporting_targets)
  target_compile_options(${target} PRIVATE ${light_optimization})
endforeach()

# Defines the target `name`, which precompiles the headers in the further arguments for the list of targets `users`.
function(kimberlite_precompile name users)
  file(CONFIGURE OUTPUT "${CMAKE_BINARY_DIR}/generated/${name}.cc" CONTENT "")
  add_library(${name} OBJECT EXCLUDE_FROM_ALL "${CMAKE_BINARY_DIR}/generated/${name}.cc")
  # Keep this file out of unity builds, so that the linter skips it as generated code.
  set_target_properties(${name} PROPERTIES UNITY_BUILD OFF)
  target_link_libraries(${name} PRIVATE kimberlite_warnings kimberlite_proto)
  # A precompiled header is valid only with the same flags, and some libraries add this one.
  target_compile_options(${name} PRIVATE -pthread)
  target_precompile_headers(${name} PRIVATE ${ARGN})
  foreach(target IN LISTS users)
    if(TARGET ${target})
      target_compile_options(${target} PRIVATE -pthread)
      kimberlite_reuse_headers(${target} ${name})
    endif()
  endforeach()
endfunction()

set(common_headers
  <algorithm> <chrono> <filesystem> <fstream> <functional> <map> <memory> <mutex> <ranges> <set> <sstream> <string>
  <thread> <vector> <absl/strings/str_cat.h> <absl/strings/str_join.h> <boost/json.hpp>
  <kimberlite/v1/envelope.pb.h> <kimberlite/v1/event.pb.h> <kimberlite/v1/genesis.pb.h> <kimberlite/v1/proof.pb.h>
  <kimberlite/v1/state.pb.h>)
kimberlite_precompile(computing_headers "${computing_targets}" ${common_headers})
kimberlite_precompile(coordinating_headers "${coordinating_targets}" ${common_headers}
  <condition_variable> <deque> <expected> <future> <list> <absl/strings/str_replace.h> <absl/strings/str_split.h>
  <boost/asio/io_context.hpp> <boost/asio/ip/tcp.hpp> <boost/asio/post.hpp> <boost/asio/thread_pool.hpp>
  <kimberlite/v1/controls.pb.h> <kimberlite/v1/corrections.pb.h> <kimberlite/v1/documents.pb.h>
  <kimberlite/v1/recording.pb.h> <kimberlite/v1/service.pb.h> <kimberlite/v1/stock.pb.h>)
target_compile_options(coordinating_headers PRIVATE ${light_optimization})
target_link_libraries(coordinating_headers PRIVATE kimberlite_rpc)
# On Debian 13, linking gRPC defines this macro. Boost.Asio mentions it, so all users of the header must agree on it.
foreach(target IN LISTS coordinating_targets ITEMS coordinating_headers)
  target_compile_definitions(${target} PRIVATE NOMINMAX)
endforeach()
