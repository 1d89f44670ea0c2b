// Saves a form's input while the user types, and offers it when the form is opened again. Each open form writes a
// record of its own, and no other form is offered that record, so two tabs cannot overwrite each other.
import {Ledger} from '../api/ledger';
import {Fields} from '../proof/wire';
import {controlValues} from '../ui/control_values';
import {h, replace} from '../ui/dom';
import {InputKeeper} from '../ui/fields';
import {alertBox} from '../ui/status';
import {actionLabel, moment, translate} from '../words/words';

import {claim, claimedIds} from './input_claims';
import {cipherOf, discardSavedInput, InputRecord, isWithheld, nameOfRecord, newRecordId, readRecord, recordIds, recordName, SignedEvent, writeRecord} from './input_storage';

/// The saved field that holds the subject's `link`.
const linkField = 'opened_from';
/// The most unfinished copies of one form that are offered at once. Older ones move up when these are gone.
const offersMax = 5;

/// Reads and restores what the user has entered.
export interface Contents {
  typed(): Fields;
  restore(typed: Fields): void;
}

/// What a form's input is about. The input is offered only for the same subject, network and key.
export interface Subject {
  form: string;
  about?: string;  ///< such as a certificate number; it is stored in plain text
  /// The value of `about` under which release 0.4.0 saved this form, if that differs.
  earlierAbout?: string|undefined;
  /// Identifies what prefilled the form, and is encrypted. Such a form is offered only the input that was saved with
  /// the same link, and a form without a link is offered any.
  link?: string;
  contents?: Contents;  ///< the default is the form's named controls
}

/// The state of one subject in an open form. Input is compared as JSON text.
interface Part {
  subject: Subject;
  contents: Contents;
  id: string;       ///< the record that the form writes
  initial: string;  ///< the input that needs no record
  saved: string;    ///< the input that was last written
  /// A record of an earlier release, which is deleted once its input is saved under `id`.
  replaces?: string;
}

/// Records that are resumed or discarded together, at most one for each part.
type Offer = {
  part: Part,
  id: string,
  time: string,
  recorded: SignedEvent|undefined
}[];

/// The saved input of one form, which formCard() takes. A form for several certificates has a subject for each.
export class SavedInput implements InputKeeper {
  private readonly subjects: Subject[];
  private form: HTMLElement = h('div');
  private parts: Part[] = [];
  private knownCipher: CryptoKey|undefined;
  /// All work on the storage runs in order, so that the latest input wins.
  private queue = Promise.resolve();
  private readonly warning =
      h('div', {class: 'not-saved noprint', role: 'alert'}, alertBox('attention', translate('typed_not_saved')));

  constructor(private readonly ledger: Ledger, ...subjects: Subject[]) {
    this.subjects = subjects;
  }

  /// The ids of the form's records, for discardSavedInput(). They stay the same when the user resumes the form.
  get ids(): string[] {
    return this.parts.map(({id}) => id);
  }

  /// Like `ids`, for the subjects that are `about` this.
  idsAbout(about: string): string[] {
    return this.parts.filter(({subject}) => subject.about === about).map(({id}) => id);
  }

  attach(form: HTMLElement): void {
    this.form = form;
    this.parts = this.subjects.map((subject) => {
      const contents = subject.contents ?? controlValues(form);
      const initial = JSON.stringify(contents.typed());
      return {subject, contents, id: newRecordId(this.nameOf(subject)), initial, saved: initial};
    });
    for (const entering of ['input', 'change']) form.addEventListener(entering, () => void this.save());
    void this.enqueue(() => this.offerEarlierInput());
  }

  /// Saves the input now. That is needed only after a change that fired no event. A failure is shown in the form.
  save(): Promise<void> {
    return this.enqueue(async () => {
      for (const part of this.parts) await this.write(part);
      this.warning.remove();
    });
  }

  /// Deletes the saved input, because the node has stored it. A review does that by itself for a signed event.
  discard(): void {
    void this.enqueue(async () => {
      for (const part of this.parts) {
        part.initial = part.saved = JSON.stringify(part.contents.typed());
        discardSavedInput(part.id);
      }
    });
  }

  private enqueue(work: () => Promise<void>): Promise<void> {
    return this.queue = this.queue.then(work).catch(() => {
      if (!this.form.contains(this.warning)) this.form.append(this.warning);
    });
  }

  private nameOf({form, about = ''}: Subject): string {
    return recordName(this.ledger, form, about);
  }

  private async cipher(): Promise<CryptoKey> {
    this.knownCipher ??= this.ledger.key && await cipherOf(this.ledger.key);
    if (!this.knownCipher) throw new Error('the key has no secret for saved input');
    return this.knownCipher;
  }

  private async write(part: Part): Promise<void> {
    const {id, subject: {link}} = part;
    const typed = part.contents.typed();
    const text = JSON.stringify(typed);
    if (text === part.saved) return;
    if (text === part.initial) {
      discardSavedInput(id);
    } else {
      const record = {time: new Date().toISOString(), fields: link ? {...typed, [linkField]: link} : typed};
      await Promise.all([claim(id, this.form), writeRecord(id, record, await this.cipher())]);
    }
    part.saved = text;
    if (part.replaces) discardSavedInput(part.replaces);
  }

  /// Replaces the fields with the question whether to resume, so that nobody unknowingly signs old values.
  private async offerEarlierInput(): Promise<void> {
    const candidates = this.candidates();
    // The secret is fetched now, so that the first keystroke is saved at once.
    if (candidates.length === 0) return void await this.cipher().catch(() => undefined);
    const [fields, focused] = [[...this.form.childNodes], document.activeElement];
    const showFields = () => {
      replace(this.form, fields);
      const hadFocus = focused instanceof HTMLElement && this.form.contains(focused);
      if (hadFocus) focused.focus({preventScroll: true});
    };
    replace(this.form);
    const offers = await this.offersAmong(candidates).catch((error: unknown) => {
      showFields();
      throw error;
    });
    if (offers.length === 0) return showFields();
    const answer = (work: () => Promise<void>) => () => {
      replace(this.form);
      void this.enqueue(work);
    };
    const open = (offer: Offer, isResumed: boolean) => answer(async () => {
      const records = await this.take(offer).finally(showFields);
      if (isResumed)
        this.resume(offer, records);
      else
        offer.forEach(({id}, at) => records[at] && discardSavedInput(id));
      this.form.querySelector<HTMLElement>('input,select,textarea')?.focus({preventScroll: true});
    });
    replace(this.form, offers.map((offer, at) => question(offer, at === 0, open(offer, true), open(offer, false))));
    this.form.querySelector<HTMLElement>('button.primary')?.focus({preventScroll: true});
  }

  /// Returns the ids of the records that have the name of one of the parts.
  private candidates(): [Part, string][] {
    const byName = new Map(this.parts.map((part) => [this.nameOf(part.subject), part]));
    const byEarlierId = new Map(this.parts.map((part) => {
      const {form, about = '', earlierAbout = about} = part.subject;
      return [this.nameOf({form, about: earlierAbout}), part];
    }));
    return recordIds().flatMap((id): [Part, string][] => {
      const part = byEarlierId.get(id) ?? byName.get(nameOfRecord(id));
      return part && !isWithheld(id) ? [[part, id]] : [];
    });
  }

  /// Returns the offers, newest first. Each has the newest record of every part that no earlier offer has.
  private async offersAmong(candidates: [Part, string][]): Promise<Offer[]> {
    const [cipher, claimed] = await Promise.all([this.cipher(), claimedIds()]);
    const found: Offer = [];
    for (const [part, id] of candidates.filter(([, id]) => !claimed.has(id))) {
      const {link} = part.subject;
      const record = await readRecord(id, cipher);
      if (record && (!link || record.fields[linkField] === link))
        found.push({part, id, time: record.time, recorded: record.recorded});
    }
    const offers: Offer[] = [];
    for (const one of found.sort((first, second) => Date.parse(second.time) - Date.parse(first.time))) {
      const offer = offers.find((others) => others.every(({part}) => part !== one.part));
      if (offer)
        offer.push(one);
      else
        offers.push([one]);
    }
    return offers.slice(0, offersMax);
  }

  /// Claims the records of an offer, and reads them again. Another tab may have taken some since they were offered.
  private async take(offer: Offer): Promise<(InputRecord | undefined)[]> {
    const cipher = await this.cipher();
    return Promise.all(offer.map(async ({id}) => await claim(id, this.form) ? readRecord(id, cipher) : undefined));
  }

  private resume(offer: Offer, records: (InputRecord|undefined)[]): void {
    const taken = offer.flatMap((one, at) => records[at] ? [{...one, ...records[at] as InputRecord}] : []);
    for (const {part, fields: {[linkField]: _, ...typed}} of taken) part.contents.restore(typed);
    for (const {part, id} of taken) {
      if (id === nameOfRecord(id))
        Object.assign(part, {replaces: id, saved: ''});
      else
        Object.assign(part, {id, saved: JSON.stringify(part.contents.typed())});
    }
    if (taken.length < offer.length)
      this.form.prepend(h('div', {role: 'alert'}, alertBox('attention', translate('typed_taken'))));
    this.form.dispatchEvent(new Event('input', {bubbles: true}));
  }
}

function question(offer: Offer, isFirst: boolean, resume: () => void, startAgain: () => void): HTMLElement {
  const recorded = offer.flatMap(({recorded}) => recorded ?? []);
  const isRecorded = recorded.length > 0;
  const item = ({action, subject}: SignedEvent) =>
      h('li', {}, actionLabel(action), subject ? [': ', h('bdi', {}, subject)] : null);
  const button = (text: string, click: () => void, isAdvised: boolean) =>
      h('button', {type: 'button', class: isFirst && isAdvised && 'primary', click}, text);
  return h(
      'div', {class: 'stack saved-input'}, h('p', {}, translate('typed_found', {time: moment(offer[0]?.time)})),
      isRecorded ? alertBox('attention', h('p', {}, translate('typed_recorded')), h('ul', {}, recorded.map(item))) :
                   null,
      h('p', {class: 'row'}, button(translate('typed_go_on'), resume, !isRecorded),
        button(translate('typed_drop'), startAgain, isRecorded)));
}
