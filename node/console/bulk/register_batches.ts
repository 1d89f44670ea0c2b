// Splits rows into requests. A node applies the events of one request in order, but requests run concurrently, so the
// rows about the same goods must share a request.
import {batches} from '../api/batches';
import {printedNumberOf} from '../formats/codes';
import {Fields} from '../proof/wire';

/// Returns the certificate that the event names, and its sources.
function numbersIn(event: Fields): string[] {
  const sources = Array.isArray(event['sources']) ? event['sources'] as (Fields | null)[] : [];
  return [event, ...sources].flatMap((one) => one?.['number'] ? [printedNumberOf(String(one['number']))] : []);
}

/// Groups the rows that are linked by the numbers they name. Each group keeps the order of its rows.
function relatedRows<Row extends {event: Fields}>(rows: Row[]): Row[][] {
  const links = new Map<string, string>();
  const rootOf = (number: string) => {
    let root = number;
    for (let next = links.get(root); next !== undefined; next = links.get(root)) root = next;
    if (root !== number) links.set(number, root);
    return root;
  };
  for (const {event} of rows) {
    const [first, ...others] = new Set(numbersIn(event).map(rootOf).reverse());
    for (const other of others) links.set(other, first as string);
  }
  const groups = new Map<string, Row[]>();
  for (const row of rows) {
    const root = rootOf(numbersIn(row.event)[0] ?? '');
    const group = groups.get(root) ?? [];
    group.push(row);
    groups.set(root, group);
  }
  return [...groups.values()];
}

const entersGoods = ['cert.issue', 'cert.record', 'receipt.confirm'];

/// Groups the parts by the weight of the first certificate that they issue or receive. Other parts stay alone.
function byWeight<Row extends {event: Fields}>(parts: Row[][]): Row[][][] {
  const groups = new Map<unknown, Row[][]>();
  for (const part of parts) {
    const weight = part.find(({event}) => entersGoods.includes(String(event['action'])))?.event['carats'] ?? part;
    const group = groups.get(weight) ?? [];
    group.push(part);
    groups.set(weight, group);
  }
  return [...groups.values()];
}

/// Like batches(), but separates related rows only if they do not fit one batch.
export function rowBatches<Row extends {event: Fields}>(
    rows: Row[], bytesOf: (row: Row) => number, bytesMax: number, countMax: number): Row[][] {
  const inFileOrder = batches(rows, bytesOf, bytesMax, countMax);
  if (inFileOrder.length <= 1) return inFileOrder;
  const parts = relatedRows(rows).flatMap((group) => batches(group, bytesOf, bytesMax, countMax));
  // Each row counts as at least its share of a full batch, so that one limit covers both the bytes and the rows.
  const sizeOf = (part: Row[]) => part.reduce((all, row) => all + Math.max(bytesOf(row), bytesMax / countMax), 0);
  const pack = (all: Row[][]) => batches(all, sizeOf, bytesMax, countMax).map((some) => some.flat());
  // A node warns of a repeated row only within one request, so certificates of equal weight stay together too.
  return pack(byWeight(parts).flatMap(pack));
}
