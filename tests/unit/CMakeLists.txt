# One program a room, so that a room can be built and tested alone: tests/unit/<room>/*.cc against its library.
add_compile_options(${KIMBERLITE_QUICKLY_BUILT})
function(kimberlite_unit_test room processes)
  file(GLOB sources CONFIGURE_DEPENDS ${room}/*.cc)
  if(NOT sources)
    return()
  endif()
  add_executable(unit_${room} ${sources})
  target_link_libraries(unit_${room} PRIVATE kimberlite_warnings ${ARGN} GTest::gtest_main GTest::gmock rapidcheck)
  target_compile_definitions(unit_${room} PRIVATE KIMBERLITE_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
  kimberlite_cases(unit_${room} unit ${processes})
endfunction()

# Most of those with several processes wait, for disks or for peers.
kimberlite_unit_test(proto 1 test_world OpenSSL::Crypto PkgConfig::sodium)
kimberlite_unit_test(consensus 1 kimberlite_consensus)
kimberlite_unit_test(storage 6 kimberlite_storage RocksDB::rocksdb-shared)
kimberlite_unit_test(ledger 1 test_ledger Boost::headers)
# What number 3 of the rules changes. Those of `ledger` hold under both numbers, but for those that name number 2.
kimberlite_unit_test(rules_3 1 kimberlite_guidance test_ledger Boost::headers)
target_sources(unit_rules_3 PRIVATE ledger/scenario_file.cc ledger/scenario_genesis.cc ledger/scenario_stage.cc)
kimberlite_unit_test(guidance 1 kimberlite_guidance test_ledger)
kimberlite_unit_test(access 1 kimberlite_access test_ledger)
kimberlite_unit_test(tables 1 test_ledger kimberlite_tables)
# The tables are made of the year that the rules' tests play.
target_sources(unit_tables PRIVATE ledger/scenario_file.cc ledger/scenario_genesis.cc ledger/scenario_stage.cc)
kimberlite_unit_test(registers 1 kimberlite_registers test_world PkgConfig::zip)
kimberlite_unit_test(net 3 kimberlite_net)
# It puts a function of its own in the place of one of the C library.
set_source_files_properties(net/outlived_certificate_test.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
kimberlite_unit_test(runtime 4 kimberlite_runtime test_world RocksDB::rocksdb-shared)
# A core whose threads and peers are the test's is wired as the simulation of whole nodes wires it.
target_sources(unit_runtime PRIVATE ${CMAKE_SOURCE_DIR}/tests/simulation/whole_node/process.cc)
kimberlite_unit_test(api 1 kimberlite_api)
# The real store behind the HTTP side is filled as the storage tests fill theirs.
target_sources(unit_api PRIVATE storage/test_chain.cc)
kimberlite_unit_test(cli 1 kimberlite_cli kimberlite_storage test_world)

find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME house.include_graph
  COMMAND "${Python3_EXECUTABLE}" "${CMAKE_CURRENT_SOURCE_DIR}/house/house_test.py")
add_test(NAME test_report COMMAND "${Python3_EXECUTABLE}" "${CMAKE_SOURCE_DIR}/tests/report_test.py")
set_tests_properties(house.include_graph test_report PROPERTIES LABELS unit TIMEOUT 60)
kimberlite_share_headers()
add_subdirectory(signature_guards)
