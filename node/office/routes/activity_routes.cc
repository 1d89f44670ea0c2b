// The activity requests under /v1/office/.
#include "node/office/routes/routes.h"

namespace kimberlite::office {
namespace {}  // namespace

Routes activity_routes() {
  return {};
}

}  // namespace kimberlite::office
