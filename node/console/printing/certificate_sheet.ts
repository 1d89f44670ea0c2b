// The standard certificate on plain paper. Only an original has the QR code, the places to sign and stamp, and the
// import confirmation.
import {Side} from '../api/company_names';
import {Cell, Row} from '../api/ledger';
import {hsCode, printedDetails} from '../checking/printed_details';
import {amountOf} from '../proof/decode';
import {Fields} from '../proof/wire';
import {originsIn, territoryName} from '../records/origins';
import {Child, h} from '../ui/dom';
import {inEnglish, language, moment, TextKey, translate} from '../words/words';

import {box, boxes, caption, editionText, kindText, phrase, stacked, Width} from './boxes';
import {changeBoxes} from './change_boxes';
import {importSlip} from './import_slip';
import {companyOnPaper, concernsOnPaper, oneLine, qrCodeImage, Sheet, specimenText, watermark} from './sheet';

/// Returns the sheet's rows as the fields of a certificate's record.
function recordOf({certificate, kinds}: Sheet): Fields {
  const decimal = (hundredths: Cell) => hundredths === undefined ? null : amountOf(BigInt(hundredths));
  const amounts = (row: Row<'certificates'|'certificates_hs'>) =>
      ({carats: decimal(row['weight_centicarats']), usd: decimal(row['value_cents'])});
  const {codes, hasUnknown} = originsIn(certificate);
  return {
    ...certificate as Fields,
    ...amounts(certificate),
    mined_carats: decimal(certificate['mined_centicarats'] || undefined),
    origins: codes,
    unknown_origin: hasUnknown,
    hs: kinds.map((row) => ({hs: String(row['hs']), ...amounts(row)}))
  };
}

/// Renders the details that a scan lists too. `missing` replaces an unknown one.
function detailsOf(sheet: Sheet) {
  const {names} = sheet;
  const load = () =>
      printedDetails(recordOf(sheet), new Map([...names.keys()].map((code) => [code, territoryName(code, names)])));
  const [own, english] = [load(), inEnglish(load)];
  const part = (name: string, key: 'label'|'text') => () => (language === 'en' ? english : own)[name]?.[key] ?? '';
  const value = (name: string, missing?: TextKey): Child =>
      own[name]?.text ? stacked(part(name, 'text'), {'data-detail': name}) : missing && phrase(missing);
  return {
    value,
    box: (width: Width, name: string, missing?: TextKey, below?: Child) =>
        box(width, own[name]?.box ?? '', stacked(part(name, 'label')), h('p', {class: 'stated'}, value(name, missing)),
            below),
    id: (name: string, after?: Child) => own[name]?.text ?
        h('small', {class: 'id-line'}, h('span', {}, stacked(part(name, 'label'))), ' ', value(name), after) :
        null
  };
}
type Details = ReturnType<typeof detailsOf>;

function heading(sheet: Sheet): Child {
  const country = () => territoryName(String(sheet.certificate['exporter']), sheet.names);
  return [
    h('header', {},
      h('div', {},
        h('p', {class: 'issuer'}, stacked(() => [country(), specimenText(sheet)].filter(Boolean).join(' · '))),
        h('h2', {}, phrase('paper_title'))),
      h('p', {class: 'edition'}, h('b', {}, stacked(() => kindText(sheet))), stacked(() => editionText(sheet)))),
    sheet.print ? null : h('p', {class: 'not-valid'}, phrase('paper_copy_banner'))
  ];
}

function checkBox(sheet: Sheet): HTMLElement {
  const site = sheet.ledger.status.public_address;
  const without = (why: TextKey) => h('p', {class: 'no-code'}, phrase(why));
  return box(
      'side', '', phrase('paper_check_title'),
      sheet.print ? qrCodeImage(sheet) ?? without('paper_no_address') : without('paper_copy_no_code'),
      site ? h('small', {}, phrase(sheet.print ? 'paper_check_scan' : 'paper_check_number'), h('b', {}, site)) : null);
}

/// A company with a longer name and address gets a row of its own.
const narrowCompanyLettersMax = 200;

function identification(sheet: Sheet, details: Details): HTMLElement {
  const {name, address, contact} = sheet.authority;
  const unnamed = () => sheet.print ? h('small', {class: 'by-hand'}, phrase('paper_name_by_hand')) :
                                      h('p', {}, phrase('paper_name_unknown'));
  const isLong = Object.values(sheet.companies)
                     .some((one) => one && one.name.length + one.address.length > narrowCompanyLettersMax);
  const party = (width: Width, number: number, side: Side) => box(
      width, number, phrase(`paper_${side}`), companyOnPaper(sheet, side) ?? unnamed(), details.id(`${side}_trader`));
  const authority = [
    name ? h('p', {class: 'stated'}, h('bdi', {}, name)) : unnamed(), h('p', {}, h('bdi', {}, oneLine(address))),
    h('p', {}, contact), details.id('issuing_body')
  ];
  return boxes(
      'identification', h('p', {class: 'box span-all statement'}, phrase('paper_text')), details.box(6, 'number'),
      details.box(3, 'issue_date'), details.box(3, 'expiry_date'), checkBox(sheet),
      box(12, 4, phrase('paper_authority'), authority), party(isLong ? 12 : 6, 5, 'exporter'),
      party(isLong ? 'all' : 6, 6, 'importer'));
}

/// A longer list of origins gets the sheet's whole width.
const narrowOriginsMax = 4;

function shipment({certificate, names, seals = []}: Sheet, details: Details): Child {
  const minedIn =
      stacked(() => certificate['mined_origin'] ? territoryName(String(certificate['mined_origin']), names) : '');
  const isWide = originsIn(certificate).codes.length > narrowOriginsMax;
  const zone = certificate['zone'] ? [phrase('field_zone'), `: ${certificate['zone']} `] : null;
  const sealText = seals.length > 0 ? seals.join(', ') : phrase('not_reported');
  return [
    boxes(
        '',
        details.box(
            isWide ? 'all' : 6, 'origin', 'paper_mixed',
            [
              details.id('mined_carats', [' · ', minedIn]),
              h('small', {}, zone, zone && certificate['allocated'] ? '· ' : null, details.value('allocated'))
            ]),
        details.box(isWide ? 12 : 6, 'exporter'), details.box('side', 'importer')),
    boxes(
        '', details.box(3, 'parcels'), box(9, 11, phrase('paper_seals'), h('p', {class: 'stated'}, sealText)),
        details.box('side', 'replaces', 'paper_none'))
  ];
}

/// The table has no empty line, and asterisks precede the totals, so that nothing can be added by hand.
function goods({kinds, confidential}: Sheet, details: Details): HTMLElement {
  const columns: [number, TextKey][] = [[13, 'name_hs'], [14, 'paper_goods'], [15, 'paper_weight'], [16, 'paper_usd']];
  const amounts = (suffix: string, guard = '') =>
      [h('td', {class: 'amount'}, guard, details.value(`carats${suffix}`), ' ct'),
       h('td', {class: 'amount'}, confidential ? null : `${guard}US$ `,
         details.value(`usd${suffix}`, 'paper_confidential'))];
  const line = ({hs}: Row<'certificates_hs'>) =>
      h('tr', {}, h('th', {scope: 'row'}, hsCode(hs)), h('td', {}, phrase(`paper_goods_${hs}` as TextKey)),
        amounts(`_${hs}`));
  const head = columns.map(([number, label]) => h('th', {scope: 'col'}, caption(number, phrase(label))));
  const total = h('tr', {}, h('th', {scope: 'row', colspan: 2}, phrase('paper_total')), amounts('', '*** '));
  return boxes(
      '',
      h('div', {class: 'box span-all goods-lines'},
        h('table', {}, h('thead', {}, h('tr', {}, head)), h('tbody', {}, kinds.map(line)), h('tfoot', {}, total))),
      confidential ? h('p', {class: 'box span-all'}, stacked(confidential)) : null);
}

function validation({print, officer}: Sheet): HTMLElement {
  const title = phrase('paper_validation');
  if (!print) return boxes('', box('all', '17, 18', title, h('p', {}, phrase('paper_copy_unsigned'))));
  const line = (label: TextKey, entry?: Child) => h('p', {}, entry, h('small', {}, phrase(label)));
  const lines = [line('paper_officer', h('bdi', {}, officer)), line('paper_place'), line('paper_signature')];
  return boxes(
      '', box(12, 17, title, h('p', {}, phrase('paper_valid_if')), h('div', {class: 'sign-lines'}, lines)),
      box('side', 18, phrase('paper_official_stamp')));
}

function footer(sheet: Sheet): HTMLElement {
  const {print, ledger, certificate} = sheet;
  const printed = () => translate('paper_printed', {time: moment(ledger.status.ledger_time)});
  const page = () => [certificate['number'], kindText(sheet), editionText(sheet), translate('paper_page')];
  return h(
      'footer', {}, h('p', {}, stacked(() => print ? `${translate('paper_travels')} ${printed()}` : printed())),
      h('p', {}, inEnglish(page).filter(Boolean).join(' · '), ' ', h('span', {class: 'page-number'}, '1/1')));
}

/// Renders everything on one page, which paginate() then divides.
export function certificateSheet(sheet: Sheet): HTMLElement {
  const details = detailsOf(sheet);
  return h(
      'article', {class: `sheet standard ${sheet.print ? 'original' : 'copy'}`, dir: 'ltr', lang: 'en'},
      h('div', {class: 'leaf', 'data-mark': watermark(sheet)}, heading(sheet), concernsOnPaper(sheet, stacked),
        identification(sheet, details), shipment(sheet, details), goods(sheet, details), validation(sheet),
        changeBoxes(sheet), sheet.print ? importSlip(sheet) : null, footer(sheet)));
}
