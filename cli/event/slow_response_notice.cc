#include "cli/event/slow_response_notice.h"

#include <condition_variable>
#include <mutex>
#include <utility>

namespace kimberlite::cli {

SlowResponseNotice::SlowResponseNotice(std::ostream& err, std::string message)
    : thread_([&err, sentence = std::move(message)](const std::stop_token& stop) {
        std::mutex mutex;
        std::condition_variable_any ended;
        std::unique_lock lock(mutex);
        if (!ended.wait_for(lock, stop, kSlowResponseThreshold, [&] { return stop.stop_requested(); }))
          err << sentence << '\n' << std::flush;
      }) {}

}  // namespace kimberlite::cli
