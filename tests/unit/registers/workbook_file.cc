#include "tests/unit/registers/workbook_file.h"

#include <zip.h>

#include <sstream>

#include "node/registers/workbook.h"
#include "proto/base/assert.h"

namespace kimberlite::registers::test {

constexpr std::size_t kCompressedBytes = 4096;

std::string archive_of(const Parts& parts) {
  zip_source_t* bytes = zip_source_buffer_create(nullptr, 0, 0, nullptr);
  zip_source_keep(bytes);
  zip_t* archive = zip_open_from_source(bytes, ZIP_TRUNCATE, nullptr);
  for (const auto& [name, text] : parts) {
    const zip_int64_t part =
        zip_file_add(archive, name.c_str(), zip_source_buffer(archive, text.data(), text.size(), 0), ZIP_FL_ENC_UTF_8);
    // Store small parts uncompressed, because compression would dominate a fuzz target's running time.
    if (text.size() < kCompressedBytes)
      zip_set_file_compression(archive, static_cast<zip_uint64_t>(part), ZIP_CM_STORE, 0);
  }
  KIMBERLITE_ASSERT(zip_close(archive) == 0, "an archive can be written to memory");
  zip_stat_t about{};
  zip_source_open(bytes);
  zip_source_stat(bytes, &about);
  std::string written(about.size, '\0');
  zip_source_read(bytes, written.data(), written.size());
  zip_source_close(bytes);
  zip_source_free(bytes);
  return written;
}

Parts Xlsx::parts() const {
  const std::string types = "http://schemas.openxmlformats.org/officeDocument/2006/relationships/";
  std::string number_formats;
  std::string cell_styles = "<xf numFmtId=\"0\"/>";
  std::istringstream codes(formats);
  int id = 164;
  for (std::string code; std::getline(codes, code); ++id) {
    const std::string written = std::to_string(id);
    number_formats.append("<numFmt numFmtId=\"").append(written).append("\" formatCode='").append(code).append("'/>");
    cell_styles.append("<xf numFmtId=\"").append(written).append("\"/>");
  }
  return {
      {"_rels/.rels", "<Relationships><Relationship Id=\"rId1\" Type=\"" + types +
                          "officeDocument\" Target=\"/xl/workbook.xml\"/></Relationships>"},
      {"xl/workbook.xml", "<workbook xmlns:r=\"r\">" + book + "<sheets><sheet name=\"2026\" r:id=\"s1\"" + sheet_state +
                              "/></sheets></workbook>"},
      {"xl/_rels/workbook.xml.rels", "<Relationships><Relationship Id=\"s1\" Type=\"" + types +
                                         "worksheet\" Target=\"worksheets/sheet1.xml\"/>" +
                                         "<Relationship Id=\"s2\" Type=\"" + types +
                                         "styles\" Target=\"styles.xml\"/>" + "<Relationship Id=\"s3\" Type=\"" +
                                         types + "sharedStrings\" Target=\"sharedStrings.xml\"/></Relationships>"},
      {"xl/worksheets/sheet1.xml",
       "<worksheet>" + before_rows + "<sheetData>" + rows + "</sheetData>" + after_rows + "</worksheet>"},
      {"xl/styles.xml",
       "<styleSheet>" +
           (styles.empty() ? "<numFmts>" + number_formats + "</numFmts><cellXfs>" + cell_styles + "</cellXfs>"
                           : styles) +
           "</styleSheet>"},
      {"xl/sharedStrings.xml", "<sst>" + texts + "</sst>"},
  };
}

Parts with_replaced(Parts parts, const std::string& from, const std::string& to) {
  for (auto& [name, text] : parts)
    if (const std::size_t at = text.find(from); at != std::string::npos) text.replace(at, from.size(), to);
  return parts;
}

Parts without_part(Parts parts, const std::string& name) {
  std::erase_if(parts, [&](const auto& part) { return part.first == name; });
  return parts;
}

std::string ods_of(const std::string& tables, const std::string& styles) {
  return archive_of(
      {{"mimetype", "application/vnd.oasis.opendocument.spreadsheet"},
       {"content.xml",
        "<office:document-content xmlns:office=\"o\" xmlns:table=\"t\" xmlns:text=\"x\" xmlns:style=\"s\" "
        "xmlns:number=\"n\" xmlns:calcext=\"c\"><office:automatic-styles>" +
            styles + "</office:automatic-styles><office:body><office:spreadsheet>" + tables +
            "</office:spreadsheet></office:body></office:document-content>"}});
}

std::string shown_grids(const std::vector<Grid>& grids) {
  std::string text;
  for (const Grid& grid : grids) {
    text += "[" + grid.name + (grid.hidden ? "] hidden\n" : "]\n");
    for (const Row& row : grid.rows) {
      text += std::to_string(row.line) + ":";
      for (std::size_t cell = 0; cell < row.cells.size(); ++cell)
        text += (cell == 0 ? " " : "|") + row.cells[cell] + (row.is_exact(cell) ? "!" : "");
      text += row.struck ? " (struck)\n" : "\n";
    }
    for (const CellComment& comment : grid.comments)
      text += "comment " + std::to_string(comment.line) + ": " + comment.text + "\n";
  }
  return text;
}

std::string read(const std::string& workbook) {
  const auto grids = read_workbook(workbook);
  return grids ? shown_grids(*grids) : grids.error().message.text();
}

std::string read(const Xlsx& workbook) {
  return read(archive_of(workbook.parts()));
}

}  // namespace kimberlite::registers::test
