# libFuzzer targets, one program per file. Each asserts invariants that must hold for any input. Build them with the
# preset "fuzz". ctest runs each on its corpus for KIMBERLITE_FUZZ_SECONDS, and keeps new inputs in the build folder.
set(KIMBERLITE_FUZZ_SECONDS 10 CACHE STRING "How long ctest runs each fuzz target")

# Instrument the libraries under test, because coverage guides the fuzzer only in instrumented code. The
# linter's build has no sanitizer and runs nothing, and there the flag would invalidate the precompiled header.
foreach(library kimberlite_schema kimberlite_proto kimberlite_consensus kimberlite_storage kimberlite_ledger kimberlite_prepare kimberlite_guidance kimberlite_net
        kimberlite_facts kimberlite_custody kimberlite_office kimberlite_registers kimberlite_runtime kimberlite_api kimberlite_cli)
  if(TARGET ${library} AND KIMBERLITE_SANITIZE)
    target_compile_options(${library} PRIVATE -fsanitize=fuzzer-no-link)
  endif()
endforeach()

set(samples "${CMAKE_SOURCE_DIR}/tests/unit/proto")
add_library(kimberlite_fuzz_samples STATIC
  ${samples}/sample_proof.cc ${samples}/sample_recovery.cc ${samples}/samples.cc
  "${CMAKE_SOURCE_DIR}/tests/unit/registers/workbook_file.cc")
target_include_directories(kimberlite_fuzz_samples PUBLIC ${samples})
target_link_libraries(kimberlite_fuzz_samples PUBLIC test_world kimberlite_registers PkgConfig::zip)

file(GLOB fuzz_sources CONFIGURE_DEPENDS *_fuzz.cc)
foreach(source IN LISTS fuzz_sources)
  get_filename_component(target "${source}" NAME_WE)
  string(REGEX REPLACE "_fuzz$" "" name "${target}")
  add_executable(${target} ${source})
  target_link_options(${target} PRIVATE -fsanitize=fuzzer)
  target_link_libraries(${target} PRIVATE kimberlite_warnings kimberlite_fuzz_samples)
  foreach(room storage node/custody node/facts node/prepare node/guidance node/office node/registers node/net node/runtime node/api cli)
    file(STRINGS "${source}" uses_room REGEX "#include \"${room}/")
    if(uses_room)
      get_filename_component(library "${room}" NAME)
      target_link_libraries(${target} PRIVATE "kimberlite_${library}")
    endif()
  endforeach()
  set(found "${CMAKE_CURRENT_BINARY_DIR}/corpus/${name}")
  file(MAKE_DIRECTORY "${found}" "${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name}")
  add_test(NAME fuzz.${name}
    COMMAND ${target} -max_total_time=${KIMBERLITE_FUZZ_SECONDS} -timeout=60 -rss_limit_mb=2048
            "-artifact_prefix=${CMAKE_CURRENT_BINARY_DIR}/${name}-" "${found}" "${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name}")
  set_tests_properties(fuzz.${name} PROPERTIES LABELS fuzz)
endforeach()
target_link_libraries(office_request_fuzz PRIVATE test_ledger)
kimberlite_share_headers()

# The daemon's commands are not a library. An instrumented source cannot use the shared header, so this target comes last.
add_library(kimberlite_fuzzed_commands STATIC "${CMAKE_SOURCE_DIR}/node/commands/setup/setting_edit.cc")
target_link_libraries(kimberlite_fuzzed_commands PRIVATE kimberlite_proto tomlplusplus::tomlplusplus)
target_compile_options(kimberlite_fuzzed_commands PRIVATE -fsanitize=fuzzer-no-link)
target_link_libraries(setting_edit_fuzz PRIVATE kimberlite_fuzzed_commands)
