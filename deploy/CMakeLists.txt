# Install rules for running a node without the source tree. `cmake --install` installs the files under a prefix, and
# deploy/package/build puts them into a Debian package.
include(GNUInstallDirs)

# The man pages and shell completions are generated from the programs' own output.
set(texts "${CMAKE_CURRENT_BINARY_DIR}/texts")
set(page "${CMAKE_CURRENT_SOURCE_DIR}/package/manual-page")
file(MAKE_DIRECTORY "${texts}")
add_custom_command(OUTPUT "${texts}/kimberlite.1.gz" "${texts}/kimberlite.bash" "${texts}/kimberlite.fish" "${texts}/_kimberlite"
  COMMAND "${page}" $<TARGET_FILE:kimberlite> 1 "EXIT STATUS=help exit-codes" "REASONS=help reasons"
    | gzip -9n > "${texts}/kimberlite.1.gz"
  COMMAND kimberlite completion bash > "${texts}/kimberlite.bash"
  COMMAND kimberlite completion fish > "${texts}/kimberlite.fish"
  COMMAND kimberlite completion zsh > "${texts}/_kimberlite"
  DEPENDS kimberlite "${page}" VERBATIM)
add_custom_command(OUTPUT "${texts}/kimberlited.8.gz"
  COMMAND "${page}" $<TARGET_FILE:kimberlited> 8 "SETTINGS=settings" "EXIT STATUS=help exit-statuses"
    "SIGNALS=help signals" "FILES=help files" | gzip -9n > "${texts}/kimberlited.8.gz"
  DEPENDS kimberlited "${page}" VERBATIM)
add_custom_command(OUTPUT "${texts}/changelog.gz"
  COMMAND gzip -9nc "${CMAKE_CURRENT_SOURCE_DIR}/package/changelog" > "${texts}/changelog.gz"
  DEPENDS package/changelog VERBATIM)

# The package lays out its documents differently from the source tree, so package/documents rewrites their links. Each
# entry is SOURCE=INSTALLED.
set(documents README.md=README.md deploy/OPERATE.md=OPERATE.md deploy/KEY_IS_GONE.md=KEY_IS_GONE.md
  node/api/HTTP.md=HTTP.md node/tables/README.md=TABLES.md proto/README.md=PROTOCOL.md proto/EVENTS.md=EVENTS.md
  deploy/connect/README.md=connect/README.md)
foreach(page IN ITEMS found rescue today why words)
  list(APPEND documents "deploy/manual/${page}.md=manual/${page}.md")
endforeach()
foreach(example IN ITEMS alerts.yml nginx.conf kimberlited.toml kimberlite-mirror.service kimberlite-mirror.timer)
  list(APPEND documents "deploy/package/${example}=examples/${example}")
endforeach()
set(document_sources ${documents})
list(FILTER document_sources INCLUDE REGEX "\\.md=")
list(TRANSFORM document_sources REPLACE "=.*" "")
list(TRANSFORM document_sources PREPEND "${CMAKE_SOURCE_DIR}/")
add_custom_command(OUTPUT "${texts}/documents/README.md"
  COMMAND package/documents "${CMAKE_SOURCE_DIR}" "${texts}/documents" ${documents}
  WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}"
  DEPENDS package/documents ${document_sources} VERBATIM)
add_custom_target(texts ALL DEPENDS
  "${texts}/kimberlite.1.gz" "${texts}/kimberlited.8.gz" "${texts}/changelog.gz" "${texts}/documents/README.md")

install(TARGETS kimberlited kimberlite RUNTIME DESTINATION "${CMAKE_INSTALL_BINDIR}")
install(FILES "${texts}/kimberlite.1.gz" DESTINATION "${CMAKE_INSTALL_MANDIR}/man1")
install(FILES "${texts}/kimberlited.8.gz" DESTINATION "${CMAKE_INSTALL_MANDIR}/man8")
install(FILES "${texts}/kimberlite.bash" DESTINATION "${CMAKE_INSTALL_DATADIR}/bash-completion/completions" RENAME kimberlite)
install(FILES "${texts}/kimberlite.fish" DESTINATION "${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d")
install(FILES "${texts}/_kimberlite" DESTINATION "${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions")
install(FILES package/kimberlited.service DESTINATION lib/systemd/system)
install(FILES package/copyright "${texts}/changelog.gz" DESTINATION "${CMAKE_INSTALL_DOCDIR}")
install(DIRECTORY connect DESTINATION "${CMAKE_INSTALL_DOCDIR}" PATTERN README.md EXCLUDE)
install(DIRECTORY "${texts}/documents/" DESTINATION "${CMAKE_INSTALL_DOCDIR}")
install(DIRECTORY "${CMAKE_SOURCE_DIR}/proto/kimberlite" DESTINATION "${CMAKE_INSTALL_DATADIR}/kimberlite/proto"
  FILES_MATCHING PATTERN "*.proto")
install(FILES package/alerts.yml package/nginx.conf package/kimberlited.toml package/kimberlite-due.service package/kimberlite-due.timer
  package/kimberlite-mirror.service package/kimberlite-mirror.timer DESTINATION "${CMAKE_INSTALL_DOCDIR}/examples")

set(CPACK_PACKAGE_NAME kimberlite)
set(CPACK_PACKAGE_CONTACT "The developers of Kimberlite <developers@kimberlite.example>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "ledger node for Kimberley Process certificates")
set(CPACK_PACKAGE_DESCRIPTION "Kimberlite keeps the certificates that travel with rough
diamonds on a ledger that nobody owns. kimberlited is the node of one
participant. kimberlite submits events, asks nodes, and verifies what they say.")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PACKAGE_DEPENDS adduser)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA
  "${CMAKE_CURRENT_SOURCE_DIR}/package/postinst;${CMAKE_CURRENT_SOURCE_DIR}/package/prerm;${CMAKE_CURRENT_SOURCE_DIR}/package/postrm")
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
include(CPack)
