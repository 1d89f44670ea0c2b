// A script that pages.cc inlines in the public page. It requests the visitor's translations while the page's main
// script is still loading, which saves a round trip in every language other than English.
import {chosenLanguage, wordsPath} from './words/language';

const language = chosenLanguage();
if (language !== 'en') {
  // Without `crossOrigin`, the browser would not reuse the response for fetch().
  const attributes = {rel: 'preload', as: 'fetch', crossOrigin: 'anonymous', href: wordsPath('public', language)};
  document.head.append(Object.assign(document.createElement('link'), attributes));
}
