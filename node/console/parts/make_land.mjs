// Generates land.ts, the map's land outlines, from the Natural Earth data (public domain) in the world-atlas package:
//
//  npm pack world-atlas@2.0.2 && tar xf world-atlas-2.0.2.tgz
//  node node/console/parts/make_land.mjs package/land-110m.json > node/console/parts/land.ts
//
// The result is checked in, so that the build does not need the npm registry.
import {readFileSync} from 'node:fs';

const {arcs, objects, transform} = JSON.parse(readFileSync(process.argv[2], 'utf8'));
const stepsPerDegree = 4;  // about a pixel of the widest map
const southernmost = -60;  // omits Antarctica
const smallestSide = 4;    // in steps; smaller islands are omitted
const deviationMax = 0.8;  // tolerance of the line simplification, in steps

/// The arcs in absolute map coordinates. TopoJSON stores each arc as a list of deltas.
const decoded = arcs.map((arc) => {
  let [x, y] = [0, 0];
  return arc.map(([dx, dy]) => {
    const [east, north] = [x += dx, y += dy].map((sum, i) => sum * transform.scale[i] + transform.translate[i]);
    return [(east + 180) * stepsPerDegree, (90 - north) * stepsPerDegree];
  });
});
const around = 360 * stepsPerDegree;

/// Joins arcs into one outline; the index ~n means arc n reversed. Land that crosses 180°, such as Siberia, stays in
/// one piece.
function ringOf(numbers) {
  const points = numbers.flatMap((at) => at < 0 ? [...decoded[~at]].reverse() : decoded[at]);
  let [before] = points[0];
  const ring = points.map(([x, y]) => {
    before = x + Math.round((before - x) / around) * around;
    return [before, y];
  });
  const west = Math.min(...ring.map(([x]) => x));
  return ring.map(([x, y]) => [west < 0 ? x + around : x, y]);
}

function distance([x, y], [ax, ay], [bx, by]) {
  const length = Math.hypot(bx - ax, by - ay);
  return length === 0 ? Math.hypot(x - ax, y - ay) : Math.abs((bx - ax) * (ay - y) - (ax - x) * (by - ay)) / length;
}

/// Simplifies a line with the Ramer-Douglas-Peucker algorithm.
function simpler(points) {
  const [first, last] = [points[0], points.at(-1)];
  const away = points.map((point) => distance(point, first, last));
  const farthest = away.indexOf(Math.max(...away));
  if (away[farthest] <= deviationMax) return [first, last];
  return [...simpler(points.slice(0, farthest + 1)).slice(0, -1), ...simpler(points.slice(farthest))];
}

const side = (ring, axis) =>
    Math.max(...ring.map((point) => point[axis])) - Math.min(...ring.map((point) => point[axis]));
const isSeen = (ring) => Math.min(...ring.map(([, y]) => y)) < (90 - southernmost) * stepsPerDegree &&
    Math.max(side(ring, 0), side(ring, 1)) >= smallestSide;

/// Returns the outline as a compact SVG path with relative integer coordinates.
function pathOf(ring) {
  let [x, y] = [0, 0];
  const steps = simpler(ring).map((point) => {
    const [toX, toY] = point.map(Math.round);
    const step = `${toX - x} ${toY - y}`;
    [x, y] = [toX, toY];
    return step;
  });
  return `M${steps[0]}l${steps.slice(1, -1).filter((step) => step !== '0 0').join(' ')}z`.replace(/ -/g, '-');
}

const rings = objects.land.geometries.flatMap(({arcs: polygons}) => polygons.flat()).map(ringOf).filter(isSeen);
const lines = rings.map(pathOf).join('').match(/.{1,115}(?=[\s\-Mlz]|$)/g);
process.stdout.write(`// The land of the earth, from Natural Earth (public domain). make_land.mjs wrote this file.

/// An SVG path in quarters of a degree: east of 180° W, and south of the pole.
export const land =
${lines.map((line) => `    '${line}'`).join(' +\n')};
`);
