// Fuzzes the details of a failed gRPC call, which come from an untrusted server. They must always yield an error with a
// field.
#include "cli/nodes/call_error.h"

#include <grpcpp/support/status.h>

#include "edits.h"
#include "kimberlite/v1/service.pb.h"
#include "proto/base/assert.h"

namespace {

using namespace kimberlite;

std::string sample() {
  v1::RefusalDetail refusal;
  refusal.set_reason("OVERLOADED");
  refusal.set_field("pool");
  refusal.set_message("as many wait as the node allows");
  v1::RpcStatus status;
  status.set_code(grpc::StatusCode::RESOURCE_EXHAUSTED);
  status.add_details()->PackFrom(refusal);
  return status.SerializeAsString();
}

void check(const std::string& details) {
  const Error error = cli::error_of_call({grpc::StatusCode::RESOURCE_EXHAUSTED, "text", details}, "node");
  KIMBERLITE_ASSERT(!error.field.empty(), "an error names a field");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const std::string whole = sample();
  check(fuzz::text_of(data, size));
  check(fuzz::apply_edits(whole, data, size));
  return 0;
}
