// The public front page: the certificate check, and an overview of participants, decisions and measures.
import {Ledger, Refusal, Row, tablePage} from '../api/ledger';
import {certificateId} from '../formats/codes';
import {Child, h, link, replace} from '../ui/dom';
import {count, day, participantName, translate, translateName} from '../words/words';

import {foundId} from './border_check';
import {showChecked} from './check';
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
    placeholder: 'BW-0002601',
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
  const form =
      h('form', {
        class: 'check',
        submit: (event) => {
          event.preventDefault();
          void check();
        }
      },
        h('label', {for: 'number'
        }, translate('check_label')), input, h('button', {type: 'submit'}, translate('check')));
  if (scanned.number) void check();
  return h('section', {class: 'front'}, h('h1', {}, translate('check_title')), form, verdict);
}

function section(title: HTMLElement, ...content: Child[]): HTMLElement {
  return h('section', {}, h('h2', {}, title), content);
}
function lines(rows: Row[], line: (row: Row) => Child): HTMLElement {
  return rows.length === 0 ? h('p', {}, translate('nothing')) : h('ul', {}, rows.map((row) => h('li', {}, line(row))));
}

/// Shows the participants, the latest decisions, and the measures in force.
async function showLedger(ledger: Ledger, place: HTMLElement): Promise<void> {
  const [participants, decided, measures] = await Promise.all([
    ledger.query('participants'), ledger.query('decisions', {order: '-decided', limit: 5}), ledger.query('measures')
  ]);
  const here = participants.filter((row) => !ledger.hasPassed(row['withdrawn']));
  const names = (rows: Row[]) =>
      h('p', {},
        rows.map(
            (row, index) =>
                [index > 0 ? ' · ' : '',
                 link(`/participant/${row['code']}`, participantName(String(row['code']), String(row['name'])))]));
  const unconnected = here.filter(isUnconnected);
  replace(
      place,
      section(
          link(tablePage('participants'), translate('roll')), names(here.filter((row) => !isUnconnected(row))),
          unconnected.length === 0 ? null :
                                     h('details', {id: 'unconnected'},
                                       h('summary', {}, translate('roll_unconnected'), ' ',
                                         h('span', {class: 'count'}, count(unconnected.length))),
                                       names(unconnected))),
      section(
          link(tablePage('decisions'), translate('decisions')),
          lines(
              decided,
              (row) =>
                  [`${day(row['decided'])}: `,
                   link(`/record/motion/${row['id']}`, String(row['subject']).replace(':', ' '))])),
      section(
          link(tablePage('measures'), translate('measures')),
          lines(
              measures.filter((row) => !row['to']),
              (row) =>
                  [link(`/record/measure/${row['id']}`, `${row['target']}: ${translateName(String(row['kind']))}`),
                   `, ${day(row['from'])}`])));
}

/// Shows the front page. The check form appears at once. The callback `head` adds the page header after the node has
/// responded.
export async function showFront(
    opening: Promise<Ledger>, page: HTMLElement, head: (ledger: Ledger) => void = () => {}): Promise<void> {
  const below = h('div', {class: 'columns'});
  replace(page, checkForm(opening), below);
  const ledger = await opening.catch((error: Error) => {
    // After a scan, the check form already reports this error.
    if (!scannedCode().number) replace(below, h('p', {class: 'warning', role: 'status'}, error.message));
  });
  if (!ledger) return;
  head(ledger);
  await showLedger(ledger, below);
}
