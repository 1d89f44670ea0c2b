// Connects the gRPC server to the node's TLS certificate. Thread-safe.
#pragma once

#include <grpcpp/security/server_credentials.h>

#include <memory>

#include "node/api/server_certificate.h"

namespace kimberlite::api {

/// Returns credentials that present the pair that `certificate` has in use, or that turn TLS off if it is null. They
/// must outlive the server, and only one thread at a time may pass connections to that server.
std::shared_ptr<grpc::ServerCredentials> grpc_credentials(std::shared_ptr<ServerCertificate> certificate);

}  // namespace kimberlite::api
