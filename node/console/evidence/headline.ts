// Renders the verdict on a verified file. It is green only if the network is confirmed, the file is up to date with the
// node's log, and nothing in it or in the node's check needs attention.
import {unexaminedText} from '../concerns/concern';
import {provenConcerns, wholeAssessment} from '../custody/chain_concerns';
import {unexaminedFacts} from '../proof/concerns';
import {Caveat, caveatOfState} from '../proof/single_proof';
import {Child, h} from '../ui/dom';
import {count, translate, translateName} from '../words/words';

import {Comparison, furtherConcerns, isPartial, NodeCheck, Verified} from './comparison';
import {blockText} from './record_view';
import {recordName, verdictBox} from './rejection_view';

/// How the file's fingerprint compares with the one that the user typed ("genuine", "mismatch"), or else with the
/// node's ("own", "foreign"). "intact" means that there is neither.
export type NetworkVerdict = 'genuine'|'mismatch'|'own'|'foreign'|'intact';

/// Something that keeps an unaltered file from being called genuine without qualification.
interface Reservation {
  title: string;
  text: string;
  isRed: boolean;
}

const caveatTitles = {
  unusable: 'unusable',
  arrived: 'conditions',
  not_cleared: 'conditions',
  amended: 'conditions',
  not_issued: 'not_issued',
  other_spelling: 'inconclusive',
  not_recorded: 'inconclusive',
  other_records: 'inconclusive',
  unconnected: 'inconclusive',
  absent: 'absent',
  total: 'lacks',
} as const;

function reservationOf({kind, detail = ''}: Caveat, {key, certificate}: Verified): Reservation {
  const title = caveatTitles[kind];
  const values = {detail, record: recordName(key), state: translateName(certificate?.state ?? '')};
  const text = translate(`evidence_caveat_${kind}`, values);
  return {
    title: translate(`evidence_reserved_${title}`),
    text: title === 'inconclusive' ? translate('evidence_caveat_printed', {text}) : text,
    isRed: title === 'unusable' || title === 'not_issued',
  };
}

/// Returns the reservations, worst first.
function reservationsOf(file: Verified, check: NodeCheck|undefined): Reservation[] {
  const {concerns, unchecked} = wholeAssessment(provenConcerns(file.concerns));
  const when = (applies: boolean, name: 'stop'|'check'|'omits'|'lacks'|`node_${'stop'|'check'|'partial'}`) => {
    const [title, text] = [translate(`evidence_reserved_${name}`), translate(`evidence_reserved_${name}_text`)];
    return applies ? [{title, text, isRed: name.endsWith('stop')}] : [];
  };
  const caveat = 'chain' in file ? caveatOfState(file.certificate?.state) : file.caveat;
  const atNode = check && furtherConcerns(check, file)[0]?.level;
  const found = [
    ...when(concerns[0]?.level === 'stop', 'stop'),
    ...when(atNode === 'stop', 'node_stop'),
    ...caveat ? [reservationOf(caveat, file)] : [],
    ...when(concerns[0]?.level === 'check', 'check'),
    ...when(atNode === 'check', 'node_check'),
    ...when('chain' in file && file.omitsReexports, 'omits'),
    ...when(unchecked.length > 0, 'lacks'),
    ...when(!!check && isPartial(check), 'node_partial'),
  ];
  // A chain is sound after the import too, when the node calls its certificate used.
  const isValidAtNode = !check || 'chain' in file || check.verdict?.headline === 'valid';
  return found.length > 0 ? found : when(!isValidAtNode, 'node_check');
}

/// Names the facts that neither the file nor the node's check covers. That check does not cover a whole chain.
function unexaminedLine(file: Verified, check: NodeCheck|undefined): Child {
  const inFile = new Set([...file.concerns.values()].flatMap(({not_examined}) => not_examined));
  const atNode = check && !isPartial(check) && !('chain' in file) && check.not_examined || unexaminedFacts;
  const text = unexaminedText(atNode.filter((facts) => inFile.has(facts)));
  return text ? h('p', {}, h('small', {}, text)) : null;
}

const order = (text: string) => h('p', {class: 'order'}, text);

/// Renders the verdict on a file that the node's log disproves.
export function forgeryHeadline(outcome: 'fork'|'retired_keys', {log}: Verified): HTMLElement {
  return verdictBox(
      'red', translate(`evidence_${outcome}`),
      h('p', {}, translate(`evidence_${outcome}_text`, {epoch: count(log.epoch)})),
      order(translate('evidence_report')));
}

/// The doubt about a network outranks every reservation about the records. `actions` appear at the end.
export function headline(
    network: NetworkVerdict, file: Verified, {outcome, cause, now = file, check}: Comparison,
    actions: Child): HTMLElement {
  const aboutNetwork = translate(`evidence_${network}_text`);
  if (network === 'mismatch') return verdictBox('red', translate('evidence_mismatch'), h('p', {}, aboutNetwork));
  const aboutLog = [
    h('p', {}, translate(`evidence_${outcome}_text`, {time: blockText(now)})),
    cause ? h('p', {class: 'cause'}, cause) : null
  ];
  if (outcome === 'outdated') return verdictBox('red', translate('evidence_outdated'), aboutLog, actions);

  const reservations = reservationsOf(file, check);
  const [worst] = reservations;
  const limit = outcome === 'current' ?
      undefined :
      translate(outcome === 'unknown' ? 'evidence_unknown' : 'evidence_not_compared', {epoch: count(file.log.epoch)});
  const isConfirmed = network === 'genuine' || network === 'own';
  // A forger must not be able to displace the missing comparison with a milder reservation.
  const qualified = worst?.isRed ? worst.title : limit ?? worst?.title;
  const title = (isConfirmed && qualified) || translate(`evidence_${network}`);
  const signed = translate(
      'chain' in file ? 'evidence_chain_signed' : 'evidence_proof_signed', {number: file.certificate?.name ?? ''});
  return verdictBox(
      worst?.isRed                       ? 'red' :
          worst || limit || !isConfirmed ? 'amber' :
                                           'green',
      title, reservations.map(({text}) => order(text)), limit && limit !== title ? order(limit) : null, aboutLog,
      h('p', {}, network === 'foreign' ? null : [signed, ' '], aboutNetwork), unexaminedLine(file, check), actions);
}
