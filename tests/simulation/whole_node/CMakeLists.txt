# Simulates whole nodes (node/runtime and everything below it) in one process, on one thread, in virtual time.
file(GLOB whole_node_sources CONFIGURE_DEPENDS *.cc wrappers/*.cc byzantine/*.cc)
add_executable(node_simulation ${whole_node_sources})
target_link_libraries(node_simulation PRIVATE kimberlite_warnings kimberlite_runtime simulated_cluster test_world
  RocksDB::rocksdb-shared PkgConfig::sodium)
kimberlite_use_jemalloc(node_simulation)
# The linker replaces these functions with the versions in wrappers/. Those cache signature and envelope checks, let
# deliberately broken nodes skip checks, use smaller snapshot chunks, and avoid kernel timers.
set(open_envelope _ZN10kimberlite13open_envelopeESt17basic_string_viewIcSt11char_traitsIcEERKNS_6DigestE)
set(verify_consistency _ZN10kimberlite18verify_consistencyENS_6StrongINS_10LogSizeTagEmEERKNS_6DigestES2_S5_RKSt6vectorIS3_SaIS3_EE)
set(apply_envelope _ZN10kimberlite6ledger14apply_envelopeERKNS_11StateReaderERKNS0_9BlockInfoERKNS_14OpenedEnvelopeE)
set(take_snapshot _ZN10kimberlite7storage13StateSnapshot4takeERKNSt10filesystem7__cxx114pathERKNS0_8SnapshotENSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEEmRKSt8functionIFbmEE)
target_link_options(node_simulation PRIVATE LINKER:--wrap=crypto_sign_verify_detached LINKER:--wrap=${verify_consistency} LINKER:--wrap=${open_envelope}
  LINKER:--wrap=${apply_envelope} LINKER:--wrap=${take_snapshot}
  LINKER:--wrap=timerfd_create LINKER:--wrap=timerfd_settime)

# The check `evidence` runs the first seeds of this series.
add_test(NAME node_simulation.any_replicas COMMAND node_simulation --seed 11 --count 2)
add_test(NAME node_simulation.archive COMMAND node_simulation --archive ${CMAKE_CURRENT_SOURCE_DIR}/archive.txt)
foreach(check determinism canary evidence join judge recovery thin wipe words)
  add_test(NAME node_simulation.${check} COMMAND node_simulation --check ${check})
endforeach()
add_test(NAME node_simulation.credulous COMMAND node_simulation --check credulous --seed 1)
# With this seed, a block became final just as the previous checkpoint was due to be signed.
add_test(NAME node_simulation.quiet COMMAND node_simulation --check quiet --seed 6)
get_property(whole_node_tests DIRECTORY PROPERTY TESTS)
set_tests_properties(${whole_node_tests} PROPERTIES LABELS simulation)
