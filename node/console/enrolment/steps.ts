// The buttons and steps that the pages of officers and of companies' people share.
import {Ledger} from '../api/ledger';
import {cancelInvitation, Invitation} from '../api/office';
import {Child, h} from '../ui/dom';
import {formCard, messageOf, showErrors, unsaved} from '../ui/fields';
import {card, padded} from '../ui/layout';
import {redraw} from '../ui/router';
import {openForm, showNotice} from '../ui/step';
import {TextKey, translate} from '../words/words';

/// Renders a button with the classes `style`. Screen readers also read `about`, which names the button's row.
export type ActionButton = (text: TextKey, action: () => unknown, style?: string, about?: string) => HTMLElement;

/// Returns a function for buttons that show the errors of their actions in `problems`.
export function actionButtons(problems: HTMLElement): ActionButton {
  return (text, action, style, about) => {
    const run = async () => {
      showErrors(problems, []);
      element.disabled = true;
      await Promise.resolve().then(action).catch(
          (error: unknown) => showErrors(problems, [{message: messageOf(error)}]));
      element.disabled = false;
    };
    const label = about && `${translate(text)}: ${about}`;
    const element: HTMLButtonElement =
        h('button', {type: 'button', class: style, 'aria-label': label, click: () => void run()}, translate(text));
    return element;
  };
}

export function finishWith(notice: TextKey, name = ''): void {
  redraw();
  showNotice(translate(notice, {name}));
}

/// Renders an enrolment that is in progress. `name` is the person's, if it is known.
export function taskCard(title: TextKey, name: string|undefined, content: Child, buttons: Child): HTMLElement {
  const element = card(
      [translate(title), name ? [' · ', h('bdi', {}, name)] : null],
      [padded(content), h('footer', {class: 'row acts noprint'}, buttons)]);
  element.classList.add('enrolment');
  return element;
}

/// Asks before it cancels an invitation, or rejects the key that was submitted for it.
export function confirmCancellation(ledger: Ledger, {id, state, name, person}: Invitation): void {
  const [action, consequence, result]: [TextKey, TextKey, TextKey] = state === 'submitted' ?
      ['reject_key', 'reject_key_text', 'key_rejected'] :
      ['cancel_invitation', 'cancel_invitation_text', 'invitation_cancelled'];
  const cancel = () => cancelInvitation(ledger, id).then(() => finishWith(result));
  const form = formCard(unsaved, h('p', {}, translate(consequence)), translate(action), cancel);
  openForm(translate(action), h('bdi', {}, person?.name || name), form);
}
