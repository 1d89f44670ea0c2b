# Disaster recovery with real daemons.
add_executable(recovery_tests conflict_test.cc last_resort_test.cc lower_bounds_test.cc procedure_test.cc)
target_link_libraries(recovery_tests PRIVATE kimberlite_warnings cluster_main GTest::gmock)
target_compile_definitions(recovery_tests PRIVATE KIMBERLITE_SOURCE_DIR="${CMAKE_SOURCE_DIR}"
  KIMBERLITED_PATH="$<TARGET_FILE:kimberlited>" KIMBERLITE_CLI_PATH="$<TARGET_FILE:kimberlite>")
kimberlite_cases(recovery_tests cluster 4 COST 500)
kimberlite_share_headers()
