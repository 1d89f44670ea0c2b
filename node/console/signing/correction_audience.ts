// Lists who learns of a certificate's correction by itself, and whom the officer must tell.
import {Side} from '../api/company_names';
import {Correction, isOfCertificate} from '../api/corrections';
import {ColumnName, Ledger} from '../api/ledger';
import {companies, isOwnOfficer} from '../api/office';
import {optional} from '../api/optional_data';
import {isUnconnected} from '../api/unconnected';
import {Names} from '../records/correction_changes';
import {partyName} from '../records/correction_status';
import {Child, h} from '../ui/dom';
import {icon} from '../ui/icons';
import {card} from '../ui/layout';
import {dataTable} from '../ui/table';
import {translate} from '../words/words';

interface Recipient {
  who: Child;
  how: string|undefined;  ///< undefined if nothing reaches the recipient
}

/// Returns the addresses to which this node sends e-mail, by trader.
async function mailAddresses(ledger: Ledger): Promise<Map<string, string>> {
  const own = isOwnOfficer(ledger) ? await optional(companies(ledger), undefined) : undefined;
  const reached = own?.sends_mail ? own.companies.filter((one) => one.wants_mail && !one.mail_failing) : [];
  return new Map(reached.map(({trader, email}) => [trader, email]));
}

async function recipientsOf(ledger: Ledger, correction: Correction, names: Names): Promise<Recipient[]> {
  const [[certificate], participants, addresses] = await Promise.all(
      [ledger.query('certificates', {number: correction.about}), ledger.query('participants'), mailAddresses(ledger)]);
  if (!certificate) return [];
  const isConnected = (party: string) => !isUnconnected(participants.find(({code}) => code === party));
  const valuesOf = (name: ColumnName<'certificates'>) => {
    const kept = String(certificate[name] ?? '');
    return correction.changes.find(({field}) => field === name) ?? {before: kept, after: kept};
  };
  const [state, importer] = [valuesOf('state'), valuesOf('importer')];
  const cancellations = state.before === 'voided' && importer.before === importer.after ?
      await ledger.query('corrections', {about: correction.about, action: 'correct.cancel', state: 'applied'}) :
      [];
  const wasShippedTo = (code: string) => certificate['shipped'] || state.before === 'shipped' ||
      (state.after === 'shipped' && code === importer.after) ||
      cancellations.some((row) => row['before_importer'] === code);
  const wayTo = (code: string, side: Side) => {
    if (correction.signatures.slice(1).some(({party}) => party === code)) return translate('told_by_signing');
    // The view `today` has a notice for each connected side, but for an importer only once the goods were shipped.
    const isConcerned = side === 'exporter' || wasShippedTo(code);
    return isConcerned && isConnected(code) ? translate('told_by_queue') : undefined;
  };
  const ofSide = (side: Side): Recipient[] => {
    const [party, trader] = [valuesOf(side), valuesOf(`${side}_trader`)];
    const authority = (code: string) =>
        ({who: translate(`correct_role_${side}`, {who: partyName(names, code)}), how: wayTo(code, side)});
    const company = (pseudonym: string, role: string, isListed: boolean) => {
      const address = addresses.get(pseudonym);
      const onPage = isListed ? translate('told_by_page') : undefined;
      return {
        who: pseudonym ? [h('bdi', {}, names.companies.ofTrader(pseudonym)), h('small', {}, role)] : role,
        how: address ? translate('told_by_mail', {address}) : onPage
      };
    };
    return [
      ...[...new Set([party.after, party.before])].filter((code) => code && code !== ledger.key?.party).map(authority),
      company(trader.after, translate(`field_${side}_trader`), trader.after !== '' && isConnected(party.after)),
      ...['', trader.after].includes(trader.before) ? [] : [company(trader.before, translate('told_former'), false)]
    ];
  };
  return [...ofSide('exporter'), ...ofSide('importer')];
}

/// Returns null unless the correction is about a certificate on the ledger. Throws Refusal.
export async function audienceCard(
    ledger: Ledger, correction: Correction, names: Names, title: string): Promise<Child> {
  const recipients = isOfCertificate(correction.record) ? await recipientsOf(ledger, correction, names) : [];
  const untold = () => h('span', {class: 'warn'}, icon('warn'), ' ', translate('told_by_you'));
  const columns = [
    {label: translate('told_who'), cell: ({who}: Recipient) => who, isUnlabelled: true},
    {label: translate('told_how'), cell: ({how}: Recipient) => how ?? untold(), isUnlabelled: true}
  ];
  return recipients.length > 0 ? card(title, dataTable(columns, recipients)) : null;
}
