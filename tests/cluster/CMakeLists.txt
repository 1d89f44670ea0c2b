# Tests with real daemons: processes, sockets, TLS, RocksDB on disk and gRPC.
add_compile_options(${KIMBERLITE_QUICKLY_BUILT})
add_library(cluster_network STATIC
  harness/daemon_network.cc harness/load.cc harness/process_stats.cc harness/rules_upgrade.cc harness/test_process.cc)
target_link_libraries(cluster_network PUBLIC kimberlite_cli test_world PRIVATE kimberlite_warnings)
target_compile_definitions(cluster_network PRIVATE
  KIMBERLITED_PATH="$<TARGET_FILE:kimberlited>" KIMBERLITE_CLI_PATH="$<TARGET_FILE:kimberlite>")
add_dependencies(cluster_network kimberlited kimberlite)
add_library(cluster_main STATIC harness/test_main.cc)
target_link_libraries(cluster_main PUBLIC cluster_network GTest::gtest PRIVATE kimberlite_warnings)

# A daemon that stands in for the next release by supporting one more rules version.
kimberlite_replaceable(kimberlite_ledger node/ledger/rules_version/newest_supported_version.cc)
add_executable(kimberlited_next $<TARGET_OBJECTS:kimberlited> upgrade/rules_of_next_release.cc)
target_link_libraries(kimberlited_next PRIVATE kimberlite_warnings kimberlite_api CLI11::CLI11 absl::synchronization)

add_executable(cluster_tests
  security/client_tls_test.cc chaos/node_clock.cc health/warnings_test.cc
  faults_test.cc reading/follow_log_test.cc submitting/guidance_test.cc
  health/endpoints_test.cc security/hostile_clients_test.cc security/hostile_peers_test.cc
  http_document_test.cc submitting/import_test.cc harness/byzantine_peer.cc
  health/doctor_test.cc health/partial_failure_test.cc health/stale_node_test.cc
  keys/epochs_test.cc keys/lost_keys_test.cc reading/members_only_cli_test.cc
  reading/access_control_test.cc reading/confidential_values_test.cc
  submitting/registers_test.cc upgrade/old_network_test.cc
  operator_test.cc submitting/plenary_test.cc harness/second_signature.cc
  security/secrets_test.cc snapshot_join_test.cc reading/log_stream_test.cc
  submitting/submission_stream_test.cc reading/tables_test.cc security/tampering_test.cc
  upgrade/too_old_node_test.cc harness/raw_call.cc harness/raw_http2.cc
  ../unit/api/http_client.cc ../unit/net/raw_peer.cc reading/applicant_test.cc
  upgrade/newest_rules_test.cc reading/download_test.cc reading/reader_clock_test.cc
  reading/confidential_tables_test.cc submitting/recording_test.cc reading/office_access_test.cc
  reading/office_mail_and_names_test.cc documents/access_test.cc documents/replication_test.cc)
target_link_libraries(cluster_tests PRIVATE
  kimberlite_warnings cluster_main kimberlite_net gRPC::grpc++ OpenSSL::SSL PkgConfig::sodium GTest::gmock)
target_compile_definitions(cluster_tests PRIVATE
  KIMBERLITE_SOURCE_DIR="${CMAKE_SOURCE_DIR}" KIMBERLITED_NEXT_PATH="$<TARGET_FILE:kimberlited_next>"
  KIMBERLITE_CLI_PATH="$<TARGET_FILE:kimberlite>" SHIFTED_CLOCK_PATH="$<TARGET_FILE:shifted_clock>")
add_dependencies(cluster_tests kimberlited_next shifted_clock)
# The tests can run in parallel: each network has its own ports and folder, and no test asserts on speed.
kimberlite_cases(cluster_tests cluster 12)

# The shell tests and the browser tests get their ports from this program.
add_executable(reserve_ports harness/reserve_ports.cc)
target_link_libraries(reserve_ports PRIVATE kimberlite_warnings test_world)

add_test(NAME localnet COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/localnet_test" "${CMAKE_BINARY_DIR}")
add_test(NAME peers COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/peers_test" "${CMAKE_BINARY_DIR}")
add_test(NAME connect COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/connect_test" "${CMAKE_BINARY_DIR}")
add_test(NAME sample COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/sample_test" "${CMAKE_BINARY_DIR}")
# Their sandboxes take the default ports, as those of the manual's tests do.
set_tests_properties(connect sample PROPERTIES RESOURCE_LOCK sandbox)
add_test(NAME founding COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/founding_test" "${CMAKE_BINARY_DIR}")
add_test(NAME few_governments COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/few_governments_test" "${CMAKE_BINARY_DIR}")
add_test(NAME line_ends COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/line_ends_test" "${CMAKE_BINARY_DIR}")
add_test(NAME token COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/token_test" "${CMAKE_BINARY_DIR}")
add_test(NAME safeguards COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/safeguards_test" "${CMAKE_BINARY_DIR}")
add_test(NAME recorded_trade COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/recorded_trade_test" "${CMAKE_BINARY_DIR}")
add_test(NAME paper_history COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/submitting/paper_history_test" "${CMAKE_BINARY_DIR}")
add_test(NAME cutting_centre COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/cutting_centre_test" "${CMAKE_BINARY_DIR}")
add_test(NAME proven_keys COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/keys/proven_keys_test" "${CMAKE_BINARY_DIR}")
add_test(NAME viewing_keys COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/keys/viewing_keys_test" "${CMAKE_BINARY_DIR}")
add_test(NAME theft COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/keys/theft_test" "${CMAKE_BINARY_DIR}")
add_test(NAME proven_totals COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/proven_totals_test" "${CMAKE_BINARY_DIR}")
add_test(NAME confidential_commands
  COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/confidential/commands_test" "${CMAKE_BINARY_DIR}")
set_tests_properties(confidential_commands PROPERTIES LABELS cluster TIMEOUT 300)
add_test(NAME confidential_examples
  COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/confidential/examples_test" "${CMAKE_BINARY_DIR}")
set_tests_properties(confidential_examples PROPERTIES LABELS cluster TIMEOUT 300)
add_test(NAME confidential_import
  COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/submitting/confidential_test" "${CMAKE_BINARY_DIR}")
set_tests_properties(confidential_import PROPERTIES LABELS cluster TIMEOUT 300)
add_test(NAME corrections COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/submitting/corrections_test" "${CMAKE_BINARY_DIR}")
set_tests_properties(corrections PROPERTIES LABELS cluster TIMEOUT 300)
add_test(NAME restrictions COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/submitting/restrictions_test" "${CMAKE_BINARY_DIR}")
set_tests_properties(restrictions PROPERTIES LABELS cluster TIMEOUT 300)
add_test(NAME company_names COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/submitting/company_names_test" "${CMAKE_BINARY_DIR}")
set_tests_properties(company_names PROPERTIES LABELS cluster TIMEOUT 300)
add_test(NAME document_commands COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/documents/commands_test" "${CMAKE_BINARY_DIR}")
set_tests_properties(document_commands PROPERTIES LABELS cluster TIMEOUT 300)
add_test(NAME workbook COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/reading/workbook_test" "${CMAKE_BINARY_DIR}")
set_tests_properties(workbook PROPERTIES LABELS cluster TIMEOUT 300)
add_test(NAME card COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/keys/card_test" "${CMAKE_BINARY_DIR}")
foreach(name IN ITEMS backup backup_options locked_office reload later_peer mirror monitor setup_command web_proxy
    generated_client)
  add_test(NAME ${name} COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/operations/${name}_test" "${CMAKE_BINARY_DIR}")
endforeach()
set_tests_properties(card backup backup_options locked_office reload later_peer mirror web_proxy generated_client
  setup_command PROPERTIES LABELS cluster TIMEOUT 400)
set_tests_properties(monitor PROPERTIES LABELS cluster TIMEOUT 900 COST 500)
foreach(name IN ITEMS losses mishaps)
  add_test(NAME ${name} COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/private_data/${name}_test" "${CMAKE_BINARY_DIR}")
  set_tests_properties(${name} PROPERTIES LABELS cluster TIMEOUT 600)
endforeach()
add_test(NAME alerts COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/alerts_test" "${CMAKE_BINARY_DIR}")
set_tests_properties(localnet peers founding line_ends alerts token viewing_keys PROPERTIES LABELS cluster TIMEOUT 300)
set_tests_properties(few_governments safeguards recorded_trade proven_keys proven_totals PROPERTIES LABELS cluster TIMEOUT 300)
set_tests_properties(connect cutting_centre paper_history sample theft PROPERTIES LABELS cluster TIMEOUT 300)

# The agreement test must notice a client whose reviews ignore one kind of concern.
add_executable(kimberlite_ignoring_parcels $<TARGET_OBJECTS:kimberlite>)
target_link_libraries(kimberlite_ignoring_parcels PRIVATE kimberlite_warnings kimberlite_cli)
kimberlite_break(kimberlite_ignoring_parcels kimberlite_guidance node/guidance/concerns/advice.cc "  return concerns;"
  "std::erase_if(concerns.list, [](const Concern& one) { return one.code() == \"importer_parcels\"; }); return concerns;")
add_test(NAME agreement COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/concerns/agreement_test" "${CMAKE_BINARY_DIR}")
set_tests_properties(agreement PROPERTIES LABELS cluster TIMEOUT 900)

# Generates proofs with the C++ verifier's verdicts, for comparison with the web console's verifier.
set(samples "${CMAKE_SOURCE_DIR}/tests/unit/proto")
add_executable(proof_oracle ../browser/support/proof_oracle.cc "${samples}/sample_proof.cc" "${samples}/sample_recovery.cc"
               "${samples}/samples.cc")
target_include_directories(proof_oracle PRIVATE "${samples}")
target_link_libraries(proof_oracle PRIVATE kimberlite_warnings test_world)

# Each file of the browser tests has its own network, so each is a test of its own, such as browser.observer.front.
set(browser "${CMAKE_SOURCE_DIR}/tests/browser")
file(GLOB browser_tests RELATIVE "${browser}" CONFIGURE_DEPENDS "${browser}/*.test.mjs" "${browser}/*/*.test.mjs")
foreach(file IN LISTS browser_tests)
  string(REPLACE ".test.mjs" "" name "browser.${file}")
  string(REPLACE "/" "." name "${name}")
  add_test(NAME ${name} COMMAND "${browser}/run" "${CMAKE_BINARY_DIR}" "${browser}/${file}")
  set_tests_properties(${name} PROPERTIES LABELS cluster TIMEOUT 900)
endforeach()
# A high COST makes ctest start the longest tests first, so that both cores are busy until the end.
set_tests_properties(agreement browser.concerns browser.verdict PROPERTIES COST 900)

# Not registered with ctest, because it needs the previous release, which CI builds from the git history.
add_executable(upgrade_tests upgrade/upgrade_test.cc)
target_link_libraries(upgrade_tests PRIVATE kimberlite_warnings cluster_network GTest::gtest_main)

kimberlite_share_headers()

# token_test preloads this library into the command-line client.
add_library(token_spy MODULE keys/token_spy.cc)
target_link_libraries(token_spy PRIVATE kimberlite_warnings PkgConfig::p11kit ${CMAKE_DL_LIBS})
# card_test loads this PKCS#11 module.
add_library(mock_card MODULE keys/mock_card.cc)
target_link_libraries(mock_card PRIVATE kimberlite_warnings PkgConfig::p11kit PkgConfig::sodium)
add_dependencies(cluster_tests token_spy mock_card)

add_subdirectory(chaos)
add_subdirectory(bounds)
add_subdirectory(recovery)
