#include "proto/base/gzip.h"

#include <zlib.h>

#include "proto/base/assert.h"

namespace kimberlite {
namespace {

constexpr int kGzipWindowBits = 15 + 16;  // adding 16 selects the gzip format in zlib
constexpr int kMemoryLevel = 8;           // zlib's default
constexpr std::size_t kPieceBytes = 64 * 1024;

// zlib takes a non-const input pointer, although it does not modify the input.
void set_zlib_input(z_stream& stream, std::string_view bytes) {
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
  stream.avail_in = static_cast<uInt>(bytes.size());
}

}  // namespace

GzipStream::GzipStream() : stream_(std::make_unique<z_stream>()) {
  KIMBERLITE_ASSERT(deflateInit2(stream_.get(), Z_DEFAULT_COMPRESSION, Z_DEFLATED, kGzipWindowBits, kMemoryLevel,
                                 Z_DEFAULT_STRATEGY) == Z_OK,
                    "zlib has enough memory to compress");
}

GzipStream::~GzipStream() {
  deflateEnd(stream_.get());
}

std::string GzipStream::add(std::string_view piece) {
  return deflate_piece(piece, Z_SYNC_FLUSH);
}

std::string GzipStream::finish(std::string_view piece) {
  return deflate_piece(piece, Z_FINISH);
}

std::string GzipStream::deflate_piece(std::string_view piece, int flush) {
  set_zlib_input(*stream_, piece);
  std::string packed;
  do {  // zlib has more output for as long as it fills the buffer.
    const std::size_t filled = packed.size();
    packed.resize(filled + kPieceBytes);
    stream_->next_out = reinterpret_cast<Bytef*>(packed.data() + filled);
    stream_->avail_out = kPieceBytes;
    KIMBERLITE_ASSERT(deflate(stream_.get(), flush) != Z_STREAM_ERROR, "the stream is not finished");
    packed.resize(packed.size() - stream_->avail_out);
  } while (stream_->avail_out == 0);
  return packed;
}

std::string gzip(std::string_view bytes) {
  return GzipStream().finish(bytes);
}

Result<std::string> gunzip(std::string_view bytes, std::size_t bytes_max) {
  z_stream stream{};
  KIMBERLITE_ASSERT(inflateInit2(&stream, kGzipWindowBits) == Z_OK, "zlib has enough memory to decompress");
  set_zlib_input(stream, bytes);
  std::string opened;
  std::string piece(kPieceBytes, '\0');
  int state = Z_OK;
  // A gzip file may consist of several concatenated members.
  while (opened.size() <= bytes_max && (state == Z_OK || (state == Z_STREAM_END && stream.avail_in > 0))) {
    if (state == Z_STREAM_END) inflateReset(&stream);
    stream.next_out = reinterpret_cast<Bytef*>(piece.data());
    stream.avail_out = static_cast<uInt>(piece.size());
    state = inflate(&stream, Z_NO_FLUSH);
    opened.append(piece, 0, piece.size() - stream.avail_out);
  }
  inflateEnd(&stream);
  if (opened.size() > bytes_max)
    return fail(Reason::MALFORMED, "gzip",
                "the decompressed data is larger than the limit of " + std::to_string(bytes_max) + " bytes",
                "Check that the address is correct, or use another node or mirror.");
  if (state != Z_STREAM_END) return fail(Reason::MALFORMED, "gzip", "the compressed data is damaged or truncated");
  return opened;
}

}  // namespace kimberlite
