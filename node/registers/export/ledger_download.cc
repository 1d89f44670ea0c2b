#include "node/registers/export/ledger_download.h"

#include <algorithm>
#include <cstdint>
#include <utility>

namespace kimberlite::registers {
namespace {

std::size_t downloaded_column(const std::vector<std::string>& headings, std::string_view heading) {
  const auto found = std::ranges::find(headings, heading);
  return found == headings.end() ? SIZE_MAX : static_cast<std::size_t>(found - headings.begin());
}

}  // namespace

DownloadedRows::DownloadedRows(const std::vector<std::string>& headings, std::string party)
    : party_(std::move(party)),
      exporter_(downloaded_column(headings, kExportedByHeading)),
      record_id_(downloaded_column(headings, kRecordIdHeading)),
      replaces_(downloaded_column(headings, kReplacesHeading)),
      value_(downloaded_column(headings, kValueHeading)) {}

bool DownloadedRows::is_for_information(const Row& row) const {
  const auto is_filled = [&](std::size_t column) { return column < row.cells.size() && !row.cells[column].empty(); };
  if (is_filled(record_id_) || is_filled(replaces_)) return true;
  return is_filled(exporter_) && (!is_filled(value_) || (!party_.empty() && row.cells[exporter_] != party_));
}

}  // namespace kimberlite::registers
