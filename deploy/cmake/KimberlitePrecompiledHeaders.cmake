# Precompiles the standard, Boost.JSON and protobuf headers that almost every optimized target includes. Parsing them
# takes about five seconds in each compilation. The tests that are built with other flags have their own header.
file(CONFIGURE OUTPUT "${CMAKE_BINARY_DIR}/generated/product_headers.cc" CONTENT "")
add_library(product_headers OBJECT EXCLUDE_FROM_ALL "${CMAKE_BINARY_DIR}/generated/product_headers.cc")
# Keep this file out of unity builds, so that the linter skips it as generated code.
set_target_properties(product_headers PROPERTIES UNITY_BUILD OFF)
target_link_libraries(product_headers PRIVATE kimberlite_warnings kimberlite_proto)
# A precompiled header is valid only with the same flags, and some libraries add this one.
target_compile_options(product_headers PRIVATE -pthread)
target_precompile_headers(product_headers PRIVATE
  <algorithm> <chrono> <filesystem> <fstream> <functional> <map> <memory> <mutex> <ranges> <set> <sstream> <string>
  <thread> <vector> <absl/strings/str_cat.h> <absl/strings/str_join.h> <boost/json.hpp>
  <kimberlite/v1/envelope.pb.h> <kimberlite/v1/event.pb.h> <kimberlite/v1/genesis.pb.h> <kimberlite/v1/proof.pb.h>
  <kimberlite/v1/state.pb.h>)

set(modules access api cli consensus custody guidance ledger net office registers runtime storage tables)
list(TRANSFORM modules PREPEND kimberlite_)
foreach(target IN LISTS modules ITEMS kimberlited bench_load bench_tests kimberlite-bench node_simulation scenarios
        simulated_cluster simulation simulation_tests test_ledger test_world twins_network)
  if(TARGET ${target})
    target_compile_options(${target} PRIVATE -pthread)
    target_precompile_headers(${target} REUSE_FROM product_headers)
  endif()
endforeach()
