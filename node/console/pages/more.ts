// The index of the pages that the user's navigation lacks.
import {Ledger} from '../api/ledger';
import {navigationOf} from '../frame/navigation';
import {Context} from '../governance/context';
import {draftChooser} from '../governance/event_forms';
import {Child, h, link, replace} from '../ui/dom';
import {card, pageHead} from '../ui/layout';
import {TextKey, translate} from '../words/words';

interface Destination {
  path: string;
  title: TextKey;
  text: TextKey;
  isPublic?: true;  ///< set if a visitor of a members-only network can use the page
}

const controls: Destination[] = [
  {path: 'certificates', title: 'nav_certificates', text: 'more_certificates'},
  {path: 'measures', title: 'nav_measures', text: 'more_measures', isPublic: true},
  {path: 'reports?list=enforcement', title: 'tab_enforcement', text: 'do_incident_report'},
  {path: 'indicators', title: 'nav_indicators', text: 'more_indicators'},
  {path: 'reports?list=mines', title: 'tab_mines', text: 'more_mines'},
  {path: 'reports?list=footprints', title: 'tab_footprints', text: 'more_footprints'},
];
const figures: Destination[] = [
  {path: 'figures', title: 'nav_figures', text: 'more_figures', isPublic: true},
  {path: 'flows', title: 'flows_title', text: 'more_flows'},
  {path: 'reports?list=statistics', title: 'tab_statistics', text: 'more_statistics'},
  {path: 'reports?list=annual', title: 'list_annual_reports', text: 'more_annual'},
  {path: 'library', title: 'nav_library', text: 'more_library', isPublic: true},
];
const scheme: Destination[] = [
  {path: 'participants', title: 'nav_participants', text: 'more_participants', isPublic: true},
  {path: 'scheme', title: 'nav_scheme', text: 'more_scheme'},
  {path: 'reviews', title: 'nav_reviews', text: 'more_reviews', isPublic: true},
  {path: 'reports?list=compliance', title: 'tab_compliance', text: 'more_compliance'},
  {path: 'reports?list=assistance', title: 'tab_assistance', text: 'more_assistance'},
];
const corrections: Destination = {
  path: 'reports?list=corrections',
  title: 'list_corrections',
  text: 'more_corrections'
};
const explorer: Destination = {
  path: 'explorer',
  title: 'nav_explorer',
  text: 'more_explorer',
  isPublic: true
};

function isOffered({key, status, hasDocuments}: Ledger, {path, isPublic}: Destination): boolean {
  if (navigationOf(key).some(([shown]) => shown === path) || (path === 'library' && !hasDocuments)) return false;
  const isMember = key !== undefined && !['trader', 'administrator', 'delegate'].includes(key.kind);
  return isPublic || isMember || status.log_readers === 'public';
}

const item = (control: Child, text: TextKey) => h('li', {}, control, h('small', {}, translate(text)));

export async function showMore(context: Context, page: HTMLElement): Promise<void> {
  const {ledger} = context;
  const {key} = ledger;
  const items = (...all: Destination[]) =>
      all.filter((one) => isOffered(ledger, one)).map(({path,
                                                        title,
                                                        text}) => item(link(`/${path}`, translate(title)), text));
  const own = key && key.kind !== 'trader' && context.isParty(key.party) ?
      [
        item(draftChooser(context), 'more_draft'),
        item(link(`/participant/${key.party}?list=keys`, translate('own_settings')), 'more_settings')
      ] :
      [];
  const group = (title: TextKey, all: HTMLElement[]) =>
      all.length > 0 ? card(translate(title), h('ul', {class: 'pad stack'}, all)) : null;
  replace(
      page, pageHead(translate('nav_more')),
      h('div', {class: 'index'}, group('more_of_controls', items(...controls)),
        group('more_of_figures', items(...figures)), group('more_of_scheme', items(...scheme)),
        group('more_of_ledger', [...items(corrections), ...own, ...items(explorer)])));
}
