// Follows the ledger's log as server-sent events, so that pages can update live. After a disconnect the stream resumes
// from the last entry received, so no change is missed.
import {isUnavailable, Ledger, openStream, Refusal, wasBehind} from './ledger';
import {catchUp} from './table_lag';

/// Bounds of the exponential backoff between attempts to reach the node.
const pauseMsMin = 1_000;
const pauseMsMax = 30_000;
/// A stream is considered dead after this long without data. The node sends a heartbeat every 15 seconds.
const silenceMsMax = 45_000;
/// Changes that arrive within `debounceMs` of each other cause one redraw, at most `redrawDelayMsMax` after the first.
const debounceMs = 300;
const redrawDelayMsMax = 2_000;
/// At most this many tabs keep an event stream open, because browsers allow six connections per host. The other tabs
/// poll.
const streamSlotsMax = 3;
const pollDurationMs = 1_000;
const pollIntervalMs = 4_000;

/// One server-sent event.
interface ServerEvent {
  id: string;
  name: string;
  data: string;
}

/// Parses server-sent events from chunks that may be split at any byte. Ignores comment lines.
class ServerEventParser {
  private rest = '';
  private next: ServerEvent = {id: '', name: '', data: ''};
  private readonly text = new TextDecoder();

  read(part: Uint8Array): ServerEvent[] {
    const lines = (this.rest + this.text.decode(part, {stream: true})).split(/\r?\n/);
    this.rest = lines.pop() ?? '';
    const found: ServerEvent[] = [];
    for (const line of lines) {
      const [, field = '', value = ''] = /^([^:]*):? ?(.*)$/s.exec(line) ?? [];
      if (field === 'id') this.next.id = value;
      if (field === 'event') this.next.name = value;
      if (field === 'data') this.next.data += value;
      if (line !== '') continue;
      if (this.next.data !== '') found.push(this.next);
      this.next = {id: '', name: '', data: ''};
    }
    return found;
  }
}

class LogStream {
  private last = '';
  private readonly first: number;

  /// The stream starts at the current end of the log, and passes each entry's JSON text to `onEntry`.
  constructor(private readonly ledger: Ledger, private readonly onEntry: (data: string) => void) {
    this.first = ledger.status.log_size;
  }

  /// Connects and reads from the last position, until the connection closes or `longestMs` has passed. Throws Refusal
  /// if the node rejects the request or ends the stream with an error.
  async read(signal: AbortSignal, onConnected: () => void, longestMs?: number): Promise<void> {
    const ended = new AbortController();
    const end = () => ended.abort();
    if (longestMs !== undefined) setTimeout(end, longestMs);
    let silence = setTimeout(end, silenceMsMax);
    signal.addEventListener('abort', end);
    // Disconnect when the tab is hidden, to free one of the browser's few connections to the node.
    document.addEventListener('visibilitychange', end, {signal: ended.signal});
    try {
      const last: Record<string, string> = this.last ? {'Last-Event-ID': this.last} : {};
      const {body} = await openStream(this.ledger, `/v1/log?from=${this.first}`, last, ended.signal);
      onConnected();
      const parts = body?.getReader();
      const reader = new ServerEventParser();
      for (let part = await parts?.read(); part && !part.done; part = await parts?.read()) {
        clearTimeout(silence);
        silence = setTimeout(end, silenceMsMax);
        for (const event of reader.read(part.value)) this.handleEvent(event);
      }
    } finally {
      clearTimeout(silence);
      signal.removeEventListener('abort', end);
      end();
    }
  }

  private handleEvent({id, name, data}: ServerEvent): void {
    if (name === 'ended') {
      const {reason, field, message} = JSON.parse(data) as Record<string, string>;
      throw new Refusal(reason ?? '', field ?? '', message ?? '');
    }
    if (name) return;  // the opening "log" event is not a log entry
    if (id) this.last = id;
    this.onEntry(data);
  }
}

/// Returns the pause after another failed attempt.
export const longerPause = (ms: number) => Math.min(2 * ms, pauseMsMax);

/// Waits for `ms`, and for as long as the tab is hidden. Returns early if the tab becomes visible, the browser comes
/// online, or `signal` aborts.
export async function pause(ms: number, signal: AbortSignal): Promise<void> {
  if (signal.aborted) return;
  const over = new AbortController();
  const {signal: finished} = over;
  await new Promise<void>((resolve) => {
    const wake = () => document.visibilityState === 'visible' && resolve();
    setTimeout(wake, ms);
    document.addEventListener('visibilitychange', wake, {signal: finished});
    addEventListener('online', wake, {signal: finished});
    signal.addEventListener('abort', () => resolve(), {signal: finished});
  });
  over.abort();
}

/// Reads the stream while holding one of `streamSlotsMax` locks that all tabs share. Returns false, without reading, if
/// other tabs hold all of them.
async function readWithSlot(stream: LogStream, signal: AbortSignal, onConnected: () => void): Promise<boolean> {
  const {locks} = navigator as Partial<Navigator>;  // Web Locks exist only over TLS and on localhost
  for (let slot = 0; locks && slot < streamSlotsMax; slot++) {
    const held = await locks.request(`news ${slot}`, {ifAvailable: true}, async (lock) => {
      if (lock) await stream.read(signal, onConnected);
      return lock !== null;
    });
    if (held) return true;
  }
  if (!locks) await stream.read(signal, onConnected);
  return !locks;
}

/// Calls the callback `changed` shortly after each log entry that contains the text `about`, until `signal` aborts.
/// Reconnects automatically. Calls the callback `ended` if the user may not read the log, with true if the user could
/// before.
export async function followLog(
    ledger: Ledger, about: string, signal: AbortSignal, changed: () => Promise<void>,
    ended: (wasFollowing: boolean) => void): Promise<void> {
  let pauseMs = pauseMsMin;
  let timer: ReturnType<typeof setTimeout>|undefined;
  let drawByMs: number|undefined;
  let redrawPauseMs = pauseMsMin;
  const draw = async () => {
    drawByMs = undefined;
    try {
      await catchUp(ledger);
      if (!signal.aborted) await changed();
      redrawPauseMs = pauseMsMin;
    } catch (error) {
      // Retry the redraw if the node did not respond, because there may be no later log entry to trigger one.
      if (!isUnavailable(error)) return;
      redrawPauseMs = longerPause(redrawPauseMs);
      await pause(redrawPauseMs, signal);
      if (!signal.aborted) scheduleRedraw();
    }
  };
  const scheduleRedraw = () => {
    clearTimeout(timer);
    drawByMs ??= performance.now() + redrawDelayMsMax;
    timer = setTimeout(() => void draw(), Math.min(debounceMs, drawByMs - performance.now()));
  };
  const stream = new LogStream(ledger, (data) => data.includes(about) && scheduleRedraw());
  if (wasBehind(ledger)) scheduleRedraw();
  for (let connections = 0; !signal.aborted; pauseMs = longerPause(pauseMs)) {
    const before = connections;
    const onConnected = () => {
      pauseMs = pauseMsMin;
      if (connections++ > 0) scheduleRedraw();
    };
    const onPolled = () => {
      pauseMs = pollIntervalMs;
      connections++;
    };
    try {
      if (!await readWithSlot(stream, signal, onConnected)) await stream.read(signal, onPolled, pollDurationMs);
    } catch (error) {
      const reason = error instanceof Refusal ? error.reason : '';
      // If the stream had started, a refused access token has probably just expired. Give up only if a new token is
      // refused too.
      const final = reason === 'NOT_A_PARTICIPANT' || (reason === 'PASS_REFUSED' && connections === before);
      if (final && !signal.aborted) return ended(connections > 0);
    }
    ledger.tokens?.discard();
    await pause(pauseMs, signal);
  }
}
