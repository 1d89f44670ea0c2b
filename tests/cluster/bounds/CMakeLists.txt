# Resource bounds tests: attack one node of a loaded network and check that it stays within its limits. See
# tests/README.md for how to run them.
add_library(bounds_checker STATIC sample_checker.cc limits.cc)
target_link_libraries(bounds_checker PUBLIC kimberlite_api PRIVATE kimberlite_warnings)

add_executable(bounds
  attack.cc bounds_main.cc campaign.cc consensus_attacks.cc envelope_attacks.cc
  port_attacks.cc report.cc request_attacks.cc ../chaos/node_log.cc ../harness/byzantine_peer.cc ../harness/raw_http2.cc
  ../../unit/net/raw_peer.cc)
target_link_libraries(bounds PRIVATE
  kimberlite_warnings bounds_checker bench_load cluster_network kimberlite_net OpenSSL::SSL CLI11::CLI11)

add_executable(bounds_tests sample_checker_test.cc)
target_link_libraries(bounds_tests PRIVATE kimberlite_warnings bounds_checker GTest::gtest_main)
kimberlite_cases(bounds_tests cluster 1)

# Short runs for CI, about 10 s each. They run serially, because they compare a node's resource usage and goodput under
# attack with a baseline. The highest COST makes ctest start them first, so that no core idles until other tests end.
add_test(NAME bounds.four_nodes COMMAND bounds --nodes 4 --seconds 1 --seconds-max 40 --rate 30 --goodput 0.3
  --kinds frames-ranges,next-epoch)
add_test(NAME bounds.unread_blocks COMMAND bounds --nodes 4 --seconds 1 --seconds-max 3 --rate 30 --goodput 0.3
  --kinds blocks-unread)
# The full run repeats these attacks under a load that follows the measured capacity.
add_test(NAME bounds.at_capacity CONFIGURATIONS full COMMAND bounds --nodes 4 --seconds 1 --seconds-max 4 --load 0.1
  --goodput 0.3 --kinds frames-ranges,next-epoch,blocks-unread)

# A deliberately broken daemon that effectively has no limit on inbound peer data. The checker must catch it.
add_executable(kimberlited_boundless $<TARGET_OBJECTS:kimberlited>)
target_link_libraries(kimberlited_boundless PRIVATE kimberlite_warnings kimberlite_api CLI11::CLI11 absl::synchronization)
kimberlite_break(kimberlited_boundless kimberlite_net node/net/internal/inbound_budget.cc
  "bytes_ > kInboundBytesMax)" "bytes_ > 4'096 * kInboundBytesMax)")
add_dependencies(bounds kimberlited_boundless)
add_test(NAME bounds.a_node_without_a_limit_is_caught COMMAND bounds --nodes 4 --seconds 1 --seconds-max 40 --rate 30
  --kinds frames-envelopes --daemon "$<TARGET_FILE:kimberlited_boundless>" --expect memory)
set_tests_properties(bounds.four_nodes bounds.unread_blocks bounds.at_capacity bounds.a_node_without_a_limit_is_caught
  PROPERTIES LABELS cluster RUN_SERIAL ON COST 10000)
kimberlite_share_headers()
