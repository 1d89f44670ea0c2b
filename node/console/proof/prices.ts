// Finds and removes the fields of an event that the schema marks as prices.
import {EventKind, Field, Fields, Json, Schema} from './wire';

/// The field that carries an event's encrypted value. Users never type it.
export const valueField = 'encrypted_value';

export function kindOf(schema: Schema, event: Fields): EventKind|undefined {
  return schema.events.find(({name}) => name === event['action']);
}

/// Returns true if the event can carry an encrypted value. Any other event loses its prices.
export function carriesValue(schema: Schema, kind: EventKind|undefined): boolean {
  return schema.messages[kind?.message ?? '']?.some(({json}) => json === valueField) ?? false;
}

/// Returns true for an amount that is absent or zero. On a network with confidential values, it is unknown.
export const isUnset = (amount: Json|undefined) => Number(amount ?? 0) === 0;

/// Returns a copy of a message without its prices, and appends the prices that were set to `removed`.
function stripped(schema: Schema, message: string, fields: Fields, removed: Json[]): Fields {
  const nested = (field: Field, value: Json): Json => {
    if (value === null || typeof value !== 'object') return value;
    if (Array.isArray(value)) return value.map((one) => nested(field, one));
    const type = field.form === 'event' ? kindOf(schema, value)?.message : field.message;
    return stripped(schema, type ?? '', value, removed);
  };
  const copy = {...fields};
  for (const field of schema.messages[message] ?? []) {
    const value = fields[field.json];
    if (value === undefined) continue;
    if (field.price && !isUnset(value)) removed.push(value);
    if (field.price)
      delete copy[field.json];
    else
      copy[field.json] = nested(field, value);
  }
  return copy;
}

export function withoutPrices(schema: Schema, event: Fields): Fields {
  return stripped(schema, kindOf(schema, event)?.message ?? '', event, []);
}

export function hasPrice(schema: Schema, event: Fields): boolean {
  const removed: Json[] = [];
  stripped(schema, kindOf(schema, event)?.message ?? '', event, removed);
  return removed.length > 0;
}
