# Simplex consensus as a pure state machine. Depends only on proto/.
file(GLOB consensus_sources CONFIGURE_DEPENDS *.cc internal/*.cc)
add_library(kimberlite_consensus STATIC ${consensus_sources})
target_link_libraries(kimberlite_consensus PUBLIC kimberlite_proto PRIVATE kimberlite_warnings)
