// Steps and notices. A step is a form or a review that covers its page. It has an entry in the browser's history, with
// the page's URL and without any typed value. A notice reports the result above the next page.
import {translate} from '../words/words';

import {append, Child, h} from './dom';
import {icon} from './icons';
import {pageHead} from './layout';
import {alertBox} from './status';

/// An entry in the browser's history: that of a page, at depth 0, or one that a step has added to it. An entry outlasts
/// its step, because a script cannot remove it.
interface Entry {
  visit: number;  ///< the same for a page's entry and those of its steps
  depth: number;
}

interface Step {
  depth: number;  ///< of its entry
  back: HTMLButtonElement;
}

const steps = new WeakMap<Element, Step>();
const openSteps = () => [...document.querySelectorAll('main > .step')].flatMap((element) => steps.get(element) ?? []);
const currentEntry = () => (history.state as {steps?: Entry} | null)?.steps;
/// The entry to which the screen belongs. When the browser reports a move in its history, it has left that entry.
let shownEntry: Entry|undefined;

/// Returns the depth of the entry for a new step. It uses the entry of a closed step again.
function enterHistory(): number {
  const entry = currentEntry() ?? {visit: Math.random(), depth: 0};
  shownEntry = entry;
  if (entry.depth > 0 && openSteps().every(({depth}) => depth < entry.depth)) return entry.depth;
  shownEntry = {...entry, depth: entry.depth + 1};
  history.replaceState({...history.state, steps: entry}, '');
  history.pushState({...history.state, steps: shownEntry}, '');
  return shownEntry.depth;
}

/// Call this whenever a page is drawn.
export function beginSteps(): void {
  shownEntry = currentEntry();
}

/// Follows the browser's Back or Forward button among the steps of the page. Returns false if the move leads to another
/// page. A closed step never opens again, because a review must show what its form has now.
export function followHistory(): boolean {
  const [from, to] = [shownEntry, currentEntry()];
  shownEntry = to;
  if (!from || from.visit !== to?.visit || from.depth === to.depth) return false;
  const left = openSteps().filter(({depth}) => depth > to.depth).reverse();
  if (left.length === 0) {
    history.go(Math.sign(to.depth - from.depth));  // the move has changed nothing, so it continues
  } else if (left.some(({back}) => back.disabled)) {
    // A review stays open while its signature is being sent, so that the user sees the outcome.
    const depth = enterHistory();
    for (const step of left) step.depth = depth;
  } else {
    for (const {back} of left) back.click();
  }
  return true;
}

/// Covers the page with a step, and returns the element for its content, which should begin with pageHead(). A step
/// that is opened from another step covers that one. The step's back button, and the browser's, uncover what was there,
/// with its typed input.
export function openStep(backText = translate('back')): HTMLElement {
  const opener = document.activeElement;
  const place = h('div', {class: 'stack'});
  const click = () => {
    closeStep(place);
    if (opener instanceof HTMLElement) opener.focus();
  };
  const back = h('button', {type: 'button', class: 'link', click}, icon('back'), backText);
  const step = h('div', {class: 'step stack'}, h('p', {class: 'noprint'}, back), place);
  steps.set(step, {depth: enterHistory(), back});
  clearNotice();
  document.querySelector('main')?.append(step);
  scrollTo(0, 0);
  return place;
}

/// Opens a step in the width of a form, and focuses its heading. Returns the element that has the content.
export function openForm(title: string, lead: Child, ...content: Child[]): HTMLElement {
  const column = h('div', {class: 'narrow stack'}, pageHead(title, {lead}), content);
  openStep().append(column);
  column.querySelector('h1')?.focus();
  return column;
}

/// Removes the step that contains `inside`. Drawing the page again also removes all steps.
export function closeStep(inside: Element): void {
  const step = inside.closest('.step');
  step?.remove();
  step?.dispatchEvent(new Event('close'));
}

/// Calls `closed` when the step that contains `inside` is closed, but not when the page is drawn again.
export function onStepClosed(inside: Element, closed: () => void): void {
  inside.closest('.step')?.addEventListener('close', closed);
}

/// Shows a success message above the page. It survives redraws and navigate(), and stays until the user follows a link
/// or opens a step.
export function showNotice(...content: Child[]): void {
  clearNotice();
  document.querySelector('main')?.before(
      h('section', {id: 'notice', class: 'wrap noprint', 'aria-label': translate('notice')},
        h('div', {role: 'status'}, alertBox('done', content))));
  scrollTo(0, 0);
}

/// Appends to the notice that is shown, if there is one.
export function extendNotice(content: Child): void {
  const notice = document.querySelector('#notice .alert > div');
  if (notice) append(notice, content);
}

export function clearNotice(): void {
  document.getElementById('notice')?.remove();
}
