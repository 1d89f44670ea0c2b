# Embeds files, byte for byte, into the C++ source OUT. FILES is "path=file,...", where path is the URL path that serves
# the file. The paths of the pages come from the routing table in console.ts.
string(REPLACE "," ";" FILES "${FILES}")
set(bytes_of_all "")
set(table "")
set(number 0)
foreach(pair IN LISTS FILES)
  string(REPLACE "=" ";" pair "${pair}")
  list(GET pair 0 path)
  list(GET pair 1 file)
  # A string compiles many times faster than a list of numbers. The assertion fails if a byte was lost on the way, as a
  # carriage return would be.
  file(READ "${file}" text)
  file(SIZE "${file}" size)
  string(APPEND bytes_of_all "static const char file${number}[] = R\"embedded(${text})embedded\";\n"
    "static_assert(sizeof(file${number}) - 1 == ${size}, \"${path} must be text with LF line ends\");\n")
  string(APPEND table "{\"${path}\", {file${number}, ${size}}},\n")
  math(EXPR number "${number} + 1")
endforeach()
file(READ console.ts routing)
string(REGEX MATCHALL "[a-z]+:[ \n]*{[ \n]*show:" routes "${routing}")
list(TRANSFORM routes REPLACE "^([a-z]+):.*" "\"\\1\"")
list(JOIN routes "," pages)
file(WRITE "${OUT}" "#include \"node/console/pages.h\"\n\nnamespace kimberlite::console {\n${bytes_of_all}
static const File files[] = {\n${table}};
const std::span<const File> kFiles = files;
static const std::string_view pages[] = {${pages}};
const std::span<const std::string_view> kPages = pages;
}  // namespace kimberlite::console\n")
