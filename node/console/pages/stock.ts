// The stock. `?list=` selects one of its lists, and /stock/write-off is the form for polishing or a loss.
import {Ledger} from '../api/ledger';
import {showStockPage} from '../stock/stock_page';
import {showWriteOffForm} from '../stock/write_off_form';

export function showStock(ledger: Ledger, page: HTMLElement, subject: string): Promise<void> {
  return (subject === 'write-off' ? showWriteOffForm : showStockPage)(ledger, page);
}
