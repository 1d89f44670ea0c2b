// The view that the page /verify and the standalone verifier share. It reads the file in the browser, and makes no
// request itself.
import {verifyEvidence} from '../proof/evidence';
import {Genesis, readGenesis} from '../proof/proof';
import {rejectingAs, Rejection, RejectionKind} from '../proof/rejection';
import {isSingleProof, verifySingleProof} from '../proof/single_proof';
import {Schema, toHex} from '../proof/wire';
import {Child, h, replace} from '../ui/dom';
import {icon} from '../ui/icons';
import {pageHead} from '../ui/layout';
import {translate} from '../words/words';

import {Comparison, Verified} from './comparison';
import {rejectionView} from './rejection_view';
import {Result, resultView, Trust} from './result_view';

/// A larger file is not read, because it could exhaust the browser's memory.
const fileBytesMax = 256 * 2 ** 20;

/// The rejections of a proof that another genesis document can end.
const genesisRejections: RejectionKind[] = ['needs_genesis', 'not_genesis', 'other_network'];

/// The node that serves the page.
export interface OwnNode {
  genesis: Genesis;
  compare: (file: Verified) => Promise<Comparison>;
}

type State = {
  kind: 'empty'|'checking'|'comparing'
}|{kind: 'verified', result: Result}|{kind: 'rejected', error: unknown};

async function bytesOf(file: File): Promise<Uint8Array> {
  if (file.size > fileBytesMax) throw new Rejection('not_evidence', 'the file is too large');
  return new Uint8Array(await file.arrayBuffer());
}

/// Rejects an unreadable file like a wrong one, so that the page asks for the document again.
async function genesisIn(file: File): Promise<Genesis> {
  const bytes = await bytesOf(file).catch(() => new Uint8Array());
  const genesis = rejectingAs('not_genesis', () => readGenesis(bytes));
  if (genesis.validators.length === 0) throw new Rejection('not_genesis', 'the document has no validators');
  return genesis;
}

function fileButton(id: string, text: string, isPrimary: boolean, select: (file: File) => void): HTMLElement {
  const input: HTMLInputElement =
      h('input', {type: 'file', id, change: () => input.files?.[0] && select(input.files[0])});
  return h('div', {}, input, h('label', {'for': id, class: isPrimary ? 'btn primary big' : 'btn'}, text));
}

export class VerifierView {
  readonly element = h('div', {
    class: 'stack evidence',
    dragover: (event) => event.preventDefault(),
    drop: (event) => this.drop(event as DragEvent)
  });
  private readonly trust: Trust;
  private state: State = {kind: 'empty'};
  private selected: File|undefined;
  /// The genesis document that the user selected for single proofs, if there is no node.
  private genesisFile: File|undefined;
  /// The number of checks begun. Only the result of the last one is shown.
  private checks = 0;

  constructor(private readonly schema: Schema, private readonly node?: OwnNode) {
    this.trust = node ? {typed: '', own: toHex(node.genesis.chainId)} : {typed: ''};
  }

  /// Renders the view in the current language. The result of the last file stays.
  draw(): void {
    const actions = this.state.kind === 'verified' ?
        h('button', {type: 'button', click: () => print()}, translate('evidence_print')) :
        null;
    const head = pageHead(translate('evidence_title'), {lead: translate('evidence_lead'), actions});
    replace(this.element, head, this.chooser(), this.outcome());
  }

  private get asksForGenesis(): boolean {
    const error = this.state.kind === 'rejected' && this.state.error;
    return !this.node && error instanceof Rejection && genesisRejections.includes(error.kind);
  }

  private outcome(): Child {
    const {state} = this;
    if (state.kind === 'empty') return null;
    if (state.kind === 'verified')
      return resultView(state.result, this.trust, this.schema, () => void this.check(this.selected));
    if (state.kind !== 'rejected')
      return h('label', {class: 'evidence-progress'}, translate(`evidence_${state.kind}`), h('progress'));
    const button =
        fileButton('genesis-file', translate('evidence_select_genesis'), true, (file) => this.useGenesis(file));
    return [h('div', {}, rejectionView(state.error)), this.asksForGenesis ? button : null];
  }

  private chooser(): HTMLElement {
    const isFirst = this.state.kind === 'empty';
    return h(
        'div', {class: `card pad noprint evidence-drop${isFirst ? ' first' : ''}`},
        h('div', {}, h('b', {}, this.selected ? h('bdi', {}, this.selected.name) : translate('evidence_drop')),
          h('p', {class: 'soft'}, icon('lock'), ' ', translate('evidence_private')),
          this.node ? h('p', {class: 'soft'}, translate('evidence_disclosed')) : null),
        fileButton(
            'evidence-file', translate(isFirst ? 'evidence_select' : 'evidence_select_other'), isFirst,
            (file) => this.select(file)));
  }

  private drop(event: DragEvent): void {
    const file = event.dataTransfer?.files[0];
    if (!file) return;  // the user may drop a text into the field for the fingerprint
    event.preventDefault();
    this.select(file);
  }

  private select(file: File): void {
    if (this.asksForGenesis && file.name.endsWith('.json')) return this.useGenesis(file);
    void this.check(file);
  }

  private useGenesis(file: File): void {
    this.genesisFile = file;
    void this.check(this.selected);
  }

  private async verify(bytes: Uint8Array, onProgress: (done: number, total: number) => void): Promise<Verified> {
    if (!isSingleProof(bytes)) return verifyEvidence(bytes, onProgress);
    return verifySingleProof(bytes, this.genesisFile ? await genesisIn(this.genesisFile) : this.node?.genesis);
  }

  private async check(selected: File|undefined): Promise<void> {
    if (!selected) return;
    this.selected = selected;
    const own = ++this.checks;
    const onProgress = (done: number, total: number) => {
      if (this.checks !== own) throw new Error('the user selected another file');
      this.element.querySelector('progress')?.setAttribute('value', String(done / total));
    };
    const show = (state: State) => {
      if (this.checks !== own) return;
      this.state = state;
      this.draw();
      this.element.querySelector<HTMLElement>('.verdict h2')?.focus();
    };
    show({kind: 'checking'});
    try {
      const file = await this.verify(await bytesOf(selected), onProgress);
      let comparison: Comparison = {outcome: 'not_compared'};
      if (this.node && file.fingerprint === this.trust.own) {
        show({kind: 'comparing'});
        comparison = await this.node.compare(file);
      }
      show({kind: 'verified', result: {fileName: selected.name, file, comparison}});
    } catch (error) {
      show({kind: 'rejected', error});
    }
  }
}
