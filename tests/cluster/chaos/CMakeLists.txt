# Chaos tests: inject real faults into loaded daemons and check the recorded history. See tests/README.md for how to run
# them.
add_library(chaos_checker STATIC history.cc checker.cc)
target_link_libraries(chaos_checker PUBLIC kimberlite_proto PRIVATE kimberlite_warnings)

add_library(chaos_links STATIC links/packet_switch.cc links/socket_traffic.cc links/tcp_relay.cc links/tun_device.cc)
target_link_libraries(chaos_links PUBLIC kimberlite_proto Boost::headers PRIVATE kimberlite_warnings)

# The private state of these classes uses types from anonymous namespaces, which GCC rejects in a unity build.
set_target_properties(chaos_links PROPERTIES UNITY_BUILD OFF)

add_executable(fault-relay links/relay_main.cc)
target_link_libraries(fault-relay PRIVATE kimberlite_warnings chaos_links)

# A library that is preloaded into daemons, so it has no dependencies.
add_library(shifted_clock MODULE shifted_clock.cc)
target_link_libraries(shifted_clock PRIVATE kimberlite_warnings)
# The library is preloaded, so it runs before a sanitizer's runtime is initialized.
target_compile_options(shifted_clock PRIVATE -fno-sanitize=all)
target_link_options(shifted_clock PRIVATE -fno-sanitize=all)
set_target_properties(shifted_clock PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)

add_executable(chaos
  calls.cc campaign.cc chaos_main.cc clients.cc clock_faults.cc disk_faults.cc fault.cc key_change.cc key_faults.cc
  exit_monitor.cc network_faults.cc node_clock.cc node_disk.cc node_log.cc pause_faults.cc process_faults.cc report.cc
  testbed.cc store_faults.cc)
target_link_libraries(chaos PRIVATE kimberlite_warnings chaos_checker chaos_links cluster_network CLI11::CLI11)
target_compile_definitions(chaos PRIVATE SHIFTED_CLOCK_PATH="$<TARGET_FILE:shifted_clock>")
add_dependencies(chaos shifted_clock)

add_executable(chaos_tests checker_test.cc links/relay_test.cc)
target_link_libraries(chaos_tests PRIVATE kimberlite_warnings chaos_checker chaos_links GTest::gtest_main)
kimberlite_cases(chaos_tests cluster 1)

add_executable(packet_switch_tests links/packet_switch_test.cc)
target_link_libraries(packet_switch_tests PRIVATE kimberlite_warnings chaos_links GTest::gtest_main)
execute_process(COMMAND unshare --net test -w /dev/net/tun
  RESULT_VARIABLE namespaces_refused OUTPUT_QUIET ERROR_QUIET)
if(namespaces_refused EQUAL 0)
  kimberlite_cases(packet_switch_tests cluster 1)
else()
  add_test(NAME packet_switch_tests COMMAND "${CMAKE_COMMAND}" -E echo "this machine permits no network namespaces")
  set_tests_properties(packet_switch_tests PROPERTIES LABELS cluster SKIP_REGULAR_EXPRESSION "no network namespaces")
endif()

# Short runs for CI, about 70 s and 15 s; tests/README.md describes long runs. The high COST makes ctest start them
# first.
add_test(NAME chaos.four_nodes COMMAND chaos --nodes 4 --seed 1 --light --cycles 12
  --kinds
  kill-loop,kill-all,isolate,bridge,cut-pair,lose,disk-full,power-cut,store-rot,disk-lost,old-backup,clock-jumps)
add_test(NAME chaos.four_nodes_behind_the_relay COMMAND chaos --nodes 4 --seed 1 --light --cycles 3 --network relay
  --kinds isolate-out,reset,split)
set_tests_properties(chaos.four_nodes chaos.four_nodes_behind_the_relay
  PROPERTIES LABELS cluster COST 1000)
kimberlite_share_headers()
