// A strict protobuf parser that accepts only the canonical encoding: fields in ascending order, no default values,
// minimal varints and no unknown fields. As a result, no byte of a proof can change unnoticed.

/// A field's type: an integer (given by its maximum), text, bytes or a nested message. Brackets mark a repeated field.
type Kind = bigint|'text'|'bytes'|Shape;
export type Shape = {
  [number: number]: [string, Kind|[Kind]]
};
// eslint-disable-next-line
export type Message = {
  [name: string]: any
};

class Bytes {
  at = 0;
  constructor(readonly all: Uint8Array) {}

  get done(): boolean {
    return this.at === this.all.length;
  }
  number(): bigint {
    let value = 0n;
    for (let shift = 0n;; shift += 7n) {
      const byte = this.all[this.at++];
      if (byte === undefined) throw new Error('the bytes end inside a number');
      value |= BigInt(byte & 127) << shift;
      if (byte < 128) {
        if (byte === 0 && shift > 0n) throw new Error('a number is longer than it needs to be');
        return value;
      }
    }
  }
  block(): Uint8Array {
    const size = Number(this.number());
    if (size > this.all.length - this.at) throw new Error('the bytes end inside a field');
    this.at += size;
    return this.all.subarray(this.at - size, this.at);
  }
}

function textOf(bytes: Uint8Array): string {
  return new TextDecoder('utf-8', {fatal: true, ignoreBOM: true}).decode(bytes);
}

function bounded(value: bigint, most: bigint): bigint {
  if (value > most) throw new Error('a number is out of range');
  return value;
}

function single(bytes: Bytes, kind: Kind): unknown {
  if (typeof kind === 'bigint') return bounded(bytes.number(), kind);
  const block = bytes.block();
  if (kind === 'bytes') return block;
  return kind === 'text' ? textOf(block) : read(block, kind);
}

/// Returns a message's raw fields by number. It is lenient, because ledger records may have fields from newer releases.
export function fieldsOf(all: Uint8Array): Map<number, bigint|Uint8Array> {
  const fields = new Map<number, bigint|Uint8Array>();
  for (const bytes = new Bytes(all); !bytes.done;) {
    const tag = Number(bytes.number());
    if ((tag & 7) !== 0 && (tag & 7) !== 2) throw new Error('a field has a type that records do not have');
    fields.set(tag >> 3, (tag & 7) === 0 ? bytes.number() : bytes.block());
  }
  return fields;
}

/// Parses a message, giving absent fields their default values. Throws unless the encoding is canonical.
export function read(all: Uint8Array, shape: Shape): Message {
  const message: Message = {};
  for (const [name, kind] of Object.values(shape))
    message[name] = Array.isArray(kind) ? [] :
        typeof kind === 'bigint'        ? 0n :
        kind === 'text'                 ? '' :
        kind === 'bytes'                ? new Uint8Array() :
                                          undefined;
  const bytes = new Bytes(all);
  for (let last = 0; !bytes.done;) {
    const tag = Number(bytes.number());
    const number = tag >> 3;
    const [name, kind] = shape[number] ?? [];
    if (!name || !kind) throw new Error(`field ${number} is unknown`);
    const list = Array.isArray(kind);
    const one = list ? kind[0] : kind;
    const packed = list && typeof one === 'bigint';
    if ((tag & 7) !== (typeof one === 'bigint' && !packed ? 0 : 2)) throw new Error(`${name} has another type`);
    if (number < last || (number === last && (!list || packed))) throw new Error(`${name} stands in the wrong place`);
    last = number;
    if (packed) {
      const values = new Bytes(bytes.block());
      if (values.done) throw new Error(`${name} is empty`);
      while (!values.done) message[name].push(bounded(values.number(), one));
      continue;
    }
    const value = single(bytes, one) as {length?: number};
    const isDefault = (value as unknown) === 0n || (typeof one === 'string' && value.length === 0);
    if (!list && isDefault) throw new Error(`${name} is written though it is not set`);
    if (list)
      message[name].push(value);
    else
      message[name] = value;
  }
  return message;
}
