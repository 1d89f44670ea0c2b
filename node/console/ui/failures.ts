// Shows that something could not be loaded, with a button to try again.
import {translate} from '../words/words';

import {Child, h, replace} from './dom';
import {messageOf} from './fields';
import {navigationSignal} from './router';
import {alertBox} from './status';

export function retryButton(retry: () => void): HTMLElement {
  return h('button', {type: 'button', class: 'retry noprint', click: retry}, translate('try_again'));
}

function failureBox(title: string, error: unknown, retry: () => void): HTMLElement {
  // A second line has the node's own words, which are in English.
  const [why] = messageOf(error).split('\n');
  const text = h('p', {class: 'grow'}, h('b', {}, title), ' ', why);
  const box = alertBox('attention', h('div', {class: 'row'}, text, retryButton(retry)));
  box.setAttribute('role', 'alert');
  return box;
}

/// Renders what takes the place of a list or section that could not be loaded.
export function loadFailure(error: unknown, retry: () => void): HTMLElement {
  return failureBox(translate('load_failed'), error, retry);
}

/// A part of the page that showLoaded() fills.
interface Part {
  place: HTMLElement;
  load: () => Promise<Child>;
}

/// The places that are loading.
const loading = new Set<HTMLElement>();
/// The latest call of showLoaded() for each place.
const latestParts = new WeakMap<HTMLElement, Part>();

/// Fills `place` with the result of `load`, or with its failure. A later call for the same place takes precedence, even
/// if its response arrives first. Meanwhile the place says that it is loading and takes no input, because its content
/// is outdated. Never throws.
export async function showLoaded(place: HTMLElement, load: () => Promise<Child>): Promise<void> {
  const part = {place, load};
  latestParts.set(place, part);
  loading.add(place);
  place.inert = true;
  place.dataset['loading'] = translate('loading');
  const content = await load().catch((error: unknown) => loadFailure(error, () => void showLoaded(place, load)));
  if (latestParts.get(place) !== part) return;
  loading.delete(place);
  place.inert = false;
  delete place.dataset['loading'];
  replace(place, content);
}

/// What the notice above the page is about: the places that were loading when a request failed, and whether a request
/// failed while none was.
const missing = {
  places: new Set<HTMLElement>(),
  isOutsideParts: false,
  failures: 0
};
let reloadPage: () => boolean = () => false;

/// Sets how the notice's button loads the whole page again. `reload` returns false if that would discard input.
export function onPageRetry(reload: () => boolean): void {
  reloadPage = reload;
}

async function retryMissing(): Promise<void> {
  if (reloadPage()) return;
  const parts = [...missing.places].flatMap((place) => place.isConnected && latestParts.get(place) || []);
  // A place that is not on the page, such as one of the previous page, cannot load what is missing.
  if (!missing.isOutsideParts && parts.length > 0) clearIncomplete();
  const text = document.querySelector('#incomplete p');
  if (text) replace(text, h('b', {}, translate('page_incomplete')), ' ', translate('retry_would_discard'));
  await Promise.all(parts.map(({place, load}) => showLoaded(place, load)));
}

export const isIncomplete = () => document.getElementById('incomplete') !== null;

/// Says above the page that parts of it are missing or outdated, until they were loaded or clearIncomplete() is called.
export function showIncomplete(error: unknown): void {
  ++missing.failures;
  missing.isOutsideParts ||= loading.size === 0;
  for (const place of loading) missing.places.add(place);
  if (isIncomplete()) return;
  const box = failureBox(translate('page_incomplete'), error, () => void retryMissing());
  // The notice is outside <main>, because pages replace all of its content when they have loaded.
  document.querySelector('main')?.before(h('div', {id: 'incomplete', class: 'wrap noprint'}, box));
}

export function clearIncomplete(): void {
  missing.places.clear();
  missing.isOutsideParts = false;
  document.getElementById('incomplete')?.remove();
}

/// Runs `update`, which loads all of the page's data again. Shows the notice if it throws, and removes the notice if no
/// request failed. Passes errors on.
export async function updatePage(update: () => Promise<void>): Promise<void> {
  const [signal, failuresBefore] = [navigationSignal(), missing.failures];
  await update().catch((error: unknown) => {
    if (!signal.aborted) showIncomplete(error);
    throw error;
  });
  if (!signal.aborted && missing.failures === failuresBefore) clearIncomplete();
}
