// The web console's embedded files: the HTML shell, scripts, style sheet and translations. Both the node and the local
// console (`kimberlite console`) serve them. Thread-safe: all data is constant.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace kimberlite::console {

/// An embedded file and the URL path that serves it.
struct File {
  std::string_view path;
  std::string_view content;
};
extern const std::span<const File> kFiles;
/// The first path segment of each page's URL. These are the names of the files in pages/.
extern const std::span<const std::string_view> kPages;

/// The path of the standalone verifier of evidence files.
inline constexpr std::string_view kVerifierPath = "/verifier.html";

/// The content and headers of a response to a browser.
struct Page {
  std::string_view content_type;
  bool is_mutable{};  ///< true if a new release can change the content at this URL
  std::string body;
  std::string_view policy = {};  ///< the Content-Security-Policy header; empty to omit it
};
/// Returns the page or file at `path`, or nullopt if there is none. `noscript_html` is shown by browsers without
/// JavaScript.
std::optional<Page> page_at(std::string_view path, const std::string& noscript_html);

}  // namespace kimberlite::console
