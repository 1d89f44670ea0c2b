// Shows a verified evidence file: the verdict, the network's fingerprint with its comparison, and the chain of custody.
import {Assessment} from '../concerns/concern';
import {provenConcerns, wholeAssessment} from '../custody/chain_concerns';
import {chainSections} from '../custody/chain_view';
import {whereText} from '../custody/step_texts';
import {Step} from '../proof/chain';
import {VerifiedEvidence} from '../proof/evidence';
import {Child, h, replace} from '../ui/dom';
import {field} from '../ui/fields';
import {card, facts, padded} from '../ui/layout';
import {alertBox, tag} from '../ui/status';
import {capitalized, carats, count, moment, participantName, regionName, translate, translateName} from '../words/words';

import {verdictBox} from './rejection_view';

/// The fingerprints with which a file's fingerprint is compared.
export interface Trust {
  typed: string;  ///< the text in the field for a trusted fingerprint, which the view keeps up to date
  own?: string;   ///< the chain id of the node that serves the page; undefined in the standalone verifier
}

type Comparison = 'empty'|'invalid'|'partial'|'same'|'different';

const fingerprintDigits = 64;

/// Removes the spaces and separators with which people write a fingerprint, and an e-mail's quotation marks.
const digitsOf = (typed: string) => typed.normalize('NFKC').toLowerCase().replace(/[\s:>\p{Pd}\p{Cf}]/gu, '');

/// A prefix never counts as a match, because a forger can search for a network whose first digits are the same.
function compare(typed: string, fingerprint: string): Comparison {
  const digits = digitsOf(typed);
  if (digits === '') return 'empty';
  if (!/^[0-9a-f]+$/.test(digits) || digits.length > fingerprintDigits) return 'invalid';
  if (!fingerprint.startsWith(digits)) return 'different';
  return digits.length === fingerprintDigits ? 'same' : 'partial';
}

function comparisonNote(comparison: Comparison, typed: string): Child {
  if (comparison === 'empty') return null;
  if (comparison === 'same') return tag('done', translate('evidence_trusted_same'));
  if (comparison === 'different') return tag('blocked', translate('evidence_trusted_different'));
  return translate(
      `evidence_trusted_${comparison}`, {all: count(fingerprintDigits), count: count(digitsOf(typed).length)});
}

const verdictColours = {
  genuine: 'green',
  own: 'green',
  intact: 'amber',
  foreign: 'amber',
  mismatch: 'red',
} as const;

/// The user's own fingerprint takes precedence over the node's.
function verdictOf(comparison: Comparison, fingerprint: string, own: string|undefined): keyof typeof verdictColours {
  if (comparison === 'same') return 'genuine';
  if (comparison === 'different') return 'mismatch';
  if (own === undefined) return 'intact';
  return own === fingerprint ? 'own' : 'foreign';
}

/// Returns what keeps an unaltered file from being called genuine without qualification, worst first.
function reservationsOf({concerns, unchecked}: Assessment, omitsReexports: boolean) {
  const level = concerns[0]?.level;
  return [
    ...level === 'stop' || level === 'check' ? [level] : [], ...omitsReexports ? ['omits'] as const: [],
    ...unchecked.length > 0 ? ['lacks'] as const: []
  ];
}

/// Renders the headline. The doubt about a network outranks every reservation about the records.
function headline(
    name: keyof typeof verdictColours, number: string, reservations: ReturnType<typeof reservationsOf>): HTMLElement {
  const text = h('p', {}, translate(`evidence_${name}_text`, {number}));
  const [worst] = reservations;
  if (!worst || name === 'mismatch') return verdictBox(verdictColours[name], translate(`evidence_${name}`), text);
  return verdictBox(
      worst === 'stop' ? 'red' : 'amber',
      translate(verdictColours[name] === 'green' ? `evidence_reserved_${worst}` : `evidence_${name}`),
      reservations.map((one) => h('p', {class: 'order'}, translate(`evidence_reserved_${one}_text`))), text);
}

function namesOf(codes: string[], {names}: VerifiedEvidence): string {
  return codes.map((code) => participantName(code, names.get(code) ?? regionName(code))).join(', ');
}

const momentAt = (timeMs: number) => moment(new Date(timeMs).toISOString());

/// A genuine file can be about a void certificate, so the summary gives the certificate's status.
function subjectSummary(subject: Step, names: Map<string, string>): Child {
  const {name, weightCenticarats, state = ''} = subject;
  return [
    h('b', {}, h('bdi', {}, name)),
    h('small', {}, carats(weightCenticarats), ' · ', whereText(subject, names)),
    h('small', {}, capitalized(translateName(state))),
  ];
}

function factsCard(fileName: string, evidence: VerifiedEvidence): HTMLElement {
  const {chain, names, networkName, height, time, signers, needed, recoveries, recordCount, hasPrices} = evidence;
  const recoveryNotes = recoveries.map(
      (recovery) =>
          translate('trust_recovery', {time: momentAt(recovery.time), who: namesOf(recovery.signers, evidence)}));
  return card(translate('evidence_facts'), [
    recoveryNotes.map((text) => alertBox('attention', text)),
    facts([
      [translate('evidence_certificate'), subjectSummary(chain.steps[0] as Step, names)],
      [translate('evidence_time'), translate('evidence_block', {time: momentAt(time), block: count(height)})],
      [
        translate('evidence_signers'),
        [namesOf(signers, evidence), h('small', {}, translate('evidence_needed', {count: count(needed)}))]
      ],
      [translate('evidence_network'), h('bdi', {}, networkName)],
      [translate('evidence_file'), h('bdi', {}, fileName)],
      [translate('evidence_records'), count(recordCount)],
      [translate('evidence_prices'), translate(hasPrices ? 'evidence_has_prices' : 'evidence_no_prices')],
    ]),
    h('footer', {}, h('p', {}, translate('evidence_later')), h('p', {}, translate('evidence_scope')),
      h('p', {class: 'print-only'}, translate('evidence_printed'))),
  ]);
}

/// Renders the fingerprint in groups of four digits, as the command line prints it.
function fingerprintText(fingerprint: string): HTMLElement {
  const groups = fingerprint.match(/.{4}/g) ?? [];
  return h(
      'p', {class: 'evidence-fingerprint', dir: 'ltr', translate: 'no'},
      groups.map((group) => h('span', {}, `${group} `)));
}

/// Renders a verified file. The records are hidden while the typed fingerprint differs from the file's.
export function resultView(fileName: string, evidence: VerifiedEvidence, trust: Trust): Child {
  const {chain, fingerprint, names, isReplay} = evidence;
  const concerns = provenConcerns(evidence.concerns);
  const reservations = reservationsOf(wholeAssessment(concerns), evidence.omitsReexports);
  const verdict = h('div');
  const note = h('p', {role: 'status'});
  const records =
      h('div', {class: 'stack evidence-records'}, factsCard(fileName, evidence),
        chainSections(chain, {names, concerns, hasLinks: false}));
  const update = () => {
    trust.typed = input.value;
    const comparison = compare(trust.typed, fingerprint);
    const name = verdictOf(comparison, fingerprint, trust.own);
    replace(verdict, headline(name, chain.steps[0]?.name ?? '', reservations));
    replace(note, comparisonNote(comparison, trust.typed));
    records.hidden = name === 'mismatch';
  };
  const input: HTMLInputElement = h('input', {
    id: 'trusted-fingerprint',
    value: trust.typed,
    dir: 'ltr',
    autocomplete: 'off',
    spellcheck: 'false',
    input: update
  });
  update();
  return [
    verdict,
    isReplay ? alertBox('attention', translate('evidence_replay')) : null,
    card(
        translate('evidence_fingerprint'),
        padded(
            fingerprintText(fingerprint), h('p', {}, translate('evidence_fingerprint_text')),
            h('div', {class: 'noprint'},
              field(translate('evidence_trusted'), input, {hint: translate('evidence_trusted_hint')})),
            note)),
    records,
  ];
}
