// The front page's form that checks a certificate, by its typed number or its scanned QR code.
import {isUnavailable, Ledger, Row} from '../api/ledger';
import {loadOfflineCache} from '../checking/offline_cache';
import {showChecked} from '../checking/public_check';
import {checkQrCodeOffline} from '../checking/qr_check';
import {ScannedCode} from '../checking/qr_payload';
import {certificateId} from '../formats/codes';
import {append, h, replace} from '../ui/dom';
import {loadTexts, loadTranslations, translate} from '../words/words';

/// Parses the URL from a scanned QR code. Tolerates "%23" for "#" and trailing characters, which some apps add.
export function scannedCode(): ScannedCode {
  const text = decodeURIComponent(location.hash || location.pathname.slice(1)).replace(/^#/, '');
  const [number = ''] = text.split('.');
  const [, envelope = '', seed = ''] = /\.([\w-]*)\.?([\w-]{0,43})/.exec(text) ?? [];
  const copy = /^[1-9]\d*$/.test(envelope) ? {envelope: '', revision: envelope} : {envelope};
  return {number: certificateId(number).number ?? number.trim(), ...copy, seed};
}

/// Renders the check form, or only the result if a QR code was scanned. It works before the node has responded, and
/// shows the offline result in the meantime. Calls `onCheck` whenever it starts to check a number.
export function checkCard(opening: Promise<Ledger>, scanned: ScannedCode, onCheck: () => void): HTMLElement {
  // Only verdicts need these translations, so the form does not wait for them.
  const verdictWords = loadTranslations('schema');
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
  // The node decides whether a number can have so few digits. Otherwise the user must confirm the zeros.
  const completed = (number: string) => opening.then((ledger) => ledger.query('check', {number}))
                                            .then(([row]) => String(row?.['number'] ?? ''), () => '');
  const check = async(): Promise<void> => {
    replace(verdict, h('p', {class: 'soft'}, translate('asking')));
    const [hasTexts] = await Promise.all([loadTexts('checks', 'seal_title'), verdictWords]);
    if (!hasTexts) return replace(verdict, h('p', {class: 'warning', role: 'status'}, translate('no_answer')));
    const {meant, number = meant && await completed(input.value)} = certificateId(input.value);
    if (!number) return replace(verdict, notANumber(meant));
    onCheck();
    const code = number === scanned.number ? scanned : {number, envelope: '', seed: ''};
    const cache = loadOfflineCache();
    if (cache && code.envelope) append(verdict, checkQrCodeOffline(cache, code));
    try {
      const ledger = await opening;
      const mayExist = async () => {
        const [checked = {} as Row<'check'>] = await ledger.query('check', {number});
        return checked['id'] !== undefined || checked['verdict'] === 'not_connected';
      };
      if (meant && !await mayExist()) return replace(verdict, notANumber(meant));
      await showChecked(ledger, verdict, number, code);
    } catch (error) {
      const offline = isUnavailable(error);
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
  const isScan = scanned.number && (scanned.envelope || scanned.revision);
  if (scanned.number) void check();
  return h(
      'section', {class: 'card pad stack'}, h('h2', {}, translate('check_title')),
      isScan ? h('b', {}, h('bdi', {}, scanned.number)) : form, verdict,
      h('p', {class: 'soft'}, translate('check_scan')));
}
