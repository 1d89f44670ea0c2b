# The benchmark program, which ctest does not run. Only its soak checker and its computed minimum have tests.
# tests/cluster/bounds reuses its load generator.
add_library(bench_load STATIC load.cc)
target_link_libraries(bench_load PUBLIC cluster_network PRIVATE kimberlite_warnings gRPC::grpc++)

add_executable(kimberlite-bench
  costs.cc machine_limits.cc main.cc network_study.cc loss_study.cc recovery_study.cc rules_study.cc sizes_study.cc soak_checker.cc soak_study.cc
  documents_study.cc import_study.cc tables_study.cc trace_study.cc years_study.cc
  distances.cc sustained_study.cc worldwide_study.cc
  allocation_study.cc bulk_import_study.cc history_study.cc relayed_links.cc single_events.cc
  check_study.cc flows_study.cc growth_study.cc mixed_trade.cc)
target_link_libraries(kimberlite-bench PRIVATE
  kimberlite_warnings bench_load chaos_links kimberlite_consensus kimberlite_storage test_ledger
  RocksDB::rocksdb-shared OpenSSL::SSL CLI11::CLI11 absl::synchronization PkgConfig::zip)
# Use the same allocator as the nodes, because the clients compete with them for the machine.
kimberlite_use_jemalloc(kimberlite-bench)
# The scripts in this folder need these too, so that one target prepares every benchmark.
add_dependencies(kimberlite-bench reserve_ports shifted_clock)

add_executable(bench_tests distances.cc distances_test.cc soak_checker.cc soak_checker_test.cc)
target_link_libraries(bench_tests PRIVATE kimberlite_warnings kimberlite_proto GTest::gtest_main)
kimberlite_cases(bench_tests unit 1)
