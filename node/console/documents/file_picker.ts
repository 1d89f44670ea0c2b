// The control with which the user chooses or drops a file. It hashes and checks the file, and sends nothing.
import {h, replace} from '../ui/dom';
import {FieldError, fileChooser, messageOf} from '../ui/fields';
import {icon} from '../ui/icons';
import {fileSize, translate} from '../words/words';

import {onFileDrop} from './file_digest';
import {ChosenFile, inspectFile} from './files';

let pickersMade = 0;

/// Renders a button that opens the browser's file dialog. Returns the hidden input and its label.
export function fileButton(name: string, text: string, receive: (file: File) => void): [HTMLInputElement, HTMLElement] {
  return fileChooser({id: `file-${++pickersMade}`, name}, [icon('file'), text], receive);
}

export interface PickerOptions {
  name: string;                 ///< the control's name
  expected?: string|undefined;  ///< the digest that the file must have
  /// Called when the choice changes. The form cannot be submitted until it resolves. An error that it throws is shown.
  changed?: (file: ChosenFile|undefined) => Promise<void>;
}

export class FilePicker {
  readonly element: HTMLElement;
  readonly control: HTMLInputElement;
  file: ChosenFile|undefined;
  private readonly status = h('div', {class: 'chosen', role: 'status'});
  private readonly problem = h('p', {class: 'error', role: 'alert'});
  /// The reason why the form cannot be submitted, or an empty string.
  private obstacle = '';
  /// Choices are handled one after another, so that a slow earlier one cannot replace a later one.
  private work = Promise.resolve();
  private pending = 0;

  constructor(private readonly options: PickerOptions) {
    const [control, label] = fileButton(options.name, translate('file_choose'), (file) => this.choose(file));
    this.control = control;
    this.element =
        h('div', {class: 'field picker'}, h('div', {class: 'row'}, control, label, this.status), this.problem);
  }

  /// Makes `area` accept a dropped file.
  acceptDrops(area: HTMLElement): void {
    onFileDrop(area, (file) => this.choose(file));
  }

  /// Replaces the chosen file, or removes it.
  choose(file: File|undefined): void {
    ++this.pending;
    this.work = this.work.then(() => this.take(file)).finally(() => --this.pending);
  }

  /// Appends an error to `errors` if a file is being read or was refused, or if `isRequired` and there is none.
  check(errors: FieldError[], isRequired = false): void {
    const missing = isRequired && !this.file ? translate('file_missing') : '';
    const message = this.pending > 0 ? translate('file_still_reading') : this.obstacle || missing;
    if (message) errors.push({control: this.control, message});
  }

  private async take(file: File|undefined): Promise<void> {
    const {expected, changed} = this.options;
    [this.file, this.obstacle] = [undefined, ''];
    replace(this.problem);
    replace(this.status, file && translate('file_reading'));
    await changed?.(undefined);
    if (!file) return;
    try {
      const chosen = await inspectFile(file);
      if (expected && chosen.digest !== expected) throw new Error(translate('file_differs'));
      await changed?.(chosen);
      this.file = chosen;
    } catch (error) {
      this.obstacle = messageOf(error);
      replace(this.problem, icon('stop'), ' ', this.obstacle);
    }
    const remove = () => {
      this.choose(undefined);
      this.control.focus();
    };
    replace(
        this.status, h('b', {}, h('bdi', {}, file.name)), h('bdi', {class: 'soft whole'}, fileSize(file.size)),
        h('button', {type: 'button', class: 'link', click: remove}, translate('remove')));
  }
}
