// The signed-in user's key: saving it in this browser, and replacing an unprotected copy.
import {holderName, withPerson} from '../account/sign_in';
import {Ledger} from '../api/ledger';
import {optional} from '../api/optional_data';
import {ownName} from '../api/person_names';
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

import {backupCard} from './new_key';
import {newPassphraseFields} from './passphrase';
import {keyFileCard} from './sign_in_form';

function saveKeyForm(store: KeyStore, key: Key, name: string): HTMLElement {
  const passphrase = newPassphraseFields();
  const submit = async () => {
    if (passphrase.errors().length > 0) return passphrase.errors();
    await store.save(key, name, passphrase.value());
    navigate(startPageOf(key));
    return showNotice(translate('key_saved'));
  };
  const heading = h('div', {}, h('h2', {}, translate('save_key')), h('p', {class: 'soft'}, translate('save_key_hint')));
  return formCard(unsaved, [heading, passphrase.fields], translate('save_key_button'), submit);
}

async function keyControls(ledger: Ledger, key: Key, name: string): Promise<Child> {
  const store = new KeyStore(ledger.status.chain_id);
  if (await store.unprotected()) {
    const warning = [h('h2', {}, translate('unprotected_key_title')), h('p', {}, translate('unprotected_key_text'))];
    return [alertBox('attention', warning), keyFileCard(ledger, redraw, true)];
  }
  const saved = await store.savedKeys().catch(() => []);
  const own = saved.find(({publicKey}) => publicKey === key.publicKey);
  return own ? [alertBox('done', translate('key_saved')), backupCard(own)] : saveKeyForm(store, key, name);
}

export async function showOwnKey(ledger: Ledger, page: HTMLElement, key: Key): Promise<void> {
  const name = await optional(ownName(ledger), '');
  const head = pageHead(translate('own_key_title'), {lead: withPerson(name, holderName(key))});
  const controls = await keyControls(ledger, key, name);
  replace(page, h('div', {class: 'narrow stack'}, head, controls, h('small', {}, translate('shared_computer'))));
}
