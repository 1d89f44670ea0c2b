// Reads PDF files with an independent program (poppler), in ways that do not depend on the machine's fonts.
import {execFileSync} from 'node:child_process';

const mmPerInch = 25.4;
const mmPerPoint = mmPerInch / 72;
/// A smaller gap between two words is not a space: pdftotext has split one word.
const spaceMmMin = 0.2;
const inkDotsPerMm = 20;
/// Watermarks are lighter than this grey level.
const inkGreyMax = 128;
/// This share of a word's box lies above a row that crosses its lower-case letters.
const letterRowShare = 0.6;
const entities = {
  amp: '&',
  apos: '\'',
  gt: '>',
  lt: '<',
  quot: '"'
};

/// Returns each page's size and its words, with their boxes in millimetres. A box's top and
/// bottom come from the font's metrics, and can be several millimetres away from the letters. inkOf() measures those.
/// `options` are for pdftotext.
export function readPages(file, ...options) {
  const text = execFileSync('pdftotext', ['-q', ...options, '-bbox', file, '-'], {encoding: 'utf8'});
  return [...text.matchAll(/<page width="(.*?)" height="(.*?)">([^]*?)<\/page>/g)].map(([, width, height, content]) => {
    const found = content.matchAll(/<word xMin="(.*?)" yMin="(.*?)" xMax="(.*?)" yMax="(.*?)">([^<]*)</g);
    const words = [...found].map((match) => {
      const [left, top, right, bottom] = match.slice(1, 5).map((points) => points * mmPerPoint);
      return {word: match[5].replace(/&(\w+);/g, (_, name) => entities[name]), left, top, right, bottom};
    });
    return {width: width * mmPerPoint, height: height * mmPerPoint, words};
  });
}

const letterRowOf = ({top, bottom}) => top + letterRowShare * (bottom - top);

function separator(word, next) {
  if (!next || next.right < word.left || letterRowOf(next) > word.bottom) return '\n';
  return Math.abs(next.left - word.right) < spaceMmMin ? '' : ' ';
}

/// Returns the text of each page, in the order of drawing. pdftotext's own raw text has no spaces in a font that
/// Chromium embeds as Type 3, such as Inter, because it guesses the size of such a font.
export function readTexts(file) {
  return readPages(file, '-raw')
      .map(({words}) => words.map((one, at) => one.word + separator(one, words[at + 1])).join(''));
}

/// Returns the `top` and `bottom` of the printed letters of a word on the first page, in millimetres.
export function inkOf(file, word) {
  const dots = (mm) => Math.round(mm * inkDotsPerMm);
  const [x, y, width, height] = [word.left, word.top, word.right - word.left, word.bottom - word.top].map(dots);
  const options = ['-q', '-gray', '-singlefile', '-r', dots(mmPerInch), '-x', x, '-y', y, '-W', width, '-H', height];
  const pixels = execFileSync('pdftoppm', [...options.map(String), file]).subarray(-width * height);
  const hasInk = (row) => pixels.subarray(row * width, (row + 1) * width).some((grey) => grey < inkGreyMax);
  // The box can overlap other lines, so search outwards from the word's own letters.
  let top = dots(letterRowOf(word)) - y;
  let bottom = top;
  if (!hasInk(top)) throw new Error(`${word.word} is in the text of ${file}, but is not visible`);
  while (hasInk(top - 1)) --top;
  while (hasInk(bottom)) ++bottom;
  return {top: (y + top) / inkDotsPerMm, bottom: (y + bottom) / inkDotsPerMm};
}
