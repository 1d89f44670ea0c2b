// Draws trade flows between participants on a world map.
import {h, svg} from '../ui/dom';
import {count} from '../words/words';

import {land} from './land';

/// Approximate centre of each country, as [latitude, longitude] in degrees.
const places: Record<string, [number, number]> = {
  AE: [24, 54],
  AM: [40, 45],
  AO: [-12, 18],
  AU: [-25, 134],
  BD: [24, 90],
  BR: [-10, -52],
  BW: [-22, 24],
  BY: [54, 28],
  CA: [58, -106],
  CD: [-3, 23],
  CF: [7, 21],
  CG: [-1, 15],
  CH: [47, 8],
  CI: [7, -6],
  CM: [5, 12],
  CN: [35, 104],
  EC: [50, 4],
  EU: [50, 4],
  GA: [-1, 12],
  GB: [54, -2],
  GH: [8, -1],
  GN: [10, -11],
  GY: [5, -59],
  HR: [45, 16],
  ID: [-2, 118],
  IL: [31, 35],
  IN: [22, 79],
  JP: [36, 138],
  KG: [41, 75],
  KH: [13, 105],
  KR: [36, 128],
  KZ: [48, 67],
  LA: [18, 104],
  LB: [34, 36],
  LK: [7, 81],
  LR: [6, -9],
  LS: [-30, 28],
  ML: [17, -4],
  MU: [-20, 57],
  MX: [23, -102],
  MY: [4, 109],
  MZ: [-18, 35],
  NA: [-22, 17],
  NO: [61, 9],
  NZ: [-41, 174],
  PA: [9, -80],
  QA: [25, 51],
  RU: [61, 100],
  SA: [24, 45],
  SG: [1, 104],
  SL: [8, -12],
  SZ: [-26, 31],
  TG: [9, 1],
  TH: [15, 101],
  TR: [39, 35],
  TZ: [-6, 35],
  UA: [49, 32],
  US: [39, -98],
  VE: [7, -66],
  VN: [16, 108],
  ZA: [-30, 24],
  ZW: [-19, 30],
};
/// Limits on the number of flow lines, in total and relative to the map's width, to keep them from overlapping.
const linesMax = 40;
const pixelsPerLine = 36;
export function mapLines(width: number): number {
  return Math.min(linesMax, Math.round(width / pixelsPerLine));
}
/// Thickness of the widest line, as a fraction of the map's width.
const lineShare = 1 / 110;

export interface Flow {
  from: string;
  to: string;
  carats: number;
}

/// The map shows the countries of its flows with this margin, in degrees of longitude.
const marginDegrees = 16;
/// The map never shows less than this many degrees of longitude, because its outlines are coarse.
const spanDegreesMin = 110;
/// The largest height of the map in pixels, and the smallest as a fraction of its width.
const heightMax = 520;
const heightShareMin = 0.35;
/// How much the map stretches latitude relative to longitude. This value gives true proportions at 40° latitude.
const stretch = 1.3;
/// The coordinate system of land.ts: its origin in degrees, and its steps per degree.
const landWest = -180;
const landNorth = 90;
const landSteps = 4;

type Point = [number, number];

function extent(values: number[]): {middle: number, span: number} {
  const [least, most] = values.length > 0 ? [Math.min(...values), Math.max(...values)] : [0, 0];
  return {middle: (least + most) / 2, span: most - least};
}

/// Projects coordinates onto a map `width` pixels wide, which is zoomed in on the countries `codes`. The map is drawn
/// unscaled, so that its labels have normal size.
class Projection {
  private readonly perDegree: number;
  private readonly west: number;
  private readonly north: number;
  readonly height: number;

  constructor(readonly width: number, codes: string[]) {
    const known = codes.map((code) => places[code]).filter((place) => place !== undefined) as Point[];
    const [latitude, longitude] = [extent(known.map(([one]) => one)), extent(known.map(([, one]) => one))];
    const across = Math.max(spanDegreesMin, longitude.span + 2 * marginDegrees);
    const down = latitude.span * stretch + 2 * marginDegrees;
    this.perDegree = Math.min(width / across, heightMax / down);
    this.height = Math.round(Math.max(down * this.perDegree, width * heightShareMin));
    this.west = longitude.middle - width / this.perDegree / 2;
    this.north = latitude.middle + this.height / this.perDegree / stretch / 2;
  }

  /// Returns a country's position in pixels, or undefined if its code is not in the table.
  point(code: string): Point|undefined {
    const place = places[code];
    return place && [(place[1] - this.west) * this.perDegree, (this.north - place[0]) * this.perDegree * stretch];
  }

  land(): SVGElement {
    const step = this.perDegree / landSteps;
    const [left, top] = [(landWest - this.west) * landSteps, (this.north - landNorth) * landSteps];
    return svg(
        'path', {class: 'land', d: land, transform: `scale(${step} ${step * stretch}) translate(${left} ${top})`});
  }
}

/// Draws a flow as an arc with an arrow at its midpoint. Opposite directions bend to opposite sides.
function arc([x1, y1]: Point, [x2, y2]: Point, width: number, title: string): SVGElement {
  const bend = [(x1 + x2) / 2 + (y2 - y1) / 5, (y1 + y2) / 2 - (x2 - x1) / 5];
  const middle = [(x1 + x2) / 2 + (y2 - y1) / 10, (y1 + y2) / 2 - (x2 - x1) / 10];
  const angle = Math.atan2(y2 - y1, x2 - x1) * 180 / Math.PI;
  const tip = 2 + width * 0.7;
  const back = -tip;
  return svg(
      'g', {}, svg('title', {}, title),
      svg('path', {d: `M${x1} ${y1}Q${bend.join(' ')} ${x2} ${y2}`, 'stroke-width': width}), svg('path', {
        class: 'arrow',
        d: `M${back} ${back}L${tip} 0L${back} ${tip}z`,
        transform: `translate(${middle.join(' ')}) rotate(${angle})`
      }));
}

const textSize = 13;
const pointSize = 3.5;

interface Box {
  left: number;
  right: number;
  top: number;
  bottom: number;
}
const around = ([x, y]: Point, width: number, height: number): Box =>
    ({left: x - width / 2, right: x + width / 2, top: y - height / 2, bottom: y + height / 2});
const overlap = (a: Box, b: Box) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

/// Places a label beside each point without overlaps; earlier points have priority. Each point gets the first of its
/// `texts` that fits, or no label if none fits.
function labels(named: {at: Point, texts: string[]}[], map: Projection): SVGElement[] {
  const pen = document.createElement('canvas').getContext('2d');
  if (pen) pen.font = `${textSize}px system-ui, sans-serif`;
  const taken = named.map(({at}) => around(at, 2 * pointSize, 2 * pointSize));
  return named.flatMap(({at: [x, y], texts}) => {
    for (const text of texts) {
      const width = pen?.measureText(text).width ?? text.length * textSize;
      const [aside, above] = [width / 2 + 2 * pointSize, textSize / 2 + 2 * pointSize];
      for (const middle of [[x, y - above], [x + aside, y], [x - aside, y], [x, y + above]] as Point[]) {
        const box = around(middle, width, textSize);
        if (box.left < 0 || box.right > map.width || taken.some((other) => overlap(box, other))) continue;
        taken.push(box);
        return [svg('text', {x: middle[0], y: middle[1]}, text)];
      }
    }
    return [];
  });
}

/// Draws the map. `flows` must be sorted largest first and limited to mapLines(width). `width` is in pixels.
export function flowMap(title: string, flows: Flow[], nameOf: (code: string) => string, width: number): HTMLElement {
  const map = new Projection(width, flows.flatMap(({from, to}) => [from, to]));
  const most = Math.max(1, ...flows.map(({carats}) => carats));
  const seen = new Map<string, Point>();
  const arcs = flows.map(({from, to, carats}) => {
    const [start, end] = [map.point(from), map.point(to)];
    if (!start || !end) return null;
    seen.set(from, start).set(to, end);
    const thick = Math.max(0.7, Math.sqrt(carats / most) * width * lineShare);
    return arc(start, end, thick, `${nameOf(from)} → ${nameOf(to)}: ${count(Math.round(carats))}`);
  });
  return h(
      'figure', {class: 'map'},
      svg('svg', {viewBox: `0 0 ${map.width} ${map.height}`, role: 'img', 'aria-label': title}, map.land(), arcs,
          [...seen.values()].map(([cx, cy]) => svg('circle', {cx, cy, r: pointSize})),
          labels([...seen].map(([code, at]) => ({at, texts: [nameOf(code), code]})), map)));
}
