// The layout of a participant's preprinted, numbered certificate form: the sheet size and the position of each field.
// The browser stores one layout per participant, and a file can copy it to other computers.
import {plainSigns} from '../formats/codes';
import {translate} from '../words/words';

import {formFields, Place} from './layout_fields';

interface Size {
  width: number;  ///< width and height are in millimetres
  height: number;
}
export interface FormLayout extends Size {
  points: number;  ///< font size, in points
  places: Record<string, Place>;
}
export type Range = [min: number, max: number];
type Unread = Record<string, unknown>;

const format = 'kimberlite-form-v1';
const storageKeyPrefix = 'kimberlite-form ';

/// Allowed ranges of the sheet size (mm) and the font size (points).
export const sheetRanges = {
  width: [50, 600] as Range,
  height: [50, 600] as Range,
  points: [5, 30] as Range
};
export function placeRanges(name: string, {width, height}: Size) {
  // Phones cannot scan a QR code narrower than 30 mm, because a long code has over a hundred squares (modules) per
  // side.
  const widthMin = name === 'code' ? 30 : 5;
  return {left: [0, width - 5] as Range, top: [0, height - 5] as Range, width: [widthMin, width] as Range};
}

/// Returns the box position `place`, clamped so that the box starts on the sheet and has an allowed width.
export function fitPlace(name: string, place: Place, sheet: Size): Place {
  const ranges = placeRanges(name, sheet);
  const fit = (side: keyof typeof ranges) => Math.min(Math.max(place[side], ranges[side][0]), ranges[side][1]);
  return {...place, left: fit('left'), top: fit('top'), width: fit('width')};
}

/// Returns `value` if it is a number within the range. Otherwise throws an error, in which the label `what` names the
/// field.
export function numberWithin(value: unknown, what: string, [min, max]: Range): number {
  if (typeof value === 'number' && value >= min && value <= max) return value;
  throw new Error(translate('form_number', {what, value: String(value), min, max}));
}

/// Parses a typed number with a decimal comma or point, such as "12,5" or "12.5". Throws if it is out of range.
export function typedNumber(text: string, what: string, range: Range): number {
  const plain = plainSigns(text).replace(',', '.');
  return numberWithin(/^-?\d+(\.\d+)?$/.test(plain) ? Number(plain) : text, what, range);
}

/// Returns the default layout: an A4 sheet with all fields.
export function defaultLayout(): FormLayout {
  const places = Object.fromEntries(formFields.map(({name, place}) => [name, {...place}]));
  return {width: 210, height: 297, points: 11, places};
}

export function writeForm({places, ...sheet}: FormLayout): string {
  return JSON.stringify({format, ...sheet, places}, null, 1);
}

function readPlace(name: string, place: Unread, form: Size): Place {
  const ranges = placeRanges(name, form);
  const number = (side: keyof typeof ranges) => numberWithin(place[side], `${name}.${side}`, ranges[side]);
  return {left: number('left'), top: number('top'), width: number('width'), printed: place['printed'] === true};
}

function parsed(text: string): Unread {
  try {
    return JSON.parse(text) as Unread ?? {};
  } catch {
    return {};
  }
}

/// Parses a layout file written by writeForm(), and throws if it is invalid. Certificate fields that the file does not
/// position are marked as not printed.
export function readForm(text: string): FormLayout {
  const read = parsed(text);
  if (read['format'] !== format || !read['places']) throw new Error(translate('form_file_other'));
  const given = read['places'] as Record<string, Unread|null>;
  const unknownField = Object.keys(given).find((name) => !formFields.some((field) => field.name === name));
  if (unknownField) throw new Error(translate('form_file_field', {field: unknownField}));
  const number = (name: keyof typeof sheetRanges) => numberWithin(read[name], name, sheetRanges[name]);
  const sheet = {width: number('width'), height: number('height'), points: number('points')};
  const places = formFields.map(({name, place}): [string, Place] => {
    const its = given[name];
    return [name, its ? readPlace(name, its, sheet) : fitPlace(name, {...place, printed: false}, sheet)];
  });
  return {...sheet, places: Object.fromEntries(places)};
}

/// Returns the participant's stored layout, or undefined if this browser has none that this release can parse.
export function loadLayout(participant: string): FormLayout|undefined {
  try {
    return readForm(localStorage.getItem(storageKeyPrefix + participant) ?? '');
  } catch {
    return undefined;
  }
}
export function storeLayout(participant: string, form: FormLayout): void {
  localStorage.setItem(storageKeyPrefix + participant, writeForm(form));
}
