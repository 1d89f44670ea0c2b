// The page of one epoch: /epoch/N.
import {Child, h, replace} from '../ui/dom';
import {backLink, card, facts, pageHead} from '../ui/layout';
import {tag} from '../ui/status';
import {Column, dataTable} from '../ui/table';
import {count, translate} from '../words/words';

import {absenceNote, blockLink, Context, digest, explanation, partyLink, partyLinks, timeOf, wholeNumber} from './context';
import {Epoch, isAbsent, loadEpoch} from './data';
import {recoveryAlert} from './incidents';
import {endLabel, epochState, firstBlockOf, neighbours} from './tables';

type Member = Epoch['validators'][number];

/// Renders how a validator differs from the previous epoch, or null if it does not.
function changeOf({participant, node_key: key}: Member, previous: Epoch): Child {
  const before = previous.validators.find((one) => one.participant === participant);
  if (before?.node_key === key) return null;
  return tag('progress', translate(before ? 'epoch_new_key' : 'epoch_joined'), 'plus');
}

function validatorsCard(context: Context, {validators}: Epoch, previous: Epoch|undefined): HTMLElement {
  const operator =
      (member: Member) => [partyLink(context, member.participant), ' ', previous && changeOf(member, previous)];
  const columns: Column<Member>[] = [
    {label: translate('record_operator'), cell: operator, isUnlabelled: true},
    {label: translate('key_kind_node'), cell: ({node_key: key}) => digest(key)},
  ];
  const left = (previous?.validators ?? [])
                   .map(({participant}) => participant)
                   .filter((code) => !validators.some(({participant}) => participant === code));
  return card(translate('network_validators_title'), [
    explanation('network_lead'), dataTable(columns, validators),
    left.length > 0 ? h('footer', {}, translate('epoch_left'), ' ', partyLinks(context, left)) : null
  ]);
}

export async function showEpochPage(context: Context, page: HTMLElement, subject: string): Promise<void> {
  const {ledger} = context;
  const number = wholeNumber(subject) ?? 0;
  const load = async (wanted: number) => wanted > 0 ? loadEpoch(ledger, wanted) : 'missing' as const;
  const [epoch, previous] = await Promise.all([load(number), load(number - 1)]);
  const back = backLink('/explorer/epochs', translate('epochs_title'));
  const title = number > 0 ? translate('epoch_title', {epoch: count(number)}) : translate('epoch_name');
  const lead = translate('epoch_explained');
  if (isAbsent(epoch)) {
    const missing = translate('epoch_unknown', {epoch: count(ledger.status.epoch)});
    return replace(
        page, back, pageHead(title, {lead}), h('div', {class: 'card'}, absenceNote(context, epoch, missing)));
  }
  const actions = neighbours(
      translate('epochs_title'), number > 1 && [`/epoch/${number - 1}`, translate('epoch_previous')],
      epoch.ended !== undefined && [`/epoch/${number + 1}`, translate('epoch_next')]);
  const details = facts([
    [translate('epoch_first_block'), firstBlockOf(context, epoch)],
    [translate('epoch_last_block'), epoch.last_height ? blockLink(epoch.last_height) : null],
    [endLabel(context), epoch.ended && timeOf(epoch.ended)],
    [translate('epoch_signers'), epoch.signers?.length && !epoch.recovery ? partyLinks(context, epoch.signers) : null],
  ]);
  replace(
      page, back, pageHead(title, {lead, status: epochState(epoch), actions}),
      epoch.recovery ? recoveryAlert(context, epoch) : null, card(translate('record_details'), details),
      validatorsCard(context, epoch, isAbsent(previous) ? undefined : previous));
}
