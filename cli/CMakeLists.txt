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
add_library(kimberlite_cli STATIC ${cli_sources} "${CMAKE_BINARY_DIR}/generated/participant_list.cc")
# p11-kit accesses keys on PKCS#11 tokens. libbsd reads a passphrase without echo, and restores the terminal on any
# signal.
target_link_libraries(kimberlite_cli
  PUBLIC kimberlite_proto kimberlite_registers kimberlite_ledger kimberlite_guidance kimberlite_tables kimberlite_console kimberlite_rpc Boost::headers
    PkgConfig::p11kit
  PRIVATE kimberlite_warnings OpenSSL::SSL CURL::libcurl CLI11::CLI11 tomlplusplus::tomlplusplus gRPC::grpc++ PkgConfig::bsd
    Threads::Threads absl::hash absl::time prometheus-cpp::core)

add_executable(kimberlite main.cc)
target_link_libraries(kimberlite PRIVATE kimberlite_warnings kimberlite_commit kimberlite_cli)
