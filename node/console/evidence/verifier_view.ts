// The view that the page /verify and the standalone verifier share. It reads the file in the browser, and sends
// nothing.
import {VerifiedEvidence, verifyEvidence} from '../proof/evidence';
import {Rejection} from '../proof/rejection';
import {Child, h, replace} from '../ui/dom';
import {icon} from '../ui/icons';
import {pageHead} from '../ui/layout';
import {translate} from '../words/words';

import {rejectionView} from './rejection_view';
import {resultView, Trust} from './result_view';

/// A larger file is not read, because it could exhaust the browser's memory.
const fileBytesMax = 256 * 2 ** 20;

type State = {
  kind: 'empty'
}|{kind: 'checking'}|{kind: 'verified', fileName: string, evidence: VerifiedEvidence}|
    {kind: 'rejected', error: unknown};

export class VerifierView {
  readonly element = h('div', {
    class: 'stack evidence',
    dragover: (event) => event.preventDefault(),
    drop: (event) => this.drop(event as DragEvent)
  });
  private readonly trust: Trust;
  private state: State = {kind: 'empty'};
  /// The file that the user selected last. The result of an earlier file is discarded.
  private selected: File|undefined;

  /// `own` is the chain id of the node that serves the page, if there is one.
  constructor(own?: string) {
    this.trust = own === undefined ? {typed: ''} : {typed: '', own};
  }

  /// Renders the view in the current language. The result of the last file stays.
  draw(): void {
    const actions = this.state.kind === 'verified' ?
        h('button', {type: 'button', click: () => print()}, translate('evidence_print')) :
        null;
    const head = pageHead(translate('evidence_title'), {lead: translate('evidence_lead'), actions});
    replace(this.element, head, this.chooser(), this.outcome());
  }

  private outcome(): Child {
    const {state} = this;
    if (state.kind === 'verified') return resultView(state.fileName, state.evidence, this.trust);
    if (state.kind === 'rejected') return h('div', {}, rejectionView(state.error));
    return state.kind === 'checking' ?
        h('label', {class: 'evidence-progress'}, translate('evidence_checking'), h('progress')) :
        null;
  }

  private chooser(): HTMLElement {
    const isFirst = this.state.kind === 'empty';
    const input: HTMLInputElement =
        h('input', {type: 'file', id: 'evidence-file', change: () => void this.check(input.files?.[0])});
    return h(
        'div', {class: `card pad noprint evidence-drop${isFirst ? ' first' : ''}`},
        h('div', {}, h('b', {}, this.selected ? h('bdi', {}, this.selected.name) : translate('evidence_drop')),
          h('p', {class: 'soft'}, icon('lock'), ' ', translate('evidence_private'))),
        h('div', {}, input,
          h('label', {'for': input.id, class: isFirst ? 'btn primary big' : 'btn'},
            translate(isFirst ? 'evidence_select' : 'evidence_select_other'))));
  }

  private drop(event: DragEvent): void {
    const file = event.dataTransfer?.files[0];
    if (!file) return;  // the user may drop a text into the field for the fingerprint
    event.preventDefault();
    void this.check(file);
  }

  private async check(file: File|undefined): Promise<void> {
    if (!file) return;
    this.selected = file;
    const onProgress = (done: number, total: number) => {
      if (this.selected !== file) throw new Error('the user selected another file');
      this.element.querySelector('progress')?.setAttribute('value', String(done / total));
    };
    const show = (result: State) => {
      if (this.selected !== file) return;
      this.state = result;
      this.draw();
      this.element.querySelector<HTMLElement>('.verdict h2')?.focus();
    };
    show({kind: 'checking'});
    try {
      if (file.size > fileBytesMax) throw new Rejection('not_evidence', 'the file is too large');
      const evidence = await verifyEvidence(new Uint8Array(await file.arrayBuffer()), onProgress);
      show({kind: 'verified', fileName: file.name, evidence});
    } catch (error) {
      show({kind: 'rejected', error});
    }
  }
}
