// The link that an invitation produces, as the person who invited sees it.
import {Ledger} from '../api/ledger';
import {Invitation, NewInvitation} from '../api/office';
import {Child, h} from '../ui/dom';
import {alertBox} from '../ui/status';
import {moment, translate} from '../words/words';

import {copyButton} from './codes';

/// The last link that was created in this tab. The node cannot show it again.
let lastLink: {inviter: string|undefined, id: number, token: string, mailed: boolean}|undefined;

/// Returns true if the invitation's key can still be created or approved, and is not on the ledger yet.
export const isPending = ({state}: Invitation) => state === 'open' || state === 'submitted';

/// Returns the id of the `earlier` invitation if a new link must end it. The node cannot always tell by itself, because
/// a corrected name or address makes another person.
export const correctedId = (earlier?: Invitation) => earlier && isPending(earlier) ? earlier.id : undefined;

/// Keeps a new link for linkDetails().
export function adoptLink(ledger: Ledger, {invitation, token, mailed}: NewInvitation): void {
  lastLink = {inviter: ledger.key?.publicKey, id: invitation.id, token, mailed};
}

/// Returns true if the signed-in user has just created the invitation's link.
export const isFresh = ({key}: Ledger, {id}: Invitation) => lastLink?.id === id && lastLink.inviter === key?.publicKey;

/// Renders a warning if another device could not open the node's links, or could not sign there.
export function addressWarning({status: {public_address: address}}: Ledger): Child {
  if (!address) return alertBox('attention', translate('no_public_address'));
  const {protocol, hostname} = new URL(address);
  if (/(^|\.)localhost$|^127(\.\d+){3}$|^\[::1\]$/.test(hostname))
    return alertBox('attention', translate('public_address_is_local', {address}));
  return protocol === 'https:' ? null : alertBox('attention', translate('public_address_insecure', {address}));
}

/// Renders the state of an open invitation, and its link if that is fresh.
export function linkDetails(ledger: Ledger, invitation: Invitation): Child {
  const {person, expires, mail_failing: isMailFailing} = invitation;
  const expiry = h('small', {}, translate('link_expiry', {time: moment(expires)}));
  const failure = isMailFailing && person ? alertBox('attention', translate('person_mail_failing')) : null;
  if (!lastLink || !isFresh(ledger, invitation))
    return [failure, h('p', {}, translate('link_not_shown_again')), expiry];
  // The failure is no longer reported once the node has given the message up.
  if (isMailFailing) lastLink.mailed = false;
  const address = `${ledger.status.public_address || location.origin}/enrol#${lastLink.token}`;
  const text = h('code', {id: 'enrolment-link', dir: 'ltr'}, address);
  const name = (lastLink.mailed ? person?.email : person?.name) || invitation.name;
  return [
    failure, h('p', {}, translate(lastLink.mailed ? 'link_mailed' : 'link_send_yourself', {name})), text,
    h('div', {class: 'row'}, copyButton(translate('copy_link'), text, true)), addressWarning(ledger), expiry
  ];
}
