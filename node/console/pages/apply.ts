// The page on which a trader applies for a certificate. `?application=ID` copies an application. `?copy=` and
// `?source=` work as on /new.
import {attachmentLimits} from '../api/attachments';
import {Ledger} from '../api/ledger';
import {Application, applications} from '../api/office';
import {showApplicationForm, whyNoApplications} from '../issuing/application_form';
import {copiesMax, copyOf} from '../issuing/copies';
import {FormContext, loadFormContext} from '../issuing/form_context';
import {startFromLink} from '../issuing/new_certificate';
import {numberInAddress, UnreadableAddress} from '../ui/address';
import {h, link, replace} from '../ui/dom';
import {backLink, menu, pageHead} from '../ui/layout';
import {redirect} from '../ui/router';
import {alertBox} from '../ui/status';
import {day, translate} from '../words/words';

function copyMenu({countries}: FormContext, earlier: Application[]): HTMLElement|null {
  const item = ({id, event, consignee, submitted}: Application) => link(
      `/apply?application=${id}`,
      [countries.get(String(event['importer'])), consignee.name].filter(Boolean).join(' · '),
      h('small', {}, `${translate('application_title', {id})} · ${day(submitted)}`));
  return menu(translate('application_copy_earlier'), earlier.slice(0, copiesMax).map(item));
}

export async function showApply(ledger: Ledger, page: HTMLElement): Promise<void> {
  if (ledger.key?.kind !== 'trader') return redirect(`/new${location.search}`);
  const place = h('div', {class: 'stack'});
  const show = (head: HTMLElement) =>
      replace(page, h('div', {class: 'narrow stack'}, backLink('/my', translate('nav_my')), head, place));
  const title = translate('apply_title');
  const problem = await whyNoApplications(ledger);
  if (problem) {
    replace(place, problem);
    return show(pageHead(title));
  }
  const [context, earlier, limits] =
      await Promise.all([loadFormContext(ledger), applications(ledger), attachmentLimits(ledger)]);
  const query = new URLSearchParams(location.search);
  const wanted = numberInAddress('application');
  const copied = earlier.find(({id}) => id === wanted);
  if (wanted !== undefined && !copied) throw new UnreadableAddress('application', 'address_application');
  const start = copied ? {
    values: await copyOf(context, copied),
    note: alertBox('progress', translate('copied_from_application', {id: copied.id}))
  } :
                         await startFromLink(context, query);
  show(pageHead(title, {lead: translate('apply_lead'), actions: copyMenu(context, earlier)}));
  showApplicationForm(context, limits, place, start ?? {});
}
