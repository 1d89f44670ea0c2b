// A shared worker that holds the signed-in key for all tabs of this browser, so that the key survives page loads.
import {expiryCheckIntervalMs, KeySession, WorkerRequest} from './keys/key_session';

const pages = new Set<MessagePort>();
const key = new KeySession(() => pages.forEach((page) => page.postMessage({})));

async function handleRequest(page: MessagePort, {id, name, values}: WorkerRequest): Promise<void> {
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
    page.postMessage({id, value});
  } catch (error) {
    page.postMessage({id, fault: String(error)});
  }
}

addEventListener('connect', (event) => {
  const [page] = (event as MessageEvent).ports;
  if (page) page.onmessage = ({data}) => void handleRequest(page, data as WorkerRequest);
});
setInterval(() => key.checkExpiry(), expiryCheckIntervalMs);
