#include "tests/cluster/harness/raw_call.h"

#include <grpcpp/generic/generic_stub.h>
#include <grpcpp/grpcpp.h>

#include <chrono>
#include <vector>

#include "proto/keys/access_token.h"

namespace kimberlite::cluster {
namespace {

constexpr std::chrono::seconds kCallTimeout{60};

/// Waits for the pending operation, and returns whether it succeeded.
bool await_operation(grpc::CompletionQueue& queue) {
  void* tag = nullptr;
  bool ok = false;
  return queue.Next(&tag, &ok) && ok;
}

std::string flatten(const grpc::ByteBuffer& buffer) {
  std::vector<grpc::Slice> slices;
  std::string bytes;
  if (!buffer.Valid() || !buffer.Dump(&slices).ok()) return bytes;
  for (const auto& slice : slices) bytes.append(reinterpret_cast<const char*>(slice.begin()), slice.size());
  return bytes;
}

}  // namespace

RawResponse raw_call(const std::string& address, const std::string& method, const std::string& request,
                     const std::string& access_token) {
  grpc::GenericStub stub(grpc::CreateChannel(address, grpc::InsecureChannelCredentials()));
  grpc::ClientContext context;
  context.set_deadline(std::chrono::system_clock::now() + kCallTimeout);
  if (!access_token.empty()) context.AddMetadata("authorization", std::string(kBearer) + access_token);
  grpc::CompletionQueue queue;
  const auto call = stub.PrepareCall(&context, method, &queue);
  call->StartCall(nullptr);
  await_operation(queue);
  const grpc::Slice slice(request);
  call->WriteLast(grpc::ByteBuffer(&slice, 1), grpc::WriteOptions(), nullptr);
  await_operation(queue);
  grpc::ByteBuffer response;
  call->Read(&response, nullptr);
  const bool responded = await_operation(queue);
  grpc::Status status;
  call->Finish(&status, nullptr);
  await_operation(queue);
  RawResponse out{status.error_code(), {}, responded ? flatten(response) : std::string()};
  const auto& trailers = context.GetServerTrailingMetadata();
  if (const auto reason = trailers.find("kimberlite-reason"); reason != trailers.end())
    out.reason.assign(reason->second.data(), reason->second.size());
  return out;
}

}  // namespace kimberlite::cluster
