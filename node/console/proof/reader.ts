// A strict protobuf parser that accepts only the canonical encoding: fields in ascending order, no default values,
// minimal varints and no unknown fields. As a result, no byte of a proof can change unnoticed.
import {join} from './sha2';
import {Writer} from './wire';

/// A field's type: an integer (given by its maximum), text, bytes or a nested message. Brackets mark a repeated field.
type Kind = bigint|'text'|'bytes'|Shape;
/// A message's fields by their numbers, as in generated/shapes. `since` is the rules version that added a field.
export type Shape<Name extends string = string> = {
  [number: number]: [name: Name, kind: Kind|[Kind], since?: number]
};
// eslint-disable-next-line
export type Message = {
  [name: string]: any
};

export const integerMax = 0xffff_ffff_ffff_ffffn;
const tagMax = 2n ** 32n - 1n;
/// The bits that a varint of ten bytes, the longest, can hold.
const varintBitsMax = 70n;

class Bytes {
  at = 0;
  constructor(readonly all: Uint8Array) {}

  get done(): boolean {
    return this.at === this.all.length;
  }
  number(): bigint {
    let value = 0n;
    for (let shift = 0n; shift < varintBitsMax; shift += 7n) {
      const byte = this.all[this.at++];
      if (byte === undefined) throw new Error('the bytes end inside a number');
      value |= BigInt(byte & 127) << shift;
      if (byte < 128) {
        if (byte === 0 && shift > 0n) throw new Error('a number is longer than it needs to be');
        return value;
      }
    }
    throw new Error('a number is out of range');
  }
  block(): Uint8Array {
    const size = Number(this.number());
    if (size > this.all.length - this.at) throw new Error('the bytes end inside a field');
    this.at += size;
    return this.all.subarray(this.at - size, this.at);
  }
  skip(wireType: number): void {
    if (wireType === 0)
      this.number();
    else if (wireType === 2)
      this.block();
    else
      throw new Error('a field has a type that records do not have');
  }
}

const utf8 = new TextDecoder('utf-8', {fatal: true, ignoreBOM: true});

function bounded(value: bigint, most: bigint): bigint {
  if (value > most) throw new Error('a number is out of range');
  return value;
}

function single(bytes: Bytes, kind: Kind, skipsUnknown: boolean): unknown {
  if (typeof kind === 'bigint') return bounded(bytes.number(), skipsUnknown ? integerMax : kind);
  const block = bytes.block();
  if (kind === 'bytes') return block;
  return kind === 'text' ? utf8.decode(block) : readMessage(block, kind, skipsUnknown);
}

/// Parses a message, giving absent fields their default values. Throws unless the encoding is canonical.
export function read(all: Uint8Array, shape: Shape): Message {
  return readMessage(all, shape, false);
}

/// Like read(), but skips the fields that `shape` lacks, because ledger records may have fields from newer releases.
/// It also accepts negative numbers and unknown enum values. Use it only for a value whose bytes a proof authenticates.
export function readRecordValue(all: Uint8Array, shape: Shape): Message {
  return readMessage(all, shape, true);
}

/// Returns the shape of some of a message's fields. `parts` adds single message fields, each with its own shape.
export function select<Name extends string, Chosen extends Name, Part extends Name>(
    shape: Shape<Name>, names: readonly Chosen[], parts?: Record<Part, Shape>): Shape {
  return Object.fromEntries(Object.entries(shape).flatMap(([number, [name, kind]]) => {
    const chosen = names.includes(name as Chosen) ? kind : parts?.[name as Part];
    return chosen ? [[number, [name, chosen]]] : [];
  }));
}

/// Returns the message with the result of `change` in place of a text, bytes or message field. Throws if it has none.
export function withField(all: Uint8Array, number: number, change: (value: Uint8Array) => Uint8Array): Uint8Array {
  const bytes = new Bytes(all);
  for (let tag = bytes.number(); tag >> 3n !== BigInt(number); tag = bytes.number()) bytes.skip(Number(tag & 7n));
  const before = all.subarray(0, bytes.at);
  const value = change(bytes.block());
  return join(before, new Writer().varint(BigInt(value.length)).done(), value, all.subarray(bytes.at));
}

function readMessage(all: Uint8Array, shape: Shape, skipsUnknown: boolean): Message {
  const message: Message = {};
  for (const [name, kind] of Object.values(shape))
    message[name] = Array.isArray(kind) ? [] :
        typeof kind === 'bigint'        ? 0n :
        kind === 'text'                 ? '' :
        kind === 'bytes'                ? new Uint8Array() :
                                          undefined;
  const bytes = new Bytes(all);
  for (let last = 0; !bytes.done;) {
    const tag = Number(bounded(bytes.number(), tagMax));
    const number = tag >>> 3;
    const [name, kind] = shape[number] ?? [];
    if (!name || !kind) {
      if (!skipsUnknown) throw new Error(`field ${number} is unknown`);
      bytes.skip(tag & 7);
      continue;
    }
    const list = Array.isArray(kind);
    const one = list ? kind[0] : kind;
    const packed = list && typeof one === 'bigint';
    if ((tag & 7) !== (typeof one === 'bigint' && !packed ? 0 : 2)) throw new Error(`${name} has another type`);
    if (number < last || (number === last && (!list || packed))) throw new Error(`${name} is out of order or repeated`);
    last = number;
    if (packed) {
      const values = new Bytes(bytes.block());
      if (values.done) throw new Error(`${name} is empty`);
      while (!values.done) message[name].push(single(values, one, skipsUnknown));
      continue;
    }
    const value = single(bytes, one, skipsUnknown) as {length?: number};
    const isDefault = (value as unknown) === 0n || (typeof one === 'string' && value.length === 0);
    if (!list && isDefault) throw new Error(`${name} is encoded although it has its default value`);
    if (list)
      message[name].push(value);
    else
      message[name] = value;
  }
  return message;
}
