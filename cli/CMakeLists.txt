# The command-line client. It talks gRPC and HTTP to nodes, and can verify their responses without trusting them.
file(GLOB cli_sources CONFIGURE_DEPENDS *.cc */*.cc)
list(FILTER cli_sources EXCLUDE REGEX "/main\\.cc$")
add_library(kimberlite_cli STATIC ${cli_sources})
# p11-kit accesses keys on PKCS#11 tokens. libbsd reads a passphrase without echo, and restores the terminal on any
# signal.
target_link_libraries(kimberlite_cli
  PUBLIC kimberlite_proto kimberlite_registers kimberlite_ledger kimberlite_guidance kimberlite_tables kimberlite_console kimberlite_rpc Boost::headers
  PRIVATE kimberlite_warnings OpenSSL::SSL CLI11::CLI11 tomlplusplus::tomlplusplus gRPC::grpc++ PkgConfig::bsd PkgConfig::p11kit
    Threads::Threads)

add_executable(kimberlite main.cc)
target_link_libraries(kimberlite PRIVATE kimberlite_warnings kimberlite_cli)
