# Each module has its own test program, built from tests/unit/<module>/*.cc, so that it can be tested alone.
add_compile_options(${KIMBERLITE_QUICKLY_BUILT})

# Fixtures that several programs use: the scenario year, and a network with participants that are not connected.
set(fixtures ledger/scenario_file.cc ledger/scenario_genesis.cc ledger/scenario_runner.cc
  rules_4/partial_world.cc rules_4/rules_4_world.cc)
add_library(unit_fixtures STATIC ${fixtures})
target_link_libraries(unit_fixtures PUBLIC test_ledger PRIVATE kimberlite_warnings GTest::gtest)
target_compile_definitions(unit_fixtures PRIVATE KIMBERLITE_SOURCE_DIR="${CMAKE_SOURCE_DIR}")

function(kimberlite_unit_test module processes)
  file(GLOB sources RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" CONFIGURE_DEPENDS ${module}/*.cc)
  list(REMOVE_ITEM sources ${fixtures})
  add_executable(unit_${module} ${sources})
  target_link_libraries(unit_${module} PRIVATE kimberlite_warnings ${ARGN} GTest::gtest_main GTest::gmock rapidcheck)
  target_compile_definitions(unit_${module} PRIVATE KIMBERLITE_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
  kimberlite_cases(unit_${module} unit ${processes})
endfunction()

# Several shards keep each ctest entry short. Each shard repeats the set-up that its tests share.
kimberlite_unit_test(proto 1 test_world OpenSSL::Crypto PkgConfig::sodium)
kimberlite_unit_test(consensus 1 kimberlite_consensus)
kimberlite_unit_test(storage 2 kimberlite_storage RocksDB::rocksdb-shared)
kimberlite_unit_test(ledger 1 unit_fixtures Boost::headers)
# Tests the changes of rules version 3. The `ledger` tests name the version that they apply to, or use the newest.
kimberlite_unit_test(rules_3 1 kimberlite_guidance unit_fixtures Boost::headers)
# Tests the changes of rules version 4, and the property that a hostile party can take or block nothing of others.
kimberlite_unit_test(rules_4 1 kimberlite_guidance unit_fixtures Boost::headers)
kimberlite_unit_test(hostile_actor 1 kimberlite_guidance unit_fixtures Boost::headers)
# Tests that every kind of wrong entry can be repaired with true statements.
kimberlite_unit_test(repairability 2 unit_fixtures kimberlite_tables)
target_sources(unit_repairability PRIVATE hostile_actor/balances.cc)
# Tests the corrections of rules version 5, each with the abuses that it must not allow.
kimberlite_unit_test(rules_5 1 kimberlite_guidance unit_fixtures Boost::headers)
kimberlite_unit_test(guidance 1 kimberlite_guidance kimberlite_tables unit_fixtures)
kimberlite_unit_test(access 1 kimberlite_access test_ledger)
kimberlite_unit_test(tables 2 unit_fixtures kimberlite_tables)
file(GLOB origin_tests CONFIGURE_DEPENDS tables/origins/*.cc)
target_sources(unit_tables PRIVATE ${origin_tests})
# Replays the scenario year with only a few participants connected.
kimberlite_unit_test(partial_adoption 1 unit_fixtures kimberlite_tables)
target_sources(unit_partial_adoption PRIVATE tables/year_tables.cc)
# Tests confidential values: the construction, the rules, and the totals of the scenario year.
kimberlite_unit_test(confidential 1 kimberlite_guidance unit_fixtures Boost::headers)
# Tests the chain of custody: its tables, its evidence files and their commands.
kimberlite_unit_test(custody 1 unit_fixtures kimberlite_cli)
target_sources(unit_custody PRIVATE proto/sample_proof.cc proto/samples.cc)
kimberlite_unit_test(office 1 kimberlite_office test_ledger)
kimberlite_unit_test(registers 1 kimberlite_registers test_world PkgConfig::zip)
kimberlite_unit_test(net 3 kimberlite_net)
# This test replaces a function of the C library, so it must be compiled separately.
set_source_files_properties(net/outlived_certificate_test.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
kimberlite_unit_test(runtime 3 kimberlite_runtime unit_fixtures RocksDB::rocksdb-shared)
# The Core tests wire up a core in the same way as the whole-node simulator.
target_sources(unit_runtime PRIVATE ${CMAKE_SOURCE_DIR}/tests/simulation/whole_node/process.cc)
kimberlite_unit_test(api 1 kimberlite_api)
# The HTTP tests fill a real store with the fixture of the storage tests.
target_sources(unit_api PRIVATE storage/test_chain.cc)
kimberlite_unit_test(http 1 kimberlite_cli test_world)
kimberlite_unit_test(monitor 1 kimberlite_cli test_ledger)
target_sources(unit_monitor PRIVATE cli/test_log.cc)
kimberlite_unit_test(cli 1 kimberlite_cli kimberlite_storage test_ledger)
target_sources(unit_cli PRIVATE proto/sample_proof.cc proto/samples.cc)
file(GLOB cli_module_tests CONFIGURE_DEPENDS cli/*/*.cc)
target_sources(unit_cli PRIVATE ${cli_module_tests})
target_link_options(unit_cli PRIVATE LINKER:--wrap=PKCS5_PBKDF2_HMAC
  LINKER:--wrap=fsync,--wrap=fdatasync,--wrap=rename,--wrap=renameat2)
kimberlite_use_jemalloc(unit_repairability)
kimberlite_use_jemalloc(unit_api unit_confidential unit_custody unit_hostile_actor unit_ledger unit_partial_adoption
  unit_rules_3 unit_rules_4 unit_runtime unit_storage unit_tables)

find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME source_rules
  COMMAND "${Python3_EXECUTABLE}" "${CMAKE_CURRENT_SOURCE_DIR}/source_rules/source_rules_test.py")
add_test(NAME test_report COMMAND "${Python3_EXECUTABLE}" "${CMAKE_SOURCE_DIR}/tests/report_test.py")
add_test(NAME new_code COMMAND "${Python3_EXECUTABLE}" "${CMAKE_SOURCE_DIR}/tests/lint/new_code_test.py")
set_tests_properties(source_rules test_report new_code PROPERTIES LABELS unit TIMEOUT ${KIMBERLITE_TEST_TIMEOUT_SECONDS})
add_test(NAME release_inventory COMMAND "${Python3_EXECUTABLE}" "${CMAKE_SOURCE_DIR}/tests/package/inventory_check.py"
  programs $<TARGET_FILE:kimberlite> $<TARGET_FILE:kimberlited>)
set_tests_properties(release_inventory PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT ${KIMBERLITE_TEST_TIMEOUT_SECONDS})
kimberlite_share_headers()
add_subdirectory(signature_guards)
