#include "node/api/grpc_server.h"

#include <grpc/support/log.h>
#include <grpcpp/ext/proto_server_reflection_plugin.h>
#include <grpcpp/grpcpp.h>
#include <grpcpp/health_check_service_interface.h>

#include <chrono>
#include <utility>

#include "node/api/grpc_credentials.h"
#include "node/api/grpc_listener.h"
#include "node/api/ledger_service.h"
#include "node/api/node_service.h"
#include "node/runtime/platform/log.h"
#include "proto/messages/request_limit.h"

namespace kimberlite::api {
namespace {

constexpr auto kShutdownGrace = std::chrono::seconds(2);

class RunningServer final : public GrpcServer {
 public:
  RunningServer(runtime::Node& node, std::shared_ptr<ServerCertificate> certificate)
      : served_(node),
        credentials_(grpc_credentials(std::move(certificate))),
        ledger_(node, response_slots_),
        node_(node, response_slots_) {}

  ~RunningServer() override {
    listener_.reset();
    if (!server_) return;
    served_.watch_readiness({});
    server_->GetHealthCheckService()->SetServingStatus(false);
    server_->Shutdown(std::chrono::system_clock::now() + kShutdownGrace);
    server_->Wait();
  }

  Result<void> run(const std::string& listen) {
    TRY(listener_->listen(listen));
    grpc::EnableDefaultHealthCheckService(true);
    grpc::reflection::InitProtoReflectionServerBuilderPlugin();
    grpc::ServerBuilder builder;
    acceptor_ = builder.experimental().AddExternalConnectionAcceptor(
        grpc::ServerBuilder::experimental_type::ExternalConnectionType::FROM_FD, credentials_);
    builder.SetMaxReceiveMessageSize(kRequestBytesMax);
    builder.SetResourceQuota(grpc::ResourceQuota("kimberlite").Resize(kGrpcBytesMax));
    builder.AddChannelArgument(GRPC_ARG_SERVER_HANDSHAKE_TIMEOUT_MS, kGrpcHandshakeTimeoutMs);
    builder.AddChannelArgument(GRPC_ARG_MAX_CONNECTION_IDLE_MS, kGrpcIdleTimeoutMs);
    builder.AddChannelArgument(GRPC_ARG_KEEPALIVE_TIME_MS, kGrpcKeepaliveIntervalMs);
    builder.AddChannelArgument(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, kGrpcKeepaliveTimeoutMs);
    builder.AddChannelArgument(GRPC_ARG_HTTP2_MAX_PINGS_WITHOUT_DATA, 0);  // 0 means unlimited
    builder.AddChannelArgument(GRPC_ARG_HTTP2_MIN_RECV_PING_INTERVAL_WITHOUT_DATA_MS, kGrpcClientPingIntervalMinMs);
    builder.AddChannelArgument(GRPC_ARG_MAX_CONCURRENT_STREAMS, kGrpcCallsPerConnectionMax);
    builder.RegisterService(&ledger_);
    builder.RegisterService(&node_);
    server_ = builder.BuildAndStart();
    if (!server_)
      return fail(Reason::BAD_CONFIGURATION, "listen.grpc", "the gRPC server failed to start",
                  "Look for `grpc` events in the node's log for the cause.");
    report_health();
    listener_->start(std::chrono::milliseconds(kGrpcKeepaliveTimeoutMs), [this](int descriptor) {
      grpc::experimental::ExternalConnectionAcceptor::NewConnectionParameters connection;
      connection.fd = descriptor;
      acceptor_->HandleNewConnection(&connection);
    });
    return {};
  }

  [[nodiscard]] int port() const override { return listener_->port(); }

 private:
  // Makes the health of the server and of the Ledger service follow /readyz. The Node service is always serving.
  void report_health() {
    auto* health = server_->GetHealthCheckService();
    health->SetServingStatus(v1::Node::service_full_name(), true);
    served_.watch_readiness([health](bool ready) {
      health->SetServingStatus("", ready);
      health->SetServingStatus(v1::Ledger::service_full_name(), ready);
    });
    served_.status();  // waits for the core thread, so that the health status is set before the first request
  }

  runtime::Node& served_;
  const std::shared_ptr<grpc::ServerCredentials> credentials_;
  SlotPool response_slots_{kGrpcResponseBytesMax};
  LedgerService ledger_;
  NodeService node_;
  std::unique_ptr<grpc::experimental::ExternalConnectionAcceptor> acceptor_;
  std::unique_ptr<grpc::Server> server_;
  std::unique_ptr<GrpcListener> listener_ = std::make_unique<GrpcListener>();
};

}  // namespace

void redirect_grpc_log() {
  gpr_set_log_function([](gpr_log_func_args* line) {
    const auto level = line->severity == GPR_LOG_SEVERITY_ERROR ? runtime::Level::kError : runtime::Level::kInfo;
    runtime::log_event(level, "grpc", {{"message", line->message}});
  });
}

Result<std::unique_ptr<GrpcServer>> GrpcServer::start(const std::string& listen, runtime::Node& node,
                                                      std::shared_ptr<ServerCertificate> certificate) {
  auto server = std::make_unique<RunningServer>(node, std::move(certificate));
  TRY(server->run(listen));
  return std::unique_ptr<GrpcServer>(std::move(server));
}

}  // namespace kimberlite::api
