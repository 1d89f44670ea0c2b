// Client-side navigation. Pages change without a reload, because some browsers lose the signed-in key on every reload.

let show: () => Promise<void> = async () => {};
/// Aborted on navigation, to stop the previous page's event stream and timers.
let navigation = new AbortController();

/// Starts the router. The callback `begin` renders the current URL; it runs at once and after every change of the URL.
/// `staysOnPage` runs after a move in the browser's history, and returns true if the page has followed it by itself.
export function startRouter(begin: () => Promise<void>, staysOnPage = () => false): void {
  show = begin;
  addEventListener('popstate', () => staysOnPage() || redraw());
  // Browsers restore pages from the back/forward cache. Redraw such a page, because its data may be stale.
  addEventListener('pagehide', () => navigation.abort());
  addEventListener('pageshow', (event) => event.persisted && redraw());
  redraw();
}

/// Renders the current page again, for example after a change of language or key.
export function redraw(): void {
  navigation.abort();
  navigation = new AbortController();
  void show();
}

/// Returns a signal that aborts when the user leaves the current page.
export function navigationSignal(): AbortSignal {
  return navigation.signal;
}

export function navigate(address: string): void {
  if (address !== location.href) history.pushState(null, '', address);
  redraw();
  scrollTo(0, 0);
  // Move the focus to the new page, so that screen readers start there as they do after a page load.
  document.querySelector<HTMLElement>('main')?.focus({preventScroll: true});
}

/// Like navigate(), but the current address does not stay in the browser's history.
export function redirect(address: string): void {
  history.replaceState(null, '', address);
  navigate(location.href);
}

/// Intercepts clicks on links, and navigates without a reload if `isHere` accepts the URL. Calls `onLeave`
/// first.
export function followLinks(isHere: (address: URL) => boolean, onLeave: () => void): void {
  addEventListener('click', (event) => {
    const link = (event.target as Element).closest?.('a');
    const plain = event.button === 0 && !event.ctrlKey && !event.metaKey && !event.shiftKey && !event.altKey;
    if (!link?.href || link.download || !plain || event.defaultPrevented) return;
    const address = new URL(link.href);
    if (address.origin !== location.origin) return;
    // The link leaves the console, so abort this page's requests. Open requests would keep the page, and its signed-in
    // key, out of the back/forward cache.
    if (!isHere(address)) return navigation.abort();
    event.preventDefault();
    onLeave();
    navigate(address.href);
  });
}
