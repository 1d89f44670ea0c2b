#include "node/console/pages.h"

#include <absl/strings/str_replace.h>

#include <algorithm>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <string>

#include "proto/base/encoding.h"
#include "proto/crypto/digest.h"
#include "proto/text/schema_json.h"

namespace kimberlite::console {
namespace {

/// The style sheet that every page inlines.
constexpr std::string_view kStyle = "/base.css";
/// The script that every page inlines.
constexpr std::string_view kPreload = "/preload.js";
/// Worker scripts. Their URLs must stay the same across releases.
constexpr std::string_view kWorkers[] = {"/worker.js", "/keeper.js"};

constexpr std::string_view kHtml = "text/html; charset=utf-8";
constexpr std::string_view kDocumentStart =
    "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
    "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>Kimberlite</title>\n";

constexpr std::string_view kIcon =
    "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 16 16\"><path fill=\"#0b5c8a\" d=\"M4 2h8l4 4-8 "
    "9-8-9z\"/></svg>\n";

const File* file_at(std::string_view path) {
  const auto found = std::ranges::find(kFiles, path, &File::path);
  return found == kFiles.end() ? nullptr : &*found;
}

/// Returns the file's URL with a content hash appended, for cache busting.
std::string versioned(std::string_view path) {
  constexpr std::size_t kDigits = 16;
  return std::string(path) + "?" + sha256(file_at(path)->content).hex().substr(0, kDigits);
}

std::string_view type_of(std::string_view path) {
  if (path.ends_with(".js")) return "text/javascript; charset=utf-8";
  return path.ends_with(".css") ? "text/css; charset=utf-8" : "application/json";
}

std::string hash_source(std::string_view inline_content) {
  return "'sha256-" + to_base64(sha256(inline_content).view()) + "'";
}

/// Returns the Content-Security-Policy. It forbids other origins and all inline content except kPreload and kStyle.
const std::string& policy() {
  static const std::string kPolicy =
      "default-src 'none'; script-src 'self' " + hash_source(file_at(kPreload)->content) + "; style-src 'self' " +
      hash_source(file_at(kStyle)->content) +
      "; connect-src 'self'; img-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
  return kPolicy;
}

/// Returns the HTML up to the opening <noscript> tag. The base styles are inlined, so that the public page loads in two
/// requests. kPreload precedes `more`, because a script waits for the style sheets that are linked before it.
std::string head_of(std::string_view script, std::string_view more) {
  return std::string(kDocumentStart) + "<script src=\"" + versioned(script) +
         "\" defer></script>\n<link rel=\"icon\" href=\"/console.svg\">\n<style>" +
         std::string(file_at(kStyle)->content) + "</style>\n<script>" + std::string(file_at(kPreload)->content) +
         "</script>\n" + std::string(more) + "\n</head>\n<body>\n<noscript>";
}

/// Returns an element with the parts of the schema that the standalone verifier needs to display a proven record.
std::string schema_element() {
  const boost::json::object schema = schema_to_json();
  boost::json::object needed;
  for (const std::string_view part : {"events", "records", "messages"}) needed[part] = schema.at(part);
  return R"(<script type="application/json" id="schema">)" +
         absl::StrReplaceAll(boost::json::serialize(needed), {{"<", "\\u003c"}}) + "</script>\n";
}

/// Returns the standalone verifier: one page with its script and styles, which works from a disk. The
/// page states its own policy, which forbids every request.
const Page& standalone_verifier() {
  static const std::string kScript(file_at("/verifier.js")->content);
  static const std::string kStyles =
      std::string(file_at(kStyle)->content) + std::string(file_at("/verifier.css")->content);
  static const std::string kOwnPolicy = "default-src 'none'; script-src " + hash_source(kScript) + "; style-src " +
                                        hash_source(kStyles) + "; base-uri 'none'; form-action 'none'";
  static const std::string kHeaderPolicy = kOwnPolicy + "; frame-ancestors 'none'";
  static const Page kPage{kHtml, true,
                          std::string(kDocumentStart) + "<meta http-equiv=\"Content-Security-Policy\" content=\"" +
                              kOwnPolicy + "\">\n<style>" + kStyles + "</style>\n" + schema_element() +
                              "</head>\n<body>\n<noscript>This page needs JavaScript.</noscript>\n<script>" + kScript +
                              "</script>\n</body>\n</html>\n",
                          kHeaderPolicy};
  return kPage;
}

}  // namespace

std::optional<Page> page_at(std::string_view path, const std::string& noscript_html) {
  // Some QR scanners encode the "#" of a URL as %23, so the fragment arrives as part of the path.
  if (path.starts_with("/%23")) path = "/";
  if (const File* file = file_at(path)) {
    const bool worker = std::ranges::contains(kWorkers, path);
    return Page{type_of(path), path.ends_with(".json") || worker, std::string(file->content),
                worker ? std::string_view(policy()) : std::string_view()};
  }
  if (path == kVerifierPath) return standalone_verifier();
  if (path == "/console.svg") return Page{"image/svg+xml", false, std::string(kIcon)};
  const std::string_view first = path.substr(1, path.find('/', 1) - 1);
  if (path != "/" && !std::ranges::contains(kPages, first)) return std::nullopt;
  // The meta tag names the files that the public page loads later: the full console and its styles if the user is
  // signed in, and otherwise the script that updates the offline cache.
  static const std::string kPublic =
      head_of("/public.js", "<meta name=\"offices\" content=\"" + versioned("/console.js") + "\" data-styles=\"" +
                                versioned("/console.css") + "\" data-offline=\"" + versioned("/offline.js") + "\">");
  static const std::string kConsole =
      head_of("/console.js", "<link rel=\"stylesheet\" href=\"" + versioned("/console.css") + "\">");
  return Page{kHtml, true, (path == "/" ? kPublic : kConsole) + noscript_html + "</noscript>\n</body>\n</html>\n",
              policy()};
}

}  // namespace kimberlite::console
