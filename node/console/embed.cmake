# Embeds files, byte for byte, into the C++ source OUT. FILES is "path=file,...", where path is the URL path that serves
# the file. PAGES is "name.ts,...", where each name is the first segment of a page's URL path.
string(REPLACE "," ";" FILES "${FILES}")
set(bytes_of_all "")
set(table "")
set(number 0)
foreach(pair IN LISTS FILES)
  string(REPLACE "=" ";" pair "${pair}")
  list(GET pair 0 path)
  list(GET pair 1 file)
  file(READ "${file}" bytes HEX)
  string(REGEX REPLACE "(..)" "0x\\1," bytes "${bytes}")
  string(APPEND bytes_of_all "static const unsigned char file${number}[] = {${bytes}0};\n")
  string(APPEND table "{\"${path}\", {reinterpret_cast<const char*>(file${number}), sizeof(file${number}) - 1}},\n")
  math(EXPR number "${number} + 1")
endforeach()
string(REGEX REPLACE "([a-z]+)\\.ts" "\"\\1\"" pages "${PAGES}")
file(WRITE "${OUT}" "#include \"node/console/pages.h\"\n\nnamespace kimberlite::console {\n${bytes_of_all}
static const File files[] = {\n${table}};
const std::span<const File> kFiles = files;
static const std::string_view pages[] = {${pages}};
const std::span<const std::string_view> kPages = pages;
}  // namespace kimberlite::console\n")
