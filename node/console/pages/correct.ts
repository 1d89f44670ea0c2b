// Corrections. /correct?record=KEY offers those of a record, and `&kind=` opens the form of one.
// /correct?id=ID shows a correction that was proposed.
import {actionsOn} from '../api/actions';
import {choiceOf} from '../api/corrections';
import {Ledger, unlessNotFound} from '../api/ledger';
import {showChoices} from '../corrections/choices';
import {showCorrectionForm} from '../corrections/correction_form';
import {showCorrection} from '../corrections/correction_page';
import {correctionWithPrices, offerWithPrices} from '../corrections/local_prices';
import {loadSubject} from '../corrections/subject';
import {showSignInForm} from '../enrolment/sign_in_form';
import {h, link, replace} from '../ui/dom';
import {emptyState, pageHead} from '../ui/layout';
import {redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {translate} from '../words/words';

export async function showCorrect(ledger: Ledger, page: HTMLElement): Promise<void> {
  const {id, record, kind} = Object.fromEntries(new URLSearchParams(location.search));
  if (!ledger.key && (!id || ledger.status.log_readers === 'members')) return showSignInForm(ledger, page, redraw);
  const proposed = id ? await unlessNotFound(actionsOn(ledger, `correction/${id}`)) : undefined;
  if (proposed?.correction)
    return showCorrection(ledger, page, await correctionWithPrices(ledger, proposed.correction), proposed.actions);
  const subject = record ? await unlessNotFound(loadSubject(ledger, record)) : undefined;
  if (!subject) {
    const absence = emptyState(translate('correct_not_found'), link('/certificates', translate('nav_certificates')));
    return replace(page, pageHead(translate('correct_title')), h('div', {class: 'card'}, absence));
  }
  const offer = subject.corrections.offers.find((one) => choiceOf(one) === kind);
  if (offer) return showCorrectionForm(subject, await offerWithPrices(ledger, offer), page);
  await showChoices(subject, page, kind ? alertBox('attention', translate('correct_not_offered')) : null);
}
