// The daemon's settings for jemalloc, which reads this variable at startup. The environment variable MALLOC_CONF
// overrides it. By default, jemalloc has four arenas for each core, and each keeps its freed memory for ten seconds.
// The node's threads pass large blocks to each other, so most of that memory would never be reused.
extern "C" {
const char* malloc_conf = "narenas:1,dirty_decay_ms:1000";
}
