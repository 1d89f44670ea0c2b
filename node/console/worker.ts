// A service worker that serves the public page from the offline cache (parts/offline_cache.ts) when the node is
// unreachable. All other requests go to the node unchanged.

/// The service worker's fetch event, which TypeScript's DOM library does not declare.
interface Asked extends Event {
  readonly request: Request;
  respondWith(answer: Promise<Response>): void;
}

/// How long to wait for the node before serving a cached file.
const timeoutMs = 4_000;
/// The statuses that a proxy returns when it cannot reach the node.
const nodeAway = [502, 503, 504];
const keptPaths = /^\/($|public\.js$|console\.svg$|words\/)/;

async function answer(request: Request): Promise<Response> {
  const kept = await caches.match(request.mode === 'navigate' ? '/' : request);
  if (!kept) return fetch(request);
  const late = new Promise<Response>((resolve) => setTimeout(() => resolve(kept), timeoutMs));
  const asked = fetch(request).then((given) => nodeAway.includes(given.status) ? kept : given, () => kept);
  return Promise.race([asked, late]);
}

addEventListener('fetch', (event) => {
  const {request, respondWith} = event as Asked;
  const {origin, pathname} = new URL(request.url);
  if (request.method === 'GET' && origin === location.origin && keptPaths.test(pathname))
    respondWith.call(event, answer(request));
});
