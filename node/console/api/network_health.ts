// The validators and the network's health, as the node that serves the console sees them.
import {quorum} from '../proof/quorum';

import {Status} from './ledger';

export interface Validator {
  participant: string;
  isOnline: boolean;           ///< false if it has stopped voting, or this node has no connection to it
  address: string|undefined;   ///< undefined for this node itself
  software: string|undefined;  ///< undefined until the validator has reported it, as are `rules` and `height`
  rules: number|undefined;     ///< the newest rules version that it supports
  height: number|undefined;    ///< the validator has reached at least this block
  why: string|undefined;       ///< the node's English description of the validator's problem, if it knows of one
}

export interface NetworkHealth {
  /// "healthy": all validators are online. "degraded": some are offline, but enough remain. "stopped": this node
  /// receives no new blocks, or it sees too few validators to agree on one.
  state: 'healthy'|'degraded'|'stopped';
  online: number;
  all: number;
  needed: number;       ///< the number of validators that must agree on a block
  canLoseOne: boolean;  ///< true if the network would continue with one more validator offline
}

/// The list is empty while the node is behind, because the blocks that it lacks may have changed the validators.
export function validatorsOf({validators, peers, away}: Status): Validator[] {
  return validators.map(({participant, software, rules, final_height: height, why}) => {
    const peer = peers.find((one) => one.participant === participant);
    return {
      participant,
      isOnline: !away.includes(participant) && (!peer || peer.connected === true),
      address: peer?.address,
      software: software || undefined,
      rules: rules || undefined,
      height: height || undefined,
      why: why || undefined
    };
  });
}

export function healthOf(status: Status): NetworkHealth {
  const validators = validatorsOf(status);
  const [online, all] = [validators.filter(({isOnline}) => isOnline).length, validators.length];
  const needed = quorum(all);
  const state = !status.progressing || online < needed ? 'stopped' : online < all ? 'degraded' : 'healthy';
  return {state, online, all, needed, canLoseOne: online > needed};
}
