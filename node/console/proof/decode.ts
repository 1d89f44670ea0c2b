// Decodes proven state records and events from protobuf bytes into the node's JSON format.
import {EventField} from 'generated/enums';
import * as v1 from 'generated/shapes';

import {integerMax, Message, read, Shape} from './reader';
import {dayMs, Field, Fields, Json, Schema, toHex} from './wire';


/// Returns the wire layout of a message of the schema.
export function shapeOf(schema: Schema, message: string): Shape {
  const shape: Shape = {};
  for (const field of schema.messages[message] ?? []) {
    const kind = field.kind === 'message' ? shapeOf(schema, field.message ?? '') :
        field.kind === 'text'             ? 'text' :
        field.kind === 'bytes'            ? 'bytes' :
                                            integerMax;
    shape[field.number] = [field.json, field.list ? [kind] : kind];
  }
  return shape;
}

/// Decodes the output of encodeEvent(). The event's name is returned in `action`.
export function decodeEvent(schema: Schema, bytes: Uint8Array): Fields {
  const shape: Shape = {[EventField.other]: ['other', v1.Any]};
  for (const {name, field, message} of schema.events)
    if (field !== undefined) shape[field] = [name, shapeOf(schema, message)];
  const event = read(bytes, shape);
  const other = event['other'] as {typeUrl: string, value: Uint8Array} | undefined;
  const kind = schema.events.find(({name, type_url}) => other ? type_url === other.typeUrl : event[name] !== undefined);
  if (!kind) throw new Error('this node knows no such event');
  const content = other ? read(other.value, shapeOf(schema, kind.message)) : event[kind.name];
  return {action: kind.name, ...fieldsOf(schema, kind.message, content)};
}

/// Formats hundredths as a decimal: 800 becomes "8.00".
export function amountOf(value: bigint): string {
  const digits = String(value < 0n ? -value : value).padStart(3, '0');
  return `${value < 0n ? '-' : ''}${digits.slice(0, -2)}.${digits.slice(-2)}`;
}

function valueOf(schema: Schema, field: Field, value: unknown): Json {
  if (field.kind === 'message') return fieldsOf(schema, field.message ?? '', value as Message);
  if (field.kind === 'text') return value as string;
  if (field.form === 'event') return decodeEvent(schema, value as Uint8Array);
  if (field.kind === 'bytes') return toHex(value as Uint8Array);
  const number = BigInt.asIntN(64, value as bigint);
  switch (field.kind) {
    case 'hundredths':
      return amountOf(number);
    case 'date':
      return new Date(Number(number) * dayMs).toISOString().slice(0, 10);
    case 'time':
      return new Date(Number(number)).toISOString();
    case 'flag':
      return number === 1n;
    case 'choice': {
      const known = field.choices?.find((choice) => Array.isArray(choice) && BigInt(choice[0]) === number);
      return Array.isArray(known) ? known[1] : String(number);
    }
    default:
      return Number(number);
  }
}

function isSet(value: unknown): boolean {
  return value !== undefined && value !== 0n && (value as {length?: number}).length !== 0;
}

/// Converts a message that was read with shapeOf() to the node's JSON format.
export function fieldsOf(schema: Schema, message: string, values: Message): Fields {
  const fields: Fields = {};
  for (const field of schema.messages[message] ?? []) {
    const value = values[field.json];
    if (isSet(value))
      fields[field.json] =
          field.list ? value.map((one: unknown) => valueOf(schema, field, one)) : valueOf(schema, field, value);
  }
  return fields;
}

/// Decodes the record that is stored under a state key. Throws if the bytes are not a valid record of that kind.
export function decodeRecord(schema: Schema, key: string, bytes: Uint8Array): Fields {
  const kind = schema.records.find(({prefix}) => key === prefix || (prefix.endsWith('/') && key.startsWith(prefix)));
  if (!kind) throw new Error(`this node knows no records such as ${key}`);
  return fieldsOf(schema, kind.message, read(bytes, shapeOf(schema, kind.message)));
}
