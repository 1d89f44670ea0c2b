// Renders a preprinted form's layout at real size. Only the fields' values are printed.
import {concernTitle} from '../concerns/concern';
import {h} from '../ui/dom';

import {FormLayout, Range} from './form_layout';
import {formFields, Place} from './layout_fields';
import {Sheet, watermark} from './sheet';

/// The offset in millimetres that compensates for the misalignment of this computer's printer. It is not included in
/// layout files.
export interface Shift {
  right: number;
  down: number;
}
export const shiftRange: Range = [-30, 30];
const storageKey = 'kimberlite-printer';

export function printerShift(): Shift {
  return JSON.parse(localStorage.getItem(storageKey) ?? '{"right":0,"down":0}') as Shift;
}
export function storePrinterShift(shift: Shift): void {
  localStorage.setItem(storageKey, JSON.stringify(shift));
}

export function putBox(box: HTMLElement, {left, top, width, printed}: Place): void {
  box.style.left = `${left}mm`;
  box.style.top = `${top}mm`;
  box.style.width = `${width}mm`;
  box.hidden = !printed;
}

/// Sets the printed page size to the form's size, without margins.
function usePaper({width, height}: FormLayout): void {
  const paper = new CSSStyleSheet();
  paper.replaceSync(`@page own-form { size: ${width}mm ${height}mm; margin: 0; }`);
  document.adoptedStyleSheets = [paper];
}

/// Renders the sheet with one box per field. Each box has its field's name in `data-field`.
export function drawForm(form: FormLayout, sheet: Sheet): HTMLElement {
  usePaper(form);
  const boxes = formFields.map(({name, text}) => {
    const box = h('div', {class: 'place', 'data-field': name}, text(sheet));
    const place = form.places[name];
    if (place) putBox(box, place);
    return box;
  });
  // A preprinted form has no place for concerns, so a stop becomes its watermark.
  const stop = sheet.assessment?.concerns.find(({level}) => level === 'stop');
  const mark = watermark({...sheet, mark: sheet.mark || (stop ? concernTitle(stop) : '')});
  const element = h('article', {class: 'own-form', dir: 'ltr', 'data-mark': mark}, boxes);
  element.style.width = `${form.width}mm`;
  element.style.height = `${form.height}mm`;
  element.style.fontSize = `${form.points}pt`;
  const {right, down} = printerShift();
  element.style.setProperty('--printer-shift', `${right}mm ${down}mm`);
  return element;
}
