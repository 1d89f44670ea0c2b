// The certificate form's section on the goods: one line for each HS code, their totals, and the number of parcels.
import {plainAmount, plainCount} from '../formats/values';
import {hsCodes} from '../forms/inputs';
import {amountOf} from '../proof/decode';
import {Fields} from '../proof/wire';
import {h, replace} from '../ui/dom';
import {Answers, field} from '../ui/fields';
import {icon} from '../ui/icons';
import {carats, dollars, translate, translateName} from '../words/words';

import {announceInput, entriesOf, Lines, parseWeight, Section, sectionOf, sumOf, textInput} from './controls';

function goodsLine(values: Fields) {
  const code =
      h('select', {}, h('option', {value: ''}),
        hsCodes.map((value) => h('option', {value, selected: value === values['hs']}, translateName(value))));
  const weight = textInput('', values['carats'], {inputmode: 'decimal'});
  const value = textInput('', values['usd'], {inputmode: 'decimal'});
  const element =
      h('div', {class: 'field-row goods'}, field(translate('goods_hs_code'), code),
        field(translate('list_weight'), weight), field(translate('list_value'), value));
  return {element, controls: {code, weight_centicarats: weight, value_cents: value}};
}
type GoodsLine = ReturnType<typeof goodsLine>;

/// Returns the initial lines. The form of earlier releases had totals, which applied to a single line without amounts.
function initialLines(values: Fields): Fields[] {
  const [first = {}, ...others] = entriesOf(values['hs']).slice(0, hsCodes.length);
  if (others.length > 0) return [first, ...others];
  return [{...first, carats: first['carats'] || values['carats'] || '', usd: first['usd'] || values['usd'] || ''}];
}

function readLines(answers: Answers, lines: GoodsLine[], hasPrices: boolean): Fields[] {
  const used = new Set<string>();
  const unusedCode = (code: string) => {
    if (used.has(code)) throw new Error(translate('goods_hs_code_repeated'));
    used.add(code);
    return code;
  };
  const parseValue = (text: string) => plainAmount(text, 'value_cents');
  return lines.map(
      ({controls}) => ({
        hs: answers.required(controls.code, 'goods_hs_code_missing', unusedCode) ?? '',
        carats: answers.required(controls.weight_centicarats, 'goods_weight_missing', parseWeight) ?? '',
        ...hasPrices ? {usd: answers.required(controls.value_cents, 'goods_value_missing', parseValue) ?? ''} : {},
      }));
}

export function parseParcels(text: string): string {
  const parcels = plainCount(text);
  if (Number(parcels) === 0) throw new Error(translate('goods_parcels_zero'));
  return parcels;
}

/// `weight` returns the total of the weights typed so far, in hundredths of a carat. With `mayOmitPrices`, the user can
/// leave all values empty, to keep a confidential value that the page cannot show.
export function goodsSection(values: Fields, mayOmitPrices = false): Section&{
  weight: () => bigint
}
{
  const lines = new Lines<GoodsLine>('hs_lines');
  const parcels = textInput('parcels', values['parcels'], {inputmode: 'numeric', size: 6});
  const total = h('p', {id: 'goods-total', class: 'end', 'aria-live': 'polite'});
  const weight = () => sumOf(lines.all.map(({controls}) => controls.weight_centicarats.value));
  const value = () => sumOf(lines.all.map(({controls}) => controls.value_cents.value));
  const addLine = () => {
    lines.add(goodsLine({})).controls.code.focus();
    announceInput(lines.element);
  };
  const add = h('button', {type: 'button', click: addLine}, icon('plus'), translate('goods_add_line'));
  const update = () => {
    const [centicarats, cents] = [Number(weight()), Number(value())];
    add.hidden = lines.all.length >= hsCodes.length;
    replace(
        total,
        centicarats > 0 && cents > 0 ?
            [
              h('b', {}, translate('goods_total', {weight: carats(centicarats), value: dollars(cents)})),
              h('small', {},
                translate('goods_price_per_carat', {value: dollars(Math.round(cents * 100 / centicarats))}))
            ] :
            null);
  };
  for (const line of initialLines(values)) lines.add(goodsLine(line));
  update();
  const element = sectionOf(
      'goods', mayOmitPrices ? h('small', {}, translate('correct_price_unknown')) : null, lines.element,
      h('div', {class: 'row'}, add, total), field(translate('field_parcels'), parcels));
  element.addEventListener('input', update);

  const read = (answers: Answers) => {
    lines.dropEmpty(1);
    update();
    const hasPrices = !mayOmitPrices || lines.all.some(({controls}) => controls.value_cents.value.trim() !== '');
    return {
      hs: readLines(answers, lines.all, hasPrices),
      carats: amountOf(weight()),
      ...hasPrices ? {usd: amountOf(value())} : {},
      parcels: answers.required(parcels, 'goods_parcels_missing', parseParcels),
    };
  };
  const typedLine = ({controls}: GoodsLine) =>
      ({hs: controls.code.value, carats: controls.weight_centicarats.value, usd: controls.value_cents.value});
  return {element, read, weight, typed: () => ({hs: lines.all.map(typedLine), parcels: parcels.value})};
}
