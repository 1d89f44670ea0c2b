#include "node/runtime/mail/message.h"

#include <absl/strings/str_cat.h>
#include <absl/time/time.h>

#include <algorithm>

#include "proto/base/encoding.h"
#include "proto/base/printable.h"
#include "proto/base/text_normalization.h"

namespace kimberlite::runtime::mail {
namespace {

/// RFC 2045 and RFC 2047 limit encoded lines to this many characters.
constexpr std::size_t kLineMax = 76;
/// An encoded word with this many bytes fits on a line after "Subject: ".
constexpr std::size_t kEncodedWordBytes = 39;

bool is_visible_ascii(char c) {
  return c >= ' ' && c <= '~';
}

/// Returns the text as encoded words (RFC 2047), each on its own line. Control characters are escaped first, so that no
/// program that decodes the header finds a line break in it.
std::string encoded_words(std::string_view text) {
  const std::string safe = printable(text);
  std::string words;
  for (std::string_view rest = safe; !rest.empty();) {
    const std::string_view part = utf8_prefix(rest, kEncodedWordBytes);
    absl::StrAppend(&words, words.empty() ? "" : "\n ", "=?UTF-8?B?", to_base64(part), "?=");
    rest.remove_prefix(part.size());
  }
  return words;
}

std::string subject_header(const std::string& subject) {
  const std::string plain = "Subject: " + subject;
  const bool is_plain =
      std::ranges::all_of(plain, is_visible_ascii) && !plain.contains("=?") && plain.size() <= kLineMax;
  return is_plain ? plain : "Subject: " + encoded_words(subject);
}

/// Encodes a body as quoted-printable (RFC 2045).
std::string quoted_printable(std::string_view text) {
  std::string encoded;
  std::size_t column = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '\n') {
      encoded += '\n';
      column = 0;
      continue;
    }
    // A mail server may remove a space at the end of a line.
    const bool is_last_space = text[at] == ' ' && (at + 1 == text.size() || text[at + 1] == '\n');
    const bool is_literal = is_visible_ascii(text[at]) && text[at] != '=' && !is_last_space;
    const std::string piece = is_literal ? std::string(1, text[at]) : "=" + to_upper_ascii(to_hex(text.substr(at, 1)));
    if (column + piece.size() >= kLineMax) {
      encoded += "=\n";
      column = 0;
    }
    encoded += piece;
    column += piece.size();
  }
  return encoded;
}

}  // namespace

std::string format_message(const Mail& mail, std::string_view from, TimeMs date, std::string_view unique_id) {
  const std::string sender(from);
  const std::string recipient =
      mail.to_name.empty() ? mail.to : absl::StrCat(encoded_words(mail.to_name), "\n <", mail.to, ">");
  return absl::StrCat(
      "From: ", sender, "\nTo: ", recipient, "\n", subject_header(mail.subject), "\nDate: ",
      absl::FormatTime("%a, %d %b %Y %H:%M:%S +0000", absl::FromUnixMillis(date.value), absl::UTCTimeZone()),
      "\nMessage-ID: <", std::string(unique_id), sender.substr(sender.find('@')),
      ">\nAuto-Submitted: auto-generated\nMIME-Version: 1.0\nContent-Type: text/plain; charset=UTF-8\n"
      "Content-Transfer-Encoding: quoted-printable\n\n",
      quoted_printable(mail.body));
}

std::string readdressed(std::string message, std::string_view old, std::string_view to) {
  // The address ends the To header, which stands directly before the subject.
  const std::size_t at = std::string_view(message).substr(0, message.find("\nSubject: ")).rfind(old);
  if (at != std::string_view::npos) message.replace(at, old.size(), to);
  return message;
}

}  // namespace kimberlite::runtime::mail
