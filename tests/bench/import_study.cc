// Measures the time and memory that `kimberlite import` needs for large registers.
#include <sys/resource.h>
#include <sys/wait.h>
#include <zip.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>

#include "proto/base/decimal.h"
#include "tests/bench/studies.h"
#include "tests/cluster/harness/daemon_network.h"
#include "tests/cluster/harness/process_stats.h"
#include "tests/world/events.h"

namespace kimberlite::bench {
namespace {

/// More rows than an import accepts, but fewer than a sheet can have.
constexpr std::size_t kTooManyRows = 1'040'000;
constexpr int kExitRefused = 2;

/// Returns the headings for row 0, and a valid certificate for any other row.
std::vector<std::string> register_row(std::size_t row) {
  if (row == 0)
    return {"Certificate No", "Destination", "Origin", "Carats", "Value", "Parcels", "HS code", "Exporter", "Importer"};
  const auto carats = static_cast<std::int64_t>(10'000 + row % 977);
  return {test::certificate_number("BW", row),
          "IN",
          "BW",
          format_hundredths(carats),
          format_hundredths(carats * 80),
          "1",
          "710231",
          "BW-TRADER-01",
          "IN-TRADER-01"};
}

void write_csv(const std::filesystem::path& path, std::size_t rows) {
  std::ofstream file(path);
  for (std::size_t row = 0; row <= rows; ++row) {
    std::vector<std::string> cells = register_row(row);
    // With all its columns, a file of too many rows would be refused for its size, before its rows are counted.
    if (rows == kTooManyRows) cells.resize(cells.size() - 2);
    for (const std::string& cell : cells) file << cell << (&cell == &cells.back() ? '\n' : ',');
  }
}

void write_workbook(const std::filesystem::path& path, std::size_t rows) {
  const std::string sheet = path.string() + ".xml";
  {
    std::ofstream file(sheet);
    file << "<worksheet><sheetData>";
    for (std::size_t row = 0; row <= rows; ++row) {
      file << "<row>";
      for (const std::string& cell : register_row(row))
        if (cell.find_first_not_of("0123456789.") == std::string::npos)
          file << "<c><v>" << cell << "</v></c>";
        else
          file << "<c t=\"inlineStr\"><is><t>" << cell << "</t></is></c>";
      file << "</row>";
    }
    file << "</sheetData></worksheet>";
  }
  const auto relation = [](const std::string& kind, const std::string& target) {
    return "<Relationships><Relationship Id=\"r\" Target=\"" + target +
           "\" Type=\"http://schemas.openxmlformats.org/officeDocument/2006/relationships/" + kind +
           "\"/></Relationships>";
  };
  const std::vector<std::pair<std::string, std::string>> parts{
      {"_rels/.rels", relation("officeDocument", "xl/workbook.xml")},
      {"xl/_rels/workbook.xml.rels", relation("worksheet", "sheet.xml")},
      {"xl/workbook.xml", R"(<workbook xmlns:r="r"><sheets><sheet name="Register" r:id="r"/></sheets></workbook>)"}};
  zip_t* archive = zip_open(path.c_str(), ZIP_CREATE | ZIP_TRUNCATE, nullptr);
  if (archive == nullptr) throw std::runtime_error("cannot create " + path.string());
  for (const auto& [name, xml] : parts)
    zip_file_add(archive, name.c_str(), zip_source_buffer(archive, xml.data(), xml.size(), 0), 0);
  zip_file_add(archive, "xl/sheet.xml", zip_source_file(archive, sheet.c_str(), 0, 0), 0);
  if (zip_close(archive) != 0) throw std::runtime_error("cannot write " + path.string());
  std::filesystem::remove(sheet);
}

struct ImportCost {
  int exit_code = -1;
  double seconds{};
  double processor_seconds{};
  std::uint64_t peak_bytes{};
};

/// Samples the peak memory while the command runs, because wait4 would report this process's own peak if it is higher.
ImportCost measure_import(const cluster::DaemonNetwork& network, const std::vector<std::string>& command) {
  constexpr std::chrono::milliseconds kSampleInterval{2};
  const auto start = std::chrono::steady_clock::now();
  const pid_t process = network.start_cli(command);
  ImportCost cost;
  int status = 0;
  rusage usage{};
  while (::wait4(process, &status, WNOHANG, &usage) == 0) {
    std::this_thread::sleep_for(kSampleInterval);
    try {
      cost.peak_bytes = std::max(cost.peak_bytes, cluster::memory_of(process).resident_peak_bytes);
    } catch (const std::runtime_error&) {
      continue;  // The process has just exited.
    }
  }
  const auto in_seconds = [](const timeval& time) {
    return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
  };
  cost.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
  cost.processor_seconds = in_seconds(usage.ru_utime) + in_seconds(usage.ru_stime);
  if (WIFEXITED(status)) cost.exit_code = WEXITSTATUS(status);
  return cost;
}

}  // namespace

bool compare_imports(const ImportStudy& study, ReportText& text) {
  text.line("\n| client | seconds | processor seconds | peak MB | time to baseline | memory to baseline |");
  text.line("|---|---:|---:|---:|---:|---:|");
  ImportCost baseline;
  for (const std::string& client : {study.baseline_client, std::string()}) {
    cluster::DaemonNetwork network({.voters = 1, .rules = kLastRulesOfBaseline, .cli = client});
    network.start_all();
    if (!network.wait_all_ready()) return false;
    const auto file = network.folder() / "register.csv";
    // The first import of a layout only shows its columns.
    write_csv(file, 1);
    if (measure_import(network, {"import", "--check", file.string()}).exit_code != 0) return false;
    write_csv(file, study.rows);
    const ImportCost cost = measure_import(network, {"import", file.string()});
    if (cost.exit_code != 0) return false;
    if (!client.empty()) baseline = cost;
    const auto peak = static_cast<double>(cost.peak_bytes);
    text.line("| %s | %.1f | %.1f | %.1f | %.2f | %.2f |", client.empty() ? "this build" : "baseline", cost.seconds,
              cost.processor_seconds, peak / 1e6, cost.seconds / baseline.seconds,
              peak / static_cast<double>(baseline.peak_bytes));
  }
  return true;
}

bool study_import(const ImportStudy& study, const MachineLimits& limits, ReportText& text) {
  cluster::DaemonNetwork network({.voters = 1});
  network.start_all();
  if (!network.wait_all_ready()) return false;
  text.line("\n| file | rows | MB | result | seconds | processor seconds | peak MB | verifications per row |");
  text.line("|---|---:|---:|---|---:|---:|---:|---:|");
  bool is_expected = true;
  for (const std::size_t rows : {study.rows, kTooManyRows}) {
    for (const std::string name : {"register.csv", "register.xlsx"}) {
      const auto file = network.folder() / name;
      (name.ends_with(".csv") ? write_csv : write_workbook)(file, rows);
      const ImportCost cost = measure_import(network, {"import", "--check", file.string()});
      is_expected = is_expected && cost.exit_code == (rows == kTooManyRows ? kExitRefused : 0);
      text.line("| %s | %zu | %.1f | %s | %.1f | %.1f | %.0f | %.2f |", name.c_str(), rows,
                static_cast<double>(std::filesystem::file_size(file)) / 1e6,
                cost.exit_code == 0 ? "checked" : "refused", cost.seconds, cost.processor_seconds,
                static_cast<double>(cost.peak_bytes) / 1e6,
                cost.seconds * limits.verifications_per_second / static_cast<double>(rows));
    }
  }
  return is_expected;
}

}  // namespace kimberlite::bench
