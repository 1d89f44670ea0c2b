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

/// Returns the groups in the order of their first items.
function groupedBy<Item>(items: Item[], keyOf: (item: Item) => unknown): Item[][] {
  const groups = new Map(items.map((item): [unknown, Item[]] => [keyOf(item), []]));
  for (const item of items) groups.get(keyOf(item))?.push(item);
  return [...groups.values()];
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
  return groupedBy(rows, ({event}) => rootOf(numbersIn(event)[0] ?? ''));
}

const entersGoods = ['cert.issue', 'cert.record', 'receipt.confirm'];

/// Groups the parts by the weight of the first certificate that they issue or receive. Other parts stay alone.
function byWeight<Row extends {event: Fields}>(parts: Row[][]): Row[][][] {
  return groupedBy(
      parts, (part) => part.find(({event}) => entersGoods.includes(String(event['action'])))?.event['carats'] ?? part);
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
