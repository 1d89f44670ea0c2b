// The connection to the shared worker that holds the signed-in key (key_worker.ts). This module imports no code, so
// that preload.ts stays small.
import type {WorkerRequest} from './key_session';

/// Connects to the worker, which counts the page as open from its first request until the user leaves it. Throws if the
/// browser lacks or forbids shared workers.
export function openKeyWorker(): MessagePort {
  // Without extendedLifetime, Chromium terminates the worker when its only page reloads. A worker from an earlier
  // release may still be running, so change `name` whenever the message format changes.
  const {port} = new SharedWorker('/keeper.js', {name: 'kimberlite', extendedLifetime: true} as WorkerOptions);
  addEventListener('pagehide', () => port.postMessage({name: 'leave', values: [Date.now()]} as WorkerRequest));
  return port;
}
