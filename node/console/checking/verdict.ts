// The verdict on a printed certificate: whether goods may travel on it now. The node checks the number (/v1/check), the
// browser checks the QR code, and the worse result is shown.
import {Cell, Row} from '../api/ledger';
import {Schema, VerdictWords} from '../proof/wire';
import {Child, h} from '../ui/dom';
import {icon} from '../ui/icons';
import {day, moment, translate, translateSchemaText} from '../words/words';

export interface Verdict extends Omit<VerdictWords, 'crosses'> {
  who: string;
  day: string;
  asOf: string;
  lastKnown?: string;  ///< the sentence with the result at `asOf`, if the node cannot tell the current one
}

type Known = Map<string, string>;

/// Returns the participant's name and office, such as "European Community · EC-BE-ANTWERP".
function officeOf(row: Row<'check'>, known: Known): string {
  const [party, office] = [String(row['participant'] ?? ''), String(row['office'] ?? '')];
  return [known.get(party) ?? party, party === office ? '' : office].filter(Boolean).join(' · ');
}

/// Returns the row's text. Two of the node's texts are not among the schema's, and have their own translations.
function textOf({verdict, day: date, copy, text_words: text}: Row<'check'>): string {
  if (verdict === 'cannot_tell' && !date) return translate('no_updates_yet');
  return verdict === 'altered' && copy === verdict ? translate('copy_unknown') : String(text);
}

function lastKnownOf({last_known: known, last_known_title: title, as_of: asOf}: Row<'check'>): string {
  if (!known) return '';
  const time = moment(String(asOf));
  return known === 'not_issued' ? translate('last_known_absent', {time}) :
                                  translate('last_known', {time, title: translateSchemaText(String(title))});
}

/// Converts a /v1/check row to a verdict. `known` maps participant codes to names.
export function verdictOf(row: Row<'check'>, known: Known): Verdict {
  return {
    name: String(row['headline'] ?? row['verdict']),
    colour: row['colour'] as VerdictWords['colour'],
    title: String(row['title']),
    text: textOf(row),
    order: String(row['order_words']),
    who: officeOf(row, known),
    day: day(row['day']),
    asOf: String(row['as_of']),
    lastKnown: lastKnownOf(row)
  };
}

/// Returns the verdict called `name` in the schema, for a check made in the browser. The fields of the object `more`
/// override the verdict's fields.
export function verdictByName(schema: Schema, name: string, more: Partial<Verdict> = {}): Verdict {
  const words = schema.verdicts.find((one) => one.name === name);
  if (!words) throw new Error(`this node knows no verdict ${name}`);
  return {...words, who: '', day: '', asOf: '', ...more};
}

/// Returns the verdict that comes last in the schema's list.
export function worst(schema: Schema, ...verdicts: Verdict[]): Verdict {
  const rank = ({name}: Verdict) => schema.verdicts.findIndex((one) => one.name === name);
  return verdicts.reduce((one, other) => rank(other) > rank(one) ? other : one);
}

/// Renders a published address as a link, or returns null if there is none. The rules restrict these addresses, but a
/// Byzantine node could send any text, so the link can have no other scheme, no service code and no mail header.
export function contactLink(kind: 'phone'|'email'|'website', value: Cell): HTMLElement|null {
  const text = String(value ?? '');
  const href = {
    phone: `tel:${text.replace(/[^+\d]/g, '')}`,
    email: `mailto:${encodeURIComponent(text).replace('%40', '@')}`,
    website: text.startsWith('https://') && text
  }[kind];
  return text ? h('a', {href, dir: 'ltr', rel: 'noreferrer'}, text) : null;
}

/// Renders the contact of a /v1/check row: that of the issuing authority, or of the office that the instruction names.
/// Returns null if none is published.
export function contactLine(row: Row<'check'>, role: 'issuer'|'call'): HTMLElement|null {
  const name = row[`${role}_name`];
  const links = (['phone', 'email', 'website'] as const).map((kind) => contactLink(kind, row[`${role}_${kind}`]));
  return name ? h('p', {class: 'contact'}, h('b', {}, translate(`contact_${role}`)), h('bdi', {}, name), links) : null;
}

/// Renders a verdict, followed by the elements in `more`.
export function showVerdict(verdict: Verdict, ...more: Child[]): HTMLElement {
  const filled = (text: string) =>
      translateSchemaText(text).replace('{who}', verdict.who).replace('{day}', verdict.day);
  const mark = verdict.colour === 'red' ? icon('stop') : verdict.colour === 'amber' ? icon('warn') : null;
  return h(
      'div', {class: `verdict ${verdict.colour}`, role: verdict.colour === 'red' ? 'alert' : 'status'},
      h('strong', {}, mark, translateSchemaText(verdict.title)), h('p', {class: 'order'}, filled(verdict.order)),
      h('p', {}, filled(verdict.text)), verdict.lastKnown ? h('p', {}, verdict.lastKnown) : null, more,
      verdict.asOf && !verdict.lastKnown ?
          h('p', {}, h('small', {}, translate('as_of', {time: moment(verdict.asOf)}))) :
          null);
}
