// Fuzzes the first code that a peer's bytes reach: the frame decoder, fed in pieces, then the send window, the Hello
// parser and the inbox. The first input byte selects the size of the pieces, and the rest is the stream inside TLS. Not
// covered: TLS itself, and the replica's handling of messages (peer_message_fuzz.cc).
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "inbox.h"
#include "node/net/frame.h"
#include "node/net/hello.h"
#include "node/net/send_queue.h"
#include "node/runtime/peers/peer_inbox.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace kimberlite;
  constexpr std::size_t kQueuedBytes = 20'000;  // several windows, for the peer's receipts to act on
  if (size == 0) return 0;
  const std::size_t piece_bytes = std::size_t{1} + data[0];
  std::string_view stream(reinterpret_cast<const char*>(data) + 1, size - 1);
  net::FrameDecoder decoder(net::kFrameBytesMax, net::Protocol::kPaced);
  net::SendQueue queue;
  queue.reset(net::Protocol::kPaced);
  queue.push(net::Priority::kCatchUp, std::make_shared<const std::string>(kQueuedBytes, 'c'));
  fuzz::Inbox inbox;
  while (!stream.empty()) {
    std::string_view piece = stream.substr(0, piece_bytes);
    stream.remove_prefix(piece.size());
    for (;;) {
      const auto payload = decoder.next(piece);
      if (!payload) return 0;
      if (!*payload) break;
      KIMBERLITE_ASSERT(!(*payload)->empty() && (*payload)->size() < size, "a frame is a part of the stream");
      static_cast<void>(net::read_hello(**payload, test::sample_network().chain_id, TimeMs{1}));
      inbox.open(0, **payload);
    }
    KIMBERLITE_ASSERT(piece.empty(), "the decoder consumes all of its input");
    if (!queue.on_flow(decoder.take_flow(), TimeMs{static_cast<std::int64_t>(size - stream.size())})) return 0;
    std::string out;
    queue.fill(out, kQueuedBytes, TimeMs{});
  }
  return 0;
}
