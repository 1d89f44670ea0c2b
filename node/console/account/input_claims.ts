// Tells which saved input belongs to a form that is open, in this tab or another. A claim is a Web Lock, so the browser
// also ends it if the tab crashes.

/// This tab's claims, by the id of their record.
const claims = new Map<string, {form: HTMLElement, release: () => void}>();
const removals = new MutationObserver(releaseClosedForms);

function releaseIf(isOver: (form: HTMLElement) => boolean): void {
  for (const [id, {form, release}] of claims) {
    if (!isOver(form)) continue;
    claims.delete(id);
    release();
  }
  if (claims.size === 0) removals.disconnect();
}

function releaseClosedForms(): void {
  releaseIf((form) => !form.isConnected);
}

// A lock would keep the page out of the back/forward cache. A page that returns from there is drawn again.
addEventListener('pagehide', () => releaseIf(() => true));

/// Claims a record for as long as `form` is on the page. Returns false if another form has claimed it.
export async function claim(id: string, form: HTMLElement): Promise<boolean> {
  if (claims.get(id)?.form === form) return true;
  return new Promise((resolve, reject) => {
    const hold = (release: () => void) => {
      claims.set(id, {form, release});
      removals.observe(document.body, {childList: true, subtree: true});
      if (!form.isConnected) releaseClosedForms();
    };
    const answer = (lock: Lock|null) => {
      resolve(lock !== null);
      return lock && new Promise<void>(hold);
    };
    navigator.locks.request(id, {ifAvailable: true}, answer).catch(reject);
  });
}

export async function claimedIds(): Promise<Set<string|undefined>> {
  releaseClosedForms();
  const {held = []} = await navigator.locks.query();
  return new Set(held.map(({name}) => name));
}
