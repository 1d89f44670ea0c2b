// Encodes events and envelopes in the canonical protobuf form that is signed, using the schema from /v1/schema. The
// format is specified in proto/README.md.
import type * as api from 'generated/api';
import {AnyField, EnvelopeField, EventField, SignedEnvelopeField} from 'generated/enums';

export type Json = string|number|boolean|null|Json[]|{[key: string]: Json};
export type Fields = {
  [key: string]: Json
};

/// `price` marks dollars that a network with confidential values refuses in plaintext, `of_document` a digest whose
/// file can be added as a document, and `needs_connected` a participant that must be connected. `default` describes the
/// value that the node fills in.
export type Field = Omit<api.FieldDefinition, 'choices'>&{choices?: (string|[number, string])[]};

/// `on` is the key pattern of the record that the event acts on, such as "motion/{id}". `decides` is the kind of
/// decision that a motion must adopt first. From the rules version `reversible_since`, a correction can undo the event.
export type EventKind = api.EventDefinition;

/// The English texts of a verdict, with the placeholders {who} and {day} (see certificate_state.proto).
export type VerdictWords = api.VerdictDefinition&{colour: 'green' | 'grey' | 'amber' | 'red'};

export interface Schema {
  events: EventKind[];
  /// The record types. A record's state key equals `prefix` or starts with it.
  records: {prefix: string, message: string}[];
  verdicts: VerdictWords[];  ///< ordered from best to worst
  messages: Record<string, Field[]>;
}

export const dayMs = 86_400_000;
const text = new TextEncoder();

/// Writes a protobuf message field by field. The caller must write the fields in ascending order.
export class Writer {
  private bytes: number[] = [];

  varint(value: bigint): this {
    for (let rest = BigInt.asUintN(64, value);; rest >>= 7n) {
      if (rest < 128n) {
        this.bytes.push(Number(rest));
        return this;
      }
      this.bytes.push(Number(rest & 127n) | 128);
    }
  }
  /// Writes an integer field, unless it is 0.
  number(field: number, value: bigint): this {
    return value === 0n ? this : this.varint(BigInt(field) << 3n).varint(value);
  }
  /// Writes a length-delimited field, even if it is empty.
  block(field: number, value: Uint8Array): this {
    this.varint((BigInt(field) << 3n) | 2n).varint(BigInt(value.length));
    for (const byte of value) this.bytes.push(byte);
    return this;
  }
  /// Writes a text or bytes field, unless it is empty.
  value(field: number, value: string|Uint8Array): this {
    const bytes = typeof value === 'string' ? text.encode(value) : value;
    return bytes.length === 0 ? this : this.block(field, bytes);
  }
  done(): Uint8Array {
    return Uint8Array.from(this.bytes);
  }
}

export function fromHex(digits: string): Uint8Array {
  if (!/^([0-9a-fA-F]{2})*$/.test(digits)) throw new Error(`"${digits}" is not hexadecimal`);
  return Uint8Array.from(digits.match(/../g) ?? [], (pair) => parseInt(pair, 16));
}

export function toHex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/// Parses a decimal amount into hundredths: "8.00" becomes 800.
export function hundredths(amount: string): bigint {
  const parts = /^(-?)(\d+)(?:\.(\d{1,2}))?$/.exec(amount.trim());
  if (!parts) throw new Error(`"${amount}" is not an amount such as 12.50`);
  const value = BigInt(parts[2] ?? '') * 100n + BigInt((parts[3] ?? '').padEnd(2, '0'));
  return parts[1] ? -value : value;
}

function scalar(field: Field, value: Json): bigint {
  switch (field.kind) {
    case 'hundredths':
      return hundredths(String(value));
    case 'date':
      return BigInt(Date.parse(`${value}T00:00:00Z`) / dayMs);
    case 'time':
      return BigInt(Date.parse(String(value)));
    case 'flag':
      return value === true ? 1n : 0n;
    case 'choice': {
      const known = field.choices?.find((choice) => Array.isArray(choice) && choice[1] === value);
      if (!Array.isArray(known)) throw new Error(`${field.json}: "${value}" is no choice`);
      return BigInt(known[0]);
    }
    default:
      return BigInt(String(value));
  }
}

function write(schema: Schema, writer: Writer, field: Field, value: Json): void {
  if (field.kind === 'message') {
    writer.block(field.number, encode(schema, field.message ?? '', value as Fields));
  } else if (field.kind === 'text' || field.kind === 'bytes') {
    const bytes = field.kind === 'text' ? text.encode(String(value)) :
        field.form === 'event'          ? encodeEvent(schema, value as Fields) :
                                          fromHex(String(value));
    if (bytes.length > 0 || field.list) writer.block(field.number, bytes);
  } else {
    writer.number(field.number, scalar(field, value));
  }
}

/// Encodes `fields` as the schema's message type `message`.
export function encode(schema: Schema, message: string, fields: Fields): Uint8Array {
  const writer = new Writer();
  const known = schema.messages[message] ?? [];
  for (const field of [...known].sort((one, other) => one.number - other.number)) {
    const value = fields[field.json];
    if (value === undefined || value === null || value === '') continue;
    for (const one of field.list ? value as Json[] : [value]) write(schema, writer, field, one);
  }
  return writer.done();
}

/// Encodes an event. `action` holds its name, such as "cert.ship", and the other keys are its fields.
export function encodeEvent(schema: Schema, event: Fields): Uint8Array {
  const kind = schema.events.find((one) => one.name === event['action']);
  if (!kind) throw new Error(`this node knows no event ${event['action']}`);
  const content = encode(schema, kind.message, event);
  if (kind.field !== undefined) return new Writer().block(kind.field, content).done();
  const packed = new Writer().value(AnyField.typeUrl, kind.type_url ?? '').value(AnyField.value, content).done();
  return new Writer().block(EventField.other, packed).done();
}

/// The payload of an envelope, which is the data that gets signed.
export interface Envelope {
  chainId: string;
  participant: string;
  notAfterMs: number;
  nonce: Uint8Array;
  events: Fields[];
}

export function encodeEnvelope(schema: Schema, envelope: Envelope): Uint8Array {
  const writer = new Writer().value(EnvelopeField.chainId, fromHex(envelope.chainId));
  writer.value(EnvelopeField.participant, envelope.participant);
  writer.number(EnvelopeField.notAfterMs, BigInt(envelope.notAfterMs)).value(EnvelopeField.nonce, envelope.nonce);
  for (const event of envelope.events) writer.block(EnvelopeField.events, encodeEvent(schema, event));
  return writer.done();
}

/// Encodes a payload with its public key and signature. Signed envelopes and access tokens share this format.
export function encodeSigned(payload: Uint8Array, publicKey: Uint8Array, signature: Uint8Array): Uint8Array {
  const writer = new Writer().value(SignedEnvelopeField.payload, payload);
  return writer.value(SignedEnvelopeField.publicKey, publicKey).value(SignedEnvelopeField.signature, signature).done();
}
