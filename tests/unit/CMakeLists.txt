# Each module has its own test program, built from tests/unit/<module>/*.cc, so that it can be tested alone.
add_compile_options(${KIMBERLITE_QUICKLY_BUILT})

# Fixtures that several programs use: the scenario year, and a network with participants that are not connected.
set(fixtures ledger/scenario_file.cc ledger/scenario_genesis.cc ledger/scenario_runner.cc
  rules_4/partial_world.cc rules_4/rules_4_world.cc)
add_library(unit_fixtures STATIC ${fixtures})
target_link_libraries(unit_fixtures PUBLIC test_ledger PRIVATE kimberlite_warnings GTest::gtest)
target_compile_definitions(unit_fixtures PRIVATE KIMBERLITE_SOURCE_DIR="${CMAKE_SOURCE_DIR}")

# Seeded histories with mistakes and their repairs.
file(GLOB stories RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" CONFIGURE_DEPENDS repairability/*.cc)
list(FILTER stories EXCLUDE REGEX "_test\\.cc$")
list(APPEND fixtures ${stories})
add_library(unit_stories STATIC ${stories} hostile_actor/balances.cc)
target_link_libraries(unit_stories PUBLIC unit_fixtures PRIVATE kimberlite_warnings GTest::gtest)

function(kimberlite_unit_program program processes sources)
  add_executable(${program} ${sources})
  target_link_libraries(${program} PRIVATE kimberlite_warnings ${ARGN} GTest::gtest_main GTest::gmock rapidcheck)
  target_compile_definitions(${program} PRIVATE KIMBERLITE_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
  kimberlite_cases(${program} unit ${processes})
endfunction()

# kimberlite_unit_test(MODULE PROCESSES LIBRARY... [SLOW FILE...])
# The tests after SLOW form the program unit_MODULE_slow instead, which the daily tests leave out. List their fixtures too.
function(kimberlite_unit_test module processes)
  cmake_parse_arguments(PARSE_ARGV 2 given "" "" SLOW)
  file(GLOB_RECURSE sources RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" CONFIGURE_DEPENDS ${module}/*.cc)
  if(given_SLOW)
    list(TRANSFORM given_SLOW PREPEND ${module}/)
    kimberlite_unit_program(unit_${module}_slow 1 "${given_SLOW}" ${given_UNPARSED_ARGUMENTS})
    list(FILTER given_SLOW INCLUDE REGEX "_test\\.cc$")
  endif()
  list(REMOVE_ITEM sources ${fixtures} ${given_SLOW})
  kimberlite_unit_program(unit_${module} ${processes} "${sources}" ${given_UNPARSED_ARGUMENTS})
endfunction()

# Several shards keep each ctest entry short. Each shard repeats the set-up that its tests share.
kimberlite_unit_test(proto 1 test_world OpenSSL::Crypto PkgConfig::sodium SLOW protected_key_test.cc vector_file.cc)
kimberlite_unit_test(consensus 1 kimberlite_consensus)
kimberlite_unit_test(storage 1 kimberlite_storage RocksDB::rocksdb-shared SLOW crash_test.cc damage_test.cc
  database_test.cc store_import_test.cc crash_scenario.cc death_test_style.cc forgetful_env.cc test_chain.cc)
kimberlite_unit_test(ledger 1 unit_fixtures Boost::headers)
# Tests the changes of rules version 3. The `ledger` tests name the version that they apply to, or use the newest.
kimberlite_unit_test(rules_3 1 kimberlite_guidance unit_fixtures Boost::headers)
# Tests the changes of rules version 4, and the property that a hostile party can take or block nothing of others.
kimberlite_unit_test(rules_4 1 kimberlite_guidance unit_fixtures Boost::headers)
kimberlite_unit_test(hostile_actor 1 kimberlite_guidance kimberlite_tables unit_fixtures Boost::headers)
# Tests that every kind of wrong entry can be repaired with true statements.
kimberlite_unit_test(repairability 2 unit_stories kimberlite_tables)
# Tests that the tables, the tasks, the assessment and the browser's verifier agree about those histories.
kimberlite_unit_test(oracle 1 unit_stories kimberlite_guidance kimberlite_tables)
add_dependencies(unit_oracle kimberlite_console)
target_compile_definitions(unit_oracle PRIVATE KIMBERLITE_CONSOLE_GENERATED="${CMAKE_BINARY_DIR}/console/generated")
# Tests the corrections of rules version 5, each with the abuses that it must not allow.
kimberlite_unit_test(rules_5 1 kimberlite_guidance unit_fixtures Boost::headers)
# Tests the changes of rules version 6, each with the abuses that it must not allow.
kimberlite_unit_test(rules_6 1 kimberlite_guidance unit_fixtures Boost::headers)
# Replays the recorded verdicts with the text of every error blanked, which shows that no wording reaches the state.
kimberlite_unit_test(wording 1 unit_fixtures Boost::headers)
target_sources(unit_wording PRIVATE rules_6/frozen_verdicts_test.cc)
kimberlite_break(unit_wording kimberlite_proto proto/base/explanation.cc "std::string(words)" "std::string(words, 0, 0)")
kimberlite_unit_test(prepare 1 kimberlite_guidance kimberlite_tables unit_fixtures)
kimberlite_unit_test(access 1 kimberlite_access unit_fixtures)
# The tests of the scenario year's tables are all in one process, which writes those tables once.
kimberlite_unit_test(tables 2 unit_fixtures kimberlite_tables SLOW anomalies_test.cc columns_test.cc
  connection_pool_test.cc corrected_totals_test.cc explorer_queries_test.cc large_amounts_test.cc
  origins/year_flows_test.cc parcels_test.cc price_disclosure_test.cc row_filter_test.cc unknown_values_test.cc
  value_tables_test.cc year_test.cc origins/trade_oracle.cc year_tables.cc)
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
kimberlite_unit_test(api 1 kimberlite_api unit_fixtures SLOW disclosure/disclosure_test.cc disclosure/planted_ledger.cc)
# The HTTP tests fill a real store with the fixture of the storage tests.
target_sources(unit_api PRIVATE storage/test_chain.cc)
kimberlite_unit_test(http 1 kimberlite_cli test_world)
kimberlite_unit_test(monitor 1 kimberlite_cli test_ledger)
target_sources(unit_monitor PRIVATE cli/test_log.cc)
kimberlite_unit_test(cli 6  kimberlite_cli kimberlite_storage test_ledger)
target_sources(unit_cli PRIVATE proto/sample_proof.cc proto/samples.cc)
target_link_options(unit_cli PRIVATE LINKER:--wrap=PKCS5_PBKDF2_HMAC
  LINKER:--wrap=fsync,--wrap=fdatasync,--wrap=rename,--wrap=renameat2)
kimberlite_use_jemalloc(unit_oracle unit_repairability)
kimberlite_use_jemalloc(unit_api unit_api_slow unit_confidential unit_custody unit_hostile_actor unit_ledger
  unit_partial_adoption unit_rules_3 unit_rules_4 unit_runtime unit_storage unit_storage_slow unit_tables unit_tables_slow)
# The longest tests start first, as in tests/cluster.
set_tests_properties(unit_runtime.1 unit_runtime.2 unit_runtime.3 PROPERTIES COST 100)

find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME source_rules
  COMMAND "${Python3_EXECUTABLE}" "${CMAKE_CURRENT_SOURCE_DIR}/source_rules/source_rules_test.py")
add_test(NAME test_report COMMAND "${Python3_EXECUTABLE}" "${CMAKE_SOURCE_DIR}/tests/report_test.py")
add_test(NAME new_code COMMAND "${Python3_EXECUTABLE}" "${CMAKE_SOURCE_DIR}/tests/lint/new_code_test.py")
add_test(NAME ci_run COMMAND "${Python3_EXECUTABLE}" "${CMAKE_SOURCE_DIR}/tests/lint/ci_test.py")
add_test(NAME across_midnight COMMAND "${Python3_EXECUTABLE}" "${CMAKE_SOURCE_DIR}/tests/across_midnight_test.py")
set_tests_properties(source_rules test_report new_code ci_run across_midnight PROPERTIES LABELS unit)
add_test(NAME release_inventory COMMAND "${Python3_EXECUTABLE}" "${CMAKE_SOURCE_DIR}/tests/package/inventory_check.py"
  programs $<TARGET_FILE:kimberlite> $<TARGET_FILE:kimberlited>)
set_tests_properties(release_inventory PROPERTIES SKIP_RETURN_CODE 77)
kimberlite_share_headers()
add_subdirectory(signature_guards)
