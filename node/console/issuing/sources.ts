// The named sources of a re-export or a write-off: the lots of stock, and the weight that is drawn from each.
import {plainCode} from '../formats/values';
import {amountOf} from '../proof/decode';
import {Fields, hundredths} from '../proof/wire';
import {h, replace} from '../ui/dom';
import {showLoaded} from '../ui/failures';
import {Answers, field} from '../ui/fields';
import {tag} from '../ui/status';
import {afterTyping} from '../ui/typing';
import {carats, translate} from '../words/words';

import {amountIn, announceInput, entriesOf, Lines, parseWeight, sumOf, textInput} from './controls';
import {FormContext} from './form_context';
import {drawableOf, Lot, StockUse} from './stock';
import {stockPicker} from './stock_picker';

function sourceLine(values: Fields) {
  const number = textInput('', values['number']);
  const weight = textInput('', values['carats'], {inputmode: 'decimal'});
  const left = h('small');
  const topUp = h('button', {type: 'button', class: 'link', hidden: true});
  const element =
      h('div', {class: 'field-row source'}, field(translate('stock_lot'), number),
        field(translate('source_weight'), weight), h('div', {class: 'about row'}, left, topUp));
  return {element, controls: {number, weight_centicarats: weight}, left, topUp};
}
type SourceLine = ReturnType<typeof sourceLine>;

const parseSource = (text: string) => plainCode('source_number', text);

/// Returns the source that a line names, or its unparsed text while that is invalid.
function sourceOf({controls: {number}}: SourceLine): string {
  return new Answers().optional(number, parseSource) ?? number.value;
}

const smaller = (one: bigint, other: bigint) => one < other ? one : other;

export class Sources {
  readonly element: HTMLElement;
  private readonly lines = new Lines<SourceLine>('sources');
  private readonly balance = h('p', {id: 'source-balance', class: 'end', 'aria-live': 'polite'});
  private readonly loadProblem = h('div');
  private readonly loadLots = afterTyping(() => void showLoaded(this.loadProblem, async () => {
                                            await this.context.stock.load(this.numbers());
                                            this.showBalances();
                                            return null;
                                          }));
  private readonly picker: ReturnType<typeof stockPicker>;

  /// `goodsWeight` returns the weight that the sources must add up to, in hundredths of a carat. `held` has what a
  /// certificate that is being corrected already draws from each source, in the same unit.
  constructor(
      private readonly context: FormContext, values: Fields, private readonly goodsWeight: () => bigint,
      private readonly use: StockUse, private readonly held = new Map<string, number>()) {
    for (const entry of entriesOf(values['sources'])) this.addLine(entry);
    this.picker = stockPicker(context, use, held, () => this.numbers(), (lot) => this.addLot(lot));
    const addTyped = () => this.addLine({}).controls.number.focus();
    // Most corrections keep their sources.
    const picker = held.size > 0 && this.lines.all.length > 0 ?
        h('details', {class: 'stack'}, h('summary', {}, translate('correct_other_lot')), this.picker.element) :
        this.picker.element;
    this.element =
        h('fieldset', {class: 'field stack', name: 'sources'}, h('legend', {}, translate('sources_title')),
          use === 'reexport' ? h('small', {}, translate('sources_hint')) : null, h('p', {class: 'error'}), picker,
          this.lines.element, this.loadProblem,
          h('div', {class: 'row'},
            h('button', {type: 'button', class: 'link', id: 'add-source', click: addTyped},
              translate('source_add_by_number')),
            this.balance));
  }

  numbers(): string[] {
    return this.lines.all.map(sourceOf).filter(Boolean);
  }

  typed(): Fields[] {
    return this.lines.all.map(
        ({controls}) => ({number: controls.number.value, carats: controls.weight_centicarats.value}));
  }

  /// Loads and shows the stock. Call it when the section appears, and after any input in the form.
  update(): void {
    this.showBalances();
    this.picker.update();
    if (!this.numbers().every((source) => this.context.stock.isLoaded(source)))
      this.loadLots();
    else
      replace(this.loadProblem);
  }

  /// Like update(), and gives a single source the weight of the goods.
  followWeight(): void {
    const [line, ...others] = this.lines.all;
    if (line && others.length === 0) line.controls.weight_centicarats.value = amountOf(this.goodsWeight());
    this.update();
  }

  /// Shows what is left of each lot, and how much weight is still missing.
  private showBalances(): void {
    for (const line of this.lines.all) {
      const left = this.availableFrom(line);
      const more = this.topUpOf(line);
      replace(line.left, left === undefined ? null : translate('source_left', {weight: carats(left)}));
      line.topUp.hidden = more <= 0n;
      line.topUp.textContent = translate('source_top_up', {weight: carats(Number(more))});
    }
    const missing = Number(this.missing());
    const text = translate(missing > 0 ? 'sources_short' : 'sources_over', {weight: carats(Math.abs(missing))});
    // A weight that is drawn from no lot in stock must not look like a success.
    const isInStock = this.lines.all.every((line) => !sourceOf(line) || this.availableFrom(line));
    const match = isInStock ? tag('done', translate('sources_match')) : null;
    const status = missing === 0 ? match : tag(missing > 0 ? 'progress' : 'attention', text);
    replace(this.balance, this.goodsWeight() > 0n ? status : null);
  }

  /// Throws Refusal if the lots cannot be loaded.
  async read(answers: Answers): Promise<Fields[]> {
    await this.context.stock.load(this.numbers());
    this.lines.dropEmpty(0);
    const movable = await Promise.all(this.lines.all.map((line) => this.mayNeedMove(line)));
    const errorsBefore = answers.errors.length;
    const sources = this.lines.all.map((line, at) => this.readLine(answers, line, movable[at]));
    const [goods, drawn] = [this.goodsWeight(), this.drawn()];
    if (sources.length === 0) {
      answers.reject(this.element, translate('sources_missing'));
    } else if (answers.errors.length === errorsBefore && goods > 0n && goods !== drawn) {
      const message = translate('sources_differ', {drawn: carats(Number(drawn)), weight: carats(Number(goods))});
      answers.errors.push({control: this.element, message, spansFields: true});
    }
    return sources;
  }

  /// Returns true if a line overdraws a lot that has write-offs. The node then decides whether those can be moved.
  private async mayNeedMove(line: SourceLine): Promise<boolean> {
    const {ledger, isTrader} = this.context;
    const weight = amountIn(line.controls.weight_centicarats.value) ?? 0n;
    if (isTrader || weight <= (this.availableFrom(line) || weight)) return false;
    return (await ledger.table('write_offs_sources', {number: sourceOf(line), limit: 1})).rows.length > 0;
  }

  private readLine(answers: Answers, line: SourceLine, mayOverdraw = false): Fields {
    const left = mayOverdraw ? undefined : this.availableFrom(line);
    const usable = (text: string) => {
      const source = parseSource(text);
      if (this.lines.all.find((other) => sourceOf(other) === source) !== line)
        throw new Error(translate('source_repeated', {number: source}));
      if (left === 0) throw new Error(translate('source_frozen', {number: source}));
      return source;
    };
    const available = (text: string) => {
      const weight = parseWeight(text);
      if (left && hundredths(weight) > left)
        throw new Error(translate('source_overdrawn', {number: sourceOf(line), weight: carats(left)}));
      return weight;
    };
    return {
      number: answers.required(line.controls.number, 'source_number_missing', usable) ?? '',
      carats: answers.required(line.controls.weight_centicarats, 'source_weight_missing', available) ?? '',
    };
  }

  private addLine(values: Fields): SourceLine {
    const line = this.lines.add(sourceLine(values));
    line.topUp.addEventListener('click', () => this.drawMissing(line));
    return line;
  }

  private addLot({source}: Lot): void {
    this.drawMissing(this.addLine({number: source}));
  }

  private drawMissing(line: SourceLine): void {
    const weight = line.controls.weight_centicarats;
    const more = this.topUpOf(line);
    if (more > 0n) weight.value = amountOf((amountIn(weight.value) ?? 0n) + more);
    weight.focus();
    announceInput(weight);
  }

  /// Returns how much of the missing weight this line's lot can still supply.
  private topUpOf(line: SourceLine): bigint {
    const left = this.availableFrom(line);
    if (!left) return 0n;
    const drawn = amountIn(line.controls.weight_centicarats.value) ?? 0n;
    return smaller(this.missing(), BigInt(left) - drawn);
  }

  /// Returns the most that a line can draw, in hundredths of a carat, or undefined if its source is not in stock.
  private availableFrom(line: SourceLine): number|undefined {
    const [lot, held] = [this.context.stock.lot(sourceOf(line)), this.held.get(sourceOf(line))];
    if (!lot) return held;
    return (this.use === 'reexport' ? drawableOf(lot) : lot.leftCenticarats) + (held ?? 0);
  }

  private drawn(): bigint {
    return sumOf(this.lines.all.map(({controls}) => controls.weight_centicarats.value));
  }

  private missing(): bigint {
    return this.goodsWeight() - this.drawn();
  }
}
