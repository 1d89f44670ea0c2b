// The page on which an officer positions the certificate's fields on the participant's preprinted form, at real size.
// The layout can be shared with colleagues as a file.
import {Ledger, Row} from '../api/ledger';
import {LayoutEditor} from '../printing/layout_editor';
import {officerName} from '../printing/officer';
import {bilingualMark, dayOnly, namesOnPaper, Sheet} from '../printing/sheet';
import {h, replace} from '../ui/dom';
import {pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {translate} from '../words/words';

/// Returns a sample certificate with every field filled in. It uses the longest participant name, to show whether the
/// boxes are wide enough.
async function sampleSheet(
    ledger: Ledger, {party, holder}: NonNullable<Ledger['key']>, participants: Row<'participants'>[]): Promise<Sheet> {
  const longest =
      participants.reduce((one, other) => String(other['name']).length > String(one['name']).length ? other : one);
  const today = dayOnly(ledger.status.ledger_time);
  const goods = (hs: string, carats: number) =>
      ({key: '', entry: 0, hs, weight_centicarats: carats * 100, value_cents: carats * 10_000});
  const company = {name: translate('form_sample_company'), address: translate('form_sample_address')};
  const certificate = {
    number: `${party}-0000000`,
    exporter: party,
    exporter_trader: `${party}-TRADER-01`,
    importer: longest['code'],
    importer_trader: `${longest['code']}-TRADER-01`,
    origin: party,
    issuing_body: holder,
    issue_date: today,
    expiry_date: today,
    parcels: 12,
    ...goods('', 23_700)
  };
  return {
    ledger,
    revision: 2,
    certificate: certificate as Partial<Sheet['certificate']>as Sheet['certificate'],
    kinds: [goods('710210', 1_200), goods('710221', 10_000), goods('710231', 12_500)],
    companies: {exporter: company, importer: company},
    mark: bilingualMark(() => translate('paper_specimen')),
    print: 1,
    authority: {name: translate('letterhead_name'), address: '', contact: ''},
    qrFragment: certificate.number,
    officer: await officerName(ledger) || translate('form_officer'),
    ...namesOnPaper(participants)
  };
}

export async function showLayoutEditor(ledger: Ledger, page: HTMLElement): Promise<void> {
  const {key} = ledger;
  if (!key?.exporting)
    return replace(page, pageHead(translate('form_title')), alertBox('progress', translate('form_exporters_only')));
  const setting = new LayoutEditor(key.party, await sampleSheet(ledger, key, await ledger.query('participants')));
  page.classList.add('form-page');
  replace(page, h('div', {class: 'noprint'}, pageHead(translate('form_title'))), setting.element);
  setting.fit();
}
