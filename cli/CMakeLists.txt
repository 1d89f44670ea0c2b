# The command-line client. It talks gRPC and HTTP to nodes, and can verify their responses without trusting them.
file(GLOB cli_sources CONFIGURE_DEPENDS *.cc */*.cc */*/*.cc)
list(FILTER cli_sources EXCLUDE REGEX "/main\\.cc$")
# Embeds the lists of the Kimberley Process's participants.
set(participant_source "#include \"cli/network/participant_list.h\"\n")
foreach(list_name 2026 2026b)
  set(participant_list "${CMAKE_CURRENT_SOURCE_DIR}/network/participants-${list_name}.toml")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${participant_list}")
  file(READ "${participant_list}" participant_text)
  string(APPEND participant_source
    "const std::string_view kimberlite::cli::kParticipants${list_name}File = R\"list(${participant_text})list\";\n")
endforeach()
file(CONFIGURE OUTPUT "${CMAKE_BINARY_DIR}/generated/participant_list.cc" @ONLY CONTENT "@participant_source@")
# Embeds the sandbox's sample, in the order of the fields of SampleFiles.
set(sample_source "#include \"cli/sample/sample.h\"\nconst kimberlite::cli::SampleFiles kimberlite::cli::kSampleFiles{\n")
foreach(sample_name events.ndjson office.json report.txt tour.txt tour_pilot.txt)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "sample/${sample_name}")
  file(READ "sample/${sample_name}" sample_text)
  string(APPEND sample_source "R\"sample(${sample_text})sample\",\n")
endforeach()
set(sample_files "${CMAKE_BINARY_DIR}/generated/sample_files.cc")
file(CONFIGURE OUTPUT "${sample_files}" @ONLY CONTENT "@sample_source@};\n")
set_source_files_properties("${sample_files}" PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
# Each unit that includes the option parser compiles much of it again, so those sources stay together.
file(GLOB command_sources CONFIGURE_DEPENDS
  commands/*.cc event/membership_fields.cc monitor/command_monitor.cc run.cc terminal/context.cc terminal/option_checks.cc)
list(REMOVE_ITEM cli_sources ${command_sources})
add_library(kimberlite_commands OBJECT ${command_sources})
add_library(kimberlite_cli STATIC ${cli_sources} $<TARGET_OBJECTS:kimberlite_commands>
  "${CMAKE_BINARY_DIR}/generated/participant_list.cc" "${sample_files}")
# The client changes most often. Its units are small, so that an edit is compiled and tested within a minute.
set_target_properties(kimberlite_commands PROPERTIES UNITY_BUILD_BATCH_SIZE 12)
set_target_properties(kimberlite_cli PROPERTIES UNITY_BUILD_BATCH_SIZE 39)
# p11-kit accesses keys on PKCS#11 tokens. libbsd reads a passphrase without echo, and restores the terminal on any
# signal.
foreach(library kimberlite_cli kimberlite_commands)
  target_link_libraries(${library}
    PUBLIC kimberlite_proto kimberlite_registers kimberlite_ledger kimberlite_guidance kimberlite_tables kimberlite_console
      kimberlite_rpc Boost::headers PkgConfig::p11kit
    PRIVATE kimberlite_warnings OpenSSL::SSL CURL::libcurl CLI11::CLI11 tomlplusplus::tomlplusplus gRPC::grpc++
      PkgConfig::bsd Threads::Threads absl::hash absl::time prometheus-cpp::core)
endforeach()

add_executable(kimberlite main.cc)
target_link_libraries(kimberlite PRIVATE kimberlite_warnings kimberlite_commit kimberlite_cli)
