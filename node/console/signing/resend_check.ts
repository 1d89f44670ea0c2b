// Looks for repeated certificates before a signature is sent again. While its outcome was unknown, a colleague may have
// issued the same goods under another number, and the ledger would accept both.
import {Ledger} from '../api/ledger';
import {valueField} from '../proof/prices';
import {translate} from '../words/words';

import {complete, warningId} from './completion';
import {decidedOutcomes} from './settlement';
import {firstEventOf, Signature} from './signature_store';

/// Its message has the warnings, and says that nothing was sent.
export class RepeatFound extends Error {}

/// Create one for each place that can send the signature again, because it remembers what that place has shown.
export class ResendCheck {
  private readonly shown: Set<string>;

  constructor(private readonly ledger: Ledger, private readonly signature: Signature) {
    this.shown = new Set(signature.followUp.shownWarnings);
  }

  /// Throws RepeatFound once for each repeat that the user has not seen, so that the next attempt is a deliberate one.
  /// Also throws Refusal.
  async run(): Promise<void> {
    const {ledger, signature, shown} = this;
    const issues = signature.entries.filter(({action}) => action === 'cert.issue');
    if (issues.length === 0) return;
    const schema = await ledger.schema();
    // An encrypted price is left out, so that the node compares the other fields.
    const events = issues.map((entry) => firstEventOf(schema, entry)).map(({[valueField]: _, ...event}) => event);
    const repeats = (await complete(ledger, events))
                        .flatMap(({warnings}) => warnings)
                        .filter(
                            (warning) => warning.code.startsWith('repeat') && warning.code !== 'repeat_row' &&
                                !shown.has(warningId(warning)));
    if (repeats.length === 0 || await decidedOutcomes(ledger, signature)) return;
    for (const warning of repeats) shown.add(warningId(warning));
    throw new RepeatFound([...new Set(repeats.map(({text}) => text)), translate('earlier_repeat')].join('\n'));
  }
}
