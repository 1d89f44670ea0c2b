// The people requests under /v1/office/.
#include "node/office/routes/routes.h"

namespace kimberlite::office {
namespace {}  // namespace

Routes people_routes() {
  return {};
}

}  // namespace kimberlite::office
