// The work queue of an office, or the tasks of any other key. A trader has its own start page.
import {Ledger} from '../api/ledger';
import {QueuePage} from '../queue/queue_page';
import {redirect} from '../ui/router';

/// A live page is drawn again into the same element, and must then keep its filters and its selection.
const queues = new WeakMap<HTMLElement, QueuePage>();

export async function showToday(ledger: Ledger, page: HTMLElement): Promise<void> {
  const {key} = ledger;
  if (!key) return;
  if (key.kind === 'trader') return redirect('/my');
  const queue = queues.get(page) ?? new QueuePage(ledger, key, page);
  queues.set(page, queue);
  await queue.update();
}
