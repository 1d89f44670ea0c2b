// Describes a step of a chain of custody in words, for the diagram and for the table.
import {Concern, concernTitle} from '../concerns/concern';
import {levelName} from '../concerns/panel';
import {Link, Step} from '../proof/chain';
import {h} from '../ui/dom';
import {icon, IconName} from '../ui/icons';
import {capitalized, carats, day, participantName, regionName, TextKey, translate} from '../words/words';

import {ChainConcerns} from './chain_concerns';
import {IndexedChain, Voucher, voucherOf} from './steps';

export interface ChainOptions {
  names: Map<string, string>;  ///< the participants' names by code
  concerns: ChainConcerns;
  hasLinks: boolean;     ///< false if there is no node whose pages a link could open
  hidesNotes?: boolean;  ///< true if the reader may not see all production and purchase notes
  reportDownload?: (fileName: string) => Promise<void>;  ///< tells the node, if there is one
}

/// A short statement on how far a step can be trusted. `style` is the class that colours it.
export interface Mark {
  text: string;
  icon: IconName;
  style: 'ok'|'soft'|'warn'|'bad';
}

const kindNames: Record<Step['kind'], TextKey> = {
  certificate: 'evidence_certificate',
  lot: 'chain_lot',
  purchase: 'mining_purchase',
  production: 'mining_production',
  not_traced: 'chain_not_traced',
  mined_part: 'chain_mined_part',
};
const licenceNames: Partial<Record<string, TextKey>> = {
  mine: 'chain_licence_mine',
  digger: 'chain_licence_digger',
  buyer: 'chain_licence_buyer',
  exporter: 'chain_licence_exporter',
};
const voucherLooks: Record<Voucher, Omit<Mark, 'text'>> = {
  exporter: {icon: 'check', style: 'ok'},
  importer_only: {icon: 'pen', style: 'warn'},
  opening_stock: {icon: 'info', style: 'soft'},
  added_stock: {icon: 'info', style: 'soft'},
  allocated: {icon: 'info', style: 'warn'},
  not_traced: {icon: 'lock', style: 'soft'},
};

function kindName(step: Step): string {
  return translate(step.addition ? 'chain_added_lot' : kindNames[step.kind]);
}

/// Returns the name that identifies a step to the reader.
export function stepName(step: Step): string {
  if (step.kind === 'mined_part') return translate('chain_mined_part_of', {record: step.name});
  return step.kind === 'not_traced' ? kindName(step) : step.name;
}

/// Renders a step's name, as a link if the record has a page.
export function stepLink(step: Step, {hasLinks}: ChainOptions): HTMLElement {
  const name = h('bdi', {}, stepName(step));
  const path = step.kind === 'certificate' || step.kind === 'mined_part' ? `/certificate/${step.name}` :
      step.kind === 'lot' ? `/record/lot/${step.name}` :
                            `/record/trade-note/${step.name}`;
  return hasLinks && step.kind !== 'not_traced' ? h('a', {href: path}, name) : name;
}

function placeName(code: string, names: Map<string, string>): string {
  return code === 'unknown' ? translate('shares_unknown') : participantName(code, names.get(code) ?? regionName(code));
}

/// Returns the names of territories, such as "Angola, Namibia".
export function placeNames(codes: string[], names: Map<string, string>): string {
  return codes.map((code) => placeName(code, names)).join(', ');
}

/// Returns a certificate's route, or the kind of any other record with the participant that recorded it.
export function whereText(step: Step, names: Map<string, string>): string {
  const {exporter, importer, participant} = step;
  if (exporter && importer)
    return translate('custody_route', {exporter: placeName(exporter, names), importer: placeName(importer, names)});
  return participant ? `${kindName(step)} · ${placeName(participant, names)}` : '';
}

function licenceText({licence, licenceKind = ''}: Step): string {
  return licence ? translate(licenceNames[licenceKind] ?? 'chain_licence', {licence}) : '';
}

function originText({origins}: Step, names: Map<string, string>): string {
  if (!origins?.length) return '';
  const list = placeNames(origins, names);
  return origins[0] === 'unknown' ? list : translate('chain_origin', {list});
}

function zoneText({zone}: Step): string {
  return zone ? translate('chain_zone', {zone}) : '';
}

function holderText({holder}: Step): string {
  return holder ? translate('chain_holder', {holder}) : '';
}

/// Returns how the goods entered their holder's stock, if that was unusual, and their balance after write-offs.
function stockTexts({addition, banException, balance}: Step): string[] {
  const texts = [];
  if (addition) texts.push(translate('chain_added', {...addition, date: day(addition.date)}));
  if (banException) texts.push(translate('chain_ban_exception', {cause: banException}));
  if (!balance) return texts;
  const whole = balance.reexportedCenticarats + balance.writtenOffCenticarats + balance.leftCenticarats;
  return [
    ...texts,
    translate('chain_stocked', {weight: carats(whole)}),
    translate('chain_reexported', {weight: carats(balance.reexportedCenticarats)}),
    translate('chain_written_off', {weight: carats(balance.writtenOffCenticarats)}),
    translate('chain_left', {weight: carats(balance.leftCenticarats)}),
  ];
}

/// Returns the few facts that fit into a step's box. The heading of its column already names its kind.
export function summaryTexts(step: Step, names: Map<string, string>): string[] {
  const party = step.participant ?? step.exporter;
  const place = step.importer ? whereText(step, names) :
                                [party && placeName(party, names), step.zone].filter(Boolean).join(' · ');
  // An origin that is the exporter itself is the usual case, and needs no line.
  const origin = step.origins?.join() === step.exporter ? '' : originText(step, names);
  return [place, origin, licenceText(step), holderText(step), ...stockTexts(step)].filter(Boolean);
}

/// Returns all that is known about a step apart from its weights and marks, one fact in each text.
export function detailTexts(step: Step, names: Map<string, string>): string[] {
  const {issueDate, minedDate, printedNumber} = step;
  return [
    whereText(step, names),
    issueDate ? translate('chain_issued', {date: day(issueDate)}) : '',
    printedNumber && printedNumber !== step.name ? translate('chain_printed_number', {number: printedNumber}) : '',
    originText(step, names),
    licenceText(step),
    holderText(step),
    zoneText(step),
    minedDate ? translate('chain_mined', {date: day(minedDate)}) : '',
    ...stockTexts(step),
  ].filter(Boolean);
}

export function voucherMark(voucher: Voucher): Mark {
  return {text: translate(`voucher_${voucher}`), ...voucherLooks[voucher]};
}

/// Returns the mark of a stop or a check.
export function concernMark(concern: Concern): Mark {
  const text = translate('concern_chip', {level: levelName(concern.level), title: concernTitle(concern)});
  return concern.level === 'stop' ? {text, icon: 'stop', style: 'bad'} : {text, icon: 'warn', style: 'warn'};
}

/// Returns who vouches for a step, followed by everything that a reader should know before relying on it. With a
/// `link`, the mark of an allocation applies only to that link of the step.
export function marksOf(step: Step, indexed: IndexedChain, link?: Link): Mark[] {
  const mark = (applies: unknown, text: TextKey, icon: IconName, style: Mark['style'], weight?: number): Mark[] =>
      applies ? [{text: capitalized(translate(text, {weight: carats(weight)})), icon, style}] : [];
  const isAllocated = link ? link.isAllocated : indexed.isBeyondAllocation(step);
  const excess = indexed.excessCenticarats(step);
  return [
    voucherMark(voucherOf(step)),
    ...isAllocated ? [voucherMark('allocated')] : [],
    ...mark(step.hasAllocatedSources && !isAllocated, 'chain_sources_allocated', 'info', 'warn'),
    ...mark(step.isSignedByBuyer, 'chain_buyer_signed', 'check', 'ok'),
    ...mark(step.receiptVouchedBy === 'exporter_only', 'chain_receipt_one_sided', 'pen', 'warn'),
    ...mark(indexed.isCorrected(step), 'chain_corrected', 'pen', 'soft'),
    ...mark(indexed.lacksMineRecord(step), 'chain_no_mine', 'info', 'soft'),
    ...mark(excess, 'chain_excess', 'warn', 'warn', excess),
    ...mark(step.unlistedCenticarats, 'chain_unlisted', 'lock', 'soft', step.unlistedCenticarats),
    // Concerns of one kind, such as those about several origins, share a mark.
    ...new Map(indexed.warningsOf(step).map(concernMark).map((one) => [one.text, one])).values(),
  ];
}

export function markLine(mark: Mark): HTMLElement {
  return h('p', {class: `mark ${mark.style}`}, icon(mark.icon), h('span', {}, mark.text));
}
