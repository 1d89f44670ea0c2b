// The public front page: the certificate check, and an overview of participants, decisions and measures.
import {Ledger, Refusal, Row, tablePage} from '../api/ledger';
import {certificateId} from '../formats/codes';
import {Child, h, link, replace} from '../ui/dom';
import {count, day, language, regionName, TextKey, translate, translateName} from '../words/words';

import {foundId} from './border_check';
import {namesByCode, showChecked} from './check';
import {isUnconnected} from './connection';
import {loadOfflineCache} from './offline_cache';
import {checkQrCodeOffline} from './qr_check';
import {ScannedCode} from './qr_payload';

/// Parses the URL from a scanned QR code. Tolerates "%23" for "#" and trailing characters, which some apps add.
function scannedCode(): ScannedCode {
  const text = decodeURIComponent(location.hash || location.pathname.slice(1)).replace(/^#/, '');
  const [number = ''] = text.split('.');
  const [, envelope = '', seed = ''] = /\.([\w-]*)\.?([\w-]{0,43})/.exec(text) ?? [];
  return {number: certificateId(number).number ?? number.trim(), envelope, seed};
}

/// Renders the check form, and runs the check at once if a QR code was scanned. The form works before the node has
/// responded, and shows the offline result in the meantime.
function checkForm(opening: Promise<Ledger>): HTMLElement {
  const scanned = scannedCode();
  const input = h('input', {
    id: 'number',
    name: 'number',
    value: scanned.number,
    autocomplete: 'off',
    autocapitalize: 'characters',
    spellcheck: 'false',
    required: true
  });
  const verdict = h('div', {'aria-live': 'polite'});
  const notANumber = (meant?: string) =>
      h('p', {class: 'error', role: 'alert'}, meant ? translate('did_you_mean') : translate('bad_number'), ' ',
        meant ? h('button', {
          type: 'button',
          click: () => {
            input.value = meant;
            void check();
          }
        },
                  meant) :
                null);
  const check = async(): Promise<void> => {
    const {number, meant} = certificateId(input.value);
    if (!number) return replace(verdict, notANumber(meant));
    const code = number === scanned.number ? scanned : {number, envelope: '', seed: ''};
    const cache = loadOfflineCache();
    replace(
        verdict, h('p', {class: 'soft'}, translate('asking')),
        cache && code.envelope ? checkQrCodeOffline(cache, code) : null);
    try {
      const ledger = await opening;
      const mayExist = async () => {
        const [checked = {}] = await ledger.query('check', {number});
        return foundId(checked) !== undefined || checked['verdict'] === 'not_connected';
      };
      if (meant && !await mayExist()) return replace(verdict, notANumber(meant));
      await showChecked(ledger, verdict, number, code);
    } catch (error) {
      const offline = error instanceof Refusal && error.reason === 'UNAVAILABLE';
      const why = error instanceof Error ? error.message : String(error);
      replace(
          verdict,
          h('p', {class: 'warning', role: 'status'}, offline ? translate('no_line') : translate('failed', {why})),
          offline ? checkQrCodeOffline(cache, code) : null);
    }
  };
  const submit = (event: Event) => {
    event.preventDefault();
    void check();
  };
  const form =
      h('form', {class: 'check', submit}, h('label', {'for': 'number'}, translate('check_label')),
        h('div', {class: 'row'}, input, h('button', {type: 'submit', class: 'primary'}, translate('check'))));
  if (scanned.number) void check();
  return h(
      'section', {class: 'card pad stack front'}, h('h1', {}, translate('check_title')), form, verdict,
      scanned.number ? null : h('p', {class: 'soft'}, translate('check_scan')));
}

function section(title: HTMLElement, ...content: Child[]): HTMLElement {
  return h('section', {class: 'card'}, h('header', {}, h('h2', {}, title)), content);
}
function lines(rows: Row[], empty: TextKey, line: (row: Row) => Child): HTMLElement {
  return rows.length === 0 ? h('p', {class: 'pad soft'}, translate(empty)) :
                             h('ul', {class: 'list'}, rows.map((row) => h('li', {}, line(row))));
}

/// Shows the participants, the latest decisions, and the measures in force.
async function showLedger(ledger: Ledger, place: HTMLElement): Promise<void> {
  const [participants, decided, measures] = await Promise.all([
    ledger.query('participants'), ledger.query('decisions', {order: '-decided', limit: 5}), ledger.query('measures')
  ]);
  const here = participants.filter((row) => !ledger.hasPassed(row['withdrawn']));
  const known = namesByCode(participants);
  const nameOf = (code: Row[string]) => known.get(String(code)) ?? regionName(String(code));
  const names = (rows: Row[]) =>
      h('p', {},
        rows.map(({code}) => ({code, name: nameOf(code)}))
            .sort((one, other) => one.name.localeCompare(other.name, language))
            .map(({code, name}, index) => [index > 0 ? ' · ' : '', link(`/participant/${code}`, name)]));
  const unconnected = here.filter(isUnconnected);
  const others = unconnected.length === 0 ?
      null :
      h('details', {id: 'unconnected'},
        h('summary', {}, translate('roll_unconnected'), ' ', h('span', {class: 'count'}, count(unconnected.length))),
        names(unconnected));
  const decision = (row: Row) =>
      [link(`/record/motion/${row['id']}`, String(row['subject']).replace(':', ' ')),
       h('small', {}, day(row['decided']))];
  const measure = (row: Row) =>
      [link(`/record/measure/${row['id']}`, nameOf(row['target'])),
       h('small', {}, `${translateName(String(row['kind']))} · ${day(row['from'])}`)];
  replace(
      place,
      section(
          link('/participants', translate('nav_participants')),
          h('div', {class: 'pad stack'}, names(here.filter((row) => !isUnconnected(row))), others)),
      section(
          link('/measures', translate('measures')),
          lines(measures.filter((row) => !row['to']), 'no_measures', measure)),
      section(link(tablePage('decisions'), translate('decisions')), lines(decided, 'no_decisions', decision)));
}

/// Shows the front page. The check form appears at once. The callback `head` adds the page header after the node has
/// responded.
export async function showFront(
    opening: Promise<Ledger>, page: HTMLElement, head: (ledger: Ledger) => void = () => {}): Promise<void> {
  const below = h('div', {class: 'cols'});
  replace(page, checkForm(opening), below);
  const ledger = await opening.catch((error: Error) => {
    // After a scan, the check form already reports this error.
    if (!scannedCode().number) replace(below, h('p', {class: 'warning', role: 'status'}, error.message));
  });
  if (!ledger) return;
  head(ledger);
  await showLedger(ledger, below);
}
