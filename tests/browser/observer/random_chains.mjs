// Generates chains of custody from a seed. All shares are whole numbers and are conserved exactly.

/// Returns a function that returns a pseudo-random whole number below its argument.
export function randomNumbers(seed) {
  let state = seed;
  return (limit) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor(state / 2 ** 32 * limit);
  };
}

/// Returns a Chain (node/console/proof/chain.ts) of about `size` steps, with shared sources, repeated links, links that
/// skip generations, notes, warnings and re-exports.
export function randomChain(seed, size) {
  const below = randomNumbers(seed);
  const pick = (list) => list[below(list.length)];
  const [steps, links] = [[], []];
  const add = (kind, side, facts) => {
    const name = `${kind === 'certificate' ? 'BW' : kind.toUpperCase()}-${String(steps.length).padStart(7, '0')}`;
    steps.push({id: `${kind}/${name}`, kind, name, side, shareCenticarats: 0, ...facts});
    return steps.at(-1);
  };
  const certificate = (side, vouchedBy = 'exporter') =>
      add('certificate', side, {vouchedBy, exporter: 'BW', importer: 'IN', isContested: below(40) === 0});
  const subject = certificate('subject');
  subject.weightCenticarats = subject.shareCenticarats = 10_000_000;

  // Each step links only to steps that were made before it, so there is no cycle.
  const grow = (count, nearer, make, isChained = false) => {
    const made = [];
    for (let at = 0; at < count && nearer.length > 0; ++at) {
      const choices = isChained ? [...nearer, ...made] : nearer;
      made.push(make());
      for (let draws = below(4) === 0 ? 2 + below(2) : 1; draws > 0; --draws)
        links.push({near: pick(choices), far: made.at(-1), drawnCenticarats: 1 + below(100) ** 2});
    }
    return made;
  };
  const some = () => below(Math.ceil(size / 3) + 1);
  const reexports = grow(some(), [subject], () => certificate('source'), true);
  const entries =
      grow(1 + some(), [subject, ...reexports], () => certificate('source', pick(['exporter', 'importer_only'])));
  grow(below(3), [subject, ...reexports], () => add('lot', 'source', {vouchedBy: 'opening_stock'}));
  const purchases = grow(some(), entries, () => add('purchase', 'source'), true);
  grow(some(), [...entries, ...purchases], () => add('production', 'source'));
  grow(some(), [subject], () => certificate('reexport'), true);

  const drawsOf = new Map(steps.map((step) => [step, []]));
  for (const link of links) drawsOf.get(link.near).push(link);
  for (const [step, all] of drawsOf) {
    for (const draws of ['source', 'reexport'].map((side) => all.filter(({far}) => far.side === side))) {
      let [share, drawn] = [step.shareCenticarats, draws.reduce((sum, draw) => sum + draw.drawnCenticarats, 0)];
      for (const draw of draws) {
        draw.shareCenticarats = Math.floor(share * draw.drawnCenticarats / drawn);
        draw.far.shareCenticarats += draw.shareCenticarats;
        share -= draw.shareCenticarats;
        drawn -= draw.drawnCenticarats;
      }
    }
  }
  const directed = ({near, far, ...amounts}) =>
      far.side === 'reexport' ? {from: near.id, to: far.id, ...amounts} : {from: far.id, to: near.id, ...amounts};
  return {steps, links: links.map(directed), shares: [], corrections: []};
}

/// Returns the rows that the table `custody_links` would have for a chain.
export function linkRows({steps, links}) {
  const byId = new Map(steps.map((step) => [step.id, step]));
  const column = (field) => field.replace(/^is/, '').replace(/(?<=.)[A-Z]/g, '_$&').toLowerCase();
  const row = ({id, name, shareCenticarats, ...facts}, near, link = {shareCenticarats}) => ({
    ...Object.fromEntries(Object.entries(facts).map(([field, value]) => [column(field), value])),
    record: name,
    linked_kind: near?.kind,
    linked_record: near?.name,
    record_share_centicarats: shareCenticarats,
    share_centicarats: link.shareCenticarats,
    drawn_centicarats: link.drawnCenticarats,
  });
  return [
    row(steps[0]), ...links.map((link) => {
      const [from, to] = [byId.get(link.from), byId.get(link.to)];
      return to.side === 'reexport' ? row(to, from, link) : row(from, to, link);
    })
  ];
}
