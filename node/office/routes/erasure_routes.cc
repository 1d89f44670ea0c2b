// The erasure requests under /v1/office/.
#include "node/office/routes/routes.h"

namespace kimberlite::office {
namespace {}  // namespace

Routes erasure_routes() {
  return {};
}

}  // namespace kimberlite::office
