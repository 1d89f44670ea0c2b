// Shows a verified file: the verdict, what has changed since, the network's fingerprint, and the file's records.
import {provenConcerns} from '../custody/chain_concerns';
import {chainSections} from '../custody/chain_view';
import {Schema} from '../proof/wire';
import {Child, h, replace} from '../ui/dom';
import {field} from '../ui/fields';
import {card, facts, padded} from '../ui/layout';
import {alertBox, tag} from '../ui/status';
import {count, participantName, regionName, translate} from '../words/words';

import {Comparison, Verified} from './comparison';
import {forgeryHeadline, headline, NetworkVerdict} from './headline';
import {blockText, changesView, checkView, concernsOf, currentPage, fieldsCard, momentAt, subjectFact} from './record_view';

export interface Result {
  fileName: string;
  file: Verified;
  comparison: Comparison;
}

/// The fingerprints with which a file's fingerprint is compared.
export interface Trust {
  typed: string;  ///< the text in the field for a trusted fingerprint, which the view keeps up to date
  own?: string;   ///< the chain id of the node that serves the page; undefined in the standalone verifier
}

type Match = 'empty'|'invalid'|'partial'|'same'|'different';

const fingerprintDigits = 64;

/// Removes the spaces and separators with which people write a fingerprint, and an e-mail's quotation marks.
const digitsOf = (typed: string) => typed.normalize('NFKC').toLowerCase().replace(/[\s:>\p{Pd}\p{Cf}]/gu, '');

/// A prefix never counts as a match, because a forger can search for a network whose first digits are the same.
function compare(typed: string, fingerprint: string): Match {
  const digits = digitsOf(typed);
  if (digits === '') return 'empty';
  if (!/^[0-9a-f]+$/.test(digits) || digits.length > fingerprintDigits) return 'invalid';
  if (!fingerprint.startsWith(digits)) return 'different';
  return digits.length === fingerprintDigits ? 'same' : 'partial';
}

function matchNote(match: Match, typed: string): Child {
  if (match === 'empty') return null;
  if (match === 'same') return tag('done', translate('evidence_trusted_same'));
  if (match === 'different') return tag('blocked', translate('evidence_trusted_different'));
  return translate(`evidence_trusted_${match}`, {all: count(fingerprintDigits), count: count(digitsOf(typed).length)});
}

/// The user's own fingerprint takes precedence over the node's.
function verdictOf(match: Match, fingerprint: string, own: string|undefined): NetworkVerdict {
  if (match === 'same') return 'genuine';
  if (match === 'different') return 'mismatch';
  if (own === undefined) return 'intact';
  return own === fingerprint ? 'own' : 'foreign';
}

function namesOf(codes: string[], {names}: Verified): string {
  return codes.map((code) => participantName(code, names.get(code) ?? regionName(code))).join(', ');
}

function factsCard({fileName, file, comparison}: Result): HTMLElement {
  const {networkName, signers, needed, recoveries, recordCount, hasPrices, certificate, log} = file;
  // Other kinds of record can have dollars that `hasPrices` does not cover.
  const prices = hasPrices ? translate('evidence_has_prices') : certificate && translate('evidence_no_prices');
  const recoveryNotes = recoveries.map(
      (recovery) => translate('trust_recovery', {time: momentAt(recovery.time), who: namesOf(recovery.signers, file)}));
  return card(translate('evidence_facts'), [
    recoveryNotes.map((text) => alertBox('attention', text)),
    facts([
      subjectFact(file),
      [translate('evidence_time'), blockText(file)],
      [
        translate('evidence_signers'),
        [namesOf(signers, file), h('small', {}, translate('evidence_needed', {count: count(needed)}))]
      ],
      [translate('evidence_epoch'), [count(log.epoch), h('small', {}, translate('evidence_epoch_text'))]],
      [translate('evidence_network'), h('bdi', {}, networkName)],
      [translate('evidence_file'), h('bdi', {}, fileName)],
      [translate('evidence_records'), count(recordCount)],
      [translate('evidence_prices'), prices],
    ]),
    h('footer', {}, comparison.outcome === 'current' ? null : h('p', {}, translate('evidence_later')),
      h('p', {}, translate('evidence_scope')), h('p', {class: 'print-only'}, translate('evidence_printed'))),
  ]);
}

/// Renders the fingerprint in groups of four digits, as the command line prints it.
function fingerprintText(fingerprint: string): HTMLElement {
  const groups = fingerprint.match(/.{4}/g) ?? [];
  return h(
      'p', {class: 'evidence-fingerprint', dir: 'ltr', translate: 'no'},
      groups.map((group) => h('span', {}, `${group} `)));
}

/// Renders the file's own contents. Those of an outdated file are folded away, so that they cannot pass as current.
function contents(result: Result, schema: Schema): Child {
  const {file, comparison} = result;
  const parts = 'chain' in file ?
      [
        factsCard(result),
        chainSections(file.chain, {names: file.names, concerns: provenConcerns(file.concerns), hasLinks: false})
      ] :
      [concernsOf(file), factsCard(result), fieldsCard(file, schema)];
  if (comparison.outcome !== 'outdated') return parts;
  return h('details', {class: 'stack'}, h('summary', {}, translate('evidence_outdated_contents')), parts);
}

function nextSteps({file, comparison: {outcome, check}}: Result, retry: () => void): Child {
  if (outcome === 'not_compared') return null;
  const isSettled = (outcome === 'current' && !check?.failed) || outcome === 'outdated';
  return h(
      'div', {class: 'row noprint'},
      h('a', {class: 'btn', href: currentPage(file.key)}, translate('evidence_open_current')),
      isSettled ? null : h('button', {type: 'button', click: retry}, translate('evidence_compare_again')));
}

/// Renders a verified file. The records are hidden if the node's log disproves the file, and while the typed
/// fingerprint differs from the file's. The callback `retry` repeats the comparison.
export function resultView(result: Result, trust: Trust, schema: Schema, retry: () => void): Child {
  const {file, comparison} = result;
  const {fingerprint, isReplay} = file;
  const {outcome} = comparison;
  if (outcome === 'fork' || outcome === 'retired_keys') return h('div', {}, forgeryHeadline(outcome, file));
  const verdict = h('div', {class: 'stack'});
  const note = h('p', {role: 'status'});
  const changes = [checkView(file, comparison), changesView(comparison)];
  const records = h('div', {class: 'stack evidence-records'}, contents(result, schema));
  const update = () => {
    trust.typed = input.value;
    const match = compare(trust.typed, fingerprint);
    const network = verdictOf(match, fingerprint, trust.own);
    records.hidden = network === 'mismatch';
    replace(verdict, headline(network, file, comparison, nextSteps(result, retry)), records.hidden ? null : changes);
    replace(note, matchNote(match, trust.typed));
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
