// The network's status: whether it is recording, which validators are online, and the details of this node.
import {Ledger, Status} from '../api/ledger';
import {Child, h, link, replace} from '../ui/dom';
import {messageOf} from '../ui/fields';
import {card, facts, pageHead} from '../ui/layout';
import {alertBox, tag} from '../ui/status';
import {dataTable} from '../ui/table';
import {count, moment, TextKey, translate} from '../words/words';

import {labelOf, partyLink} from './cells';
import {Context} from './context';
import {listCards} from './lists';
import {networkLists} from './participant_lists';

const refreshMs = 5_000;

interface Validator {
  participant: string;
  isOnline: boolean;
  address: string|undefined;
  software: string|undefined;
}

/// Returns the validators as this node sees them. One is offline if it has stopped voting, or has no connection.
function validatorsOf({validators, peers, away, participant: own, validator: isValidator}: Status): Validator[] {
  // A node of an older release lists only its peers.
  const all: NonNullable<Status['validators']> = validators ?? [...isValidator ? [{participant: own}] : [], ...peers];
  return all.map(({participant, software}) => {
    const peer = peers.find((one) => one.participant === participant);
    const isOnline = !away.includes(participant) && (!peer || peer.connected === true);
    return {participant, isOnline, address: peer?.address, software};
  });
}

function health(status: Status): HTMLElement {
  const all = validatorsOf(status);
  const counts = {online: count(all.filter(({isOnline}) => isOnline).length), all: count(all.length)};
  const headline = (text: TextKey) => h('strong', {}, translate(text, counts));
  if (!status.progressing)
    return alertBox('blocked', headline('network_stopped'), h('p', {}, h('bdi', {}, status.why)));
  if (all.every(({isOnline}) => isOnline)) return alertBox('done', headline('network_healthy'));
  return alertBox('attention', headline('network_degraded'), h('p', {}, translate('network_degraded_text')));
}

function totals(status: Status): HTMLElement {
  const total = (label: TextKey, value: number, note?: string) =>
      h('div', {}, h('dt', {}, translate(label)), h('dd', {}, count(value), note ? h('small', {}, note) : null));
  return h(
      'dl', {class: 'card stats'},
      total('node_height', status.final_height, status.final_height > 0 ? moment(status.block_time) : undefined),
      total('node_leaves', status.log_size), total('node_pool', status.pool_envelopes),
      total('node_signatures', status.checkpoint_signatures));
}

function validatorsCard(context: Context): HTMLElement {
  const {status} = context.ledger;
  const operator = ({participant}: Validator) =>
      [partyLink(context, participant),
       participant === status.participant && status.validator ? h('small', {}, translate('this_node')) : null];
  const state = ({isOnline}: Validator) =>
      isOnline ? tag('done', translate('node_online')) : tag('blocked', translate('node_offline'));
  return card(
      translate('network_validators_title'),
      dataTable(
          [
            {label: labelOf('operator'), cell: operator, isUnlabelled: true},
            {label: labelOf('state'), cell: state},
            {label: labelOf('node_address'), cell: ({address}) => address && h('bdi', {}, address)},
            {label: translate('node_software'), cell: ({software}) => software},
          ],
          validatorsOf(status)));
}

function nodeCard({ledger: {status}, nameOf}: Context): HTMLElement {
  const details = facts([
    [labelOf('operator'), nameOf(status.participant)],
    [labelOf('role'), translate(status.validator ? 'node_votes' : 'node_follows')],
    [translate('node_software'), status.software],
    [translate('node_rules'), status.rules],
    [translate('node_rules_known'), status.rules_known],
    [translate('node_evidence'), count(status.evidence)],
  ]);
  return card(translate('this_node'), details, link('/metrics', translate('node_metrics')));
}

/// Reloads the status until the user leaves the page. A node that does not respond must not keep its last good report.
function keepFresh(ledger: Ledger, live: HTMLElement, summary: HTMLElement, draw: () => void): void {
  const refresh = async () => {
    if (!live.isConnected) return;
    await ledger.refresh().then(draw, (error: unknown) => {
      replace(summary, alertBox('blocked', messageOf(error)));
      replace(live);
    });
    keepFresh(ledger, live, summary, draw);
  };
  setTimeout(() => void refresh(), refreshMs);
}

/// Replaces the content only if its text changes, so that the keyboard focus stays and screen readers do not repeat it.
function update(place: HTMLElement, content: Child): void {
  const fresh = h('div', {}, content);
  if (fresh.textContent !== place.textContent) replace(place, [...fresh.childNodes]);
}

export async function showNetwork(context: Context, page: HTMLElement): Promise<void> {
  const {ledger} = context;
  const [summary, live, lists] = [h('div', {role: 'status'}), h('div', {class: 'stack'}), h('div', {class: 'stack'})];
  const draw = () => {
    update(summary, health(ledger.status));
    update(live, [totals(ledger.status), validatorsCard(context), nodeCard(context)]);
  };
  draw();
  replace(page, pageHead(translate('nav_node'), {lead: translate('network_lead')}), summary, live, lists);
  keepFresh(ledger, live, summary, draw);
  if (ledger.key && ledger.key.kind !== 'trader') replace(lists, await listCards(context, networkLists));
}
