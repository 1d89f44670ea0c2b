// The page on which anyone, such as a bank, verifies a printed import receipt by its QR code or its number.
import {Ledger} from '../api/ledger';
import {incompleteCode, verifyReceipt} from '../trader/receipt_check';
import {parseReceiptCode} from '../trader/receipt_code';
import {receiptNumberForm} from '../trader/receipt_form';
import {h, replace} from '../ui/dom';
import {pageHead} from '../ui/layout';
import {translate} from '../words/words';

/// `subject` holds the code if a scanner app has encoded its "#" as "%23".
export async function showReceipt(ledger: Ledger, page: HTMLElement, subject: string): Promise<void> {
  const fragment = (location.hash || subject).replace(/^#/, '');
  const result = h('div', {id: 'receipt-result', class: 'stack', 'aria-live': 'polite'});
  replace(
      page,
      h('div', {class: 'narrow stack'}, pageHead(translate('receipt_verify'), {lead: translate('receipt_verify_lead')}),
        result, receiptNumberForm()));
  if (!fragment) return;
  const code = parseReceiptCode(fragment);
  replace(result, code ? await verifyReceipt(ledger, code) : incompleteCode());
}
