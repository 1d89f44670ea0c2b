#include "cli/home/passphrase.h"

#include <bsd/readpassphrase.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <fstream>
#include <iostream>
#include <map>
#include <mutex>
#include <optional>
#include <utility>

#include "proto/base/printable.h"
#include "proto/base/text_file.h"
#include "proto/base/utf8.h"

namespace kimberlite::cli {

namespace {

/// Size limit of the passphrase file: two lines with CRLF endings.
constexpr std::size_t kSourceBytesMax = 2 * (kPassphraseBytesMax + 2);

std::size_t character_count(std::string_view text) {
  std::size_t count = 0;
  for (; !text.empty(); ++count) text.remove_prefix(std::max<std::size_t>(1, first_code_point(text).bytes));
  return count;
}

/// Returns why the text is unacceptable as a new passphrase, or "" if it is acceptable.
std::string new_passphrase_problem(std::string_view passphrase) {
  if (!is_utf8(passphrase)) return "it is not valid UTF-8, so it might not unlock the key on another machine";
  if (character_count(passphrase) < kPassphraseCharactersMin)
    return "it has fewer than " + std::to_string(kPassphraseCharactersMin) + " characters";
  return "";
}

Result<SecretText> prompt_for_secret(const std::string& prompt, const std::string& file) {
  std::string typed(kPassphraseBytesMax + 1, '\0');
  const bool prompted = readpassphrase(prompt.c_str(), typed.data(), typed.size(), RPP_REQUIRE_TTY) != nullptr;
  typed.resize(std::strlen(typed.c_str()));
  SecretText text(std::move(typed));
  if (!prompted)
    return fail(Reason::BAD_REQUEST, file, "this key needs a passphrase or PIN, but there is no terminal to prompt on",
                "Supply it in a file with --passphrase-file.");
  if (text.view().empty())
    return fail(Reason::BAD_REQUEST, file, "no passphrase or PIN was entered", "Run the command again and enter it.");
  return text;
}

/// The process-wide passphrase source and cache of decrypted keys.
class Passphrases {
 public:
  void set_source(const std::string& file) {
    const std::lock_guard lock(mutex_);
    source_ = file;
    lines_.reset();
    joined_line_.reset();
  }

  Result<SecretKey> open(const ProtectedKey& key, const std::string& file) {
    const std::lock_guard lock(mutex_);
    if (const auto known = opened_.find(key); known != opened_.end()) return copy_of(known->second);
    auto opened = source_.empty() ? open_from_terminal(key, file) : open_from_source(key, file);
    if (!opened) return opened;
    return copy_of(opened_.emplace(key, *std::move(opened)).first->second);
  }

  bool has_source() {
    const std::lock_guard lock(mutex_);
    return !source_.empty();
  }

  Result<SecretText> pin(const std::string& file, const std::string& pin_file, bool last_try) {
    const std::lock_guard lock(mutex_);
    if (source_.empty() && !pin_file.empty() && !last_try) return read_pin_file(pin_file);
    const std::string warning(last_try ? kLastPinWarning : "");
    if (source_.empty()) return prompt_for_secret(warning + "Hardware token PIN for " + printable(file) + ": ", file);
    if (last_try)
      return fail(Reason::BAD_REQUEST, file,
                  "one more wrong PIN locks the token, so the PIN in " + source_ + " was not tried",
                  "Run the command on a terminal without --passphrase-file, and type the PIN.");
    TRY_ASSIGN(const auto text, lines());
    return copy_of(text.substr(0, text.find('\n')));
  }

  Result<SecretText> choose(const std::string& file) {
    const std::lock_guard lock(mutex_);
    if (source_.empty()) return choose_from_terminal(file);
    TRY_ASSIGN(const auto text, lines());
    const std::string_view last = text.substr(text.rfind('\n') + 1);
    if (const std::string fault = new_passphrase_problem(last); !fault.empty())
      return fail(Reason::BAD_REQUEST, source_, "the last line cannot be used as the new passphrase, because " + fault,
                  "Put a different passphrase on that line.");
    return copy_of(last);
  }

 private:
  static SecretKey copy_of(const SecretKey& key) { return *SecretKey::from_seed(SecretText(key.seed()).view()); }

  static SecretText copy_of(std::string_view text) {
    std::string copy;
    // Force a heap buffer. Moving a short, inline string would leave a copy of the secret behind.
    copy.reserve(kPassphraseBytesMax);
    return SecretText(std::move(copy.append(text)));
  }

  static Result<SecretText> read_pin_file(const std::string& pin_file) {
    const auto read = read_key_text(pin_file, kSourceBytesMax);
    const SecretText text = normalize_lines(read ? read->text.view() : "");
    if (text.view().empty())
      return fail(Reason::BAD_REQUEST, "pin-source", "the file is empty or cannot be read",
                  "Name a file whose first line is the PIN, or remove pin-source from the URI.");
    return copy_of(text.view().substr(0, text.view().find('\n')));
  }

  static Result<SecretKey> open_from_terminal(const ProtectedKey& key, const std::string& file) {
    const std::string prompt = "Passphrase for " + printable(file) + ": ";
    for (int tries = 0; tries < kPassphraseTriesMax; ++tries) {
      TRY_ASSIGN(const auto typed, prompt_for_secret((tries == 0 ? "" : "Wrong passphrase. ") + prompt, file));
      if (auto opened = open_protected_key(key, typed.view())) return *std::move(opened);
    }
    return fail(Reason::BAD_REQUEST, file, "the passphrase was wrong on every attempt",
                "Check the passphrase and run the command again.");
  }

  Result<SecretKey> open_from_source(const ProtectedKey& key, const std::string& file) {
    TRY_ASSIGN(const auto text, lines());
    // Spaces at the end of the line may be part of the passphrase, or a shell or editor may have added them.
    const std::string_view first = text.substr(0, text.find('\n'));
    const std::array readings{first, first.substr(0, first.find_last_not_of(" \t") + 1), joined_line_->view()};
    for (const std::string_view& reading : readings) {
      if (&*std::ranges::find(readings, reading) != &reading) continue;  // Each attempt is slow, so repeat none.
      if (auto opened = open_protected_key(key, reading)) return *std::move(opened);
    }
    return fail(Reason::BAD_REQUEST, file, "the first line of " + source_ + " is not the passphrase of this key",
                "Correct that line, or omit --passphrase-file to type the passphrase.");
  }

  static Result<SecretText> choose_from_terminal(const std::string& file) {
    std::string before;
    for (int tries = 0; tries < kPassphraseTriesMax; ++tries) {
      auto typed = prompt_for_secret(before + "New passphrase for " + printable(file) + " (at least " +
                                         std::to_string(kPassphraseCharactersMin) + " characters): ",
                                     file);
      if (!typed) return typed;
      if (const std::string fault = new_passphrase_problem(typed->view()); !fault.empty()) {
        before = "That passphrase cannot be used, because " + fault + ". ";
        continue;
      }
      TRY_ASSIGN(const auto again, prompt_for_secret("Repeat the passphrase: ", file));
      if (again.view() == typed->view()) return typed;
      before = "The passphrases do not match. ";
    }
    return fail(Reason::BAD_REQUEST, file, "no valid new passphrase was entered, so nothing was changed",
                "Run the command again.");
  }

  /// Returns the passphrase file's content as normalize_lines() does. Caches it, because a pipe can be read only once.
  Result<std::string_view> lines() {
    if (!lines_) {
      auto read = read_key_text(source_, kSourceBytesMax);
      if (!read)
        return fail(Reason::BAD_REQUEST, "--passphrase-file", source_ + " cannot be read, or is too large",
                    "The limit is two lines of " + std::to_string(kPassphraseBytesMax) +
                        " bytes each. Check the file's path, permissions and contents.");
      if (read->world_readable)
        std::cerr << "warning: every user of this machine can read the passphrase in " << source_
                  << ". Restrict access with chmod 600.\n";
      lines_.emplace(normalize_lines(read->text.view()));
      joined_line_.emplace(first_line_without_returns(read->text.view()));
    }
    return lines_->view();
  }

  /// Decodes the text, and removes outer empty lines and the final newline. Keeps all spaces.
  static SecretText normalize_lines(std::string_view bytes) {
    std::string text = decode_text_file(bytes);
    text.erase(text.find_last_not_of('\n') + 1);
    text.erase(0, text.find_first_not_of('\n'));
    return SecretText(std::move(text));
  }

  /// Returns the first line as releases up to 0.2.0 read it, which dropped a single CR instead of ending the line
  /// there. They may have encrypted a key with this text.
  static SecretText first_line_without_returns(std::string_view bytes) {
    std::string line;
    line.reserve(kSourceBytesMax);
    std::ranges::copy_if(without_byte_order_mark(bytes.substr(0, bytes.find('\n'))), std::back_inserter(line),
                         [](char c) { return c != '\r'; });
    return SecretText(std::move(line));
  }

  std::mutex mutex_;
  std::string source_;                     // path of the passphrase file; empty for the terminal
  std::optional<SecretText> lines_;        // cached content of the passphrase file
  std::optional<SecretText> joined_line_;  // first_line_without_returns() of the passphrase file
  std::map<ProtectedKey, SecretKey> opened_;
};

Passphrases& process_passphrases() {
  static Passphrases passphrases;
  return passphrases;
}

}  // namespace

void set_passphrase_source(const std::string& file) {
  process_passphrases().set_source(file);
}

Result<SecretKey> open_by_passphrase(const ProtectedKey& key, const std::string& file) {
  return process_passphrases().open(key, file);
}

Result<SecretText> read_token_pin(const std::string& file, const std::string& pin_file, bool last_try) {
  return process_passphrases().pin(file, pin_file, last_try);
}

bool has_pin_file(const std::string& pin_file) {
  return !pin_file.empty() || process_passphrases().has_source();
}

bool can_read_token_pin(const std::string& pin_file) {
  return has_pin_file(pin_file) || std::ifstream("/dev/tty").is_open();
}

Result<SecretText> new_passphrase(const std::string& file) {
  return process_passphrases().choose(file);
}

}  // namespace kimberlite::cli
