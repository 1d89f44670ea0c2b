// Shows that something could not be loaded, with a button to try again.
import {translate} from '../words/words';

import {Child, h, replace} from './dom';
import {messageOf} from './fields';
import {redraw} from './router';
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

/// The latest call of showLoaded() for each place.
const latestCalls = new WeakMap<HTMLElement, object>();

/// Fills `place` with the result of `load`, or with its failure. A later call for the same place takes precedence, even
/// if its response arrives first. The place takes no input meanwhile, because its content is outdated. Never throws.
export async function showLoaded(place: HTMLElement, load: () => Promise<Child>): Promise<void> {
  const call = {};
  latestCalls.set(place, call);
  place.inert = true;
  const content = await load().catch((error: unknown) => loadFailure(error, () => void showLoaded(place, load)));
  if (latestCalls.get(place) !== call) return;
  place.inert = false;
  replace(place, content);
}

/// Says above the page that parts of it are missing or outdated, until clearIncomplete().
export function showIncomplete(error: unknown): void {
  if (document.getElementById('incomplete')) return;
  // The notice is outside <main>, because pages replace all of its content when they have loaded.
  const notice =
      h('div', {id: 'incomplete', class: 'wrap noprint'}, failureBox(translate('page_incomplete'), error, redraw));
  document.querySelector('main')?.before(notice);
}

export function clearIncomplete(): void {
  document.getElementById('incomplete')?.remove();
}
