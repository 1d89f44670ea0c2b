// A service worker that serves the public page from the offline cache (checking/offline_cache.ts) when the node is
// unreachable. All other requests go to the node unchanged.

/// The service worker's fetch event, which TypeScript's DOM library does not declare.
interface FetchEvent extends Event {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}

/// How long to wait for the node before serving a cached file.
const timeoutMs = 4_000;
/// The statuses that a proxy returns when it cannot reach the node.
const gatewayErrors = [502, 503, 504];
const cachedPaths = /^\/($|public\.js$|console\.svg$|words\/)/;

/// The public page can verify only the signature in a receipt's code, so it never replaces that page for being slow.
const receiptPath = '/receipt/';

async function respond(request: Request, mayBeLate: boolean): Promise<Response> {
  const cached = await caches.match(request.mode === 'navigate' ? '/' : request);
  if (!cached) return fetch(request);
  const fetched = fetch(request).then((given) => gatewayErrors.includes(given.status) ? cached : given, () => cached);
  if (mayBeLate) return fetched;
  return Promise.race([fetched, new Promise<Response>((resolve) => setTimeout(() => resolve(cached), timeoutMs))]);
}

addEventListener('fetch', (event) => {
  const {request, respondWith} = event as FetchEvent;
  const {origin, pathname} = new URL(request.url);
  const isReceipt = pathname === receiptPath;
  if (request.method === 'GET' && origin === location.origin && (isReceipt || cachedPaths.test(pathname)))
    respondWith.call(event, respond(request, isReceipt));
});
