// The operator's status page: whether the network is making progress, and which nodes are offline.
import {Ledger, openLedger} from '../api/ledger';
import {h, link, replace} from '../ui/dom';
import {count, TextKey, translate} from '../words/words';

const everyMs = 5_000;

export async function showNode(ledger: Ledger, page: HTMLElement): Promise<void> {
  const {status} = ledger;
  const line = (name: TextKey, value: string|number) =>
      h('tr', {}, h('th', {scope: 'row'}, translate(name)), h('td', {}, value));
  replace(
      page, h('h1', {}, translate('node_title', {who: status.participant})),
      h('div', {class: status.progressing ? 'verdict good' : 'verdict bad', role: 'status'},
        h('strong', {}, translate(status.progressing ? 'node_fine' : 'node_stands')), h('p', {}, status.why)),
      h('h2', {}, translate('node_peers')), h('ul', {class: 'peers'}, status.peers.map((peer) => {
        const away = !peer.connected || status.away.includes(peer.participant);
        return h(
            'li', {class: away ? 'bad' : 'good'}, h('strong', {}, peer.participant),
            ` ${translate(away ? 'node_away' : 'node_connected')}`, h('small', {}, ` ${peer.address}`));
      })),
      h('table', {}, line('node_height', count(status.final_height)), line('node_leaves', count(status.log_size)),
        line('node_signatures', status.checkpoint_signatures), line('node_pool', count(status.pool_envelopes)),
        line('node_evidence', status.evidence), line('node_rules', `${status.rules} / ${status.rules_known}`),
        line('node_software', status.software)),
      h('p', {}, translate(status.validator ? 'node_votes' : 'node_follows'), ' · ',
        link('/metrics', translate('node_metrics'))));
  const again = (next: Ledger) => page.isConnected ? showNode(next, page) : undefined;
  setTimeout(() => void openLedger().then(again).catch(() => again(ledger)), everyMs);
}
