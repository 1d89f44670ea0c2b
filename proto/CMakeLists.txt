# Builds the protobuf schemas and the protocol library. The library does no I/O, except for reading key files.
file(GLOB schemas RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}/kimberlite/v1" CONFIGURE_DEPENDS kimberlite/v1/*.proto)
list(REMOVE_ITEM schemas service.proto)

set(generated "${CMAKE_BINARY_DIR}/generated")
file(MAKE_DIRECTORY "${generated}")

# Generate all.proto, which imports every other schema. Programs find all event and record types through it (schema.h).
set(imports "")
foreach(schema IN LISTS schemas)
  string(APPEND imports "import public \"kimberlite/v1/${schema}\";\n")
endforeach()
set(listing "${CMAKE_BINARY_DIR}/schemas")
file(CONFIGURE OUTPUT "${listing}/kimberlite/v1/all.proto" @ONLY CONTENT
  "syntax = \"proto3\";\npackage kimberlite.v1;\n@imports@message AllSchemas {}\n")

function(kimberlite_generate folder schema outputs)
  get_filename_component(schema "${schema}" NAME_WE)
  set(base "${generated}/kimberlite/v1/${schema}")
  set(products "${base}.pb.cc" "${base}.pb.h")
  set(arguments "--cpp_out=${generated}")
  if("GRPC" IN_LIST ARGN)
    list(APPEND products "${base}.grpc.pb.cc" "${base}.grpc.pb.h")
    list(APPEND arguments "--grpc_out=${generated}" "--plugin=protoc-gen-grpc=$<TARGET_FILE:gRPC::grpc_cpp_plugin>")
  endif()
  add_custom_command(
    OUTPUT ${products}
    COMMAND protobuf::protoc ${arguments} "-I${CMAKE_CURRENT_SOURCE_DIR}" "-I${listing}"
            "${folder}/kimberlite/v1/${schema}.proto"
    DEPENDS "${folder}/kimberlite/v1/${schema}.proto"
    COMMENT "Generating ${schema}.proto"
    VERBATIM)
  set(${outputs} ${products} PARENT_SCOPE)
endfunction()

kimberlite_generate("${listing}" all schema_sources)
foreach(schema IN LISTS schemas)
  kimberlite_generate("${CMAKE_CURRENT_SOURCE_DIR}" ${schema} products)
  list(APPEND schema_sources ${products})
endforeach()
add_library(kimberlite_schema STATIC ${schema_sources})
# All generated sources use the same two file-local names, so a unity build renames them.
set_target_properties(kimberlite_schema PROPERTIES UNITY_BUILD_UNIQUE_ID SCHEMA_ID
  UNITY_BUILD_CODE_BEFORE_INCLUDE [[
#include <boost/preprocessor/cat.hpp>
#include <google/protobuf/generated_message_reflection.h>
#define schemas BOOST_PP_CAT(schemas_, SCHEMA_ID)
#define file_default_instances BOOST_PP_CAT(file_default_instances_, SCHEMA_ID)]])
target_include_directories(kimberlite_schema SYSTEM PUBLIC "${generated}")
target_link_libraries(kimberlite_schema PUBLIC protobuf::libprotobuf)

# The gRPC stubs are a separate library, so that only gRPC users compile their headers.
kimberlite_generate("${CMAKE_CURRENT_SOURCE_DIR}" service service_sources GRPC)
add_library(kimberlite_rpc STATIC ${service_sources})
target_link_libraries(kimberlite_rpc PUBLIC kimberlite_schema gRPC::grpc++)

# Do not instrument protoc's output: with ASan and UBSan it takes longer to compile than the whole ledger.
if(KIMBERLITE_SANITIZE MATCHES address)
  foreach(library kimberlite_schema kimberlite_rpc)
    target_compile_options(${library} PRIVATE -fno-sanitize=${KIMBERLITE_SANITIZE})
  endforeach()
endif()

# Generates the sources without compiling them, for tools such as the linter.
add_custom_target(kimberlite_generated DEPENDS ${schema_sources} ${service_sources})

file(GLOB proto_sources CONFIGURE_DEPENDS */*.cc)
# Embed the names of countries and months. They are JSON files, so that the web console can use them too.
set(countries "${CMAKE_CURRENT_SOURCE_DIR}/text/countries.json")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${countries}")
file(READ "${countries}" country_text)
file(CONFIGURE OUTPUT "${CMAKE_BINARY_DIR}/generated/countries.cc" @ONLY CONTENT
  "#include \"proto/text/countries.h\"\nconst std::string_view kimberlite::kCountriesFile = R\"countries(@country_text@)countries\";\n")
set(months "${CMAKE_CURRENT_SOURCE_DIR}/text/months.json")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${months}")
file(READ "${months}" month_text)
file(CONFIGURE OUTPUT "${CMAKE_BINARY_DIR}/generated/months.cc" @ONLY CONTENT
  "#include \"proto/text/day_readings.h\"\nconst std::string_view kimberlite::kMonthsFile = R\"months(@month_text@)months\";\n")
add_library(kimberlite_proto STATIC
  ${proto_sources} "${CMAKE_BINARY_DIR}/generated/countries.cc" "${CMAKE_BINARY_DIR}/generated/months.cc")
target_include_directories(kimberlite_proto PUBLIC "${CMAKE_SOURCE_DIR}")
# utf8proc normalizes Unicode, so that text compares equal however a keyboard encodes its accents.
target_link_libraries(kimberlite_proto
  PUBLIC kimberlite_schema Boost::headers absl::strings
  PRIVATE kimberlite_warnings OpenSSL::Crypto PkgConfig::sodium PkgConfig::utf8proc ZLIB::ZLIB)
set(releases_file "${CMAKE_SOURCE_DIR}/deploy/release/releases.txt")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${releases_file}")
file(STRINGS "${releases_file}" releases REGEX "^[0-9]")
list(GET releases -1 previous_release)
string(REGEX MATCH "^[0-9]+\\.[0-9]+" previous_series "${previous_release}")
set_source_files_properties(base/release.cc PROPERTIES COMPILE_DEFINITIONS
  "KIMBERLITE_RELEASE=\"${PROJECT_VERSION}\";KIMBERLITE_OLDEST_RELEASE=\"${previous_series}.0\"")
