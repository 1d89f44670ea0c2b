// Tests the grouping, the layout and the comparison of chains of custody without a browser, on seeded random chains.
import assert from 'node:assert/strict';
import {test} from 'node:test';

import {importConsole} from '../support/console_modules.mjs';

import {randomChain, randomNumbers} from './random_chains.mjs';

const {gap, groupChain, IndexedChain, isSameChain, layOut} =
    await importConsole(['comparison', 'grouping', 'layout', 'steps'].map((name) => `custody/${name}`));

const sum = (values) => values.reduce((total, value) => total + value, 0);
const boxesOf = ({columns}) => columns.flatMap(({boxes}) => boxes);
const tolerance = 1e-6;

/// Yields random chains, each as it first appears and after each of three random expansions.
function* samples() {
  for (let seed = 1; seed <= 60; ++seed) {
    const chain = randomChain(seed, [3, 10, 40, 300][seed % 4]);
    const [below, expansions] = [randomNumbers(seed), new Map()];
    for (let round = 0; round < 4; ++round) {
      const grouped = groupChain(new IndexedChain(chain), expansions);
      yield {chain, grouped, what: `seed ${seed}, round ${round}`};
      const groups = boxesOf(grouped).filter(({group}) => group);
      if (groups.length === 0) break;
      const {id} = groups[below(groups.length)];
      expansions.set(id, (expansions.get(id) ?? 0) + 1);
    }
  }
}

function layoutOf({columns, flows}) {
  const below = randomNumbers(flows.length);
  const sized = ({id, group}) => ({id, heightMin: 50 + below(80), isLast: group !== undefined});
  return layOut(columns.map(({boxes}) => boxes.map(sized)), flows, columns.findIndex(({stage}) => stage === 'subject'));
}

/// Asserts that the extents lie within `whole`, and are at least `distance` apart.
function assertApart(extents, whole, distance, what) {
  let free = whole.top;
  for (const {top, height} of [...extents].sort((one, other) => one.top - other.top || one.height - other.height)) {
    assert.ok(top >= free - tolerance, `${what}: overlap at ${top}`);
    free = top + height + distance;
  }
  assert.ok(free - distance <= whole.top + whole.height + tolerance, `${what}: overflow`);
}

test('every step is in exactly one box, and the carats into and out of each box add up', () => {
  const reasons = new Set();
  for (const {chain, grouped, what} of samples()) {
    const boxes = boxesOf(grouped);
    const ids = (steps) => steps.map(({id}) => id).sort();
    assert.deepEqual(ids(boxes.flatMap(({steps}) => steps)), ids(chain.steps), what);
    const withSources = new Set(chain.links.map(({to}) => to));
    const carried = (end, id) => sum(grouped.flows.filter((flow) => flow[end] === id).map((flow) => flow.centicarats));
    for (const {id, steps, centicarats, group} of boxes) {
      reasons.add(group?.reason);
      assert.equal(steps.length > 1, group !== undefined, what);
      if (steps[0].side !== 'source') {
        assert.equal(carried('to', id), centicarats, `${what}: into ${id}`);
        assert.ok(carried('from', id) <= centicarats, `${what}: out of ${id}`);
        continue;
      }
      const starting = sum(steps.filter((step) => !withSources.has(step.id)).map((step) => step.shareCenticarats));
      assert.equal(carried('from', id), centicarats, `${what}: out of ${id}`);
      assert.equal(carried('to', id) + starting, centicarats, `${what}: into ${id}`);
    }
  }
  assert.deepEqual([...reasons].sort(), ['distant', 'small', undefined]);
});

test('nothing overlaps, no link runs behind a box, and widths are proportional to carats', () => {
  for (const {grouped, what} of samples()) {
    const {height, columns, bands} = layoutOf(grouped);
    const whole = {top: 0, height};
    const extent = (band, index) => ({top: band.tops.at(index), height: band.thickness});
    const scale = sum(bands.map(({thickness}) => thickness)) / sum(grouped.flows.map((flow) => flow.centicarats));
    assert.ok(scale > 0, what);
    for (const band of bands) assert.ok(Math.abs(band.thickness - band.centicarats * scale) < tolerance, what);
    for (const [column, boxes] of columns.entries()) {
      assertApart(boxes, whole, gap, what);
      const passing = bands.filter((band) => band.column < column && column < band.column + band.tops.length - 1);
      assertApart([...boxes, ...passing.map((band) => extent(band, column - band.column))], whole, 0, what);
      for (const box of boxes) {
        assert.ok(box.height >= box.heightMin, what);
        const [leaving, arriving] = ['from', 'to'].map((end) => bands.filter((band) => band[end] === box.id));
        assert.ok(leaving.every((band) => band.column === column), what);
        assert.ok(arriving.every((band) => band.column + band.tops.length - 1 === column), what);
        assertApart(leaving.map((band) => extent(band, 0)), box, 0, what);
        assertApart(arriving.map((band) => extent(band, -1)), box, 0, what);
      }
    }
  }
});

test('the links of a tree do not cross', () => {
  const boxes = [['a2', 'b1', 'a1', 'b2'], ['a', 'b'], ['root']].map(
      (ids) => ids.map((id) => ({id, heightMin: 60, isLast: false})));
  const links = [['a1', 'a'], ['a2', 'a'], ['b1', 'b'], ['b2', 'b'], ['a', 'root'], ['b', 'root']];
  const {columns} = layOut(boxes, links.map(([from, to]) => ({from, to, centicarats: 10})), 2);
  assert.deepEqual(columns[0].map(({id}) => id), ['a2', 'a1', 'b1', 'b2']);
});

test('a chain of thousands of steps starts small, and each expansion shows more steps until its limit', () => {
  const indexed = new IndexedChain(randomChain(7, 6_000));
  assert.ok(indexed.chain.steps.length > 3_000);
  const expansions = new Map();
  let grouped = groupChain(indexed, expansions);
  assert.ok(grouped.columns.length <= 9 && boxesOf(grouped).length <= 40);
  const shown = () => boxesOf(grouped).filter(({group}) => !group).length;
  for (const id of ['small:entry:0', 'distant:later']) {
    while (boxesOf(grouped).find((box) => box.id === id)?.group.canExpand) {
      const before = shown();
      grouped = groupChain(indexed, expansions.set(id, (expansions.get(id) ?? 0) + 1));
      assert.ok(shown() > before, id);
    }
    assert.equal(grouped.columns.filter(({expandedGroup}) => expandedGroup === id).length, 1, id);
  }
  assert.ok(shown() < 250);
});

test('a small step with a concern is not collapsed, and a stop comes first', () => {
  const step = (name, shareCenticarats, side = 'source') =>
      ({id: name, name, kind: 'certificate', side, shareCenticarats});
  const sources = Array.from({length: 20}, (_, at) => step(`S${at}`, 100 - at));
  const links = sources.map(({id, shareCenticarats}) => ({from: id, to: 'subject', shareCenticarats}));
  const boxesWith = (levels) => {
    const concerns = new Map(Object.entries(levels).map(([id, level]) => [id, {concerns: [{level}]}]));
    const indexed =
        new IndexedChain({steps: [step('subject', 0, 'subject'), ...sources], links, corrections: []}, concerns);
    return groupChain(indexed, new Map()).columns[0].boxes.map(({id}) => id);
  };
  assert.deepEqual(boxesWith({S18: 'note', S19: 'check'}), ['S0', 'S1', 'S2', 'S3', 'S4', 'S19', 'small:entry:0']);
  assert.deepEqual(boxesWith({S17: 'check', S18: 'check', S19: 'stop'}).slice(4), ['S17', 'S19', 'small:entry:0']);
});

test('a faulty node’s cycle or unknown step does not prevent the layout', () => {
  const chain = randomChain(2, 40);
  const reversed = chain.links.map((link) => ({...link, from: link.to, to: link.from}));
  chain.links.push(...reversed, {from: 'lot/UNKNOWN', to: chain.steps[0].id, shareCenticarats: 1});
  const layout = layoutOf(groupChain(new IndexedChain(chain), new Map()));
  assert.ok(layout.bands.every(({tops}) => tops.every(Number.isFinite)));
});

test('two chains are the same only if every fact agrees', () => {
  const chain = {...randomChain(2, 40), shares: [{kind: 'reach', name: 'mine', centicarats: 5, basisPoints: 10_000}]};
  const changed = (change) => {
    const copy = structuredClone(chain);
    change(copy, (side) => copy.steps.find((step) => step.side === side));
    return [false, true].map((ignoresReexports) => isSameChain(copy, chain, ignoresReexports));
  };
  assert.deepEqual(changed(({links}) => links.reverse()), [true, true]);
  assert.deepEqual(changed((_, first) => first('source').isPresentedTwice = false), [true, true]);
  assert.deepEqual(changed((_, first) => first('source').isPresentedTwice = true), [false, false]);
  assert.deepEqual(changed((_, first) => first('source').origins = ['CI']), [false, false]);
  assert.deepEqual(changed(({links}) => ++links[0].drawnCenticarats), [false, false]);
  assert.deepEqual(changed(({links}) => links.push(links[0])), [false, false]);
  assert.deepEqual(changed(({links}) => links.shift()), [false, false]);
  assert.deepEqual(changed(({shares}) => shares[0].name = 'country'), [false, false]);
  assert.deepEqual(changed((_, first) => ++first('reexport').shareCenticarats), [false, true]);
});
