// News of the ledger: a stream of the log that a page takes up again wherever it was cut. Nothing is missed, since the
// node begins after the entry that the page had last.
import {Ledger, Refusal} from './ledger';

/// Pause after the first loss of the line; it doubles up to the longest.
const pauseMsMin = 1_000;
const pauseMsMax = 30_000;
/// The node says something every 15 seconds.
const silenceMsMax = 45_000;
/// Changes that follow each other within this time are drawn once, at most `redrawDelayMsMax` after the first of them.
const togetherMs = 300;
const redrawDelayMsMax = 2_000;
/// A browser has six connections for a node. So many windows hold one for news; the others look in, and leave it again.
const heldMax = 3;
const glanceMs = 1_000;
const glancePauseMs = 4_000;

/// One event of the stream.
interface News {
  id: string;
  name: string;
  data: string;
}

/// Reads server-sent events, however the line cuts them. A comment is its own line alone.
class NewsReader {
  private rest = '';
  private next: News = {id: '', name: '', data: ''};
  private readonly text = new TextDecoder();

  read(part: Uint8Array): News[] {
    const lines = (this.rest + this.text.decode(part, {stream: true})).split(/\r?\n/);
    this.rest = lines.pop() ?? '';
    const found: News[] = [];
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

class Stream {
  private last = '';
  private readonly first: number;

  /// From the entry that comes next. `told` gets each event.
  constructor(private readonly ledger: Ledger, private readonly told: (data: string) => void) {
    this.first = ledger.status.log_size;
  }

  /// Goes on where it was. Ends with the line, or after `longestMs`; throws what the node says at its end, or instead
  /// of a stream.
  async read(left: AbortSignal, begun: () => void, longestMs?: number): Promise<void> {
    const ended = new AbortController();
    const end = () => ended.abort();
    if (longestMs !== undefined) setTimeout(end, longestMs);
    let silence = setTimeout(end, silenceMsMax);
    left.addEventListener('abort', end);
    // Browsers have few connections for a node: pages that nobody sees leave them to others.
    document.addEventListener('visibilitychange', end, {signal: ended.signal});
    try {
      const last: Record<string, string> = this.last ? {'Last-Event-ID': this.last} : {};
      const {body} = await this.ledger.open(`/v1/log?from=${this.first}`, last, ended.signal);
      begun();
      const parts = body?.getReader();
      const reader = new NewsReader();
      for (let part = await parts?.read(); part && !part.done; part = await parts?.read()) {
        clearTimeout(silence);
        silence = setTimeout(end, silenceMsMax);
        for (const news of reader.read(part.value)) this.take(news);
      }
    } finally {
      clearTimeout(silence);
      left.removeEventListener('abort', end);
      end();
    }
  }

  private take({id, name, data}: News): void {
    if (name === 'ended') {
      const {reason, field, message} = JSON.parse(data) as Record<string, string>;
      throw new Refusal(reason ?? '', field ?? '', message ?? '');
    }
    if (name) return;  // it says whose log this is
    if (id) this.last = id;
    this.told(data);
  }
}

/// Waits so long, or until the reader looks at the page again.
export async function pause(ms: number, left: AbortSignal): Promise<void> {
  if (left.aborted) return;
  const over = new AbortController();
  const {signal} = over;
  await new Promise<void>((resolve) => {
    const wake = () => document.visibilityState === 'visible' && resolve();
    setTimeout(wake, ms);
    document.addEventListener('visibilitychange', wake, {signal});
    addEventListener('online', wake, {signal});
    left.addEventListener('abort', () => resolve(), {signal});
  });
  over.abort();
}

/// Reads with a connection held for it, if this browser has one to spare. False: it has none.
async function readHeld(stream: Stream, left: AbortSignal, begun: () => void): Promise<boolean> {
  const {locks} = navigator as Partial<Navigator>;  // none without TLS, but for this machine's own addresses
  for (let place = 0; locks && place < heldMax; place++) {
    const held = await locks.request(`news ${place}`, {ifAvailable: true}, async (lock) => {
      if (lock) await stream.read(left, begun);
      return lock !== null;
    });
    if (held) return true;
  }
  if (!locks) await stream.read(left, begun);
  return !locks;
}

/// Calls `changed` soon after each change of the ledger that names `about`, until the page is
/// `left`. A line that was lost comes back by itself. `ended`: the node tells this reader no more.
export async function follow(
    ledger: Ledger, about: string, left: AbortSignal, changed: () => Promise<void>, ended: () => void): Promise<void> {
  let pauseMs = pauseMsMin;
  let timer: ReturnType<typeof setTimeout>|undefined;
  let drawByMs: number|undefined;
  const draw = async () => {
    drawByMs = undefined;
    try {
      await ledger.catchUp();
      if (!left.aborted) await changed();
    } catch (error) {
      // No further change may come, so a page whose node did not respond tries again by itself.
      if (!(error instanceof Refusal) || error.reason !== 'UNAVAILABLE') return;
      await pause(redrawDelayMsMax, left);
      if (!left.aborted) soon();
    }
  };
  const soon = () => {
    clearTimeout(timer);
    drawByMs ??= performance.now() + redrawDelayMsMax;
    timer = setTimeout(() => void draw(), Math.min(togetherMs, drawByMs - performance.now()));
  };
  const stream = new Stream(ledger, (data) => data.includes(about) && soon());
  if (ledger.wasBehind) soon();
  for (let begins = 0; !left.aborted; pauseMs = Math.min(2 * pauseMs, pauseMsMax)) {
    const before = begins;
    const begun = () => {
      pauseMs = pauseMsMin;
      if (begins++ > 0) soon();
    };
    const glanced = () => {
      pauseMs = glancePauseMs;
      begins++;
    };
    try {
      if (!await readHeld(stream, left, begun)) await stream.read(left, glanced, glanceMs);
    } catch (error) {
      const reason = error instanceof Refusal ? error.reason : '';
      // A pass that was good until now has only ended, unless the next is refused as well.
      const final = reason === 'NOT_A_PARTICIPANT' || (reason === 'PASS_REFUSED' && begins === before);
      // Who was never told anything misses nothing: traders, and strangers where the log is for members.
      if (final && !left.aborted) return begins > 0 ? ended() : undefined;
    }
    ledger.dropPass();
    await pause(pauseMs, left);
  }
}
