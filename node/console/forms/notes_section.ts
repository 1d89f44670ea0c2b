// The card that lists the office's notes on a certificate or a key, with the form for a new note.
import {SavedInput} from '../account/saved_input';
import {Ledger, unlessRefused} from '../api/ledger';
import {isOwnNodeOffice, namesOf, Note, notesOn, postNote} from '../records/notes';
import {Child, h, replace} from '../ui/dom';
import {loadFailure} from '../ui/failures';
import {messageOf} from '../ui/fields';
import {card} from '../ui/layout';
import {moment, translate} from '../words/words';

/// Maximum size of a photograph. In base64 it must fit the node's limit of 128 KiB per request.
const pictureBytesMax = 88 * 1024;
const pictureSideMax = 1_400;

/// Returns the photograph as a base64 JPEG, reducing its size and quality until it fits `pictureBytesMax`.
async function shrink(file: File): Promise<string> {
  const picture = await createImageBitmap(file).catch(() => {
    throw new Error(translate('notes_no_picture', {name: file.name}));
  });
  for (let side = pictureSideMax;; side *= 0.7) {
    const scale = Math.min(1, side / Math.max(picture.width, picture.height));
    const canvas = h('canvas', {width: Math.round(picture.width * scale), height: Math.round(picture.height * scale)});
    canvas.getContext('2d')?.drawImage(picture, 0, 0, canvas.width, canvas.height);
    for (const quality of [0.8, 0.6, 0.4]) {
      const bytes = canvas.toDataURL('image/jpeg', quality).split(',')[1] ?? '';
      if (bytes.length * 3 / 4 <= pictureBytesMax) return bytes;
    }
  }
}

async function show(picture: string): Promise<HTMLCanvasElement> {
  const bytes = Uint8Array.from(atob(picture), (one) => one.charCodeAt(0));
  const drawn = await createImageBitmap(new Blob([bytes], {type: 'image/jpeg'}));
  const canvas =
      h('canvas', {width: drawn.width, height: drawn.height, role: 'img', 'aria-label': translate('notes_picture')});
  canvas.getContext('2d')?.drawImage(drawn, 0, 0);
  return canvas;
}

class NotesSection {
  readonly element = h('div');
  private readonly problem = h('p', {class: 'error', role: 'alert'});
  private readonly form = h('div');

  /// Unless `isAlwaysShown`, the card appears only if there is a note, or while the user writes one.
  constructor(
      private readonly ledger: Ledger, private readonly about: string, private readonly isAlwaysShown: boolean) {}

  async draw(): Promise<void> {
    const notes = await notesOn(this.ledger, this.about);
    const names = await namesOf(this.ledger, notes.map((note) => note.public_key));
    const pictures = await Promise.all(notes.map(({picture}) => picture ? show(picture) : null));
    const list = h('ul', {class: 'list notes'}, notes.map((note, at) => this.line(note, names, pictures[at])));
    const footer = h('div', {class: 'pad stack'}, h('small', {}, translate('notes_help')), this.form, this.problem);
    replace(this.element, card(translate('notes_title'), [list, footer]));
    this.element.hidden = notes.length === 0 && !this.isAlwaysShown;
    const write = () => this.write();
    replace(this.form, h('button', {type: 'button', class: 'noprint', click: write}, translate('notes_write')));
  }

  /// Opens the form for a new note. The form exists only while the user writes, because a page with a form gets no live
  /// updates.
  write(): void {
    this.element.hidden = false;
    const saved = new SavedInput(this.ledger, {form: 'note', about: this.about});
    const text = h('textarea', {name: 'note', rows: 3, 'aria-label': translate('notes_text')});
    const chosen = h('small');
    const change = () => replace(chosen, file.files?.[0]?.name);
    const file: HTMLInputElement = h('input', {type: 'file', id: 'note-picture', accept: 'image/*', change});
    const save = async () => {
      const picture = file.files?.[0] ? await shrink(file.files[0]) : '';
      await postNote(this.ledger, {about: this.about, text: text.value.trim(), ...picture ? {picture} : {}});
      saved.discard();
      await this.draw();
    };
    const submit = (event: Event) => {
      event.preventDefault();
      this.attempt(save);
    };
    const picker = h('label', {'for': file.id, class: 'btn'}, translate('notes_picture_add'));
    const buttons =
        h('p', {class: 'row'}, h('button', {type: 'submit'}, translate('notes_keep')), file, picker, chosen);
    const form = h('form', {submit}, text, buttons);
    saved.attach(form);
    replace(this.form, form);
    text.focus();
  }

  private line({id, at, public_key: key, text}: Note, names: Map<string, string>, picture: Child): HTMLElement {
    const remove = () => this.attempt(() => postNote(this.ledger, {remove: id}).then(() => this.draw()));
    return h(
        'li', {}, h('p', {class: 'remark', dir: 'auto'}, text), picture,
        h('small', {}, moment(at), ' · ', names.get(key) ?? ''),
        h('button', {type: 'button', class: 'link noprint', click: remove}, translate('remove')));
  }

  private attempt(work: () => Promise<void>): void {
    replace(this.problem);
    work().catch((error: unknown) => replace(this.problem, messageOf(error)));
  }
}

/// Renders the notes on the subject `about`, which is a certificate number or "key/" plus a public key. Returns
/// undefined if the user may not use notes. The page must show `button`, unless the card `isAlwaysShown`.
export function notesSection(
    ledger: Ledger, about: string, isAlwaysShown = false): {element: HTMLElement, button: HTMLElement}|undefined {
  if (!isOwnNodeOffice(ledger)) return undefined;
  const place = new NotesSection(ledger, about, isAlwaysShown);
  const {element} = place;
  const button = h('button', {type: 'button', click: () => place.write()}, translate('notes_write'));
  const show = (): void =>
      void unlessRefused(place.draw(), 'refused')
          .then(
              (refused) => refused && [element, button].forEach((part) => part.remove()),
              (error: unknown) => replace(element, card(translate('notes_title'), loadFailure(error, show))));
  show();
  return {element, button};
}
