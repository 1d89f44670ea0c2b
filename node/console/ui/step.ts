// Steps and notices. A step is a form or a review that covers its page without changing the URL, so that no typed value
// reaches the browser's history. A notice reports the result above the next page.
import {translate} from '../words/words';

import {append, Child, h} from './dom';
import {icon} from './icons';
import {alertBox} from './status';

/// Covers the page with a step, and returns the element for its content, which should begin with pageHead(). A step
/// that is opened from another step covers that one. The back button uncovers what was there, with its typed input.
export function openStep(backText = translate('back')): HTMLElement {
  const opener = document.activeElement;
  const place = h('div', {class: 'stack'});
  const back = () => {
    closeStep(place);
    if (opener instanceof HTMLElement) opener.focus();
  };
  clearNotice();
  document.querySelector('main')?.append(
      h('div', {class: 'step stack'},
        h('p', {class: 'noprint'}, h('button', {type: 'button', class: 'link', click: back}, icon('back'), backText)),
        place));
  scrollTo(0, 0);
  return place;
}

/// Removes the step that contains `inside`. Drawing the page again also removes all steps.
export function closeStep(inside: Element): void {
  inside.closest('.step')?.remove();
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
