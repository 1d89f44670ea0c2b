// The part of HttpSession that receives a document. It passes each piece of the body to the disk, so it needs only one
// piece of memory.
#include <boost/asio/post.hpp>
#include <utility>

#include "node/api/http/http_documents.h"
#include "node/api/http/internal/http_session.h"

namespace kimberlite::api {

void HttpSession::start_upload(const ApiRequest& api_request) {
  const auto length = parser_->content_length();
  auto upload = begin_document_upload(shared_.backend, api_request, length ? std::optional(*length) : std::nullopt);
  if (!upload) return end_upload(std::move(upload.error()));
  upload_slot_ = shared_.uploads.acquire(client_, 1, [weak = weak_from_this(), executor = stream_.get_executor()] {
    boost::asio::post(executor, [weak] {
      if (const auto self = weak.lock(); self && self->upload_) self->reset_connection();
    });
  });
  if (!upload_slot_)
    return end_upload(error_response({Reason::OVERLOADED, "documents", "this node is receiving too many files"}));
  upload_ = *std::move(upload);
  send_continue([self = shared_from_this()] {
    // The parser may have read the beginning of the body together with the header.
    const std::size_t buffered = std::min<std::uint64_t>(self->buffer_.size(), self->upload_->bytes());
    self->file_piece_.assign(static_cast<const char*>(self->buffer_.data().data()), buffered);
    self->proceed([self, buffered] { self->add_upload_piece(buffered, self->upload_->bytes()); });
  });
}

// Passes the first `size` bytes of `file_piece_` to the upload, which still lacks `remaining` bytes, and reads on.
void HttpSession::add_upload_piece(std::size_t size, std::uint64_t remaining) {
  if (const Result<void> added = upload_->append({file_piece_.data(), size}); !added)
    return end_upload(upload_error_response(added.error()));
  record_progress();
  remaining -= size;
  if (remaining == 0) return end_upload(finish_document_upload(*upload_));
  file_piece_.resize(runtime::documents::piece_bytes_at(0, remaining));
  stream_.tcp().expires_after(std::chrono::milliseconds(kHttpIdleTimeoutMs));
  stream_.async_read_some(
      boost::asio::buffer(file_piece_),
      [self = shared_from_this(), remaining](const boost::system::error_code& error, std::size_t bytes) {
        if (error) return self->stream_.tcp().close();
        self->proceed([self, bytes, remaining] { self->add_upload_piece(bytes, remaining); });
      });
}

// The connection is not reused, because a refused upload leaves its body unread.
void HttpSession::end_upload(ApiResponse response) {
  release_body();
  start_response(std::move(response), parser_->get(), false);
}

}  // namespace kimberlite::api
