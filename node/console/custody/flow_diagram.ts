// Draws a chain of custody as a flow diagram whose groups the reader can expand and collapse. The links are SVG paths.
// The boxes are HTML inside the SVG, so that their text wraps, mirrors and takes the focus like any other.
import {h, replace, svg} from '../ui/dom';
import {carats, count, translate} from '../words/words';

import {boxElement, boxName} from './flow_boxes';
import {Box, BoxColumn, Flow, groupChain, GroupedChain} from './grouping';
import {Band, layOut} from './layout';
import {patternOf} from './legend';
import {ChainOptions, voucherMark} from './step_texts';
import {IndexedChain} from './steps';

// All lengths are in pixels, before the diagram is scaled.
const boxWidthMin = 204;
const boxWidthMax = 264;
const headingHeight = 32;
/// The columns spread over `widthWanted`, as far as the limits on their width and distance allow.
const widthWanted = 1150;
/// The part of `widthWanted` that the boxes take.
const boxesPart = 0.74;
const distanceMin = 56;
const distanceMax = 260;
/// The diagram shrinks to fit the page down to this scale, and then scrolls.
const scaleMin = 0.76;
/// A diagram with more columns is printed in landscape.
const portraitColumnsMax = 4;

/// The horizontal geometry. In a right-to-left language, the goods flow from right to left.
class Columns {
  readonly width: number;
  readonly boxWidth: number;
  private readonly pitch: number;
  private readonly isMirrored = document.documentElement.dir === 'rtl';

  constructor(count: number) {
    this.boxWidth = Math.min(Math.max(Math.round(widthWanted * boxesPart / count), boxWidthMin), boxWidthMax);
    const spread = (widthWanted - count * this.boxWidth) / Math.max(count - 1, 1);
    this.pitch = this.boxWidth + Math.min(Math.max(spread, distanceMin), distanceMax);
    this.width = this.pitch * (count - 1) + this.boxWidth;
  }

  /// Returns the x coordinate at the part `across` of a column's width, where 0 is the edge at which goods arrive.
  x(column: number, across: number): number {
    const x = column * this.pitch + across * this.boxWidth;
    return this.isMirrored ? this.width - x : x;
  }

  /// Wraps HTML content so that it fills the column's width from `y` on.
  frame(column: number, y: number, height: number, content: HTMLElement): SVGElement {
    return svg('foreignObject', {x: this.x(column, Number(this.isMirrored)), y, width: this.boxWidth, height}, content);
  }
}

/// Returns the outline of a band: along its upper edge, and back along its lower edge.
function outlineOf({column, tops, thickness}: Band, columns: Columns): string {
  const upper =
      tops.flatMap((top, at) => [0, 1].map((across) => ({x: columns.x(column + at, across), y: top}))).slice(1, -1);
  const lower = upper.map(({x, y}) => ({x, y: y + thickness})).reverse();
  const point = (x: number, y: number) => `${x.toFixed(1)} ${y.toFixed(2)}`;
  const edge = (points: typeof upper) =>
      points
          .map(({x, y}, at) => {
            const previous = points[at - 1];
            if (!previous) return point(x, y);
            const middle = (previous.x + x) / 2;
            return `C${point(middle, previous.y)} ${point(middle, y)} ${point(x, y)}`;
          })
          .join('');
  return `M${edge(upper)}L${edge(lower)}Z`;
}

/// Renders a link. `names` has the names of the boxes by id.
function bandElement(band: Flow&Band, columns: Columns, names: Map<string, string>): SVGElement {
  const {from, to, centicarats, voucher} = band;
  const route =
      translate('flow_link', {from: names.get(from) ?? '', to: names.get(to) ?? '', weight: carats(centicarats)});
  return svg(
      'path', {...patternOf(voucher), 'data-from': from, 'data-to': to, d: outlineOf(band, columns)},
      svg('title', {}, `${route}\n${voucherMark(voucher).text}`));
}

/// Adds the height that each box needs for its text. The boxes are measured outside the diagram, because the diagram
/// may not be part of the document yet.
function withHeights<B extends {element: HTMLElement}>(columns: B[][], width: number): (B&{heightMin: number})[][] {
  const probe = h('div', {class: 'flow-probe'}, columns.flat().map(({element}) => element));
  probe.style.width = `${width}px`;
  document.body.append(probe);
  const measured = columns.map((boxes) => boxes.map((box) => ({...box, heightMin: box.element.offsetHeight})));
  probe.remove();
  return measured;
}

function columnTitle({stage, boxes}: BoxColumn): string {
  if (stage === 'subject') return translate('chain_subject');
  if (boxes.some(({steps}) => steps.some(({addition}) => addition))) return translate('flow_stage_declared');
  const hasStock = boxes.some(({steps}) => steps.some(({kind}) => kind === 'lot'));
  return translate(hasStock ? 'flow_stage_stock' : `flow_stage_${stage}`);
}

/// Highlights the links of the box that the pointer or the focus is on.
function highlightLinks({type, target, currentTarget}: Event): void {
  const isLeaving = type === 'pointerleave' || type === 'focusout';
  const id = isLeaving ? undefined : (target as Element).closest<HTMLElement>('.flow-box')?.dataset['id'];
  for (const {classList, dataset} of (currentTarget as Element).querySelectorAll<SVGElement>('.band'))
    classList.toggle('faded', id !== undefined && dataset['from'] !== id && dataset['to'] !== id);
}

class FlowDiagram {
  readonly region =
      h('div', {class: 'pad scroll flow', tabindex: 0, role: 'region', 'aria-label': translate('custody')});
  readonly status = h('small', {role: 'status'});
  readonly hint = h('small', {class: 'flow-hint noprint', hidden: true}, translate('flow_scroll'));
  private isDisplayed = false;
  private readonly expansions = new Map<string, number>();

  constructor(private readonly indexed: IndexedChain, private readonly options: ChainOptions) {
    for (const type of ['pointerover', 'pointerleave', 'focusin', 'focusout'])
      this.region.addEventListener(type, highlightLinks);
    this.draw();
    new ResizeObserver(() => this.fit()).observe(this.region);
  }

  /// Shows the hint if the diagram is wider than its region. When the region first appears, scrolls to the subject.
  private fit(): void {
    const {region} = this;
    this.hint.hidden = region.scrollWidth <= region.clientWidth;
    const [whole, subject] = [region, region.querySelector('.subject')].map((part) => part?.getBoundingClientRect());
    if (this.isDisplayed || !whole?.width || !subject) return;
    this.isDisplayed = true;
    if (subject.left < whole.left || subject.right > whole.right)
      region.scrollLeft += subject.left + subject.width / 2 - (whole.left + whole.width / 2);
  }

  private expand(group: string): void {
    this.expansions.set(group, (this.expansions.get(group) ?? 0) + 1);
    this.draw();
    this.focus(`[data-expand="${group}"]`, `[data-collapse="${group}"]`);
  }

  private collapse(group: string): void {
    this.expansions.delete(group);
    this.draw();
    this.focus(`[data-expand="${group}"]`);
  }

  /// Moves the focus to the first of the controls that exists, because drawing has removed the one that had it.
  private focus(...selectors: string[]): void {
    const controls = selectors.map((selector) => this.region.querySelector<HTMLElement>(selector));
    (controls.find(Boolean) ?? this.region).focus();
  }

  private heading(column: BoxColumn): HTMLElement {
    const {expandedGroup: group} = column;
    const title = columnTitle(column);
    const label = `${translate('flow_collapse')}: ${title}`;
    const attributes = {type: 'button', class: 'link noprint', 'data-collapse': group, 'aria-label': label};
    return h(
        'div', {class: 'flow-heading'}, h('h3', {title}, title),
        group ? h('button', {...attributes, click: () => this.collapse(group)}, translate('flow_collapse')) : null);
  }

  private picture({columns, flows}: GroupedChain): SVGElement {
    const across = new Columns(columns.length);
    const render = (box: Box) => ({
      id: box.id,
      isLast: box.group?.reason === 'small',
      element: boxElement(box, this.indexed, this.options, () => this.expand(box.id)),
    });
    const measured = withHeights(columns.map(({boxes}) => boxes.map(render)), across.boxWidth);
    const layout = layOut(measured, flows, columns.findIndex(({stage}) => stage === 'subject'));
    const names = new Map(columns.flatMap(({boxes}) => boxes).map((box) => [box.id, boxName(box)]));
    // The keyboard's focus follows this order: column by column, from top to bottom.
    const contents = columns.map((column, at) => {
      const boxes = layout.columns[at]?.map(({top, height, element}) => across.frame(at, top, height, element));
      return [across.frame(at, -headingHeight, headingHeight, this.heading(column)), boxes];
    });
    const viewBox = `0 ${- headingHeight} ${across.width} ${headingHeight + layout.height}`;
    const picture =
        svg('svg', {viewBox, class: columns.length > portraitColumnsMax && 'landscape'},
            svg('g', {'aria-hidden': 'true'}, layout.bands.map((band) => bandElement(band, across, names))), contents);
    picture.style.setProperty('--width', `${across.width}px`);
    picture.style.setProperty('--width-min', `${across.width * scaleMin}px`);
    return picture;
  }

  private draw(): void {
    const grouped = groupChain(this.indexed, this.expansions);
    replace(this.region, this.picture(grouped));
    this.fit();
    const shown = grouped.columns.flatMap(({boxes}) => boxes).filter(({group}) => !group).length;
    const all = this.indexed.chain.steps.length;
    replace(this.status, shown < all ? translate('flow_shown', {shown: count(shown), count: count(all)}) : null);
  }
}

/// Renders the diagram and the notes below it. The page must also contain the legend, which defines the patterns.
export function flowDiagram(indexed: IndexedChain, options: ChainOptions): HTMLElement {
  const {hint, region, status} = new FlowDiagram(indexed, options);
  return h(
      'div', {class: 'flow-view'}, hint, region,
      h('div', {class: 'pad flow-notes'}, status, h('small', {}, translate('flow_method'))));
}
