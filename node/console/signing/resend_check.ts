// Assesses signed events again before they are resent. While their outcome was unknown, a colleague may have held the
// goods, reported a forgery, or issued the same goods under another number. The ledger would still accept the events.
import {sendEnvelopes} from '../api/envelopes';
import {Ledger} from '../api/ledger';
import {localizedNames} from '../api/participant_names';
import {concernText} from '../concerns/concern';
import {valueField} from '../proof/prices';
import {translate} from '../words/words';

import {complete, Completed, warningId} from './completion';
import {concernId} from './reassessment';
import {decidedOutcomes} from './settlement';
import {Entry, firstEventOf, Signature} from './signature_store';

/// Its message has the findings, and says what was not sent.
export class ResendWarning extends Error {}

const isAboutGoods = ({action}: Entry) => /^(cert|receipt)\./.test(action) || action === 'stock.write_off';

/// Create one for each place that can send the signature again, because it remembers what that place has shown.
export class ResendCheck {
  private readonly shown: Set<string>;

  constructor(private readonly ledger: Ledger, private readonly signature: Signature) {
    this.shown = new Set(signature.followUp.shownWarnings);
  }

  /// Throws ResendWarning once for each repeat, stop or check that the user has not seen, so that the next attempt is a
  /// deliberate one. Before it reports a stop or a check, it sends the envelopes about other goods, so that nobody must
  /// overrule a hold to finish a batch. Also throws Refusal.
  async run(): Promise<void> {
    const entries = this.signature.entries.filter(isAboutGoods);
    if (entries.length === 0) return;
    const schema = await this.ledger.schema();
    // An encrypted price is left out, so that the node compares the other fields.
    const events = entries.map((entry) => firstEventOf(schema, entry)).map(({[valueField]: _, ...event}) => event);
    const completed = await complete(this.ledger, events);
    await this.checkRepeats(completed.filter(({typed}) => typed['action'] === 'cert.issue'));
    await this.checkConcerns(entries, completed);
  }

  private async checkRepeats(issues: Completed[]): Promise<void> {
    const {ledger, signature, shown} = this;
    const repeats = issues.flatMap(({warnings}) => warnings)
                        .filter(({code}) => code.startsWith('repeat') && code !== 'repeat_row')
                        .filter((warning) => !shown.has(warningId(warning)));
    if (repeats.length === 0 || await decidedOutcomes(ledger, signature)) return;
    for (const warning of repeats) shown.add(warningId(warning));
    throw new ResendWarning([...new Set(repeats.map(({text}) => text)), translate('earlier_repeat')].join('\n'));
  }

  private async checkConcerns(entries: Entry[], completed: Completed[]): Promise<void> {
    const {ledger, signature, shown} = this;
    const found = [];
    for (const [at, {typed, assessment}] of completed.entries()) {
      const entry = entries[at] as Entry;
      const unseen = assessment.concerns.filter((one) => one.level !== 'note' && !shown.has(concernId(typed, one)));
      // An event that is already on the ledger may have caused the concern itself.
      if (unseen.length > 0 && !await decidedOutcomes(ledger, {...signature, entries: [entry]}))
        found.push(...unseen.map((concern) => ({concern, id: concernId(typed, concern), subject: entry.subject})));
    }
    if (found.length === 0) return;
    const withheld = found.map(({subject}) => subject);
    const others = signature.entries.filter(({subject}) => !withheld.includes(subject)).map(({envelope}) => envelope);
    if (others.length > 0) await sendEnvelopes(ledger, others);
    const names = await localizedNames(ledger);
    const texts = found.map(({concern, subject}) => `${subject}: ${concernText(concern, names)}`);
    texts.push(translate('earlier_concern'));
    if (others.length > 0) texts.push(translate('earlier_others_sent', {count: others.length}));
    for (const {id} of found) shown.add(id);
    throw new ResendWarning(texts.join('\n'));
  }
}
