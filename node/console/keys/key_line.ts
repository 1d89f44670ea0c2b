// Client for the shared worker that holds the signed-in key (keeper.ts). If the browser lacks or forbids shared
// workers, each page holds the key itself.
import {say} from '../words/words';

import {Answer, lookEveryMs, OpenedKey, Question} from './opened_key';

/// Timeout for a worker request. The worker responds at once unless the browser has terminated it.
const workerTimeoutMs = 15_000;

type Asked = Pick<OpenedKey, 'open'|'close'|'current'|'use'|'sign'|'draftSecret'|'lock'>;
type Ask = <Name extends keyof Asked>(name: Name, ...values: Parameters<Asked[Name]>) =>
    Promise<Awaited<ReturnType<Asked[Name]>>>;

let line: Ask|undefined;
let closed = () => {};

/// Sets the callback that runs when the user is signed out, in this tab or another.
export function onKeyClosed(tell: () => void): void {
  closed = tell;
}

function ownKey(): Ask {
  const key = new OpenedKey(() => closed());
  setInterval(() => key.look(), lookEveryMs);
  return async (name, ...values) => (key[name] as (...all: unknown[]) => never).apply(key, values);
}

function sharedKey(): Ask {
  // Without extendedLifetime, Chromium terminates the worker when its only page reloads. A worker from an earlier
  // release may still be running, so change `name` whenever the message format changes.
  const options = {name: 'kimberlite', extendedLifetime: true};
  const worker = new SharedWorker('/keeper.js', options as WorkerOptions);
  const waiting = new Map<number, (answer: Answer) => void>();
  let asked = 0;
  worker.port.onmessage = ({data}: MessageEvent<Answer>) => {
    if (data.id === undefined) return closed();
    waiting.get(data.id)?.(data);
    waiting.delete(data.id);
  };
  const post = (name: Question['name'], values: unknown[]) =>
      worker.port.postMessage({id: ++asked, name, values} as Question);
  addEventListener('pagehide', () => post('leave', [Date.now()]));
  return (name, ...values) => new Promise((resolve, reject) => {
           const fail = () => reject(new Error(say('key_lost')));
           const late = setTimeout(() => {
             line = undefined;
             fail();
           }, workerTimeoutMs);
           post(name, values);
           waiting.set(asked, ({value, fault}) => {
             clearTimeout(late);
             if (fault === undefined)
               resolve(value as never);
             else
               fail();
           });
         });
}

/// Returns true if this page has already connected to the key's holder. Pages that need no key start no worker.
export function hasLine(): boolean {
  return line !== undefined;
}

function connect(): Ask {
  try {
    return sharedKey();
  } catch {
    return ownKey();
  }
}

/// Calls a method of the key session, connecting on first use. Throws if the request names a key that is not signed in.
export const askKey: Ask = (name, ...values) => {
  line ??= connect();
  return line(name, ...values);
};
