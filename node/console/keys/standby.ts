// Firefox and WebKit end a shared worker when its only page reloads. The key worker therefore keeps a copy of its
// session in the memory of a service worker, the standby, where the next key worker finds it. The standby controls no
// page, stores nothing, and forgets a copy that is not renewed. Chromium keeps the key worker itself
// (extendedLifetime).
import {noPagesMsMax, SessionCopy} from './key_session';

export const renewalIntervalMs = 1_000;
/// How long the key worker waits for the standby before it continues without one.
const standbyWaitMsMax = 4_000;

/// The service worker's message event, which TypeScript's DOM library does not declare.
interface StandbyEvent extends MessageEvent<SessionCopy|undefined> {
  waitUntil(work: Promise<void>): void;
}

const elapsed = (ms: number) => new Promise<undefined>((resolve) => setTimeout(resolve, ms));

/// Runs in the service worker. A message with a port requests the copy, and any other message replaces it.
export function serveAsStandby(): void {
  let copy: SessionCopy|undefined;
  let renewals = 0;
  const forgetLater = async (renewal: number) => {
    await elapsed(noPagesMsMax);
    if (renewal === renewals) copy = undefined;
  };
  addEventListener('message', (event) => {
    if (event.ports[0]) return event.ports[0].postMessage(copy);
    copy = (event as StandbyEvent).data;
    (event as StandbyEvent).waitUntil(forgetLater(++renewals));
  });
}

/// Returns undefined if `work` is late or fails, as it does where a worker cannot use service workers.
function ifAvailable<T>(work: Promise<T>): Promise<T|undefined> {
  return Promise.race([work.catch(() => undefined), elapsed(standbyWaitMsMax)]);
}

/// The key worker's connection to the standby.
export class Standby {
  private readonly scope = new URL(`/keeper/${self.name}`, location.href).href;
  private worker: ServiceWorker|null = null;
  /// The session of the previous key worker, if the standby has one. Never rejects.
  readonly earlierSession = ifAvailable(this.requestCopy());
  /// Resolves once keep() has an effect, or there is no standby. Never rejects.
  readonly started = this.earlierSession.then(() => ifAvailable(this.start()));

  /// Replaces the standby's copy. Pass undefined to delete it.
  keep(copy: SessionCopy|undefined): void {
    this.worker?.postMessage(copy);
  }

  private async requestCopy(): Promise<SessionCopy|undefined> {
    const registration = await navigator.serviceWorker.getRegistration(this.scope);
    // The scope of the public page's offline worker matches too.
    if (registration?.scope !== this.scope || !registration.active) return undefined;
    this.worker = registration.active;
    const {port1, port2} = new MessageChannel();
    this.worker.postMessage(undefined, [port2]);
    return new Promise((resolve) => port1.onmessage = ({data}) => resolve(data as SessionCopy | undefined));
  }

  private async start(): Promise<void> {
    const registration = await navigator.serviceWorker.register(location.href, {scope: this.scope});
    // A browser does not look for a new release of a service worker that controls no page.
    if (this.worker) await registration.update();
    const newest = registration.installing ?? registration.waiting ?? registration.active;
    if (newest !== this.worker) this.keep(undefined);
    this.worker = newest;
  }
}
