// A shared worker that holds the signed-in key for all tabs of this browser, so that the key survives page loads. The
// same script also runs as that worker's standby (keys/standby.ts).
import {expiryCheckIntervalMs, KeySession, WorkerRequest} from './keys/key_session';
import {renewalIntervalMs, serveAsStandby, Standby} from './keys/standby';

function servePages(): void {
  const pages = new Set<MessagePort>();
  const standby = new Standby();
  const key = new KeySession(() => {
    standby.keep(undefined);
    pages.forEach((page) => page.postMessage({}));
  });
  const renewCopy = () => {
    const copy = key.copy();
    if (copy) standby.keep(copy);
  };
  const resumed = standby.earlierSession.then((copy) => {
    if (copy) key.resume(copy);
  });

  const handleRequest = async (page: MessagePort, {id, name, values}: WorkerRequest) => {
    await resumed;
    if (name === 'leave') {
      pages.delete(page);
      return pages.size === 0 ? key.setNoPagesSince(Number(values[0])) : undefined;
    }
    // Register the page on every request, because a page that the Back button restores was removed by its "leave"
    // request.
    key.setNoPagesSince(undefined);
    pages.add(page);
    try {
      const value = await (key[name] as (...all: unknown[]) => unknown).apply(key, values);
      // The user may reload as soon as the page shows the key.
      if (name === 'open') await standby.started;
      if (name === 'open' || name === 'current') renewCopy();
      page.postMessage({id, value});
    } catch (error) {
      page.postMessage({id, fault: String(error)});
    }
  };

  addEventListener('connect', (event) => {
    const [page] = (event as MessageEvent).ports;
    if (page) page.onmessage = ({data}) => void handleRequest(page, data as WorkerRequest);
  });
  setInterval(() => key.checkExpiry(), expiryCheckIntervalMs);
  setInterval(renewCopy, renewalIntervalMs);
}

if ('onconnect' in self)
  servePages();
else
  serveAsStandby();
