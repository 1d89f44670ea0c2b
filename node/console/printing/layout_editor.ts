// The layout editor for preprinted forms. The user positions each box by dragging, with the arrow keys, or by typing
// millimetres. Every change is stored in the browser at once.
import {readTextFile} from '../formats/text_file';
import {Child, h, replace} from '../ui/dom';
import {fileChooser} from '../ui/fields';
import {saveFile} from '../ui/save_file';
import {TextKey, translate} from '../words/words';

import {fitForm} from './fitting';
import {defaultLayout, fitPlace, FormLayout, loadLayout, placeRanges, Range, readForm, sheetRanges, storeLayout, typedNumber, writeForm} from './form_layout';
import {dragBox, Move, ruler, steerBox} from './layout_boxes';
import {FormField, formFields} from './layout_fields';
import {drawForm, printerShift, putBox, Shift, shiftRange, storePrinterShift} from './preprinted_sheet';
import {Sheet} from './sheet';

/// Renders a button that opens a file picker.
function fileButton(id: string, accept: string, text: string, open: (file: File) => void): Child {
  return h('span', {}, fileChooser({id, accept}, text, open));
}

/// Draws an image file on a canvas. Unlike an <img>, a canvas needs no URL, so the image never leaves the page.
async function canvasOf(file: File): Promise<HTMLCanvasElement> {
  const picture = await createImageBitmap(file).catch(() => {
    throw new Error(translate('form_scan_wrong', {name: file.name}));
  });
  const canvas = h('canvas', {width: picture.width, height: picture.height, class: 'noprint'});
  canvas.getContext('2d')?.drawImage(picture, 0, 0);
  return canvas;
}

export class LayoutEditor {
  readonly element = h('div', {class: 'stack'});
  private readonly workspace = h('div', {class: 'layout-workspace'});
  private readonly problem = h('p', {class: 'error noprint', role: 'alert'});
  private form: FormLayout;
  private scan: HTMLCanvasElement|undefined;

  /// `sample` is the certificate whose values fill the boxes.
  constructor(private readonly participant: string, private readonly sample: Sheet) {
    this.form = loadLayout(participant) ?? defaultLayout();
    this.draw();
  }

  /// Shrinks the sample's values as printing will, and displays an error if they cannot fit. Call it once `element` is
  /// in the document.
  fit(): void {
    const sheet = this.workspace.querySelector<HTMLElement>('.own-form');
    if (sheet?.isConnected) replace(this.problem, fitForm(sheet));
  }

  /// Runs `work`, and displays its error if it throws.
  private async attempt(work: () => void|Promise<void>): Promise<void> {
    replace(this.problem);
    try {
      await work();
    } catch (error) {
      replace(this.problem, translate('failed', {why: error instanceof Error ? error.message : String(error)}));
    }
  }

  private numberInput(what: string, value: number, range: Range, set: (value: number) => void): HTMLInputElement {
    const change = () => void this.attempt(() => set(typedNumber(input.value, what, range)));
    const input = h('input', {inputmode: 'decimal', autocomplete: 'off', 'aria-label': what, value, change});
    return input;
  }

  /// Changes the sheet size or font size. Redraws only the workspace, so that the size inputs keep their text and
  /// focus.
  private resize(change: Partial<FormLayout>): void {
    const form = {...this.form, ...change};
    const places = Object.entries(form.places).map(([name, place]) => [name, fitPlace(name, place, form)]);
    this.form = {...form, places: Object.fromEntries(places)};
    storeLayout(this.participant, this.form);
    this.drawWorkspace();
  }

  private draw(): void {
    replace(this.element, this.tools(), this.problem, this.workspace);
    this.drawWorkspace();
  }

  private async openForm(file: File): Promise<void> {
    this.form = readForm(await readTextFile(file));
    storeLayout(this.participant, this.form);
    this.draw();
  }

  private async openScan(file: File): Promise<void> {
    this.scan = await canvasOf(file);
    this.drawWorkspace();
  }

  private sizes(): Child {
    const labelled = (text: TextKey, value: number, range: Range, set: (value: number) => void) =>
        h('label', {}, h('span', {}, translate(text)), this.numberInput(translate(text), value, range, set));
    const size = (name: keyof typeof sheetRanges, text: TextKey) =>
        labelled(text, this.form[name], sheetRanges[name], (value) => this.resize({[name]: value}));
    const shift = (name: keyof Shift, text: TextKey) => labelled(text, printerShift()[name], shiftRange, (value) => {
      storePrinterShift({...printerShift(), [name]: value});
      this.drawWorkspace();
    });
    return h(
        'p', {class: 'sizes'}, size('width', 'form_width'), size('height', 'form_height'),
        size('points', 'form_points'), shift('right', 'form_right'), shift('down', 'form_down'));
  }

  private tools(): HTMLElement {
    const button = (text: TextKey, click: () => void) => h('button', {type: 'button', click}, translate(text));
    const save = () => saveFile(`${this.participant}.form.json`, [writeForm(this.form)], 'application/json');
    return h(
        'div', {class: 'card pad stack noprint'}, h('p', {}, translate('form_text')),
        h('p', {class: 'row'},
          fileButton(
              'form-scan', 'image/*', translate('form_scan'), (file) => void this.attempt(() => this.openScan(file))),
          button('form_trial', () => print()), button('form_save', save),
          fileButton(
              'form-file', '.json', translate('form_open'), (file) => void this.attempt(() => this.openForm(file)))),
        h('p', {class: 'soft'}, translate('form_scan_text'), ' ', translate('form_trial_text'), ' ',
          translate('form_print_text')),
        this.sizes());
  }

  private drawWorkspace(): void {
    const sheet = drawForm(this.form, this.sample);
    if (this.scan) sheet.prepend(this.scan);
    const {width, height} = this.form;
    const heads = [translate('form_field'), translate('form_left'), translate('form_top'), translate('form_box')];
    replace(
        this.workspace,
        h('div', {class: 'ruled', dir: 'ltr'}, h('span', {class: 'ruler'}), ruler(width, true), ruler(height, false),
          sheet),
        h('table', {class: 'card noprint'}, h('tr', {}, heads.map((text) => h('th', {scope: 'col'}, text))),
          formFields.map((field) => this.fieldRow(field, sheet))));
    this.fit();
  }

  /// Renders a field's row of inputs, and keeps the row and the field's box on the sheet in sync.
  private fieldRow(field: FormField, sheet: HTMLElement): Child {
    const {name} = field;
    const title = field.title();
    const box = sheet.querySelector<HTMLElement>(`[data-field="${name}"]`);
    if (!box) return null;
    const place = () => this.form.places[name] ?? field.place;
    const ranges = placeRanges(name, this.form);
    const side = (of: keyof typeof ranges, what: string) =>
        this.numberInput(`${title}: ${what}`, place()[of], ranges[of], (value) => move({[of]: value}));
    const inputs = {
      left: side('left', translate('form_left')),
      top: side('top', translate('form_top')),
      width: side('width', translate('form_box'))
    };
    const printed: HTMLInputElement =
        h('input', {type: 'checkbox', checked: place().printed, change: () => move({printed: printed.checked})});
    const move: Move = (change) => {
      const next = fitPlace(name, {...place(), ...change}, this.form);
      this.form.places[name] = next;
      putBox(box, next);
      for (const of of ['left', 'top', 'width'] as const) inputs[of].value = String(next[of]);
      storeLayout(this.participant, this.form);
      this.fit();
    };
    const label = [title, box.textContent].filter(Boolean).join(': ');
    const attributes = {tabindex: '0', role: 'button', 'aria-label': label, title};
    for (const [attribute, value] of Object.entries(attributes)) box.setAttribute(attribute, value);
    box.addEventListener('keydown', ({key}) => key === 'Enter' && inputs.left.focus());
    dragBox(box, place, move);
    steerBox(box, place, move);
    return h(
        'tr', {'data-row': name}, h('th', {scope: 'row'}, h('label', {}, printed, h('span', {}, title))),
        Object.values(inputs).map((input) => h('td', {}, input)));
  }
}
