// The explorer's first page, which keeps itself up to date.
//
// It polls the node's status and does not follow the log. The validators' states are only in the status, some readers
// may not stream the log, and a busy log would send every envelope to a page that shows a few. One poll costs one
// request on an idle ledger and three on a busy one.
import {pause} from '../api/log_stream';
import {Child, h, link, replace} from '../ui/dom';
import {messageOf} from '../ui/fields';
import {card, emptyState, pageHead} from '../ui/layout';
import {navigationSignal} from '../ui/router';
import {alertBox} from '../ui/status';
import {TextKey, translate} from '../words/words';

import {Context, explanation, forbiddenNote} from './context';
import {Block, Epoch, EventPage, Evidence, isAbsent, loadBlocks, loadEpochs, loadEvents, loadEvidence} from './data';
import {incidentAlerts, incidentSummary} from './incidents';
import {LiveRegion} from './live';
import {searchForm} from './search_page';
import {healthAlert, nodeCard, totals, validatorsCard} from './status_cards';
import {blockTable, epochTable, eventList} from './tables';

const pollIntervalMs = 3_000;
/// A report of evidence on the ledger does not show in the status, so the evidence is also reloaded this often.
const evidenceIntervalMs = 60_000;
const latestRows = 6;
const latestEpochs = 3;
/// Recoveries are looked for among at most this many epochs, which is the limit of one response.
const epochsMax = 100;

/// A result that is requested again only when its version changes, or after a failure.
class Cached<T> {
  result: T|Error|undefined;
  private version: string|number|undefined;

  constructor(private readonly load: () => Promise<T>) {}

  async refresh(version: string|number): Promise<void> {
    // The reader's rights rarely change while a page is open.
    if (version === this.version || isAbsent(this.result)) return;
    try {
      this.result = await this.load();
      this.version = version;
    } catch (error) {
      this.result = new Error(messageOf(error));
    }
  }
}

class Overview {
  // Only the health and the incidents are announced. New blocks would interrupt a screen reader every few seconds.
  private readonly health = new LiveRegion({role: 'status'});
  private readonly alerts = new LiveRegion({role: 'status', class: 'incidents'});
  private readonly regions = {
    totals: new LiveRegion(),
    validators: new LiveRegion({id: 'validators'}),
    blocks: new LiveRegion({id: 'blocks'}),
    events: new LiveRegion({id: 'events'}),
    epochs: new LiveRegion({id: 'epochs'}),
    incidents: new LiveRegion({id: 'incidents'}),
    node: new LiveRegion({id: 'server'}),
  };
  private readonly body: HTMLElement;
  private readonly blocks: Cached<Block[]|'forbidden'>;
  private readonly events: Cached<EventPage|'forbidden'>;
  private readonly epochs: Cached<Epoch[]>;
  private readonly evidence: Cached<Evidence>;

  constructor(private readonly context: Context) {
    const {ledger} = context;
    this.blocks = new Cached(() => loadBlocks(ledger, latestRows));
    this.events = new Cached(async () => {
      // A trader would get the events of its own certificates, which must not pass for the ledger's latest.
      if (this.blocks.result === 'forbidden') return 'forbidden';
      return loadEvents(
          ledger, latestRows, {to: ledger.status.log_size, skip: 0}, {height: ledger.status.final_height});
    });
    this.epochs = new Cached(() => loadEpochs(ledger, epochsMax));
    this.evidence = new Cached(() => loadEvidence(ledger));
    const {totals, validators, blocks, events, epochs, incidents, node} = this.regions;
    this.body =
        h('div', {class: 'stack'}, totals.element, validators.element,
          h('div', {class: 'latest'}, blocks.element, events.element), epochs.element, incidents.element, node.element);
  }

  get elements(): HTMLElement[] {
    return [this.health.element, this.alerts.element, this.body];
  }

  /// Draws the ledger's status, and then whatever else has changed with it.
  async update(): Promise<void> {
    this.draw();
    const {final_height: height, epoch, evidence} = this.context.ledger.status;
    await Promise.all([
      this.blocks.refresh(height).then(() => this.events.refresh(height)), this.epochs.refresh(epoch),
      this.evidence.refresh(`${evidence} ${Math.floor(Date.now() / evidenceIntervalMs)}`)
    ]);
    this.draw();
  }

  /// Hides the last good report of a node that no longer responds.
  showFailure(error: unknown): void {
    this.health.update(alertBox('blocked', messageOf(error)));
    this.body.hidden = true;
  }

  private content<T>({result}: Cached<T|'forbidden'>, render: (result: T) => Child): Child {
    if (result === undefined) return emptyState(translate('loading'));
    if (result instanceof Error) return alertBox('blocked', result.message);
    return isAbsent(result) ? forbiddenNote(this.context) : render(result);
  }

  private listCard<T>(
      name: 'blocks'|'events'|'epochs', explained: TextKey, list: Cached<T|'forbidden'>,
      render: (all: T) => Child): void {
    const all = isAbsent(list.result) ? null : link(`/explorer/${name}`, translate(`${name}_all`));
    this.regions[name].update(
        card(translate(`${name}_latest`), [explanation(explained), this.content(list, render)], all));
  }

  private draw(): void {
    const {context, regions} = this;
    this.body.hidden = false;
    this.health.update(healthAlert(context.ledger.status));
    regions.totals.update(totals(context.ledger.status));
    regions.validators.update(validatorsCard(context));
    regions.node.update(nodeCard(context));
    this.listCard('blocks', 'block_explained', this.blocks, (blocks) => blockTable(context, blocks));
    this.listCard('events', 'event_explained', this.events, ({rows}) => eventList(context, rows));
    this.listCard('epochs', 'epoch_explained', this.epochs, (all) => epochTable(context, all.slice(0, latestEpochs)));
    this.drawIncidents();
  }

  private drawIncidents(): void {
    const [epochs, evidence] = [this.epochs.result, this.evidence.result];
    if (epochs === undefined || evidence === undefined) return;
    const show = (content: Child) => this.regions.incidents.update(card(translate('incidents_title'), content));
    // After a failed request the alerts stay, and the card must not claim that there are no incidents.
    if (epochs instanceof Error) return show(alertBox('blocked', epochs.message));
    if (evidence instanceof Error) return show(alertBox('blocked', evidence.message));
    // The blocks and the reports of evidence have the same readers.
    const incidents = {epochs, evidence, hidesReports: this.blocks.result === 'forbidden'};
    this.alerts.update(incidentAlerts(this.context, incidents));
    show(incidentSummary(incidents));
  }
}

/// Shows the overview with `below` at its end, and updates it until the user leaves the page.
export function showOverview(context: Context, page: HTMLElement, below: Child): void {
  if (!page.isConnected) return;  // the user has navigated elsewhere, so the signal belongs to another page
  const signal = navigationSignal();
  const overview = new Overview(context);
  let isPaused = false;
  const toggle = () => {
    isPaused = !isPaused;
    button.textContent = translate(isPaused ? 'explorer_resume' : 'explorer_pause');
  };
  const button = h('button', {type: 'button', click: toggle}, translate('explorer_pause'));
  const certificates = h('a', {href: '/certificates', class: 'btn'}, translate('nav_certificates'));
  const poll = async () => {
    await overview.update();
    for (;;) {
      await pause(pollIntervalMs, signal);
      if (signal.aborted) return;
      if (!isPaused)
        await context.ledger.refresh().then(() => overview.update(), (error) => overview.showFailure(error));
    }
  };
  replace(
      page, pageHead(translate('nav_explorer'), {lead: translate('explorer_lead'), actions: [certificates, button]}),
      searchForm(), overview.elements, below);
  void poll();
}
