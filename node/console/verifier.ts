// Entry point of the standalone verifier: one HTML file that verifies evidence files and proofs without a node.
import concernsEn from 'generated/concerns.json';

import {VerifierView} from './evidence/verifier_view';
import {h, replace} from './ui/dom';
import {icon, useAllIcons} from './ui/icons';
import concernsAr from './words/concerns/ar.json';
import concernsFr from './words/concerns/fr.json';
import concernsPt from './words/concerns/pt.json';
import concernsRu from './words/concerns/ru.json';
import concernsZh from './words/concerns/zh.json';
import {custodyTexts} from './words/en/custody';
import {evidenceTexts} from './words/en/evidence';
import {publicEnglish} from './words/en/public';
import * as evidenceAr from './words/evidence/ar.json';
import * as evidenceFr from './words/evidence/fr.json';
import * as evidencePt from './words/evidence/pt.json';
import * as evidenceRu from './words/evidence/ru.json';
import * as evidenceZh from './words/evidence/zh.json';
import * as publicAr from './words/public/ar.json';
import * as publicFr from './words/public/fr.json';
import * as publicPt from './words/public/pt.json';
import * as publicRu from './words/public/ru.json';
import * as publicZh from './words/public/zh.json';
import {language, languageChoices, selectLanguage, translate, useEnglish, useTranslations, Words} from './words/words';

const translations: Record<string, Partial<Words>> = {
  ar: {...publicAr, ...evidenceAr, ...concernsAr},
  fr: {...publicFr, ...evidenceFr, ...concernsFr},
  pt: {...publicPt, ...evidencePt, ...concernsPt},
  ru: {...publicRu, ...evidenceRu, ...concernsRu},
  zh: {...publicZh, ...evidenceZh, ...concernsZh},
};

// pages.cc puts the schema into the page.
const view = new VerifierView(JSON.parse(document.getElementById('schema')?.textContent ?? ''));
const selector: HTMLSelectElement =
    h('select', {change: changeLanguage},
      languageChoices().map(([tag, name]) => h('option', {value: tag, selected: tag === language}, name)));

function draw(): void {
  useTranslations(translations[language] ?? {});
  document.documentElement.lang = language;
  document.documentElement.dir = language === 'ar' ? 'rtl' : 'ltr';
  document.title = `${translate('evidence_title')} – Kimberlite`;
  selector.setAttribute('aria-label', translate('language'));
  view.draw();
}

function changeLanguage(): void {
  selectLanguage(selector.value);
  draw();
}

useAllIcons();
useEnglish({...publicEnglish, ...custodyTexts, ...evidenceTexts, ...concernsEn});
const logo = h('span', {class: 'logo'}, icon('logo'), 'Kimberlite');
replace(
    document.body,
    h('header', {class: 'frame'},
      h('div', {class: 'top'}, h('div', {class: 'wrap row'}, logo, h('div', {class: 'end'}, selector)))),
    h('main', {class: 'wrap'}, view.element));
draw();
