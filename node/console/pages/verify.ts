// Verifies an evidence file or a proof against this node's log, and offers the standalone verifier for download.
import {Ledger} from '../api/ledger';
import {genesisOf} from '../api/proofs';
import {compareWithNode} from '../evidence/node_comparison';
import {VerifierView} from '../evidence/verifier_view';
import {h, replace} from '../ui/dom';
import {icon} from '../ui/icons';
import {card, padded} from '../ui/layout';
import {translate} from '../words/words';

export async function showVerify(ledger: Ledger, page: HTMLElement): Promise<void> {
  const [schema, genesis] = await Promise.all([ledger.schema(), genesisOf(ledger)]);
  const view = new VerifierView(schema, {genesis, compare: (file) => compareWithNode(ledger, file)});
  view.draw();
  const save =
      h('a', {class: 'btn', href: '/verifier.html', download: 'kimberlite-verifier.html'}, icon('download'),
        translate('evidence_offline_save'));
  const offline = card(
      translate('evidence_offline'),
      padded(
          h('p', {}, translate('evidence_offline_text')), h('p', {}, save),
          h('p', {}, translate('evidence_offline_check'))));
  replace(page, view.element, h('div', {class: 'noprint'}, offline));
}
