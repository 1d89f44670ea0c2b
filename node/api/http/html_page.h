// Server-rendered HTML pages, which work without JavaScript. Pure; thread-safe.
#pragma once

#include <string>
#include <string_view>

#include "node/tables/query.h"
#include "node/tables/query_result.h"
#include "storage/store.h"

namespace kimberlite::api {

/// Escapes `text` for use as HTML content or as a double-quoted attribute value.
std::string escape_html(std::string_view text);

/// Returns a complete HTML document. `body` is HTML; `title` is plain text.
std::string html_page(std::string_view title, std::string_view body);

/// Returns an HTML fragment that describes the node and lists its endpoints, for browsers without JavaScript.
std::string index_html(std::string_view network_name, const storage::Tip& tip);

/// Renders a query result as a printable HTML page. With `has_confidential_values`, the page explains empty dollars.
std::string table_page(std::string_view network_name, const tables::Query& query, const tables::QueryResult& result,
                       bool has_confidential_values);

}  // namespace kimberlite::api
