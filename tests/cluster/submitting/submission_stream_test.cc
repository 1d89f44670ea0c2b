// Tests submitting many envelopes over one SubmitMany stream.
#include <grpcpp/grpcpp.h>
#include <gtest/gtest.h>

#include <map>
#include <string>
#include <thread>
#include <vector>

#include "kimberlite/v1/service.grpc.pb.h"
#include "node/api/submission.h"
#include "proto/messages/envelope.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/raw_call.h"

namespace kimberlite::cluster {
namespace {

using SubmissionStreams = SharedNetworkTest;

struct StreamResult {
  std::multimap<Digest, v1::SubmitResponse> responses;  ///< Keyed by envelope id.
  grpc::Status status;
};

/// Writes all envelopes while reading responses, and cancels the stream early if `responses_wanted` is fewer.
StreamResult submit_many(const std::string& address, const std::vector<std::string>& envelopes,
                         std::size_t responses_wanted) {
  const auto stub = v1::Ledger::NewStub(grpc::CreateChannel(address, grpc::InsecureChannelCredentials()));
  grpc::ClientContext context;
  context.set_deadline(std::chrono::system_clock::now() + std::chrono::milliseconds(kWaitTimeoutMs));
  const auto stream = stub->SubmitMany(&context);
  std::jthread writer([&] {
    for (const std::string& envelope : envelopes) {
      v1::SubmitRequest request;
      if (!request.mutable_envelope()->ParseFromString(envelope) || !stream->Write(request)) return;
    }
    stream->WritesDone();
  });
  StreamResult result;
  v1::SubmitResponse response;
  while (result.responses.size() < responses_wanted && stream->Read(&response))
    result.responses.emplace(Digest::from_bytes(response.envelope_id()).value_or(Digest{}), response);
  if (responses_wanted < envelopes.size()) context.TryCancel();
  writer.join();
  result.status = stream->Finish();
  return result;
}

TEST_F(SubmissionStreams, EveryRequestGetsAResponseDespiteAnInvalidOne) {
  std::vector<std::string> envelopes;
  // On a slow machine, a single signer would reach the node's limit on its backlog.
  while (envelopes.size() < api::kStreamSubmissionsMax + 100)
    for (const std::string& code : network_.codes())
      envelopes.push_back(network_.issue(code, code == "IN" ? "BW" : "IN", next_number()));
  const std::string twice = envelopes.front();
  envelopes.push_back(twice);
  std::string altered = network_.issue("BW", "IN", next_number());
  altered.back() = static_cast<char>(altered.back() ^ 1);
  envelopes.insert(envelopes.begin() + 10, altered);

  auto [responses, status] = submit_many(network_.address("BW").grpc, envelopes, envelopes.size());
  EXPECT_TRUE(status.ok()) << status.error_message();
  ASSERT_EQ(responses.size(), envelopes.size());
  const auto& refused = responses.find(envelope_id(altered))->second;
  EXPECT_EQ(refused.outcome(), v1::OUTCOME_UNSPECIFIED);
  EXPECT_EQ(refused.refusal().reason(), "BAD_SIGNATURE");
  responses.erase(envelope_id(altered));
  for (const auto& [id, reply] : responses) {
    ASSERT_EQ(reply.outcome(), v1::OUTCOME_FINAL) << reply.refusal().reason();
    EXPECT_GT(reply.height(), 0U);
  }
  const auto [first, last] = responses.equal_range(envelope_id(twice));
  ASSERT_EQ(std::distance(first, last), 2);
  EXPECT_EQ(first->second.log_index(), std::next(first)->second.log_index()) << "the ledger must record it only once";
}

TEST_F(SubmissionStreams, RefusalCarriesItsReason) {
  const std::uint64_t number = next_number();
  commit(network_, "BW", number);
  const auto [responses, status] = submit_many(network_.address("AE").grpc, {network_.issue("BW", "IN", number)}, 1);
  ASSERT_EQ(responses.size(), 1U);
  EXPECT_EQ(responses.begin()->second.outcome(), v1::OUTCOME_REFUSED);
  EXPECT_EQ(responses.begin()->second.refusal().reason(), "DUPLICATE_NUMBER");
}

TEST_F(SubmissionStreams, MalformedRequestGetsAResponse) {
  const auto reply = raw_call(network_.address("BW").grpc, "/kimberlite.v1.Ledger/SubmitMany", "\xff\xff");
  EXPECT_EQ(reply.status, 0);
  v1::SubmitResponse response;
  ASSERT_TRUE(response.ParseFromString(reply.bytes));
  EXPECT_EQ(response.refusal().reason(), "MALFORMED");
  EXPECT_EQ(response.outcome(), v1::OUTCOME_UNSPECIFIED);
}

TEST_F(SubmissionStreams, EnvelopesBecomeFinalAfterTheClientCancels) {
  std::vector<std::string> envelopes;
  for (int i = 0; i < 50; ++i) envelopes.push_back(network_.issue("BW", "IN", next_number()));
  const auto [responses, status] = submit_many(network_.address("BW").grpc, envelopes, 1);
  EXPECT_EQ(status.error_code(), grpc::StatusCode::CANCELLED);
  const auto again = test::must(network_.client("BW").submit(envelopes.front(), kWaitTimeoutMs));
  EXPECT_EQ(again->outcome(), v1::OUTCOME_FINAL);
  commit(network_, "BW", next_number());
}

}  // namespace
}  // namespace kimberlite::cluster
