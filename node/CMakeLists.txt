# Builds the node: the rules (ledger), the peer network (net), the client APIs (api), the runtime and the daemon.
file(GLOB ledger_sources CONFIGURE_DEPENDS ledger/*.cc ledger/*/*.cc)
add_library(kimberlite_ledger STATIC ${ledger_sources})
target_link_libraries(kimberlite_ledger PUBLIC kimberlite_proto PRIVATE kimberlite_warnings)

file(GLOB fact_sources CONFIGURE_DEPENDS facts/*.cc facts/*/*.cc)
add_library(kimberlite_facts STATIC ${fact_sources})
target_link_libraries(kimberlite_facts PUBLIC kimberlite_proto kimberlite_ledger PRIVATE kimberlite_warnings)

file(GLOB prepare_sources CONFIGURE_DEPENDS prepare/*.cc prepare/*/*.cc)
add_library(kimberlite_prepare STATIC ${prepare_sources})
target_link_libraries(kimberlite_prepare PUBLIC kimberlite_facts PRIVATE kimberlite_warnings)

file(GLOB guidance_sources CONFIGURE_DEPENDS guidance/*.cc guidance/*/*.cc)
add_library(kimberlite_guidance STATIC ${guidance_sources})
target_link_libraries(kimberlite_guidance PUBLIC kimberlite_prepare PRIVATE kimberlite_warnings)

file(GLOB access_sources CONFIGURE_DEPENDS access/*.cc)
add_library(kimberlite_access STATIC ${access_sources})
target_link_libraries(kimberlite_access
  PUBLIC kimberlite_proto kimberlite_ledger Boost::headers
  PRIVATE kimberlite_warnings OpenSSL::Crypto)

file(GLOB custody_sources CONFIGURE_DEPENDS custody/*.cc)
add_library(kimberlite_custody STATIC ${custody_sources})
target_link_libraries(kimberlite_custody PUBLIC kimberlite_facts PRIVATE kimberlite_warnings)

# Embeds the SQL files that define the query views into the program.
file(GLOB views CONFIGURE_DEPENDS tables/views/*.sql)
set(view_texts "")
foreach(view IN LISTS views)
  file(READ "${view}" text)
  string(APPEND view_texts "R\"views(${text})views\", ")
endforeach()
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${views})
string(CONCAT view_source
  "#include \"node/tables/views.h\"\nconstexpr std::string_view kViewFiles[] = {@view_texts@};\n"
  "const std::span<const std::string_view> kimberlite::tables::kViews = kViewFiles;\n")
file(CONFIGURE OUTPUT "${CMAKE_BINARY_DIR}/generated/views.cc" @ONLY CONTENT "${view_source}")
file(GLOB table_sources CONFIGURE_DEPENDS tables/*.cc tables/custody/*.cc tables/dollars/*.cc tables/explorer/*.cc
  tables/origins/*.cc tables/stock/*.cc tables/writing/*.cc)
add_library(kimberlite_tables STATIC ${table_sources} "${CMAKE_BINARY_DIR}/generated/views.cc")
target_link_libraries(kimberlite_tables
  PUBLIC kimberlite_proto kimberlite_access kimberlite_custody kimberlite_facts
  PRIVATE kimberlite_warnings Boost::headers SQLite3::SQLite3)

file(GLOB office_sources CONFIGURE_DEPENDS office/*.cc office/*/*.cc)
add_library(kimberlite_office STATIC ${office_sources})
target_link_libraries(kimberlite_office
  PUBLIC kimberlite_proto kimberlite_tables Boost::headers PRIVATE kimberlite_facts kimberlite_warnings)

file(GLOB register_sources CONFIGURE_DEPENDS registers/*.cc registers/*/*.cc)
# Embeds the list of column headings that offices use in their registers.
set(headings "${CMAKE_SOURCE_DIR}/proto/text/headings.json")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${headings}")
file(READ "${headings}" heading_text)
file(CONFIGURE OUTPUT "${CMAKE_BINARY_DIR}/generated/headings.cc" @ONLY CONTENT
  "#include \"node/registers/mapping/headings.h\"\nconst std::string_view kimberlite::registers::kHeadingsFile = R\"headings(@heading_text@)headings\";\n")
add_library(kimberlite_registers STATIC ${register_sources} "${CMAKE_BINARY_DIR}/generated/headings.cc")
target_link_libraries(kimberlite_registers
  PUBLIC kimberlite_proto Boost::headers
  PRIVATE kimberlite_warnings tomlplusplus::tomlplusplus EXPAT::EXPAT PkgConfig::xlsxwriter PkgConfig::zip)

file(GLOB net_sources CONFIGURE_DEPENDS net/*.cc net/internal/*.cc)
add_library(kimberlite_net STATIC ${net_sources})
target_link_libraries(kimberlite_net
  PUBLIC kimberlite_proto Boost::headers OpenSSL::SSL Threads::Threads
  PRIVATE kimberlite_warnings)

file(GLOB runtime_sources CONFIGURE_DEPENDS runtime/*/*.cc)
add_library(kimberlite_runtime STATIC ${runtime_sources})
target_link_libraries(kimberlite_runtime
  PUBLIC kimberlite_proto kimberlite_consensus kimberlite_storage kimberlite_ledger kimberlite_net kimberlite_access
         kimberlite_guidance kimberlite_tables kimberlite_office
         spdlog::spdlog tomlplusplus::tomlplusplus prometheus-cpp::core
  PRIVATE kimberlite_warnings absl::time)

# Bundles and embeds the web console: three scripts for the public page, a script for all other pages, two workers, the
# standalone verifier and their style sheets.
find_program(ESBUILD esbuild REQUIRED)
# The bundler finds this library through console/tsconfig.json.
find_file(QRCODE_GENERATOR qrcode.js PATHS /usr/share/nodejs/qrcode-generator NO_DEFAULT_PATH REQUIRED)
file(GLOB console CONFIGURE_DEPENDS console/*.ts console/*/*.ts console/words/en/*.ts console/styles/*.css
     console/*.cmake)
file(GLOB languages RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}/console" CONFIGURE_DEPENDS
     console/words/??.json console/words/*/??.json)
set(console_folder "${CMAKE_BINARY_DIR}/console")
set(console_files "/base.css=${console_folder}/base.css,/console.css=${console_folder}/console.css")
string(APPEND console_files ",/verifier.css=${console_folder}/verifier.css")
foreach(script IN ITEMS console public preload offline worker keeper verifier)
  string(APPEND console_files ",/${script}.js=${console_folder}/${script}.js")
endforeach()
# The English texts of concerns are generated, and this file has only those that differ from the node's.
list(REMOVE_ITEM languages words/concerns/en.json)
string(APPEND console_files ",/words/concerns/en.json=${console_folder}/generated/concerns.json")
foreach(language IN LISTS languages)
  list(APPEND console "${CMAKE_CURRENT_SOURCE_DIR}/console/${language}")
  string(APPEND console_files ",/${language}=${language}")
endforeach()
# Only the type check reads api.ts and tables.ts, so a new column does not rebuild the pages.
set(console_modules concerns.json enums.ts phases.ts rules.ts shapes.ts)
list(TRANSFORM console_modules PREPEND "${console_folder}/generated/")
file(GLOB console_schemas CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/proto/kimberlite/v1/*.proto" tables/policy_*.cc
     api/openapi/schemas/*.json)
add_custom_command(
  OUTPUT ${console_modules} "${console_folder}/generated/api.ts" "${console_folder}/generated/tables.ts"
  COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/console/generate_types" "${console_folder}/generated"
  DEPENDS console/generate_types ${console_schemas} ../proto/genesis/parameter_defaults.h ../proto/rules_features.h
          api/http/company_names.cc api/openapi/openapi.cc api/openapi/table_schemas.cc facts/phase.h
          tables/audiences.h tables/custody/holdings_table.cc tables/origins/origin_filters.cc tables/query.h
          facts/stock_statements.cc facts/concerns/concern.cc console/words/concerns/en.json
  COMMENT "Generating the console's types and constants"
  VERBATIM)
add_custom_command(
  OUTPUT "${console_folder}/console.cc"
  COMMAND "${ESBUILD}" --bundle --minify --target=es2021 --log-level=warning "--outdir=${console_folder}"
          "--alias:generated=${console_folder}/generated"
          "--entry-names=[name]" console.ts public.ts preload.ts offline.ts verifier.ts
          worker=offline_worker.ts keeper=key_worker.ts styles/base.css styles/console.css styles/verifier.css
  COMMAND "${CMAKE_COMMAND}" "-DOUT=${console_folder}/console.cc"
          "-DFILES=${console_files}" -P embed.cmake
  WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}/console"
  DEPENDS ${console} ${console_modules} console/tsconfig.json "${QRCODE_GENERATOR}"
          "${CMAKE_SOURCE_DIR}/proto/text/countries.json"
  COMMENT "Building the pages"
  VERBATIM)

# A separate target, because the linter needs this generated source without building anything else.
add_custom_target(kimberlite_console_source DEPENDS "${console_folder}/console.cc")
add_dependencies(kimberlite_generated kimberlite_console_source)
add_library(kimberlite_console STATIC console/pages.cc "${console_folder}/console.cc")
target_link_libraries(kimberlite_console PUBLIC kimberlite_proto PRIVATE kimberlite_warnings)
# The embedded files are very long strings, and the Arabic texts contain marks for the direction of writing.
set_source_files_properties("${console_folder}/console.cc" PROPERTIES COMPILE_OPTIONS -w)

file(GLOB api_sources CONFIGURE_DEPENDS api/*.cc api/http/*.cc api/http/internal/*.cc api/openapi/*.cc)
# Embeds the schemas of the OpenAPI document that no protobuf message defines.
file(GLOB schema_files CONFIGURE_DEPENDS api/openapi/schemas/*.json)
set(schema_texts "")
foreach(schema_file IN LISTS schema_files)
  file(READ "${schema_file}" text)
  string(APPEND schema_texts "R\"schemas(${text})schemas\", ")
endforeach()
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${schema_files})
string(CONCAT schema_source
  "#include \"node/api/openapi/message_schemas.h\"\nconstexpr std::string_view kSchemaTexts[] = {@schema_texts@};\n"
  "const std::span<const std::string_view> kimberlite::api::kSchemaFiles = kSchemaTexts;\n")
file(CONFIGURE OUTPUT "${CMAKE_BINARY_DIR}/generated/openapi_schemas.cc" @ONLY CONTENT "${schema_source}")
add_library(kimberlite_api STATIC ${api_sources} "${CMAKE_BINARY_DIR}/generated/openapi_schemas.cc")
target_link_libraries(kimberlite_api
  PUBLIC kimberlite_runtime kimberlite_console kimberlite_guidance kimberlite_registers
  PRIVATE kimberlite_warnings kimberlite_rpc gRPC::grpc++ gRPC::grpc++_reflection PkgConfig::qrencode)

file(GLOB command_sources CONFIGURE_DEPENDS commands/*.cc commands/setup/*.cc)
add_executable(kimberlited main.cc allocator_settings.cc ${command_sources})
target_link_libraries(kimberlited
  PRIVATE kimberlite_warnings kimberlite_commit kimberlite_api CLI11::CLI11 absl::synchronization)
# Use jemalloc. The node's threads free each other's allocations of all sizes, and with glibc's allocator that takes a
# fifth of a loaded node's time. Sanitizer builds have their own allocator.
if(NOT KIMBERLITE_SANITIZE)
  target_link_libraries(kimberlited PRIVATE PkgConfig::jemalloc)
endif()
