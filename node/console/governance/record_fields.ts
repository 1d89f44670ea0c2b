// Renders the fields of any ledger record, using the schema's description of its message.
import {linkedDigest} from '../documents/records';
import {isCertificateId} from '../formats/codes';
import {Field, Fields, hundredths, Json, Schema} from '../proof/wire';
import {certificateLink} from '../records/certificate_link';
import {Child, h, link} from '../ui/dom';
import {card, facts} from '../ui/layout';
import {dataTable} from '../ui/table';
import {capitalized, carats, day, dollars, moment, optionalText, periodName, translate, translateName} from '../words/words';

import {labelOf, partyLink, statusTag, subjectText} from './cells';
import {Context} from './context';
import {keyKindName, roleName} from './participant_lists';

/// The salt only keeps a record from being guessed. The page shows the other fields in its own way.
const hiddenFields = ['salt', 'id', 'state', 'cancelled', 'corrections', 'last_correction', 'proposals'];
/// The fields that hold the code of a participant, an observer or another country.
const partyFields = new Set([
  'about',         'addressee',
  'agreed',        'approved_by',
  'approvers',     'asked_by',
  'attendance',    'by',
  'chair',         'claimed_exporter',
  'commented_by',  'confirmed_by',
  'donor',         'expert',
  'governments',   'importer',
  'imposed_by',    'into',
  'issued_by',     'leader',
  'made_by',       'members',
  'monitors',      'next_vice_chair',
  'objectors',     'observers',
  'opened_by',     'origin',
  'origins',       'owner',
  'participant',   'party',
  'published_by',  'raised_by',
  'recorded_by',   'reported_by',
  'reporter',      'answered_reporters',
  'second_expert', 'signed_in',
  'successor',     'supporters',
  'target',        'territory',
  'vice_chair'
]);
/// The fields that refer to another kind of record than the one they are named after.
const referredRecords: Record<string, string> = {
  follows: 'motion',
  note: 'trade-note',
  decisions: 'motion'
};
/// The text fields that hold a keyword, and not a person's words.
const keywordFields = ['kind', 'goods', 'source', 'parameter', 'hs_codes'];

export class RecordFields {
  private readonly kind: string;

  /// `key` is the record's state key.
  constructor(private readonly context: Context, private readonly schema: Schema, private readonly key: string) {
    this.kind = key.split('/')[0] ?? '';
  }

  /// Renders a card with the record's plain fields, and a card for each of its lists of entries.
  cards(message: string, record: Fields): Child {
    const given = this.fieldsOf(message).filter(({json}) => json in record && !hiddenFields.includes(json));
    const isNested = ({kind}: Field) => kind === 'message';
    const plain = given.filter((field) => !isNested(field));
    return [
      plain.length > 0 ? card(labelOf('details'), this.facts(plain, record)) : null,
      given.filter(isNested).map((field) => this.nestedCard(field, record[field.json] as Fields | Fields[]))
    ];
  }

  private fieldsOf(message: string|undefined): Field[] {
    return this.schema.messages[message ?? ''] ?? [];
  }

  private facts(fields: Field[], record: Fields): HTMLElement {
    return facts(fields.map((field) => [this.label(field), this.value(field, record[field.json])]));
  }

  private label({json, kind}: Field): string {
    // In a report, this field has whatever the reporter found.
    if (json === 'goods' && this.kind === 'incident') return translate('inspection_finding');
    // The field "proven" of a total means something else than that of a key.
    if (json !== 'proven' || this.kind === 'key') return labelOf(json);
    return translate(kind === 'time' ? 'record_sum_proven_on' : 'record_sum_proven');
  }

  private nestedCard(field: Field, value: Fields|Fields[]): HTMLElement {
    const fields = this.fieldsOf(field.message);
    if (!Array.isArray(value)) return card(labelOf(field.json), this.facts(fields, value));
    const columns =
        fields.filter(({json}) => value.some((entry) => json in entry)).map((one) => ({
                                                                              label: this.label(one),
                                                                              isNumber: one.kind === 'hundredths',
                                                                              cell: (entry: Fields) =>
                                                                                  this.value(one, entry[one.json])
                                                                            }));
    return card(labelOf(field.json), dataTable(columns, value));
  }

  private value(field: Field, value: Json|undefined): Child {
    if (value === undefined || value === null) return null;
    if (Array.isArray(value)) return h('ul', {}, value.map((one) => h('li', {}, this.value(field, one))));
    if (field.kind === 'message') return this.facts(this.fieldsOf(field.message), value as Fields);
    if (typeof value === 'object') return h('code', {dir: 'ltr'}, JSON.stringify(value));
    const text = String(value);
    switch (field.kind) {
      case 'hundredths':
        return (field.json.endsWith('usd') ? dollars : carats)(String(hundredths(text)));
      case 'date':
        return day(text);
      case 'time':
        return moment(text);
      case 'flag':
        return capitalized(translate(value ? 'yes' : 'no'));
      case 'bytes':
        return linkedDigest(this.context.ledger, field.json, text, {record: this.key});
      case 'choice':
        return this.choice(field.json, text);
      default:
        return this.text(field.json, text);
    }
  }

  private choice(name: string, value: string): Child {
    if (name === 'policy') return optionalText(`policy_${value}`) ?? value;
    if (name === 'kind' && this.kind === 'key') return keyKindName(value);
    const isPlain = name === 'left_by' || (name === 'kind' && this.kind !== 'measure');
    return isPlain ? capitalized(translateName(value)) : statusTag(value);
  }

  private text(name: string, text: string): Child {
    const referred = referredRecords[name] ?? name;
    if (this.schema.records.some(({prefix}) => prefix === `${referred}/`) && !partyFields.has(name) &&
        name !== 'prefix' && name !== 'trader')
      return link(`/record/${referred}/${text}`, text);
    if (partyFields.has(name) || (name === 'holder' && this.kind === 'lot')) return partyLink(this.context, text);
    if (name === 'number' && this.kind !== 'incident' && isCertificateId(text)) return certificateLink(text);
    if (name === 'period') return periodName(text);
    if (name === 'role') return roleName(text);
    if (keywordFields.includes(name) && /^\w+$/.test(text)) return capitalized(translateName(text));
    return h('bdi', {class: 'remark'}, name === 'subject' ? subjectText(this.context, text) : text);
  }
}
