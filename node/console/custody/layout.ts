// Computes the vertical layout of a flow diagram, in pixels. It does not use the DOM.
//
// This is a layered layout. A link that skips columns passes through each of them in a lane, so that it never runs
// behind a box, and all such links from one box share a lane. The barycentre heuristic orders each column, and then
// boxes and lanes move as close to their neighbours as the column allows.

export interface LayoutBox {
  id: string;
  heightMin: number;  ///< the height of the box's text
  isLast: boolean;    ///< keeps the box at the bottom of its column
}

export interface LayoutLink {
  from: string;
  to: string;  ///< a box in a later column than `from`
  centicarats: number;
}

export interface Extent {
  top: number;
  height: number;
}

/// A link's course. It has the same `thickness` throughout, which is proportional to its carats.
export interface Band {
  column: number;  ///< the column in which it starts
  tops: number[];  ///< its upper edge in that column and in each further one, up to its end
  thickness: number;
}

export interface Layout<B, L> {
  height: number;
  columns: (B&Extent)[][];  ///< the boxes of each column, from top to bottom
  bands: (L&Band)[];
}

/// The distance between two boxes or lanes of a column.
export const gap = 12;
/// The largest flow through a box is this part of the tallest column's text, within the two limits.
const flowPart = 0.45;
const flowHeightMin = 96;
const flowHeightMax = 300;
/// A link attracts its ends as if it were this much thicker, so that thin links do not become steep.
const pullMin = 60;
const placementRounds = 8;

/// A box or a lane.
interface Item extends Extent {
  isLane: boolean;
  isLast: boolean;
  arriving: Segment[];
  leaving: Segment[];
}

/// The part of a band between two adjacent columns.
interface Segment {
  band: Band;
  index: number;  ///< the index of `from` in the band's `tops`
  from: Item;
  to: Item;
}

const sum = (values: number[]) => values.reduce((total, value) => total + value, 0);
const thicknessOf = (segments: Segment[]) => sum(segments.map(({band}) => band.thickness));
const middleOf = ({top, height}: Extent) => top + height / 2;
const heightOf = (heights: number[]) => sum(heights) + gap * (heights.length - 1);
const newItem = (height: number, isLane: boolean, isLast: boolean): Item =>
    ({top: 0, height, isLane, isLast, arriving: [], leaving: []});

/// Returns the pixels per centicarat.
function scaleOf(columns: LayoutBox[][], links: LayoutLink[]): number {
  const largestAt = (end: 'from'|'to') => {
    const totals = new Map<string, number>();
    for (const link of links) totals.set(link[end], (totals.get(link[end]) ?? 0) + link.centicarats);
    return Math.max(1, ...totals.values());
  };
  const tallest = Math.max(...columns.map((boxes) => heightOf(boxes.map(({heightMin}) => heightMin))));
  return Math.min(Math.max(tallest * flowPart, flowHeightMin), flowHeightMax) /
      Math.max(largestAt('from'), largestAt('to'));
}

/// Returns the mean of the middles of an item's neighbours on the given sides, weighted by thickness.
function barycentre(item: Item, arriving: boolean, leaving: boolean): number {
  const segments = [...arriving ? item.arriving : [], ...leaving ? item.leaving : []];
  const pull = ({band}: Segment) => band.thickness + pullMin;
  const moments = segments.map((part) => pull(part) * middleOf(part.from === item ? part.to : part.from));
  return segments.length > 0 ? sum(moments) / sum(segments.map(pull)) : middleOf(item);
}

/// Moves the items of a column as near to the `wanted` middles as their order, their gaps and the `height` allow. This
/// is isotonic regression by pooling adjacent violators.
function place(items: Item[], wanted: (item: Item) => number, height: number): void {
  const pools: {members: [Item, number][], shift: number}[] = [];
  let offset = 0;
  for (const item of items) {
    let pool = {members: [[item, offset]] as [Item, number][], shift: wanted(item) - item.height / 2 - offset};
    for (let above = pools[pools.length - 1]; above && above.shift > pool.shift; above = pools[pools.length - 1]) {
      const members = [...above.members, ...pool.members];
      const shift = (above.shift * above.members.length + pool.shift * pool.members.length) / members.length;
      pool = {members, shift};
      pools.pop();
    }
    pools.push(pool);
    offset += item.height + gap;
  }
  const slack = height - (offset - gap);
  for (const {members, shift} of pools) {
    for (const [item, top] of members) item.top = top + Math.min(Math.max(shift, 0), slack);
  }
}

/// Orders and places all columns, outwards from the column `anchor`.
function arrange(columns: Item[][], anchor: number, height: number): void {
  const outwards = [...columns.entries()].sort(([one], [other]) => Math.abs(one - anchor) - Math.abs(other - anchor));
  for (const [column, items] of outwards) {
    const wanted = new Map(items.map(
        (item) => [item, column === anchor ? height / 2 : barycentre(item, column > anchor, column < anchor)]));
    const middle = (item: Item) => wanted.get(item) ?? 0;
    // Rounding keeps the given order among the neighbours of one box.
    items.sort((one, other) => Number(one.isLast) - Number(other.isLast) || Math.round(middle(one) - middle(other)));
    place(items, middle, height);
  }
  for (let round = 0; round < placementRounds; ++round) {
    outwards.reverse();
    for (const [, items] of outwards) place(items, (item) => barycentre(item, true, true), height);
  }
}

/// Stacks the bands at the edges of each item, in the order that avoids crossings there.
function stackBands(columns: Item[][]): void {
  const stack = (item: Item, segments: Segment[], step: number) => {
    let top = middleOf(item) - thicknessOf(segments) / 2;
    for (const {band, index} of segments) {
      band.tops[index + step] = top;
      top += band.thickness;
    }
  };
  const nextTop = ({band, index}: Segment) => band.tops[index + 1] ?? 0;
  for (const item of [...columns].reverse().flat()) {
    stack(item, item.leaving.sort((one, other) => nextTop(one) - nextTop(other)), 0);
    if (!item.isLane) stack(item, item.arriving.sort((one, other) => one.from.top - other.from.top), 1);
  }
}

/// Lays out the boxes of `columns` and the `links` between them. The diagram grows outwards from the column `anchor`.
/// Throws if a link names an unknown box.
export function layOut<B extends LayoutBox, L extends LayoutLink>(
    columns: B[][], links: L[], anchor: number): Layout<B, L> {
  const boxes = columns.map(
      (inColumn, column) =>
          inColumn.map((box) => ({box, column, item: newItem(box.heightMin, false, box.isLast), lanes: [] as Item[]})));
  const byId = new Map(boxes.flat().map((entry) => [entry.box.id, entry]));
  const items = boxes.map((inColumn) => inColumn.map(({item}) => item));
  const scale = scaleOf(columns, links);
  const bands = links.map((link) => {
    const [start, end] = [byId.get(link.from), byId.get(link.to)];
    if (!start || !end) throw new Error(`The link from ${link.from} to ${link.to} names an unknown box.`);
    const laneCount = end.column - start.column - 1;
    while (start.lanes.length < laneCount) {
      const lane = newItem(0, true, start.item.isLast);
      start.lanes.push(lane);
      items[start.column + start.lanes.length]?.push(lane);
    }
    const band: L&Band = {...link, column: start.column, tops: [], thickness: link.centicarats * scale};
    let previous = start.item;
    for (const [index, next] of [...start.lanes.slice(0, laneCount), end.item].entries()) {
      const segment = {band, index, from: previous, to: next};
      previous.leaving.push(segment);
      next.arriving.push(segment);
      previous = next;
    }
    return band;
  });
  for (const item of items.flat())
    item.height = Math.max(item.height, thicknessOf(item.arriving), thicknessOf(item.leaving));
  const height = Math.max(...items.map((column) => heightOf(column.map((item) => item.height))));
  arrange(items, anchor, height);
  stackBands(items);
  const placed = boxes.map((inColumn) => inColumn.map(({box, item}) => ({...box, top: item.top, height: item.height})));
  return {height, columns: placed.map((inColumn) => inColumn.sort((one, other) => one.top - other.top)), bands};
}
