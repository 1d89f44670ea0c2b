// The choice of who may read a document.
import {Ledger, unlessRefused} from '../api/ledger';
import {Fields} from '../proof/wire';
import {h} from '../ui/dom';
import {choiceField, FieldError} from '../ui/fields';
import {alertBox} from '../ui/status';
import {optionalText, translate} from '../words/words';

import {Attachment, Audience, audiences} from './attachments';
import {ChosenFile} from './files';
import {ownDocument} from './records';

/// Returns the names of the parties that can be a document's further readers, by code: the observers and applicants.
async function possibleReaders(ledger: Ledger): Promise<Map<string, string>> {
  const [observers, applications, participants] = await Promise.all(
      [ledger.query('observers'), unlessRefused(ledger.query('applications'), []), ledger.query('participants')]);
  const isMember = (code: string) =>
      participants.some((row) => row['code'] === code && !ledger.hasPassed(row['withdrawn']));
  const applicants = applications.filter(({code}) => !isMember(String(code)));
  return new Map(
      [...observers.filter(({left}) => !left), ...applicants].map(({code, name}) => [String(code), String(name)]));
}

/// Returns the further readers of a document's record that the ledger would still accept.
export async function keptReaders(ledger: Ledger, record: Fields|undefined): Promise<Map<string, string>> {
  const listed = (record?.['readers'] ?? []) as string[];
  return new Map([...listed.length > 0 ? await possibleReaders(ledger) : []].filter(([code]) => listed.includes(code)));
}

export interface AudienceOptions {
  name: string;              ///< the name of the radio buttons
  mayStayPrivate?: boolean;  ///< offers to record only the digest
  readers?: string[];        ///< the further readers that are ticked at first
}

export interface AudienceChoice {
  element: HTMLElement;
  /// Appends an error to `errors` if the user has not chosen yet.
  check(errors: FieldError[]): void;
  /// Returns undefined if the file stays private.
  attachment(): Attachment|undefined;
}

/// Renders the choice of audience and readers for a file. No audience is selected. If the party has already added the
/// file, it says so, and keeps the document's type and readers. Throws Refusal.
export async function audienceChoice(
    ledger: Ledger, file: Omit<ChosenFile, 'type'>&{type: string},
    {name, mayStayPrivate, readers = []}: AudienceOptions): Promise<AudienceChoice> {
  const [existing, possible] = await Promise.all([ownDocument(ledger, file.digest), possibleReaders(ledger)]);
  const choices = audiences.map((one): [string, string] => [one, translate(`audience_${one}`)]);
  if (mayStayPrivate) choices.unshift(['private', translate(existing ? 'attach_unchanged' : 'attach_private')]);
  const audience = choiceField(translate('audience_question'), name, choices);
  audience.element.classList.add('options');
  const ticked = [...readers, ...(existing?.['readers'] ?? []) as string[]];
  const boxes = [...possible.keys()].map(
      (value) => h('input', {type: 'checkbox', name: `${name}-readers`, value, checked: ticked.includes(value)}));
  const further =
      h('details', {class: 'readers', hidden: true, open: boxes.some(({checked}) => checked)},
        h('summary', {}, translate('field_readers')),
        boxes.map((box) => h('label', {class: 'choice'}, box, possible.get(box.value))));
  const chosen = () => audiences.find((one) => one === audience.value());
  audience.element.addEventListener(
      'change', () => further.hidden = boxes.length === 0 || [undefined, 'public'].includes(chosen()));
  const now = existing && translate('audience_now', {audience: optionalText(`audience_${existing['audience']}`) ?? ''});
  const attachmentFor = (one: Audience): Attachment => ({
    ...file,
    type: String(existing?.['type'] ?? file.type),
    audience: one,
    readers: new Map([...possible].filter((_, at) => boxes[at]?.checked))
  });
  return {
    element: h('div', {class: 'audience stack'}, now ? alertBox('progress', now) : null, audience.element, further),
    check: (errors) => {
      if (!audience.value()) errors.push({control: audience.element, message: translate('audience_missing')});
    },
    attachment: () => {
      const one = chosen();
      return one && attachmentFor(one);
    }
  };
}
