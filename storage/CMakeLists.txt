# RocksDB and the vote journal: the module that persists the log, the state and the votes.
file(GLOB storage_sources CONFIGURE_DEPENDS *.cc internal/*.cc)
add_library(kimberlite_storage STATIC ${storage_sources})
target_link_libraries(kimberlite_storage PUBLIC kimberlite_proto PRIVATE kimberlite_warnings RocksDB::rocksdb-shared)
