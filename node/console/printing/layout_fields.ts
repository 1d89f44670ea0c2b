// The fields that are printed on a preprinted form, each with its label, its content and its default position.
import {Child, h} from '../ui/dom';
import {translate, translateName} from '../words/words';

import {editionText, kindText} from './boxes';
import {bilingual, companyOnPaper, dayOnly, dollars, figure, originsOnPaper, qrCodeImage, revisionOnPaper, Sheet, unbroken, wholeNumber} from './sheet';

export interface Place {
  left: number;  ///< distance from the sheet's left edge; all lengths are in millimetres
  top: number;
  width: number;
  printed: boolean;
}

export interface FormField {
  name: string;
  title: () => string;
  text: (sheet: Sheet) => Child;
  place: Place;
}

function field(
    name: string, title: () => string, [left, top, width]: [number, number, number],
    text: FormField['text']): FormField {
  return {name, title, text, place: {left, top, width, printed: true}};
}

/// Returns the fields of the form's line for one HS code. They stay empty if the shipment has no such goods.
function goods(hs: string, top: number): FormField[] {
  const code = `${hs.slice(0, 4)}.${hs.slice(4)}`;
  const ofKind = (show: (row: Sheet['kinds'][number]) => Child) => ({kinds}: Sheet) =>
      kinds.filter((row) => String(row['hs']) === hs).map(show);
  return [
    field(`hs_${hs}`, () => `HS ${code}`, [20, top, 30], ofKind(() => unbroken(code))),
    field(
        `carats_${hs}`, () => `${code}: ${translate('carats')}`, [60, top, 40],
        ofKind((row) => figure(row['weight_centicarats']))),
    field(
        `usd_${hs}`, () => `${code}: ${translate('usd')}`, [110, top, 40], ofKind((row) => dollars(row['value_cents'])))
  ];
}

/// A form's box for the origin is small, so a longer list is printed as two-letter codes.
const namedOriginsMax = 2;

export const formFields: FormField[] = [
  field(
      'number', () => translateName('number'), [140, 25, 50],
      ({certificate}) => unbroken(String(certificate['number']))),
  field('exporter', () => translate('paper_exporter'), [20, 60, 80], ({certificate,
                                                                       who}) => who(certificate['exporter'])),
  field(
      'exporter_trader', () => translateName('exporter_trader'), [20, 72, 80],
      ({certificate}) => certificate['exporter_trader']),
  field('importer', () => translate('paper_importer'), [110, 60, 80], ({certificate,
                                                                        who}) => who(certificate['importer'])),
  field(
      'importer_trader', () => translateName('importer_trader'), [110, 72, 80],
      ({certificate}) => certificate['importer_trader']),
  field(
      'exporter_company', () => translate('form_exporter_company'), [20, 77, 80],
      (sheet) => companyOnPaper(sheet, 'exporter')),
  field(
      'importer_company', () => translate('form_importer_company'), [110, 77, 80],
      (sheet) => companyOnPaper(sheet, 'importer')),
  field('origin', () => translate('paper_origin'), [20, 90, 80], (sheet) => originsOnPaper(sheet, namedOriginsMax)),
  field(
      'authority_name', () => translate('paper_authority'), [20, 42, 170],
      ({authority}) => h('bdi', {class: 'company'}, authority.name)),
  field('authority', () => translate('paper_office_id'), [110, 90, 80], ({certificate}) => certificate['issuing_body']),
  field(
      'issued', () => translate('paper_issued'), [20, 105, 35],
      ({certificate}) => unbroken(dayOnly(certificate['issue_date']))),
  field(
      'expiry', () => translate('paper_expiry'), [65, 105, 35],
      ({certificate}) => unbroken(dayOnly(certificate['expiry_date']))),
  field('parcels', () => translate('parcels'), [110, 105, 30], ({certificate}) => wholeNumber(certificate['parcels'])),
  ...goods('710210', 125),
  ...goods('710221', 135),
  ...goods('710231', 145),
  field(
      'carats', () => `${translate('paper_total')}: ${translate('carats')}`, [60, 155, 40],
      ({certificate}) => figure(certificate['weight_centicarats'])),
  field(
      'usd', () => `${translate('paper_total')}: ${translate('usd')}`, [110, 155, 40],
      ({certificate, confidential}) =>
          dollars(certificate['value_cents'], '', confidential && bilingual(confidential))),
  field('revision', () => translate('form_revision'), [20, 175, 110], revisionOnPaper),
  field('code', () => translate('form_code'), [140, 175, 50], (sheet) => sheet.print ? qrCodeImage(sheet) : null),
  field(
      'print', () => translate('form_print_number'), [20, 25, 110],
      (sheet) => bilingual(() => [kindText(sheet), editionText(sheet)].filter(Boolean).join(' · '))),
  field(
      'officer', () => translate('form_officer'), [20, 240, 80], ({officer}) => h('span', {class: 'officer'}, officer)),
];
