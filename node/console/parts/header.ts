// The header of every page: network banners, sign-in controls, the language selector and the navigation.
import {Key} from '../keys/keys';
import {count, day, language, languageChoices, loadTranslations, selectLanguage, TextKey, translate} from '../words/words';

import {clockOffsetText} from './clock';
import {h, link, replace} from './dom';
import {Ledger} from './ledger';
import {redraw} from './router';

/// Replaces the page with an empty one, and loads the user's language. The old header stays until addHeader() replaces
/// it.
export async function beginPage(): Promise<HTMLElement> {
  const page = h('main', {id: 'page', tabindex: -1});
  const before = document.querySelector('main');
  if (before)
    before.replaceWith(page);
  else
    replace(document.body, page);
  await loadTranslations().catch(() => undefined);  // falls back to English
  document.documentElement.lang = language;
  document.documentElement.dir = language === 'ar' ? 'rtl' : 'ltr';
  document.title = translate('title');
  replace(page, h('p', {}, translate('loading')));
  return page;
}

/// Renders the links to the pages that are relevant to the key's role.
function navigation(key: Key|undefined, here: string): HTMLElement {
  const trader = key?.kind === 'trader';
  const offered: [string, TextKey][] = [['', 'nav_front']];
  if (trader)
    offered.push(['my', 'nav_my']);
  else
    offered.push(['today', 'nav_today']);
  if (key?.exporting) offered.push(['new', 'nav_new']);
  if (key && !trader) offered.push(['events', 'nav_events']);
  if (!trader) offered.push(['scheme', 'nav_scheme']);
  offered.push(['figures', 'nav_figures'], ['node', 'nav_node']);
  return h(
      'nav', {},
      offered.map(
          ([path, text]) =>
              h('a', {href: `/${path}`, 'aria-current': path === here ? 'page' : undefined}, translate(text))));
}

/// Inserts the header above `page`. The parameter `here` is the current page's name, `place` holds the sign-in
/// controls, and `search` is the search box.
export function addHeader(
    ledger: Ledger, page: HTMLElement, here: string, place: HTMLElement, search?: HTMLElement): void {
  const {status, key} = ledger;
  const apart = clockOffsetText();
  const languages: HTMLSelectElement =
      h('select', {
        'aria-label': translate('language'),
        change: () => {
          selectLanguage(languages.value);
          redraw();
        }
      },
        languageChoices().map(([tag, name]) => h('option', {value: tag, selected: tag === language}, name)));
  if (!page.isConnected) return;  // the user has navigated elsewhere
  document.querySelector('header.top')?.remove();
  page.before(h(
      'header', {class: 'top'},
      status.clock === 'replay' ? h('p', {class: 'replay'}, translate('replay', {day: day(status.ledger_time)})) : null,
      status.progressing ? null : h('p', {class: 'replay bad'}, translate('behind', {why: status.why})),
      apart ? h('p', {class: 'replay', role: 'status'}, translate('clock_apart', {time: apart})) : null,
      h('div', {class: 'bar'},
        link('/', h('strong', {}, translate('title')), h('small', {}, ` ${status.network_name}`)), place, languages),
      h('div', {class: 'menu'}, navigation(key, here), search)));
}

/// Shows the number of pending duties in the menu and in the tab's title.
export function showDutyCount(counted: number): void {
  document.title = `${counted > 0 ? `(${count(counted)}) ` : ''}${translate('title')}`;
  const today = document.querySelector('nav a[href="/today"]');
  today?.querySelector('.count')?.remove();
  if (counted > 0) today?.append(' ', h('span', {class: 'count'}, count(counted)));
}
