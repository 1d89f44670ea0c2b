// Arranges the steps of a chain of custody in columns, and collapses small and distant steps into groups. It does not
// use the DOM.
//
// Each step belongs to a stage, such as the purchases. Within a stage, a step's level is the length of the longest path
// towards the subject, and each level is a column. A group holds either the smaller steps of one column, or all steps
// of a stage from some level on. Goods therefore still flow in one direction between the boxes, and no carat is lost.
import {Step} from '../proof/chain';

import {Connection, IndexedChain, linkVoucherOf, Voucher} from './steps';

/// The stages, in the order in which goods pass through them. "earlier" and "later" are re-exports.
const stages = ['mine', 'purchase', 'entry', 'earlier', 'subject', 'later'] as const;
export type Stage = typeof stages[number];

/// A stage starts with more than `levelsMin` columns only if the diagram then has at most `columnsWanted`.
const columnsWanted = 6;
const levelsMin = 2;
const levelsMax = 12;
/// A column starts with at most `boxesMin` boxes, and each expansion adds `boxesAdded`.
const boxesMin = 7;
const boxesAdded = 10;
const boxesMax = 107;
/// This many of a column's largest steps take precedence over steps with warnings.
const largestKept = 4;

/// How often the reader has expanded each group, by the group's id.
export type Expansions = ReadonlyMap<string, number>;

/// A step, or a group of at least two steps.
export interface Box {
  id: string;
  steps: Step[];
  centicarats: number;  ///< the subject's goods that passed through the box
  group?: {reason: 'small'|'distant', canExpand: boolean};
}

export interface BoxColumn {
  stage: Stage;
  boxes: Box[];  ///< the largest step comes first, and a group comes last
  /// The id of the group that the reader expanded to reveal this column's steps, or undefined if there is none.
  expandedGroup: string|undefined;
}

/// All links between two boxes for which the same party vouches.
export interface Flow {
  from: string;
  to: string;
  centicarats: number;
  voucher: Voucher;
}

export interface GroupedChain {
  columns: BoxColumn[];  ///< in the direction of the goods; none is empty
  flows: Flow[];         ///< each leads to a later column
}

function stagesOf({chain, subject, connections}: IndexedChain): Map<Step, Stage> {
  const isNote = ({kind}: Step) => kind === 'purchase' || kind === 'production';
  const reexports = new Set(connections.filter(({far}) => far.side === 'source' && !isNote(far)).map(({near}) => near));
  const stageOf = (step: Step): Stage => {
    if (step === subject) return 'subject';
    if (step.side === 'reexport') return 'later';
    if (isNote(step)) return step.kind === 'purchase' ? 'purchase' : 'mine';
    return reexports.has(step) ? 'earlier' : 'entry';
  };
  return new Map(chain.steps.map((step) => [step, stageOf(step)]));
}

/// Splits the steps of one stage into levels, the nearest first. `inner` are the connections between these steps. A
/// faulty node could report a cycle, whose steps then form the last level.
function levelsOf(steps: Step[], inner: Connection[]): Step[][] {
  const farther = new Map(steps.map((step): [Step, Step[]] => [step, []]));
  const waitingFor = new Map(steps.map((step) => [step, 0]));
  for (const {near, far} of inner) {
    farther.get(near)?.push(far);
    waitingFor.set(far, (waitingFor.get(far) ?? 0) + 1);
  }
  const release = (step: Step) => waitingFor.set(step, (waitingFor.get(step) ?? 0) - 1).get(step) === 0;
  const levels: Step[][] = [];
  for (let level = steps.filter((step) => waitingFor.get(step) === 0); level.length > 0;) {
    levels.push(level);
    level = level.flatMap((step) => farther.get(step) ?? []).filter(release);
  }
  const inCycles = steps.filter((step) => waitingFor.get(step) !== 0);
  return inCycles.length > 0 ? [...levels, inCycles] : levels;
}

const bySize = (one: Step, other: Step) =>
    other.shareCenticarats - one.shareCenticarats || (one.id < other.id ? -1 : 1);
const ownBox = (step: Step): Box => ({id: step.id, steps: [step], centicarats: step.shareCenticarats});

/// Returns the boxes of one level. The steps that do not fit form the group `id`, whose carats are not yet set.
function boxesOf(indexed: IndexedChain, level: Step[], id: string, expansions: Expansions): Box[] {
  const room = Math.min(boxesMin + boxesAdded * (expansions.get(id) ?? 0), boxesMax);
  const sorted = [...level].sort(bySize);
  if (sorted.length <= room) return sorted.map(ownBox);
  const others = sorted.slice(largestKept);
  const whoseWorstIs = (worst?: string) => others.filter((step) => indexed.warningsOf(step)[0]?.level === worst);
  const ranked =
      [...sorted.slice(0, largestKept), ...whoseWorstIs('stop'), ...whoseWorstIs('check'), ...whoseWorstIs()];
  const group = {reason: 'small', canExpand: room < boxesMax} as const;
  return [
    ...ranked.slice(0, room - 1).sort(bySize).map(ownBox), {id, steps: ranked.slice(room - 1), centicarats: 0, group}
  ];
}

/// Returns the columns of one stage, the nearest first. `roomAtFirst` is their maximum number before any expansion.
function columnsOf(
    indexed: IndexedChain, stage: Stage, levels: Step[][], roomAtFirst: number, expansions: Expansions): BoxColumn[] {
  const distantId = `distant:${stage}`;
  const room = Math.min(roomAtFirst + (expansions.get(distantId) ?? 0), levelsMax);
  const shown = levels.length <= room ? levels : levels.slice(0, room - 1);
  const columns = shown.map((level, at): BoxColumn => {
    const id = `small:${stage}:${at}`;
    const isRevealed = expansions.has(distantId) && at === shown.length - 1;
    const expandedGroup = expansions.has(id) ? id : isRevealed ? distantId : undefined;
    return {stage, boxes: boxesOf(indexed, level, id, expansions), expandedGroup};
  });
  if (shown === levels) return columns;
  const group = {reason: 'distant', canExpand: room < levelsMax} as const;
  const distant = {id: distantId, steps: levels.slice(shown.length).flat(), centicarats: 0, group};
  return [...columns, {stage, boxes: [distant], expandedGroup: undefined}];
}

/// Merges the links between the boxes into flows, and adds up the carats of each group.
function connect({subject, connections}: IndexedChain, columns: BoxColumn[]): Flow[] {
  const places = new Map(columns.flatMap(
      ({boxes}, column) => boxes.flatMap((box) => box.steps.map((step) => [step, {box, column}] as const))));
  const flows = new Map<string, Flow>();
  for (const {link, near, far} of connections) {
    // The re-exports of a lost certificate draw on its replacement, which stands among its sources.
    const start = far.side === 'reexport' && near.side === 'source' ? subject : near;
    const [nearPlace, farPlace] = [places.get(start), places.get(far)];
    if (!nearPlace || !farPlace) continue;
    const [from, to] = far.side === 'reexport' ? [nearPlace, farPlace] : [farPlace, nearPlace];
    if (from.column >= to.column) continue;
    if (farPlace.box.group) farPlace.box.centicarats += link.shareCenticarats;
    const voucher = linkVoucherOf({link, near, far});
    const key = JSON.stringify([from.box.id, to.box.id, voucher]);
    const centicarats = (flows.get(key)?.centicarats ?? 0) + link.shareCenticarats;
    flows.set(key, {from: from.box.id, to: to.box.id, centicarats, voucher});
  }
  return [...flows.values()];
}

/// Puts every step of the chain into exactly one box.
export function groupChain(indexed: IndexedChain, expansions: Expansions): GroupedChain {
  const stageOf = stagesOf(indexed);
  const staged = stages.map((stage) => {
    const isInStage = (step: Step) => stageOf.get(step) === stage;
    const inner = indexed.connections.filter(({near, far}) => isInStage(near) && isInStage(far));
    return {stage, levels: levelsOf(indexed.chain.steps.filter(isInStage), inner)};
  });
  const columnCount = (room: number) => staged.reduce((sum, {levels}) => sum + Math.min(levels.length, room), 0);
  let room = levelsMin;
  while (room < columnsWanted && columnCount(room + 1) <= columnsWanted) ++room;
  const columns = staged.flatMap(({stage, levels}) => {
    const nearestFirst = columnsOf(indexed, stage, levels, room, expansions);
    return stage === 'later' ? nearestFirst : nearestFirst.reverse();
  });
  return {columns, flows: connect(indexed, columns)};
}
