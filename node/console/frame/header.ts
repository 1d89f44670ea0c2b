// The frame of every page: network banners, the account controls, the language selector, the navigation and the footer.
import {clockOffsetText} from '../api/clock';
import {Ledger, Row} from '../api/ledger';
import {Child, h, link, replace} from '../ui/dom';
import {icon} from '../ui/icons';
import {redraw} from '../ui/router';
import {WordsFile} from '../words/language';
import {day, language, languageChoices, loadTranslations, participantName, selectLanguage, TextKey, translate} from '../words/words';

/// Links in the navigation: the first segment of a page's path, and its label.
export type Navigation = [string, TextKey][];

export const publicNavigation: Navigation = [
  ['', 'check'], ['figures', 'nav_figures'], ['measures', 'nav_measures'], ['participants', 'nav_participants'],
  ['library', 'nav_library'], ['audit', 'nav_audit'], ['more', 'nav_more']
];

const product = 'Kimberlite';
let titlePrefix = '';

/// Names the browser's tab after the last heading, which belongs to the topmost step if one is open.
function updateTitle(): void {
  const heading = [...document.querySelectorAll('main h1')].pop()?.textContent;
  document.title = `${titlePrefix}${heading ? `${heading} – ` : ''}${product}`;
}

/// Puts `prefix` before the title of the browser's tab, until the next page begins.
export function setTitlePrefix(prefix: string): void {
  titlePrefix = prefix;
  updateTitle();
}

const headings = new MutationObserver(updateTitle);

/// Replaces the page with an empty one, and loads the `files` of the user's language. The old header and footer stay
/// until addFrame() replaces them.
export async function beginPage(...files: WordsFile[]): Promise<HTMLElement> {
  const page = h('main', {id: 'page', class: 'wrap stack', tabindex: -1});
  const before = document.querySelector('main');
  if (before)
    before.replaceWith(page);
  else
    replace(document.body, page);
  titlePrefix = '';
  headings.disconnect();
  headings.observe(page, {childList: true, subtree: true});
  await loadTranslations(...files);
  document.documentElement.lang = language;
  document.documentElement.dir = language === 'ar' ? 'rtl' : 'ltr';
  replace(page, h('p', {}, translate('loading')));
  return page;
}

function banners({status}: Ledger): Child {
  const apart = clockOffsetText();
  return [
    status.clock === 'replay' ? h('p', {class: 'banner'}, translate('replay', {day: day(status.ledger_time)})) : null,
    status.progressing ? null : h('p', {class: 'banner blocked'}, translate('behind', {why: status.why})),
    apart ? h('p', {class: 'banner', role: 'status'}, translate('clock_apart', {time: apart})) : null
  ];
}

function languageSelector(): HTMLElement {
  const change = () => {
    selectLanguage(selector.value);
    redraw();
  };
  const selector: HTMLSelectElement =
      h('select', {'aria-label': translate('language'), change},
        languageChoices().map(([tag, name]) => h('option', {value: tag, selected: tag === language}, name)));
  return selector;
}

/// The participant that operates the node. It is kept, so that not every page requests it.
let operator: Row<'participants'>|undefined;

/// Names the node's operator in the header's `label`. Throws Refusal.
async function showOperator(ledger: Ledger, label: HTMLElement): Promise<void> {
  const code = ledger.status.participant;
  if (operator?.['code'] !== code) [operator] = await ledger.query('participants', {code});
  if (operator) replace(label, participantName(code, String(operator['name'])));
}

function footer(): HTMLElement {
  return h(
      'footer', {class: 'foot noprint'},
      h('div', {class: 'wrap row'}, h('p', {}, translate('times_utc')),
        h('a', {href: '/audit', class: 'end'}, translate('front_audit'))));
}

/// Inserts the header above `page`, and the footer below it. The link to the page `here` is marked as current, or
/// else the link to More if `isInIndex`. `account` holds the controls for signing in or out.
export function addFrame(
    ledger: Ledger, page: HTMLElement,
    {navigation, here, isInIndex, account, search}:
        {navigation: Navigation, here: string, isInIndex?: boolean|undefined, account: Child, search?: Child}): void {
  if (!page.isConnected) return;  // the user has navigated elsewhere
  const government = h('small', {class: 'government'});
  // The frame is complete enough without the name, and the page itself reports a node that does not respond.
  showOperator(ledger, government).catch(() => undefined);
  const toggle = () => opener.setAttribute('aria-expanded', String(frame.classList.toggle('open')));
  const opener: HTMLElement =
      h('button', {type: 'button', class: 'phone end', 'aria-expanded': 'false', click: toggle}, icon('menu'),
        translate('menu'));
  const current = isInIndex && navigation.every(([path]) => path !== here) ? 'more' : here;
  const links = navigation.filter(([path]) => path !== 'library' || ledger.hasDocuments)
                    .map(
                        ([path, text]) =>
                            h('a', {href: `/${path}`, 'aria-current': path === current && 'page'}, translate(text)));
  const frame: HTMLElement = h(
      'header', {class: 'frame'},
      h('button', {type: 'button', class: 'sr', click: () => page.focus()}, translate('skip')),
      h('div', {class: 'top'},
        h('div', {class: 'wrap row'}, h('a', {href: '/', class: 'logo'}, icon('logo'), product), government, opener,
          h('div', {class: 'account row end'}, languageSelector(), link('/contacts', translate('nav_help')), account))),
      h('nav', {class: 'nav', 'aria-label': translate('menu')}, h('div', {class: 'wrap row'}, links, search)),
      banners(ledger));
  document.querySelector('header.frame')?.remove();
  document.querySelector('.foot')?.remove();
  document.body.prepend(frame);
  page.after(footer());
}
