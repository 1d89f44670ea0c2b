// A network of real daemons under rules version 4, with an HTTP client for documents. Not thread-safe.
#pragma once

#include <boost/json.hpp>
#include <chrono>
#include <fstream>
#include <string>

#include "cli/home/signing.h"
#include "proto/keys/access_token.h"
#include "proto/messages/document.h"
#include "proto/text/event_json.h"
#include "tests/cluster/harness/byzantine_peer.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/unit/api/http_client.h"

namespace kimberlite::cluster {

class DocumentNetwork : public DaemonNetwork {
 public:
  using Key = std::optional<cli::Signer>;

  /// Creates the network without starting it. The nodes replicate without a noticeable rate limit.
  explicit DocumentNetwork(NetworkOptions options = {}) : DaemonNetwork((options.rules = 4, options)) {
    for (const std::string& code : codes())
      std::ofstream(configuration(code), std::ios::app)
          << "\n[documents]\nkilobytes_per_second = 100000\nfree_megabytes_min = 1\n";
  }

  /// Replaces a text in the node's configuration, and restarts the node if it is running.
  void reconfigure(const std::string& code, const std::string& before, const std::string& after) {
    std::string text = read(configuration(code));
    write(configuration(code), text.replace(text.find(before), before.size(), after));
    if (runs(code)) restart(code, SIGTERM);
  }
  void restart(const std::string& code, int signal_number) {
    if (runs(code)) signal(code, signal_number);
    start(code);
    if (!wait_ready(code, kWaitTimeoutMs, false)) throw std::runtime_error("not ready: " + describe());
  }

  cli::Signer office(const std::string& code) { return wallet().office(code, code + "-AUTHORITY").value(); }
  static std::string path_of(const std::string& party, const std::string& content) {
    return "/v1/document/" + party + "-" + sha256(content).hex();
  }
  std::filesystem::path documents_folder(const std::string& code) const {
    return node_folder(code) / "data" / "documents";
  }
  std::filesystem::path file_at(const std::string& code, const std::string& party, const std::string& content) const {
    return documents_folder(code) / party / sha256(content).hex();
  }

  /// Returns a request's head, with an access token for the node `code` if there is a key.
  std::string head_of(const std::string& code, const Key& key, const std::string& method, const std::string& path,
                      const std::string& headers = "") const {
    std::string head = method + " " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\n" + headers;
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    const TimeMs until{std::chrono::duration_cast<std::chrono::milliseconds>(now).count() + kAccessTokenLifetimeMs / 2};
    if (key)
      head +=
          "Authorization: Bearer " + sign_access_token(*key->key, genesis().chain_id, key->party, code, until) + "\r\n";
    return head + "\r\n";
  }
  std::uint16_t http_port(const std::string& code) const { return port_of(address(code).http); }
  /// Sends a request. The status is 0 if the connection ended before the response was complete.
  api::HttpReply request(const std::string& code, const Key& key, const std::string& method, const std::string& path,
                         const std::string& headers = "", const std::string& body = "") const {
    api::HttpClient client(http_port(code));
    client.send(head_of(code, key, method, path, headers) + body);
    return client.read(method == "HEAD").value_or(api::HttpReply());
  }
  static std::string length_header(std::size_t bytes) { return "Content-Length: " + std::to_string(bytes) + "\r\n"; }
  api::HttpReply put(const std::string& code, const cli::Signer& key, const std::string& content) const {
    return request(code, key, "PUT", path_of(key.party, content), length_header(content.size()), content);
  }
  api::HttpReply get(const std::string& code, const Key& key, const std::string& party,
                     const std::string& content) const {
    return request(code, key, "GET", path_of(party, content));
  }
  /// Waits until the node sends exactly this content to an office.
  bool serves(const std::string& code, const std::string& party, const std::string& content) {
    return wait_until(kWaitTimeoutMs, [&] { return get(code, office("EC"), party, content).body == content; });
  }

  /// Submits an event, and returns "final" or the reason for its refusal.
  std::string submit(const std::string& code, const cli::Signer& key, const boost::json::object& event) {
    const TimeMs not_after{client(code).status()->ledger_time_ms() + 3'600'000};
    const auto envelope =
        cli::sign_event(genesis().chain_id, key, event_from_json(event).value(), not_after, cli::random_nonce());
    const auto response = test::must(client(code).submit(envelope.bytes, kWaitTimeoutMs));
    return response->outcome() == v1::OUTCOME_FINAL ? "final" : response->refusal().reason();
  }
  /// Submits `document.add` without uploading the file.
  std::string list(const std::string& code, const cli::Signer& key, const std::string& content,
                   const std::string& audience) {
    return submit(code, key,
                  {{"action", "document.add"},
                   {"digest", sha256(content).hex()},
                   {"bytes", content.size()},
                   {"type", "pdf"},
                   {"audience", audience}});
  }
  /// Uploads and lists a document of BW. Throws std::runtime_error on failure.
  void add(const std::string& code, const std::string& content, const std::string& audience = "participants") {
    const api::HttpReply reply = put(code, office("BW"), content);
    if (reply.status != 200) throw std::runtime_error("the upload failed: " + reply.body);
    if (const auto outcome = list(code, office("BW"), content, audience); outcome != "final")
      throw std::runtime_error("document.add failed: " + outcome);
  }

  /// Waits until the node's metrics have this line.
  bool reports(const std::string& code, const std::string& line) const {
    return wait_until(kWaitTimeoutMs,
                      [&] { return request(code, {}, "GET", "/metrics").body.contains("\n" + line + "\n"); });
  }
};

/// Returns the reason code of an error response.
inline std::string reason_in(const api::HttpReply& reply) {
  return std::to_string(reply.status) + " " + std::string(boost::json::parse(reply.body).at("reason").as_string());
}

}  // namespace kimberlite::cluster
