// Functions that run in the browser's page. Each is sent as its source text, so it cannot use other names of this file.

/// Runs before the page's own scripts, and counts the page's unfinished work: requests, file reads, cryptography,
/// IndexedDB, locks, calls to the key worker, and short pauses. The endless log stream does not count. Defines
/// `window.untilIdle()`, which resolves when no such work is left. `paints` is true if the browser paints frames.
export function trackWork(paints) {
  // The local console puts a node's pages in a sandbox, where no callback runs.
  if (origin === 'null' && location.protocol !== 'file:') return;
  const pauseMsMax = 100;
  const setTimer = setTimeout;
  let [unfinished, onFinished] = [0, []];
  const track = (promise) => {
    ++unfinished;
    return promise.finally(() => --unfinished === 0 && onFinished.splice(0).forEach((resolve) => resolve()));
  };
  const trackUntil = (target, ...events) =>
      void track(new Promise((resolve) => events.forEach((event) => target.addEventListener(event, resolve))));
  /// Passes the result and the arguments of each call of a method to `observe`, which returns the result.
  const wrap = (owner, name, observe) => {
    const real = owner[name];
    owner[name] = function(...args) {
      return observe(real.apply(this, args), ...args);
    };
  };
  window.untilIdle = async () => {
    do {
      if (unfinished > 0) await new Promise((resolve) => onFinished.push(resolve));
      // Finished work can start more, so let the page's callbacks run first.
      await scheduler.postTask(() => undefined);
    } while (unfinished > 0);
  };

  const {read} = ReadableStreamDefaultReader.prototype;
  const untracked = (response) => {
    wrap(response.body, 'getReader', (reader) => Object.assign(reader, {read}));
    return response;
  };
  wrap(window, 'fetch', (response, path) => /^\/v1\/log\?/.test(path) ? response.then(untracked) : track(response));
  const asynchronous = [
    [window, ['createImageBitmap']], [ReadableStreamDefaultReader.prototype, ['read']],
    [Response.prototype, ['arrayBuffer', 'json', 'text']], [Blob.prototype, ['arrayBuffer', 'text']],
    ...isSecureContext ?
        [[SubtleCrypto.prototype, Object.keys(SubtleCrypto.prototype)], [LockManager.prototype, ['query']]] :
        []
  ];
  for (const [owner, names] of asynchronous)
    for (const name of names) wrap(owner, name, track);
  wrap(IDBFactory.prototype, 'open', (opening) => (trackUntil(opening, 'success', 'error'), opening));
  wrap(IDBDatabase.prototype, 'transaction', (begun) => (trackUntil(begun, 'complete', 'abort'), begun));
  if (isSecureContext) {
    // A request for a lock is finished when it is answered, and not when the lock is released.
    const {request} = LockManager.prototype;
    LockManager.prototype.request = function(name, options, use) {
      let answered;
      track(new Promise((resolve) => answered = resolve));
      return request.call(this, name, options, (lock) => (answered(), use(lock)));
    };
  }
  if (paints) wrap(ResizeObserver.prototype, 'observe', () => void track(new Promise(requestAnimationFrame)));
  wrap(window, 'setTimeout', (timer, _, ms = 0) => {
    if (ms <= pauseMsMax) track(new Promise((resolve) => setTimer(resolve, ms)));
    return timer;
  });
  window.SharedWorker = class extends SharedWorker {
    constructor(...args) {
      super(...args);
      const calls = new Map();
      this.port.addEventListener('message', ({data}) => calls.get(data.id)?.());
      wrap(this.port, 'postMessage', (_, {id}) => {
        if (id !== undefined) track(new Promise((resolve) => calls.set(id, resolve)));
      });
    }
  };
}

/// Returns the first true result of the callback `check`, which runs whenever the page has changed and is idle. Unless
/// `needsIdle`, it also runs on a busy page, because a test may hold back a response. In a sandboxed page,
/// where no timer or observer runs, it checks only once and can return false.
export async function waitFor(check, needsIdle) {
  const pause = () => new Promise((resolve) => setTimeout(resolve, 250));
  for (;;) {
    if (window.untilIdle) await (needsIdle ? untilIdle() : Promise.race([untilIdle(), pause()]));
    const found = check();
    if (found) return found;
    if (origin === 'null' && location.protocol !== 'file:') return false;
    let observer;
    const changed = new Promise((resolve) => observer = new MutationObserver(resolve));
    observer.observe(document, {subtree: true, childList: true, attributes: true, characterData: true});
    await Promise.race([changed, pause()]);
    observer.disconnect();
  }
}

/// Shows `address` through the console's router, as a link does. Returns false if that needs a page load: the console
/// of that origin is not running, or the test has stored another language. Unless `draws`, only the URL changes.
export function route(address, draws) {
  if (new URL(address).origin !== location.origin) return false;
  if (!document.querySelector('script[src^="/console.js"]') || !document.querySelector('header.frame')) return false;
  if ((localStorage.getItem('kimberlite-language') ?? 'en') !== document.documentElement.lang) return false;
  history.pushState(null, '', address);
  if (draws) dispatchEvent(new PopStateEvent('popstate'));
  scrollTo(0, 0);
  return true;
}

// Each of the following actions finds its element and acts in one step, so that the page cannot redraw in between. It
// returns false if the page is not ready for it, and otherwise {clicks}, the number of clicks that a user needs.

/// Clicks the middle of an element, which must be enabled, visible and not covered by another.
export function click(selector) {
  const element = document.querySelector(selector);
  const isOption = element?.localName === 'option';
  const control = isOption ? element.closest('select') : element;
  if (!control?.getClientRects().length || control.matches(':disabled')) return false;
  const elementHit = () => {
    const [{x, y, width, height}] = control.getClientRects();
    const hit = document.elementFromPoint(x + width / 2, y + height / 2);
    return control.contains(hit) && hit;
  };
  if (!elementHit()) control.scrollIntoView({block: 'center', inline: 'center'});
  const target = elementHit();
  if (!target) return false;
  const options = {bubbles: true, cancelable: true};
  target.dispatchEvent(new PointerEvent('pointerdown', options));
  target.closest('a[href], button, input, select, summary, textarea, [tabindex]')?.focus({preventScroll: true});
  if (isOption) {
    element.selected = true;
    for (const event of ['input', 'change']) control.dispatchEvent(new Event(event, options));
  } else {
    target.dispatchEvent(new PointerEvent('click', options));
  }
  return {clicks: 1};
}

export function act(event) {
  const action = document.querySelector(`[data-event="${event}"]`);
  if (!action) return false;
  const menu = action.closest('details');
  if (menu) menu.open = true;
  action.click();
  return {clicks: menu ? 2 : 1};
}

export function press(text) {
  const controls = 'button,a,summary';
  const top = [...document.querySelectorAll('main > .step')].pop() ?? document.querySelector('main');
  const others = [...document.querySelectorAll(controls)].filter((each) => !each.closest('main'));
  const one = [...top?.querySelectorAll(controls) ?? [], ...others].find(
      (each) => each.textContent.trim().startsWith(text) && !each.disabled);
  if (!one) return false;
  const isFolded =
      one.matches('details:not([open]) > :not(summary) *') || (one.closest('.frame') && !one.checkVisibility());
  one.click();
  return {clicks: isFolded ? 2 : 1};
}

/// A radio button takes one click. A list takes one to open it, and one to select.
export function choose(name, value) {
  const all = [...document.getElementsByName(name)];
  const radio = all.findLast((one) => one.type === 'radio' && one.value === value);
  if (radio) return radio.click(), {clicks: 1};
  const select = all.findLast((one) => one.type !== 'radio');
  if (!select) return false;
  select.value = value;
  for (const event of ['input', 'change']) select.dispatchEvent(new Event(event, {bubbles: true}));
  return {clicks: 2};
}

/// Replaces the text of a field through the browser's editor. The first character comes alone, so that a field that
/// loses the focus on input misses the rest.
export function type(selector, text) {
  const field = document.querySelector(selector);
  const hadFocus = field === document.activeElement;
  field?.focus();
  if (!field || field !== document.activeElement || field.readOnly) return false;
  field.select();
  const [first = '', ...rest] = text;
  document.execCommand(first ? 'insertText' : 'delete', false, first);
  if (rest.length > 0) document.execCommand('insertText', false, rest.join(''));
  return {clicks: hadFocus ? 0 : 1};
}

/// Gives a file field the files of the detached field `window.chosenFiles`.
export function chooseFile(selector) {
  const field = document.querySelector(selector);
  if (!field || field.disabled) return false;
  field.files = chosenFiles.files;
  for (const event of ['input', 'change']) field.dispatchEvent(new Event(event, {bubbles: true}));
  return {clicks: 1};
}
