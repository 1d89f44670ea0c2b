// Lists the personal data, where it is kept and for how long, and what an erasure cannot reach.
import {Ledger, unlessRefused} from '../api/ledger';
import {Privacy, privacy} from '../api/privacy';
import {h, replace} from '../ui/dom';
import {card, emptyState, padded, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {dataTable} from '../ui/table';
import {count, moment, optionalText, translate} from '../words/words';

import {openErasureForm} from './erasure_form';
import {erasureList} from './erasure_list';

const otherPlaces = ['backups', 'ledger', 'documents', 'mail', 'browsers', 'paper'] as const;

function inventory({personal_data: stored}: Privacy): HTMLElement {
  const places = [...stored, {kind: 'mail', file: 'mail.sqlite'}];
  const files = (kind: string) =>
      places.filter((one) => one.kind === kind).map(({file}) => h('div', {}, h('bdi', {}, file)));
  return dataTable<string>(
      [
        {
          label: translate('privacy_records'),
          cell: (kind) => h('b', {}, optionalText(`personal_${kind}`) ?? kind),
          isUnlabelled: true
        },
        {
          label: translate('privacy_contents'),
          cell: (kind) => optionalText(`personal_${kind}_has`),
          isUnlabelled: true
        },
        {label: translate('privacy_file'), cell: files},
      ],
      [...new Set(places.map(({kind}) => kind))]);
}

export async function showPrivacy(ledger: Ledger, page: HTMLElement): Promise<void> {
  const title = translate('nav_privacy');
  const found = await unlessRefused(privacy(ledger), undefined);
  if (!found)
    return replace(page, pageHead(title), h('div', {class: 'card'}, emptyState(translate('privacy_forbidden'))));
  const {retention_years: years, restored, parties} = found;
  const actions =
      h('button', {type: 'button', class: 'primary', click: () => openErasureForm(ledger, parties)},
        translate('erasure_start'));
  replace(
      page, pageHead(title, {lead: translate('privacy_lead'), actions}),
      restored ? alertBox('attention', translate('privacy_restored', {time: moment(restored)})) : null,
      await erasureList(ledger), card(translate('privacy_inventory'), inventory(found)),
      card(
          translate('retention_title'),
          padded(
              h('p', {}, years ? translate('retention_years', {count: count(years)}) : translate('retention_none')),
              h('p', {class: 'soft'}, translate('retention_setting', {setting: 'office.retention_years'})))),
      card(
          translate('privacy_elsewhere'),
          padded(otherPlaces.map((place) => h('p', {}, translate(`elsewhere_${place}`))))));
}
