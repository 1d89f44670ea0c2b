// Shrinks the values on a preprinted form until they fit their boxes. A figure stays on one line, and a company's name
// and address and the changes end above the next field. The form must be in the document, because this measures its
// boxes.
import {translate} from '../words/words';

import {sheetRanges} from './form_layout';
import {formFields} from './layout_fields';

const [pointsMin] = sheetRanges.points;
const shrinkStepPoints = 0.25;
/// Allows for the rounding of measurements, in CSS pixels.
const slackPixels = 0.1;

/// Returns the position above which the box must end: the top of the next filled box below it, or the sheet's bottom.
function bottomLimit(box: HTMLElement, form: HTMLElement): number {
  const own = box.getBoundingClientRect();
  const below = [...form.querySelectorAll<HTMLElement>('.place:not([hidden], :empty)')]
                    .map((other) => other.getBoundingClientRect())
                    .filter(({top, left, right}) => top > own.top && left < own.right && right > own.left);
  return Math.min(form.getBoundingClientRect().bottom, ...below.map(({top}) => top));
}

function fits(box: HTMLElement, form: HTMLElement): boolean {
  const sheet = form.getBoundingClientRect();
  const right = Math.min(box.getBoundingClientRect().right, sheet.right);
  const isInside = (selector: string, bottom: number) => [...box.querySelectorAll(selector)].every((part) => {
    const drawn = part.getBoundingClientRect();
    return drawn.right <= right + slackPixels && drawn.bottom <= bottom + slackPixels;
  });
  return isInside('.figure', sheet.bottom) && isInside('.company, .revision', bottomLimit(box, form));
}

/// Returns false if the box's content does not fit even at the smallest font size.
function shrinkToFit(box: HTMLElement, form: HTMLElement): boolean {
  for (let points = parseFloat(form.style.fontSize); points >= pointsMin; points -= shrinkStepPoints) {
    box.style.fontSize = `${points}pt`;
    if (fits(box, form)) return true;
  }
  return false;
}

/// Fits every printed field of a form from drawForm(). Returns an error message if some field cannot fit.
export function fitForm(form: HTMLElement): string|undefined {
  const tooLong = formFields.filter(({name}) => {
    const box = form.querySelector<HTMLElement>(`[data-field="${name}"]:not([hidden])`);
    return box && !shrinkToFit(box, form);
  });
  if (tooLong.length === 0) return undefined;
  return translate('form_cannot_fit', {fields: tooLong.map(({title}) => title()).join('; '), points: pointsMin});
}
