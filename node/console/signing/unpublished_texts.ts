// Keeps a review's findings, dissents and comments in the browser until the report is published. The ledger gets a
// salted digest, and the user gets the text as a file in the format that the command line uses.
import {isConfidential} from '../api/confidentiality';
import {Ledger, Refusal} from '../api/ledger';
import {prove} from '../api/proofs';
import {readTextFile} from '../formats/text_file';
import {Presets} from '../forms/event_form';
import {kindOf} from '../proof/prices';
import {sha256} from '../proof/sha2';
import {encode, Fields, fromHex, Schema, toHex} from '../proof/wire';
import {eventTable} from '../records/event_table';
import {fieldLabel} from '../records/labels';
import {Child, h, replace} from '../ui/dom';
import {fileChooser} from '../ui/fields';
import {card, padded} from '../ui/layout';
import {saveFile} from '../ui/save_file';
import {alertBox} from '../ui/status';
import {translate} from '../words/words';

const saltBytes = 32;
/// The most findings that `review.publish` can reveal.
const findingsMax = 60;

/// A text that stays off the ledger.
export interface PrivateText {
  fields: Fields;  ///< the event's fields that hold the text
  fileName: string;
  content: string;
}

/// Mirrors ledger::digest_of_findings().
function digestOfFindings(schema: Schema, {findings = [], salt}: Fields): string {
  return toHex(sha256(fromHex(String(salt)), encode(schema, 'ReviewReport', {findings})));
}

/// Throws Refusal if a text is too long to be published later. The node cannot check it, because it sees only a digest.
function checkLengths(schema: Schema, message: string, fields: Fields, path = ''): void {
  for (const {json, name, bytes_max: most} of schema.messages[message] ?? [])
    if (most && new TextEncoder().encode(String(fields[json] ?? '')).length > most)
      throw new Refusal(
          'BAD_REQUEST', path + name, translate('review_too_long', {field: fieldLabel('review', json), most}));
}

function privateText(review: string, kind: string, fields: Fields, content: Fields): PrivateText {
  return {fields, fileName: `${review}.${kind}.json`, content: `${JSON.stringify({review, ...content}, null, 2)}\n`};
}

/// Replaces the unpublished text in a typed event with its digest. Returns other events unchanged. Throws Refusal.
export async function withoutPrivateText(ledger: Ledger, typed: Fields): Promise<{event: Fields, text?: PrivateText}> {
  if (!isConfidential(ledger)) return {event: typed};
  const schema = await ledger.schema();
  const review = String(typed['id']);
  const salt = toHex(crypto.getRandomValues(new Uint8Array(saltBytes)));
  if (typed['action'] === 'review.report') {
    const {findings = [], ...rest} = typed;
    const entries = findings as Fields[];
    if (entries.length > findingsMax)
      throw new Refusal('BAD_REQUEST', 'findings', translate('review_too_many', {most: findingsMax}));
    entries.forEach((finding, at) => checkLengths(schema, 'Finding', finding, `findings[${at}].`));
    const event = {...rest, findings_digest: digestOfFindings(schema, {findings, salt})};
    return {event, text: privateText(review, 'findings', {findings}, {salt, findings})};
  }
  const [field, kind, digestField] = typed['action'] === 'review.sign' ? ['dissent', 'dissent', 'dissent_digest'] :
      typed['action'] === 'review.comment'                             ? ['text', 'comment', 'digest'] :
                                                                         [];
  if (!field || !kind || !digestField) return {event: typed};
  const {[field]: words, ...rest} = typed;
  // The state comes from a proof, so that a node cannot obtain the text by calling the report published.
  if (!words || (await prove(ledger, `review/${review}`)).record?.['state'] === 'published') return {event: typed};
  if (typed[digestField]) throw new Refusal('BAD_REQUEST', digestField, translate('review_text_or_digest'));
  checkLengths(schema, kindOf(schema, typed)?.message ?? '', typed);
  const text = privateText(review, kind, {[field]: words}, {salt, [kind]: words});
  return {event: {...rest, [digestField]: toHex(sha256(new TextEncoder().encode(text.content)))}, text};
}

export function savePrivateText({fileName, content}: PrivateText): void {
  saveFile(fileName, [content], 'application/json');
}

/// Renders a button that opens a findings file, and calls `opened` with its content and the digest of its findings.
function findingsChooser(schema: Schema, id: string, opened: (file: Fields, digest: string) => Child): HTMLElement {
  const result = h('div', {class: 'stack', 'aria-live': 'polite'});
  const read = async(file: File): Promise<Child> => {
    const content = JSON.parse(await readTextFile(file)) as Fields;
    if (String(content['salt']).length !== 2 * saltBytes || !Array.isArray(content['findings'] ?? null))
      throw new Error(file.name);
    return opened(content, digestOfFindings(schema, content));
  };
  const open = async (file: File) =>
      replace(result, await read(file).catch(() => alertBox('blocked', translate('review_file_bad'))));
  const chooser = fileChooser({id, accept: '.json'}, translate('review_file_open'), open);
  return h('div', {class: 'stack'}, h('p', {}, chooser), result);
}

function findingsTable(schema: Schema, {findings = []}: Fields): Child {
  const event = {action: 'review.report', findings};
  const kind = kindOf(schema, event);
  return kind && eventTable(schema, kind, event, new Map());
}

/// Adapts the form of a review's event to a network with confidential values. Returns other presets unchanged.
export function reviewPresets(ledger: Ledger, schema: Schema, name: string, given: Presets): Presets {
  if (!isConfidential(ledger)) return given;
  const hiding = (...names: string[]) => ({...given, hidden: [...given.hidden ?? [], ...names]});
  const notice = translate('review_stays_here');
  if (name === 'review.report') return {...hiding('findings_digest'), notice};
  if (name === 'review.sign') return {...hiding('dissent_digest'), notice};
  if (name === 'review.comment') return {...given, notice};
  if (name !== 'review.publish') return given;
  let revealed: Fields = {};
  const extra = findingsChooser(schema, 'published-findings', (file) => {
    revealed = {findings: file['findings'] ?? [], findings_salt: file['salt'] ?? ''};
    return findingsTable(schema, file);
  });
  const finish = (typed: Fields) => {
    const event = {...typed, ...revealed};
    if (!event['findings_salt']) throw new Refusal('MISSING_FIELD', '', translate('review_file_wanted'));
    return event;
  };
  return {...hiding('findings', 'findings_salt'), notice: translate('review_file_wanted'), extra, finish};
}

/// For a review whose report is not published, renders a notice and a way to read the team's file. `record` must come
/// from a proof.
export function unpublishedFindings(ledger: Ledger, schema: Schema, record: Fields): Child {
  if (!isConfidential(ledger) || record['state'] === 'published' || !record['findings_digest']) return null;
  const compare = (file: Fields, digest: string) => digest === record['findings_digest'] ?
      [alertBox('done', translate('review_file_same')), findingsTable(schema, file)] :
      alertBox('blocked', translate('review_file_differs'));
  return card(
      translate('review_confidential'),
      padded(h('p', {}, translate('review_confidential_text')), findingsChooser(schema, 'findings', compare)));
}
