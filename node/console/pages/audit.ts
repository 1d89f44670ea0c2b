// Explains how anybody can check the ledger without trusting the node that serves this page.
import {isLocalConsole} from '../account/local_console';
import {fetchBytes, Ledger} from '../api/ledger';
import {readGenesis} from '../proof/proof';
import {toHex} from '../proof/wire';
import {Child, h, link, replace} from '../ui/dom';
import {icon} from '../ui/icons';
import {card, padded, pageHead} from '../ui/layout';
import {saveFile} from '../ui/save_file';
import {alertBox} from '../ui/status';
import {TextKey, translate} from '../words/words';

const paragraph = (text: TextKey) => h('p', {}, translate(text));

/// Renders one check: how to make it, what it proves and what it does not.
function check(name: 'genesis'|'evidence'|'log'|'monitor', ...steps: Child[]): HTMLElement {
  const scope = (label: TextKey, text: TextKey) =>
      h('div', {}, h('dt', {}, translate(label)), h('dd', {}, translate(text)));
  return card(translate(`audit_${name}_title`), [
    padded(paragraph(`audit_${name}_text`), steps),
    h('footer', {},
      h('dl', {class: 'cols'}, scope('audit_proves', `audit_${name}_proves`),
        scope('audit_limits', `audit_${name}_limits`)))
  ]);
}

/// `fingerprint` is computed from `genesis`, so the downloaded file is the one that it identifies.
function genesisCheck({status}: Ledger, genesis: Uint8Array, fingerprint: string): HTMLElement {
  const save = () => saveFile('genesis.json', [genesis], 'application/json');
  return check(
      'genesis',
      h('p', {}, h('code', {id: 'fingerprint', class: 'copy', dir: 'ltr'}, fingerprint.replace(/.{4}(?!$)/g, '$& '))),
      fingerprint === status.chain_id ?
          null :
          alertBox('blocked', h('p', {role: 'alert'}, translate('audit_genesis_differs'))),
      paragraph('audit_genesis_compare'),
      h('p', {}, h('button', {type: 'button', click: save}, icon('download'), translate('audit_genesis_download'))));
}

function evidenceCheck(): HTMLElement {
  const standalone = {href: '/verifier.html', download: 'kimberlite-verifier.html', class: 'btn'};
  return check(
      'evidence', paragraph('audit_evidence_standalone'),
      h('p', {class: 'row'}, h('a', {href: '/verify', class: 'btn primary'}, translate('front_verify')),
        h('a', standalone, icon('download'), translate('evidence_offline_save'))),
      paragraph('evidence_offline_check'));
}

/// Renders text to type into a terminal. A browser would otherwise break a line after the hyphens of an option.
function commandLine(text: string, attributes: {id?: string} = {}): HTMLElement {
  const words = text.split(/(--\S+)/).map((part) => part.startsWith('--') ? h('span', {class: 'option'}, part) : part);
  return h('p', {}, h('code', {...attributes, class: 'copy', dir: 'ltr'}, words));
}

/// Returns the options that name this node's log.
function logOptions(fingerprint: string): string {
  // Only a browser can use the local console's address. Without --tiles, a command reads the nodes of the home folder.
  return `${isLocalConsole() ? '' : `--tiles ${location.origin} `}--fingerprint ${fingerprint}`;
}

function logCheck({status, key}: Ledger, fingerprint: string): HTMLElement {
  const keyPath = `keys/${key?.kind === 'observer' ? key.party : 'CODE'}/observer.key`;
  return check(
      'log', commandLine(`kimberlite audit ${logOptions(fingerprint)}`, {id: 'command'}),
      status.log_readers === 'members' ? [paragraph('audit_log_key'), commandLine(keyPath, {id: 'key-path'})] : null,
      paragraph('audit_log_result'), commandLine('--sqlite ledger.sqlite'));
}

function monitorCheck(fingerprint: string): HTMLElement {
  return check(
      'monitor', commandLine(`kimberlite monitor --state monitor ${logOptions(fingerprint)}`, {id: 'monitor-command'}),
      paragraph('audit_monitor_servers'), commandLine('--tiles https://…'));
}

/// Renders what each kind of reader can check on a members-only network.
function membersCard({status}: Ledger): HTMLElement {
  const readers: TextKey[] = [
    'audit_members_authority', status.confidential_values ? 'audit_members_observer' : 'audit_members_observer_plain',
    'audit_members_public'
  ];
  return card(translate('audit_members_title'), [
    h('ul', {class: 'list'}, readers.map((text) => h('li', {}, translate(text)))),
    h('footer', {}, link('/contacts', translate('nav_contacts')))
  ]);
}

export async function showAudit(ledger: Ledger, page: HTMLElement): Promise<void> {
  const genesis = await fetchBytes(ledger, '/genesis');
  const fingerprint = toHex(readGenesis(genesis).chainId);
  const readers = ledger.status.log_readers;
  replace(
      page,
      h('div', {class: 'audit stack'}, pageHead(translate('front_audit'), {lead: translate('audit_lead')}),
        alertBox('progress', translate(`audit_readers_${readers}`)), genesisCheck(ledger, genesis, fingerprint),
        evidenceCheck(), logCheck(ledger, fingerprint), monitorCheck(fingerprint),
        readers === 'members' ? membersCard(ledger) : null));
}
