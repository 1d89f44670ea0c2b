// Office notes and photographs attached to a certificate or a key. They are stored on the participant's own node, and
// not on the ledger.
import {Ledger, unlessRefused} from '../api/ledger';
import {Child, h, replace} from '../ui/dom';
import {loadFailure} from '../ui/failures';
import {messageOf} from '../ui/fields';
import {card} from '../ui/layout';
import {moment, translate} from '../words/words';

interface Note {
  id: number;
  at: string;
  public_key: string;
  text: string;
  picture?: string;  ///< a JPEG file in base64
}

/// Maximum size of a photograph. In base64 it must fit the node's limit of 128 KiB per request.
const pictureBytesMax = 88 * 1024;
const pictureSideMax = 1_400;

export async function notesOn(ledger: Ledger, about: string): Promise<Note[]> {
  return (await ledger.request(`/v1/office-notes?about=${encodeURIComponent(about)}`) as unknown as {notes: Note[]})
      .notes;
}

/// Returns true if the signed-in key belongs to an office of the node's own participant. Only those keys may use notes.
export const isOwnNodeOffice = ({key, status}: Ledger) => key?.kind === 'body' && key.party === status.participant;

export async function postNote(ledger: Ledger, note: Record<string, string|number>): Promise<void> {
  await ledger.request('/v1/office-notes', JSON.stringify(note));
}

/// Returns the name of a key's holder, which is the first line of the latest office note on that key. Falls back to the
/// first 8 hex digits of the key.
async function nameOf(ledger: Ledger, publicKey: string): Promise<string> {
  const notes = await notesOn(ledger, `key/${publicKey}`);
  return notes[notes.length - 1]?.text.split('\n')[0] || publicKey.slice(0, 8);
}

/// Returns the names of the holders of these keys, or an empty map if the user may not read office notes.
export async function namesOf(ledger: Ledger, publicKeys: string[]): Promise<Map<string, string>> {
  if (!isOwnNodeOffice(ledger)) return new Map();
  const names = [...new Set(publicKeys)].map(async(one): Promise<[string, string]> => [one, await nameOf(ledger, one)]);
  return new Map(await Promise.all(names));
}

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

  constructor(private readonly ledger: Ledger, private readonly about: string) {}

  async draw(): Promise<void> {
    const notes = await notesOn(this.ledger, this.about);
    const names = await namesOf(this.ledger, notes.map((note) => note.public_key));
    const pictures = await Promise.all(notes.map(({picture}) => picture ? show(picture) : null));
    const list = h('ul', {class: 'list notes'}, notes.map((note, at) => this.line(note, names, pictures[at])));
    const footer = h('div', {class: 'pad stack'}, h('small', {}, translate('notes_help')), this.form, this.problem);
    replace(this.element, card(translate('notes_title'), [list, footer]));
    const write = () => this.write();
    replace(this.form, h('button', {type: 'button', class: 'noprint', click: write}, translate('notes_write')));
  }

  /// Opens the form for a new note. The form exists only while the user writes, because a page with a form gets no live
  /// updates.
  private write(): void {
    const text = h('textarea', {rows: 3, 'aria-label': translate('notes_text')});
    const chosen = h('small');
    const change = () => replace(chosen, file.files?.[0]?.name);
    const file: HTMLInputElement = h('input', {type: 'file', id: 'note-picture', accept: 'image/*', change});
    const save = async () => {
      const picture = file.files?.[0] ? await shrink(file.files[0]) : '';
      await this.post({about: this.about, text: text.value.trim(), ...picture ? {picture} : {}});
    };
    const submit = (event: Event) => {
      event.preventDefault();
      this.attempt(save);
    };
    const picker = h('label', {'for': file.id, class: 'btn'}, translate('notes_picture_add'));
    const buttons =
        h('p', {class: 'row'}, h('button', {type: 'submit'}, translate('notes_keep')), file, picker, chosen);
    replace(this.form, h('form', {submit}, text, buttons));
    text.focus();
  }

  private line({id, at, public_key: key, text}: Note, names: Map<string, string>, picture: Child): HTMLElement {
    const remove = () => this.attempt(() => this.post({remove: id}));
    return h(
        'li', {}, h('p', {class: 'remark', dir: 'auto'}, text), picture,
        h('small', {}, moment(at), ' · ', names.get(key) ?? ''),
        h('button', {type: 'button', class: 'link noprint', click: remove}, translate('remove')));
  }

  private async post(note: Record<string, string|number>): Promise<void> {
    await postNote(this.ledger, note);
    await this.draw();
  }

  private attempt(work: () => Promise<void>): void {
    replace(this.problem);
    work().catch((error: unknown) => replace(this.problem, messageOf(error)));
  }
}

/// Renders the notes on the subject `about`, which is a certificate number or "key/" plus a public key. Returns null if
/// the user may not use notes.
export function notesSection(ledger: Ledger, about: string): HTMLElement|null {
  if (!isOwnNodeOffice(ledger)) return null;
  const place = new NotesSection(ledger, about);
  const show = (): void =>
      void unlessRefused(place.draw(), 'refused')
          .then(
              (refused) => refused && place.element.remove(),
              (error: unknown) => replace(place.element, card(translate('notes_title'), loadFailure(error, show))));
  show();
  return place.element;
}
