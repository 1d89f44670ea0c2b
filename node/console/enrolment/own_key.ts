// The signed-in user's key: saving it in this browser, and replacing an unprotected copy.
import {holderName} from '../account/sign_in';
import {Ledger} from '../api/ledger';
import {startPageOf} from '../frame/navigation';
import {KeyStore} from '../keys/key_store';
import {Key} from '../keys/keys';
import {Child, h, replace} from '../ui/dom';
import {formCard, unsaved} from '../ui/fields';
import {pageHead} from '../ui/layout';
import {navigate, redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {showNotice} from '../ui/step';
import {translate} from '../words/words';

import {newPassphraseFields} from './passphrase';
import {keyFileCard} from './sign_in_form';

function saveKeyForm(store: KeyStore, key: Key): HTMLElement {
  const passphrase = newPassphraseFields();
  const submit = async () => {
    if (passphrase.errors().length > 0) return passphrase.errors();
    await store.save(key, passphrase.value());
    navigate(startPageOf(key));
    return showNotice(translate('key_saved'));
  };
  const heading = h('div', {}, h('h2', {}, translate('save_key')), h('p', {class: 'soft'}, translate('save_key_hint')));
  return formCard(unsaved, [heading, passphrase.fields], translate('save_key_button'), submit);
}

async function keyControls(ledger: Ledger, key: Key): Promise<Child> {
  const store = new KeyStore(ledger.status.chain_id);
  if (await store.unprotected()) {
    const warning = [h('h2', {}, translate('unprotected_key_title')), h('p', {}, translate('unprotected_key_text'))];
    return [alertBox('attention', warning), keyFileCard(ledger, redraw, true)];
  }
  const saved = await store.savedKeys().catch(() => []);
  const isSaved = saved.some(({publicKey}) => publicKey === key.publicKey);
  return isSaved ? alertBox('done', translate('key_saved')) : saveKeyForm(store, key);
}

export async function showOwnKey(ledger: Ledger, page: HTMLElement, key: Key): Promise<void> {
  const head = pageHead(translate('own_key_title'), {lead: holderName(key)});
  const controls = await keyControls(ledger, key);
  replace(page, h('div', {class: 'narrow stack'}, head, controls, h('small', {}, translate('shared_computer'))));
}
