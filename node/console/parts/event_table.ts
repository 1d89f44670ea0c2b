// Renders an event as a readable table, both for previews and for signed events.
import {EventKind, Field, Fields, hundredths, Json, Schema} from '../proof/wire';
import {Child, h} from '../ui/dom';
import {actionLabel, amount, day, moment, translate, translateName} from '../words/words';

/// Renders the event that a motion carries.
function eventWithin(schema: Schema, event: Fields, names: Map<string, string>): Child {
  const kind = schema.events.find(({name}) => name === event['action']);
  return kind && [actionLabel(kind.name, kind.help), eventTable(schema, kind, event, names)];
}

/// Renders an event's fields as a table. `names` maps participant codes to names.
export function eventTable(
    schema: Schema, kind: EventKind, event: Fields, names: Map<string, string>,
    companyOf = (trader: string) => trader): HTMLElement {
  const one = (field: Field, value: Json): Child => {
    if (field.form === 'event') return eventWithin(schema, value as Fields, names);
    const text = String(value);
    if (field.form === 'holder' && field.json.endsWith('trader')) return companyOf(text);
    switch (field.kind) {
      case 'message':
        return rows(field.message ?? '', value as Fields)
            .map(
                ([part, shown], at) =>
                    [at > 0 ? ' · ' : '',
                     part.json === 'carats' ? [shown, ` ${translate('carats')}`] :
                         part.json === 'usd' ? ['US$ ', shown] :
                                              shown]);
      case 'hundredths':
        return amount(Number(hundredths(text)));
      case 'date':
        return day(text);
      case 'time':
        return moment(text);
      case 'flag':
        return translate(value === true ? 'yes' : 'no');
      default:
        return field.form === 'code'                  ? names.get(text) ?? text :
            field.choices || field.form === 'hs_code' ? translateName(text) :
                                                        text;
    }
  };
  const rows = (message: string, fields: Fields): [Field, Child][] =>
      (schema.messages[message] ?? []).flatMap((field): [Field, Child][] => {
        const value = fields[field.json];
        if (value === undefined || value === null || (Array.isArray(value) && value.length === 0)) return [];
        if (!Array.isArray(value)) return [[field, one(field, value)]];
        return [[field, h('ul', {}, value.map((entry) => h('li', {}, one(field, entry))))]];
      });
  return h(
      'table', {class: 'fields'},
      rows(kind.message, event)
          .map(
              ([field, shown]) => h('tr', {}, h('th', {scope: 'row'}, translateName(field.json)), h('td', {}, shown))));
}
