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
  reading/follow_log_test.cc submitting/guidance_test.cc
  health/endpoints_test.cc security/hostile_clients_test.cc security/hostile_peers_test.cc
  http_document_test.cc submitting/import_test.cc harness/byzantine_peer.cc
  health/doctor_test.cc health/partial_failure_test.cc health/stale_node_test.cc
  keys/epochs_test.cc keys/lost_keys_test.cc reading/members_only_cli_test.cc
  reading/access_control_test.cc reading/confidential_values_test.cc
  submitting/registers_test.cc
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

# No data is lost in a crash, or when a later release opens it.
add_executable(durability_tests faults_test.cc upgrade/old_network_test.cc)
target_link_libraries(durability_tests PRIVATE kimberlite_warnings cluster_main GTest::gmock)
target_compile_definitions(durability_tests PRIVATE KIMBERLITE_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
kimberlite_cases(durability_tests cluster 3)

# The shell tests and the browser tests get their ports from this program.
add_executable(reserve_ports harness/reserve_ports.cc)
target_link_libraries(reserve_ports PRIVATE kimberlite_warnings test_world)

# Registers the shell test `script`_test. Its name is that of the script without its folder, unless a name follows.
function(kimberlite_script_test script)
  get_filename_component(name "${script}" NAME)
  if(ARGN)
    set(name ${ARGN})
  endif()
  add_test(NAME ${name} COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/${script}_test" "${CMAKE_BINARY_DIR}")
  set_tests_properties(${name} PROPERTIES LABELS cluster)
endfunction()

foreach(script IN ITEMS
    alerts connect cutting_centre few_governments founding leaving line_ends localnet peers pilot proven_totals recorded_trade
    safeguards sample token concerns/agreement keys/card keys/proven_keys keys/theft keys/viewing_keys
    operations/attachment_backups operations/backup operations/backup_options
    operations/generated_client operations/later_peer operations/locked_office
    operations/mirror operations/monitor operations/outage operations/reload operations/setup_command
    operations/web_proxy private_data/full_disk private_data/losses private_data/mishaps private_data/years reading/workbook
    submitting/bad_week submitting/company_names submitting/corrections submitting/paper_history submitting/restrictions
    submitting/ways_in submitting/weekly_import)
  kimberlite_script_test(${script})
endforeach()
kimberlite_script_test(confidential/commands confidential_commands)
kimberlite_script_test(confidential/examples confidential_examples)
kimberlite_script_test(documents/commands document_commands)
kimberlite_script_test(submitting/confidential confidential_import)

# These tests mount a small disk.
set_tests_properties(full_disk years PROPERTIES SKIP_REGULAR_EXPRESSION "this machine permits no mounts")

# The agreement test must notice a client whose reviews ignore one kind of concern.
add_executable(kimberlite_ignoring_parcels $<TARGET_OBJECTS:kimberlite>)
target_link_libraries(kimberlite_ignoring_parcels PRIVATE kimberlite_warnings kimberlite_cli)
kimberlite_break(kimberlite_ignoring_parcels kimberlite_prepare node/prepare/advice.cc "  return concerns;"
  "std::erase_if(concerns.list, [](const auto& one) { return one.code() == \"importer_parcels\"; }); return concerns;")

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
  set_tests_properties(${name} PROPERTIES LABELS cluster)
endforeach()
# A high COST makes ctest start the longest tests first, so that both cores are busy until the end.
set_tests_properties(agreement browser.concerns browser.verdict monitor years PROPERTIES COST 900)
set_tests_properties(durability_tests.1 durability_tests.3 PROPERTIES COST 60)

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

add_custom_target(script_programs)
add_dependencies(script_programs kimberlite kimberlited mock_card proof_oracle reserve_ports shifted_clock token_spy)
# Runs many client commands in one process.
add_executable(run_commands concerns/run_commands.cc)
target_link_libraries(run_commands PRIVATE kimberlite_warnings kimberlite_cli)
add_custom_target(agreement)
add_dependencies(agreement kimberlite_ignoring_parcels run_commands script_programs)

add_subdirectory(chaos)
add_subdirectory(bounds)
add_subdirectory(recovery)
