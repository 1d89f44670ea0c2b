// The page of a chain of custody. It shows the node's tables at once, and then checks them against the evidence file.
import {reportDownload} from '../api/activity';
import {Ledger, Refusal} from '../api/ledger';
import {namesByCode} from '../api/participant_names';
import {catchUp} from '../api/table_lag';
import {idsOf} from '../checking/border_check';
import {verifiedMark} from '../checking/verification';
import {loadConcerns} from '../concerns/load';
import {certificateId} from '../formats/codes';
import {Chain} from '../proof/chain';
import {VerifiedEvidence} from '../proof/evidence';
import {Child, h, link, replace} from '../ui/dom';
import {messageOf} from '../ui/fields';
import {icon} from '../ui/icons';
import {backLink, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {carats, day, TextKey, translate} from '../words/words';

import {assessedIds, ChainConcerns, provenConcerns, reportedConcerns, withProvenConcerns} from './chain_concerns';
import {chainSections} from './chain_view';
import {isSameChain} from './comparison';
import {loadChain} from './load_chain';
import {whereText} from './step_texts';

interface Evidence {
  file: Uint8Array;
  verified: VerifiedEvidence;
}

/// The functions of evidence/download.ts, which this folder may not import.
export interface EvidenceFiles {
  fetchEvidence: (ledger: Ledger, id: string) => Promise<Evidence>;
  saveEvidence: (file: Uint8Array, id: string) => void;
}

/// A chain with more steps is verified only on request, because each step adds about a kilobyte to the download.
const automaticStepsMax = 300;

function whyRefused({key}: Ledger): TextKey {
  if (key?.kind === 'trader') return 'custody_refused_trader';
  return key?.kind === 'observer' ? 'custody_refused_observer' : 'custody_refused_anonymous';
}

/// Returns what an officer must know before giving the file to a trader or a bank.
function disclosureOf({status}: Ledger, {hasPrices, concerns}: VerifiedEvidence): {isPrivate: boolean, text: string} {
  const hasNotes = status.log_readers !== 'public' &&
      [...concerns.values()].some((record) => record.concerns.some(({code}) => code === 'note_attached'));
  const prices = translate(hasPrices ? 'custody_prices' : 'custody_no_prices');
  return {isPrivate: hasPrices || hasNotes, text: hasNotes ? `${translate('custody_notes')} ${prices}` : prices};
}

class CustodyPage {
  private readonly id: string;
  private readonly lead = h('span');
  private readonly button =
      h('button', {type: 'button', class: 'primary', click: () => void this.download()}, icon('download'),
        translate('custody_download'));
  private readonly warning = h('div', {role: 'alert'});
  private readonly notice = h('div', {role: 'status', class: 'noprint'});
  private readonly sections = h('div', {class: 'stack'});
  private readonly verification = h('div', {'aria-live': 'polite'});
  private readonly aboutFile = h('span');
  /// The running or successful verification. It resolves to undefined after a failure.
  private evidence: Promise<Evidence|undefined>|undefined;


  constructor(
      private readonly ledger: Ledger, private readonly files: EvidenceFiles, private chain: Chain,
      private concerns: ChainConcerns, private readonly names: Map<string, string>) {
    this.id = chain.steps[0]?.name ?? '';
  }

  show(page: HTMLElement): void {
    this.display(this.chain);
    replace(
        page, backLink(`/certificate/${this.id}`, translate('custody_back', {number: this.id})),
        pageHead(translate('custody'), {lead: this.lead, actions: this.button}), this.warning, this.notice,
        this.sections,
        h('section', {class: 'card pad row custody-evidence'}, this.verification,
          h('p', {class: 'soft noprint'}, translate('custody_file'), ' ', this.aboutFile, ' ',
            link('/verify', translate('front_verify')))));
    if (this.chain.steps.length <= automaticStepsMax) return void this.verifyOnce();
    replace(this.verification, h('p', {}, translate('custody_unverified')), this.verifyButton());
  }

  private verifyButton(): HTMLElement {
    const click = () => void this.verifyOnce();
    return h('button', {type: 'button', class: 'link retry noprint', click}, translate('custody_verify_now'));
  }

  private display(chain: Chain): void {
    this.chain = chain;
    const {key, status} = this.ledger;
    const hidesNotes = key?.kind === 'trader' && status.log_readers !== 'public';
    replace(
        this.sections,
        chainSections(chain, {names: this.names, concerns: this.concerns, hasLinks: true, hidesNotes, reportDownload}));
    const [subject] = chain.steps;
    if (!subject) return;
    const issued = subject.issueDate ? translate('chain_issued', {date: day(subject.issueDate)}) : '';
    const facts = [subject.name, carats(subject.weightCenticarats), whereText(subject, this.names), issued];
    replace(this.lead, facts.filter(Boolean).map((fact, at) => [at > 0 ? ' · ' : '', h('bdi', {}, fact)]));
  }

  private verifyOnce(): Promise<Evidence|undefined> {
    this.evidence ??= this.verify().catch((error: unknown) => {
      this.evidence = undefined;
      this.showFailure(error);
      return undefined;
    });
    return this.evidence;
  }

  private async verify(): Promise<Evidence> {
    replace(this.notice);
    replace(this.verification, h('p', {class: 'soft'}, translate('trust_checking')));
    const evidence = await this.files.fetchEvidence(this.ledger, this.id);
    const {verified} = evidence;
    const {chain, omitsReexports, fingerprint} = verified;
    const reported = this.concerns;
    this.concerns = withProvenConcerns(reported, provenConcerns(verified.concerns));
    const isSame = isSameChain(this.chain, chain, omitsReexports);
    if (!isSame || this.concerns !== reported) this.display(isSame ? this.chain : chain);
    if (!isSame && !await this.tablesCatchUpWith(verified)) {
      const title = h('b', {}, translate('custody_differs_title'));
      replace(this.warning, alertBox('blocked', title, h('p', {}, translate('custody_differs'))));
    }
    const hasUnverifiedSteps = omitsReexports && this.chain !== chain;
    replace(
        this.verification,
        verifiedMark({...verified, height: BigInt(verified.height)}, fingerprint, 'custody_verified'),
        hasUnverifiedSteps ? alertBox('attention', translate('custody_verified_sources')) : null);
    replace(this.aboutFile, disclosureOf(this.ledger, verified).text);
    return evidence;
  }

  /// The tables lag behind the ledger, and the ledger may have changed since the page was drawn, so a first difference
  /// is no reason to warn.
  private async tablesCatchUpWith({chain, omitsReexports}: VerifiedEvidence): Promise<boolean> {
    await catchUp(this.ledger);
    return isSameChain(await loadChain(this.ledger, this.id), chain, omitsReexports);
  }

  private showFailure(error: unknown): void {
    const isRefused = error instanceof Refusal && error.reason === 'NOT_A_PARTICIPANT';
    const why = isRefused ? translate(whyRefused(this.ledger)) : messageOf(error);
    const title = h('b', {}, translate(isRefused ? 'custody_refused_title' : 'custody_failed_title'));
    this.button.hidden = isRefused;
    replace(this.notice, alertBox(isRefused ? 'progress' : 'attention', title, h('p', {}, why)));
    replace(this.verification, h('p', {}, translate('custody_not_verified')), isRefused ? null : this.verifyButton());
  }

  private async download(): Promise<void> {
    const verifying = this.verifyOnce();
    replace(this.notice, alertBox('waiting', translate('trust_checking')));
    const evidence = await verifying;
    if (!evidence) return;
    const file = `${this.id}.kimberlite-evidence`;
    await reportDownload(file);
    this.files.saveEvidence(evidence.file, this.id);
    const saved = translate('custody_saved', {file});
    const {isPrivate, text} = disclosureOf(this.ledger, evidence.verified);
    replace(this.notice, alertBox(isPrivate ? 'attention' : 'done', saved, ' ', text));
  }
}

/// Explains why the node has no chain for `number`. Throws `refusal` again if it has another cause.
async function whyNoChain(ledger: Ledger, number: string, refusal: Refusal): Promise<Child> {
  if (refusal.reason === 'NOT_FOUND' && refusal.field === 'number')
    return alertBox('attention', translate('certificate_not_found'));
  const ids = refusal.reason === 'BAD_REQUEST' ? idsOf((await ledger.query('check', {number}))[0] ?? {}) : [];
  if (ids.length < 2) throw refusal;
  return alertBox(
      'progress', h('p', {}, translate('records_several')),
      h('ul', {}, ids.map((id) => h('li', {}, link(`/custody/${id}`, id)))));
}

/// Shows the chain of the certificate with this id or printed number. Throws Refusal.
export async function showCustodyPage(
    ledger: Ledger, page: HTMLElement, typed: string, files: EvidenceFiles): Promise<void> {
  const number = certificateId(typed).number ?? typed;
  try {
    const [chain, participants] = await Promise.all([loadChain(ledger, number), ledger.query('participants')]);
    const concerns = reportedConcerns(chain, await loadConcerns(ledger, assessedIds(chain)));
    new CustodyPage(ledger, files, chain, concerns, namesByCode(participants)).show(page);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    replace(page, pageHead(translate('custody'), {lead: number}), await whyNoChain(ledger, number, error));
  }
}
