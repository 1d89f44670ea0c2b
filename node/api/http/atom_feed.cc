#include "node/api/http/atom_feed.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <cstddef>

#include "node/api/http/html_page.h"
#include "proto/digest.h"

namespace kimberlite::api {
namespace {

std::string element(const std::string& name, std::string_view text) {
  return absl::StrCat("<", name, ">", escape_html(text), "</", name, ">");
}

/// Returns an Atom <id> element whose URN is a hash of the given text, so that the same text always gives the same id.
std::string id_of(std::string_view what) {
  return element("id", "urn:kimberlite:" + sha256(what).hex().substr(0, 32));
}

}  // namespace

std::string atom_feed(std::string_view network_name, const tables::QueryResult& duties,
                      const std::vector<std::string>& since) {
  const std::string network(network_name);
  std::string feed =
      absl::StrCat("<?xml version=\"1.0\" encoding=\"utf-8\"?>\n<feed xmlns=\"http://www.w3.org/2005/Atom\">",
                   id_of(network), element("title", absl::StrCat("To do: ", network)), element("updated", duties.time),
                   "<author>", element("name", network), "</author>\n");
  for (std::size_t row = 0; row < duties.rows.size(); ++row) {
    const auto cell = [&](std::string_view column) -> std::string {
      const auto at = std::ranges::find(duties.columns, column) - duties.columns.begin();
      return at < std::ssize(duties.columns) ? duties.rows[row][at].text : "";
    };
    const std::string about = cell("about");
    const std::string record = cell("record").empty() ? "certificate" : absl::StrCat("record/", cell("record"));
    const std::string due = cell("due").empty() ? "" : absl::StrCat(", due ", cell("due"));
    absl::StrAppend(&feed, "<entry>", id_of(absl::StrCat(network, cell("participant"), cell("duty"), about)),
                    element("title", absl::StrCat(cell("participant"), " ", cell("duty"), ": ", about, due)),
                    element("updated", since[row]));
    absl::StrAppend(&feed, "<link href=\"/", escape_html(record), "/", escape_html(about), "\"/>",
                    element("summary", absl::StrCat(cell("next"), " ", cell("partner"))), "</entry>\n");
  }
  return feed + "</feed>\n";
}

}  // namespace kimberlite::api
