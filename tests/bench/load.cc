#include "tests/bench/load.h"

#include <grpcpp/grpcpp.h>

#include <chrono>
#include <condition_variable>
#include <deque>
#include <memory>
#include <mutex>
#include <stdexcept>
#include <thread>
#include <unordered_map>
#include <utility>

#include "kimberlite/v1/service.grpc.pb.h"
#include "proto/messages/envelope.h"
#include "tests/bench/statistics.h"

namespace kimberlite::bench {
namespace {

using Clock = std::chrono::steady_clock;

// Collects the responses and latencies of one run. add() is thread-safe.
struct ResponseCollector {
  std::mutex mutex;
  std::vector<double> latencies_ms;
  std::vector<cluster::FinalResponse> finals;
  std::size_t not_final_count{};
  Clock::time_point last;

  void add(const v1::SubmitResponse& response, Clock::time_point due) {
    const auto now = Clock::now();
    const std::lock_guard lock(mutex);
    last = now;
    if (response.outcome() == v1::OUTCOME_FINAL) {
      latencies_ms.push_back(std::chrono::duration<double, std::milli>(now - due).count());
      finals.push_back(
          {Digest::from_bytes(response.envelope_id()).value_or(Digest{}), response.height(), response.log_index()});
    } else {
      ++not_final_count;
    }
  }

  LoadResult result(Clock::time_point start) {
    const double seconds = std::chrono::duration<double>(last - start).count();
    return {0,
            static_cast<double>(latencies_ms.size()) / seconds,
            percentile(latencies_ms, 0.5),
            percentile(latencies_ms, 0.99),
            latencies_ms.size(),
            not_final_count,
            std::move(finals)};
  }
};

// One gRPC connection with a single SubmitMany stream.
class Client final : public grpc::ClientBidiReactor<v1::SubmitRequest, v1::SubmitResponse> {
 public:
  Client(const std::string& address, std::chrono::seconds timeout, ResponseCollector& responses)
      : responses_(responses) {
    grpc::ChannelArguments arguments;
    arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);  // Gives each client its own connection.
    stub_ = v1::Ledger::NewStub(grpc::CreateCustomChannel(address, grpc::InsecureChannelCredentials(), arguments));
    context_.set_deadline(std::chrono::system_clock::now() + timeout);
    stub_->async()->SubmitMany(&context_, this);
    AddHold();  // Required because writes start on the load's thread, outside gRPC's callbacks.
    StartRead(&response_);
    StartCall();
  }

  void submit(v1::SubmitRequest request, const Digest& id, Clock::time_point due) {
    const std::lock_guard lock(mutex_);
    due_.emplace(id, due);
    requests_.push_back(std::move(request));
    if (requests_.size() == 1) write_next();
  }
  /// Closes the stream and waits for outstanding responses. Envelopes without a response count as not final.
  void end() {
    std::unique_lock lock(mutex_);
    all_submitted_ = true;
    if (requests_.empty()) StartWritesDone();
    lock.unlock();
    RemoveHold();
    lock.lock();
    changed_.wait(lock, [this] { return done_; });
    for (const auto& [id, due] : due_) responses_.add({}, due);
  }

  void OnWriteDone(bool ok) override {
    const std::lock_guard lock(mutex_);
    requests_.pop_front();
    if (!ok)
      failed_ = true;
    else if (!requests_.empty())
      write_next();
    else if (all_submitted_)
      StartWritesDone();
  }
  void OnReadDone(bool ok) override {
    if (!ok) return;
    const auto id = Digest::from_bytes(response_.envelope_id()).value_or(Digest{});
    std::unique_lock lock(mutex_);
    const auto found = due_.find(id);
    if (found == due_.end()) throw std::runtime_error("a node sent a response for an unknown envelope");
    const auto due = found->second;
    due_.erase(found);
    lock.unlock();
    responses_.add(response_, due);
    StartRead(&response_);
  }
  void OnDone(const grpc::Status& /*status*/) override {
    const std::lock_guard lock(mutex_);
    done_ = true;
    changed_.notify_all();
  }

 private:
  void write_next() {
    if (failed_) return;
    grpc::WriteOptions options;
    if (requests_.size() > 1) options.set_buffer_hint();
    StartWrite(&requests_.front(), options);
  }

  ResponseCollector& responses_;
  std::unique_ptr<v1::Ledger::Stub> stub_;
  grpc::ClientContext context_;
  v1::SubmitResponse response_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<v1::SubmitRequest> requests_;  // The front request is being written.
  std::unordered_map<Digest, Clock::time_point, DigestHash> due_;
  bool all_submitted_{};
  bool failed_{};
  bool done_{};
};

}  // namespace

bool submit_until_final(cli::NodeClient& node, const std::string& envelope, std::int64_t timeout_ms) {
  return cluster::wait_until(timeout_ms, [&] {
    const auto response = node.submit(envelope, timeout_ms);
    return response && response->outcome() == v1::OUTCOME_FINAL;
  });
}

Load::Load(cluster::DaemonNetwork& network, LoadShape shape) : network_(network), shape_(std::move(shape)) {
  if (shape_.codes.empty()) shape_.codes = network.codes();
}

std::vector<std::string> Load::sign(std::size_t count) {
  const auto& issuers = network_.codes();
  std::vector<std::string> envelopes;
  envelopes.reserve(count);
  for (std::size_t i = 0; i < count; ++i) {
    const std::size_t issuer = shape_.first_number % issuers.size();
    envelopes.push_back(
        network_.issue(issuers[issuer], issuers[(issuer + 1) % issuers.size()], shape_.first_number, shape_.events));
    shape_.first_number += shape_.events;
  }
  return envelopes;
}

LoadResult Load::one_by_one(std::size_t count) {
  const auto envelopes = sign(count);
  ResponseCollector responses;
  const auto start = Clock::now();
  for (std::size_t i = 0; i < count; ++i) {
    const auto due = Clock::now();
    const auto response = network_.client(shape_.codes[i % shape_.codes.size()])
                              .submit(envelopes[i], std::chrono::milliseconds(shape_.timeout).count());
    responses.add(response.value_or(v1::SubmitResponse()), due);
  }
  return responses.result(start);
}

LoadResult Load::open_loop(double rate, double seconds) {
  return open_loop(sign(static_cast<std::size_t>(rate * seconds)), rate);
}

LoadResult Load::open_loop(const std::vector<std::string>& envelopes, double rate) const {
  const auto length = std::chrono::seconds(static_cast<std::int64_t>(static_cast<double>(envelopes.size()) / rate) + 1);
  LoadResult result = stream(envelopes, length + shape_.timeout, [rate](Clock::time_point start, std::size_t index) {
    const auto due = start + std::chrono::duration_cast<Clock::duration>(
                                 std::chrono::duration<double>(static_cast<double>(index) / rate));
    std::this_thread::sleep_until(due);
    return due;
  });
  result.offered_per_second = rate;
  return result;
}

LoadResult Load::closed_loop(const std::vector<std::string>& envelopes,
                             const std::function<void(std::size_t)>& wait) const {
  return stream(envelopes, shape_.timeout, [&wait](Clock::time_point /*start*/, std::size_t index) {
    wait(index);
    return Clock::now();
  });
}

LoadResult Load::stream(const std::vector<std::string>& envelopes, std::chrono::seconds timeout,
                        const Schedule& schedule) const {
  std::vector<v1::SubmitRequest> requests(envelopes.size());
  std::vector<Digest> ids;
  for (std::size_t i = 0; i < envelopes.size(); ++i) {
    if (!requests[i].mutable_envelope()->ParseFromString(envelopes[i]))
      throw std::runtime_error("cannot parse a generated envelope");
    ids.push_back(envelope_id(envelopes[i]));
  }
  ResponseCollector responses;
  std::vector<std::unique_ptr<Client>> clients;
  for (std::size_t i = 0; i < shape_.clients; ++i) {
    const std::string address = network_.address(shape_.codes[i % shape_.codes.size()]).grpc;
    clients.push_back(std::make_unique<Client>(address, timeout, responses));
  }
  const auto start = Clock::now();
  for (std::size_t i = 0; i < envelopes.size(); ++i)
    clients[i % clients.size()]->submit(std::move(requests[i]), ids[i], schedule(start, i));
  for (const auto& client : clients) client->end();
  return responses.result(start);
}

}  // namespace kimberlite::bench
