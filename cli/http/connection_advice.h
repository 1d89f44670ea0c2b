// The advice in the errors of failed connections, which is the same for gRPC and HTTP.
#pragma once

namespace kimberlite::cli {

inline constexpr const char* kTimeoutAdvice =
    "On a slow link, allow more time with --timeout. Otherwise try again later, or use another node.";
inline constexpr const char* kTlsAdvice =
    "Check that this port uses TLS, that the node's certificate is for this host name, and that --tls or client.toml "
    "names the CA of the node's certificate.";
/// For a server that closes a plaintext connection without a response, as a TLS port does.
inline constexpr const char* kMissingTlsAdvice =
    "If this port uses TLS, name the CA of the node's certificate with --tls or in client.toml. Otherwise try again "
    "later, or use another node.";

}  // namespace kimberlite::cli
