// Pointer and keyboard handling for the boxes in the form layout editor, and the editor's rulers.
import {svg} from '../ui/dom';

import {Place} from './layout_fields';

const dotsPerMm = 96 / 25.4;  // CSS pixels, which are the same on every screen
const rulerMm = 6;
const arrows: Record<string, [right: number, down: number]> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1]
};

/// Moves or resizes a box. Properties that `change` omits keep their values.
export type Move = (change: Partial<Place>) => void;

/// Draws a ruler of `length` mm, with a tick per millimetre and a number per centimetre.
export function ruler(length: number, across: boolean): SVGElement {
  const ticks = Array.from({length: Math.floor(length) + 1}, (_, mm) => {
    const size = mm % 10 === 0 ? 3 : mm % 5 === 0 ? 2 : 1;
    return across ? `M${mm} ${rulerMm}v-${size}` : `M${rulerMm} ${mm}h-${size}`;
  });
  const numbers = Array.from({length: Math.ceil(length / 10)}, (_, cm) => {
    const [x, y] = across ? [cm * 10 + 0.5, 2.8] : [0.2, cm * 10 + 2.8];
    return svg('text', {x, y, 'font-size': 2.4}, cm * 10);
  });
  const [width, height] = across ? [length, rulerMm] : [rulerMm, length];
  const size = {viewBox: `0 0 ${width} ${height}`, width: `${width}mm`, height: `${height}mm`};
  return svg('svg', {...size, class: 'ruler', 'aria-hidden': 'true'}, svg('path', {d: ticks.join('')}), numbers);
}

/// Lets the user drag the box, in steps of half a millimetre.
export function dragBox(box: HTMLElement, place: () => Place, move: Move): void {
  const half = (mm: number) => Math.round(mm * 2) / 2;
  box.addEventListener('pointerdown', (down) => {
    const {left, top} = place();
    const follow = ({clientX, clientY}: PointerEvent) => move({
      left: half(left + (clientX - down.clientX) / dotsPerMm),
      top: half(top + (clientY - down.clientY) / dotsPerMm)
    });
    box.setPointerCapture(down.pointerId);
    box.addEventListener('pointermove', follow);
    box.addEventListener('lostpointercapture', () => box.removeEventListener('pointermove', follow), {once: true});
  });
}

/// Lets the arrow keys move the box by 1 mm, or by 0.1 mm with Shift.
export function steerBox(box: HTMLElement, place: () => Place, move: Move): void {
  const tenth = (mm: number) => Math.round(mm * 10) / 10;
  box.addEventListener('keydown', (event) => {
    const arrow = arrows[event.key];
    if (!arrow) return;
    event.preventDefault();  // keeps the page from scrolling
    const step = event.shiftKey ? 0.1 : 1;
    const {left, top} = place();
    move({left: tenth(left + arrow[0] * step), top: tenth(top + arrow[1] * step)});
  });
}
