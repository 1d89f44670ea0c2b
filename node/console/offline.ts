// Entry point of the script that updates the public page's offline cache. The page loads it last, because it contains
// the proof verifier, which the visitor should not have to wait for.
import {openLedger} from './api/ledger';
import {updateOfflineCache} from './checking/offline_cache';

// Ignore errors: some browsers, for example in private windows, store nothing.
openLedger().then(updateOfflineCache).catch(() => undefined);
