// Client for the shared worker that holds the signed-in key (key_worker.ts). If the browser lacks or forbids shared
// workers, each page holds the key itself.
import {translate} from '../words/words';

import {expiryCheckIntervalMs, KeySession, WorkerRequest, WorkerResponse} from './key_session';
import {openKeyWorker} from './key_worker_port';

/// Timeout for a worker request. The worker responds at once unless the browser has terminated it.
const workerTimeoutMs = 15_000;

type SessionMethods = Pick<KeySession, 'open'|'close'|'current'|'use'|'sign'|'draftSecret'|'lock'>;
type SessionCall = <Name extends keyof SessionMethods>(name: Name, ...values: Parameters<SessionMethods[Name]>) =>
    Promise<Awaited<ReturnType<SessionMethods[Name]>>>;

let connection: SessionCall|undefined;
let closedCallback = () => {};

/// Sets the callback that runs when the user is signed out, in this tab or another.
export function onKeyClosed(callback: () => void): void {
  closedCallback = callback;
}

function inPageSession(): SessionCall {
  const key = new KeySession(() => closedCallback());
  setInterval(() => key.checkExpiry(), expiryCheckIntervalMs);
  return async (name, ...values) => (key[name] as (...all: unknown[]) => never).apply(key, values);
}

function workerSession(): SessionCall {
  const port = openKeyWorker();
  const waiting = new Map<number, (response: WorkerResponse) => void>();
  let lastId = 0;
  port.onmessage = ({data}: MessageEvent<WorkerResponse>) => {
    if (data.id === undefined) return closedCallback();
    waiting.get(data.id)?.(data);
    waiting.delete(data.id);
  };
  return (name, ...values) => new Promise((resolve, reject) => {
           const fail = () => reject(new Error(translate('key_lost')));
           const timer = setTimeout(() => {
             connection = undefined;
             fail();
           }, workerTimeoutMs);
           port.postMessage({id: ++lastId, name, values} as WorkerRequest);
           waiting.set(lastId, ({value, fault}) => {
             clearTimeout(timer);
             if (fault === undefined)
               resolve(value as never);
             else
               fail();
           });
         });
}

/// Returns true if this page has already connected to the key session. Pages that need no key never connect, so they
/// start no worker.
export function isConnected(): boolean {
  return connection !== undefined;
}

function connect(): SessionCall {
  try {
    return workerSession();
  } catch {
    return inPageSession();
  }
}

/// Calls a method of the key session, connecting on first use. Throws if the request names a key that is not signed in.
export const callKeySession: SessionCall = (name, ...values) => {
  connection ??= connect();
  return connection(name, ...values);
};
