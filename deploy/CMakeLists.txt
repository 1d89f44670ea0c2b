# Install rules for running a node without the source tree. `cmake --install` installs the files under a prefix, and
# deploy/package/build puts them into a Debian package.
include(GNUInstallDirs)

# The man pages and shell completions are generated from the programs' own output. A pipe into gzip would hide errors.
set(texts "${CMAKE_CURRENT_BINARY_DIR}/texts")
set(page "${CMAKE_CURRENT_SOURCE_DIR}/package/manual-page")
file(MAKE_DIRECTORY "${texts}")
add_custom_command(OUTPUT "${texts}/kimberlite.1.gz" "${texts}/kimberlite.bash" "${texts}/kimberlite.fish" "${texts}/_kimberlite"
  COMMAND "${page}" $<TARGET_FILE:kimberlite> 1 "EXIT STATUS=help exit-codes" "REASONS=help reasons"
    > "${texts}/kimberlite.1"
  COMMAND gzip -9nf "${texts}/kimberlite.1"
  COMMAND kimberlite completion bash > "${texts}/kimberlite.bash"
  COMMAND kimberlite completion fish > "${texts}/kimberlite.fish"
  COMMAND kimberlite completion zsh > "${texts}/_kimberlite"
  DEPENDS kimberlite "${page}" lib/help_text.py VERBATIM)
add_custom_command(OUTPUT "${texts}/kimberlited.8.gz"
  COMMAND "${page}" $<TARGET_FILE:kimberlited> 8 "SETTINGS=settings" "EXIT STATUS=help exit-statuses"
    "SIGNALS=help signals" "FILES=help files" > "${texts}/kimberlited.8"
  COMMAND gzip -9nf "${texts}/kimberlited.8"
  DEPENDS kimberlited "${page}" lib/help_text.py VERBATIM)
add_custom_command(OUTPUT "${texts}/changelog.gz"
  COMMAND gzip -9nc "${CMAKE_CURRENT_SOURCE_DIR}/package/changelog" > "${texts}/changelog.gz"
  DEPENDS package/changelog VERBATIM)

# The released verifier comes from the code that serves it, so that a node's copy matches the signed checksum.
add_executable(print_verifier "${CMAKE_SOURCE_DIR}/node/console/print_verifier.cc")
target_link_libraries(print_verifier PRIVATE kimberlite_warnings kimberlite_console)
add_custom_command(OUTPUT "${texts}/kimberlite-verifier.html"
  COMMAND print_verifier > "${texts}/kimberlite-verifier.html"
  DEPENDS print_verifier VERBATIM)

# The package lays out its documents differently from the source tree, so package/documents rewrites their links. Each
# entry is SOURCE=INSTALLED.
file(GLOB_RECURSE pages RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" CONFIGURE_DEPENDS manual/*.md manual/pictures/*)
set(examples alerts.yml monitor-alerts.yml grafana-dashboard.json nginx.conf kimberlited.toml network.toml scheme.toml)
foreach(unit IN ITEMS backup backup-quick due mirror)
  list(APPEND examples kimberlite-${unit}.service kimberlite-${unit}.timer)
endforeach()
file(GLOB clients RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" CONFIGURE_DEPENDS compose/* connect/*)
file(GLOB schemas RELATIVE "${CMAKE_SOURCE_DIR}" CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/proto/kimberlite/v1/*.proto")
set(documents proto/README.md=PROTOCOL.md node/custody/README.md=CUSTODY.md deploy/package/changelog=changelog.gz)
foreach(file IN LISTS pages clients)
  list(APPEND documents "deploy/${file}=${file}")
endforeach()
foreach(example IN LISTS examples)
  list(APPEND documents "deploy/package/${example}=examples/${example}")
endforeach()
foreach(schema IN LISTS schemas)
  list(APPEND documents "${schema}=../../kimberlite/${schema}")
endforeach()
set(document_sources ${documents})
list(FILTER document_sources INCLUDE REGEX "\\.md=")
list(TRANSFORM document_sources REPLACE "=.*" "")
list(TRANSFORM document_sources PREPEND "${CMAKE_SOURCE_DIR}/")
add_custom_command(OUTPUT "${texts}/documents/manual/README.md"
  COMMAND "${CMAKE_COMMAND}" -E rm -rf "${texts}/documents"
  COMMAND package/documents "${CMAKE_SOURCE_DIR}" "${texts}/documents" ${documents}
  WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}"
  DEPENDS package/documents ${document_sources} VERBATIM)
add_custom_target(texts ALL DEPENDS
  "${texts}/kimberlite.1.gz" "${texts}/kimberlited.8.gz" "${texts}/changelog.gz" "${texts}/documents/manual/README.md"
  "${texts}/kimberlite-verifier.html")

# Debian's C++ library is older than the compiler's, so the programs bring their own. It is shared, because Debian's
# libraries must use the same copy. Its path from the programs is the same in the build folder and once installed.
# One level higher, the folder would make CPack add a needless trigger for ldconfig.
set(gcc_folder lib/kimberlite/gcc)
set(gcc_runtime "")
file(MAKE_DIRECTORY "${CMAKE_BINARY_DIR}/${gcc_folder}")
foreach(library IN ITEMS libstdc++.so.6 libgcc_s.so.1)
  execute_process(COMMAND "${CMAKE_CXX_COMPILER}" -print-file-name=${library}
    OUTPUT_VARIABLE original OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  set(copy "${CMAKE_BINARY_DIR}/${gcc_folder}/${library}")
  add_custom_command(OUTPUT "${copy}" COMMAND "${CMAKE_STRIP}" --strip-unneeded -o "${copy}" "${original}"
    DEPENDS "${original}" VERBATIM)
  list(APPEND gcc_runtime "${copy}")
endforeach()
add_custom_target(gcc_runtime DEPENDS ${gcc_runtime})
foreach(program IN ITEMS kimberlited kimberlite)
  add_dependencies(${program} gcc_runtime)
  set_target_properties(${program} PROPERTIES INSTALL_RPATH "$ORIGIN/../${gcc_folder}" BUILD_WITH_INSTALL_RPATH ON)
endforeach()

install(FILES ${gcc_runtime} DESTINATION ${gcc_folder})
install(TARGETS kimberlited kimberlite RUNTIME DESTINATION "${CMAKE_INSTALL_BINDIR}")
install(FILES "${texts}/kimberlite.1.gz" DESTINATION "${CMAKE_INSTALL_MANDIR}/man1")
install(FILES "${texts}/kimberlited.8.gz" DESTINATION "${CMAKE_INSTALL_MANDIR}/man8")
install(FILES "${texts}/kimberlite.bash" DESTINATION "${CMAKE_INSTALL_DATADIR}/bash-completion/completions" RENAME kimberlite)
install(FILES "${texts}/kimberlite.fish" DESTINATION "${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d")
install(FILES "${texts}/_kimberlite" DESTINATION "${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions")
install(FILES "${texts}/kimberlite-verifier.html" DESTINATION "${CMAKE_INSTALL_DATADIR}/kimberlite")
install(FILES package/kimberlited.service package/kimberlite-monitor.service package/kimberlite-backup.service
  package/kimberlite-backup.timer package/kimberlite-backup-quick.service package/kimberlite-backup-quick.timer
  DESTINATION lib/systemd/system)
install(FILES package/copyright "${texts}/changelog.gz" DESTINATION "${CMAKE_INSTALL_DOCDIR}")
# deploy/package/build writes this file, because it comes from Debian's packages.
install(FILES "${texts}/THIRD-PARTY-NOTICES.gz" DESTINATION "${CMAKE_INSTALL_DOCDIR}" OPTIONAL)
install(DIRECTORY compose connect DESTINATION "${CMAKE_INSTALL_DOCDIR}")
install(DIRECTORY manual/pictures DESTINATION "${CMAKE_INSTALL_DOCDIR}/manual")
install(DIRECTORY "${texts}/documents/" DESTINATION "${CMAKE_INSTALL_DOCDIR}")
install(DIRECTORY "${CMAKE_SOURCE_DIR}/proto/kimberlite" DESTINATION "${CMAKE_INSTALL_DATADIR}/kimberlite/proto"
  FILES_MATCHING PATTERN "*.proto")
list(TRANSFORM examples PREPEND package/)
install(FILES ${examples} DESTINATION "${CMAKE_INSTALL_DOCDIR}/examples")

set(CPACK_PACKAGE_NAME kimberlite)
set(CPACK_PACKAGE_CONTACT "The developers of Kimberlite <developers@kimberlite.example>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "ledger node for Kimberley Process certificates")
set(CPACK_PACKAGE_DESCRIPTION "Kimberlite records the certificates that accompany rough
diamonds on a ledger that the participating governments run together.
The package contains the node, kimberlited, and the client, kimberlite,
which submits events, queries nodes and verifies their responses.")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PACKAGE_DEPENDS adduser)
# Only encrypted backups need age, and a new dependency would make an upgrade with `dpkg --install` fail.
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS age)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA
  "${CMAKE_CURRENT_SOURCE_DIR}/package/postinst;${CMAKE_CURRENT_SOURCE_DIR}/package/prerm;${CMAKE_CURRENT_SOURCE_DIR}/package/postrm")
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
include(CPack)
