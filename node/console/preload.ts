// A script that pages.cc inlines in every page, so that it runs while the page's main script is still loading.
import type {WorkerRequest} from './keys/key_session';
import {openKeyWorker} from './keys/key_worker_port';
import {hasSignInMarker} from './keys/sign_in_marker';
import {chosenLanguage, wordsPath} from './words/language';

// The key worker signs the user out a few seconds after the last page has closed. On a slow connection, the main script
// takes longer than that, so tell the worker now that this page is open.
try {
  if (hasSignInMarker()) openKeyWorker().postMessage({name: 'current', values: []} as WorkerRequest);
} catch {
  // Without a shared worker or storage, no key survives a page load.
}

// Requesting the translations now saves a round trip in every language other than English.
const language = chosenLanguage();
if (language !== 'en') {
  // Without `crossOrigin`, the browser would not reuse the response for fetch().
  const attributes = {rel: 'preload', as: 'fetch', crossOrigin: 'anonymous', href: wordsPath('public', language)};
  document.head.append(Object.assign(document.createElement('link'), attributes));
}
