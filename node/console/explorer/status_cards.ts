// Renders a node's status: the network's health, the ledger's size, the validators, and the node's own details.
import {Status} from '../api/ledger';
import {healthOf, Validator, validatorsOf} from '../api/network_health';
import {healthSentence} from '../records/health_summary';
import {h, link} from '../ui/dom';
import {card, emptyState, facts, figure} from '../ui/layout';
import {alertBox, tag} from '../ui/status';
import {Column, dataTable} from '../ui/table';
import {count, language, moment, translate, translateCount} from '../words/words';

import {blockLink, Context, digest, epochLink, explanation, partyLink} from './context';

/// A node learns the others' heights from their checkpoints, which trail by several blocks on a busy ledger. A smaller
/// lag of a validator that is online therefore means nothing.
const lagBlocksMin = 16;

export function healthAlert(status: Status): HTMLElement {
  const health = healthOf(status);
  if (health.all === 0) return alertBox('attention', translate('behind', {why: status.why}));
  const counts = {online: count(health.online), all: count(health.all)};
  const headline = h('strong', {}, translate(`network_${health.state}`, counts));
  if (health.state === 'healthy') return alertBox('done', headline);
  if (health.state === 'stopped') return alertBox('blocked', headline, h('p', {}, h('bdi', {}, status.why)));
  return alertBox('attention', headline, h('p', {}, healthSentence(health)));
}

export function totals(status: Status): HTMLElement {
  const time = moment(status.block_time);
  const latest = status.clock === 'replay' ? translate('block_latest_real', {time}) : translate('block_latest', {time});
  return h(
      'dl', {class: 'card stats'},
      status.final_height > 0 ? figure('node_height', blockLink(status.final_height), latest) :
                                figure('node_height', count(0)),
      figure('node_leaves', count(status.log_size), translate('node_leaves_note')),
      figure('node_pool', count(status.pool_envelopes)),
      figure('node_signatures', count(status.checkpoint_signatures)));
}

export function validatorsCard(context: Context): HTMLElement {
  const {status} = context.ledger;
  const byName = (one: Validator, other: Validator) =>
      context.nameOf(one.participant).localeCompare(context.nameOf(other.participant), language);
  const validators = validatorsOf(status).sort(byName);
  // The node itself may be the one that lags.
  const newest = Math.max(status.final_height, ...validators.map(({height}) => height ?? 0));
  // The status omits a height of 0, which every validator has before the first block.
  const heightOf = ({height}: Validator) => newest === 0 ? 0 : height;
  const unknown = () => h('span', {class: 'soft'}, translate('not_reported'));
  const operator = ({participant, address}: Validator) =>
      [partyLink(context, participant),
       h('small', {},
         participant === status.participant && status.validator ? translate('this_node') : h('bdi', {}, address))];
  const state = ({isOnline, why}: Validator) =>
      [isOnline ? tag('done', translate('node_online')) : tag('blocked', translate('node_offline')),
       why ? h('small', {}, h('bdi', {lang: 'en'}, why)) : null];
  const height = (validator: Validator) => heightOf(validator) === undefined ? unknown() : count(heightOf(validator));
  const lag = (validator: Validator) => {
    const reached = heightOf(validator);
    if (reached === undefined) return unknown();
    if (newest - reached < (validator.isOnline ? lagBlocksMin : 1)) return translate('validator_no_lag');
    return h('span', {class: 'bad'}, translateCount('validator_lag_blocks', newest - reached));
  };
  const version = ({software, rules}: Validator) =>
      [software ? h('bdi', {}, software) : unknown(),
       rules ? h('small', {}, translate('validator_rules', {version: rules})) : null];
  const columns: Column<Validator>[] = [
    {label: translate('record_operator'), cell: operator, isUnlabelled: true},
    {label: translate('record_state'), cell: state},
    {label: translate('validator_height'), cell: height, isNumber: true},
    {label: translate('validator_lag'), cell: lag, isNumber: true},
    {label: translate('node_software'), cell: version},
  ];
  const table = validators.length > 0 ? dataTable(columns, validators) : emptyState(translate('not_reported'));
  return card(translate('network_validators_title'), [explanation('network_lead'), table]);
}

export function nodeCard(context: Context): HTMLElement {
  const {status} = context.ledger;
  const details = facts([
    [translate('record_operator'), partyLink(context, status.participant)],
    [translate('node_contact'), status.operator_contact && h('bdi', {}, status.operator_contact)],
    [translate('record_role'), translate(status.validator ? 'node_votes' : 'node_follows')],
    [translate('node_software'), h('bdi', {}, status.software)],
    [translate('node_rules'), status.rules],
    [translate('node_rules_known'), status.rules_known],
    [translate('epoch_name'), epochLink(status.epoch)],
    [translate('node_chain_id'), digest(status.chain_id)],
  ]);
  return card(translate('this_node'), details, link('/metrics', translate('node_metrics')));
}
