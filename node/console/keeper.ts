// A shared worker that holds the signed-in key for all tabs of this browser, so that the key survives page loads.
import {lookEveryMs, OpenedKey, Question} from './keys/opened_key';

const pages = new Set<MessagePort>();
const key = new OpenedKey(() => pages.forEach((page) => page.postMessage({})));

async function answer(page: MessagePort, {id, name, values}: Question): Promise<void> {
  if (name === 'leave') {
    pages.delete(page);
    return pages.size === 0 ? key.alone(Number(values[0])) : undefined;
  }
  // Register the page on every request: a page restored by the Back button has already sent "leave".
  key.alone(undefined);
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
  if (page) page.onmessage = ({data}) => void answer(page, data as Question);
});
setInterval(() => key.look(), lookEveryMs);
