// Renders an event as a readable table, both for previews and for signed events.
import {EventKind, Field, Fields, hundredths, Json, Schema} from '../proof/wire';
import {Child, h} from '../ui/dom';
import {actionLabel, carats, day, dollars, moment, translate} from '../words/words';

import {choiceLabel, fieldLabel} from './labels';
import {basisLabel} from './origins';

/// Renders the value of each field that the event has, in the schema's order. `names` maps participant codes to names,
/// and `companyOf` returns the name for the pseudonym of one of the node's own traders. `digestCell` renders the digest
/// in the field `name`.
export function eventValues(
    schema: Schema, kind: EventKind, event: Fields, names: Map<string, string>,
    companyOf = (trader: string): Child => trader,
    digestCell = (_name: string, digest: string): Child => digest): [Field, Child][] {
  const eventWithin = (inner: Fields): Child => {
    const its = schema.events.find(({name}) => name === inner['action']);
    return its && [actionLabel(its.name), eventTable(schema, its, inner, names, undefined, digestCell)];
  };
  // A bare count, answer or digest would not explain itself within a line.
  const part = (parent: Field, [field, shown]: [Field, Child]):
      Child => ['count', 'flag', 'bytes', 'message'].includes(field.kind) ?
      [fieldLabel(parent.json, field.json), ': ', shown] :
      shown;
  const one = (field: Field, value: Json): Child => {
    if (field.form === 'event') return eventWithin(value as Fields);
    const text = String(value);
    if (field.form === 'digest') return digestCell(field.json, text);
    switch (field.kind) {
      case 'message':
        return rows(field.message ?? '', value as Fields).map((row, at) => [at > 0 ? ' · ' : '', part(field, row)]);
      case 'hundredths':
        return (field.json === 'usd' ? dollars : carats)(Number(hundredths(text)));
      case 'date':
        return day(text);
      case 'time':
        return moment(text);
      case 'flag':
        return translate(value === true ? 'yes' : 'no');
      default:
        if (field.choices || field.form === 'hs_code') return choiceLabel(text);
        if (field.json.endsWith('trader')) return companyOf(text);
        return (field.form === 'code' && field.json !== 'prefix') || field.form === 'party' ? names.get(text) ?? text :
                                                                                              text;
    }
  };
  const rows = (message: string, fields: Fields): [Field, Child][] =>
      (schema.messages[message] ?? []).flatMap((field): [Field, Child][] => {
        const value = fields[field.json] ?? '';
        if (value === '' || (Array.isArray(value) && value.length === 0)) return [];
        if (field.json === 'basis') return [[field, basisLabel(fields)]];
        if (!Array.isArray(value)) return [[field, one(field, value)]];
        return [[field, h('ul', {}, value.map((entry) => h('li', {}, one(field, entry))))]];
      });
  return rows(kind.message, event);
}

/// Renders eventValues() as a table.
export function eventTable(...event: Parameters<typeof eventValues>): HTMLElement {
  const [, kind] = event;
  const row = ([field, shown]: [Field, Child]) =>
      h('tr', {}, h('th', {scope: 'row'}, fieldLabel(kind.name, field.json)), h('td', {}, shown));
  return h('table', {class: 'fields'}, eventValues(...event).map(row));
}
