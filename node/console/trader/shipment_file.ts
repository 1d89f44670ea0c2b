// Downloads a trader's shipments as a CSV file.
import {CompanyNames, loadCompanyNames} from '../api/company_names';
import {ColumnName, Ledger, Row} from '../api/ledger';
import {localizedNames} from '../api/participant_names';
import {originsIn, originsText, territoryName} from '../records/origins';
import {csvAmount, nameOf, saveCsv} from '../tables/table_view';
import {capitalized, translate, translateName} from '../words/words';

import {allMatches, loadReferences, referenceTexts, ShipmentSearch} from './shipment_search';
import {currentState} from './shipments';

type FileColumn = [heading: string, cell: (row: Row<'parcels'>, companies: CompanyNames) => string];

/// Every file has the same columns, so that a trader's own spreadsheets can rely on them.
function fileColumns({ledger, countries, references}: ShipmentSearch): FileColumn[] {
  const country = (code: unknown) => territoryName(String(code), countries);
  const date = (time: unknown) => String(time ?? '').slice(0, 10);
  const amount = (column: ColumnName<'parcels'>) => (row: Row<'parcels'>) =>
      csvAmount(Number(row[column]) || undefined);
  return [
    [translate('field_number'), (row) => String(row['number'])],
    [translate('record_state'), (row) => capitalized(translateName(currentState(ledger, row)))],
    [translate('my_issued_on'), (row) => date(row['issue_date'] ?? row['issued'])],
    [translate('field_exporter'), (row) => country(row['exporter'])],
    [translate('list_exporting_company'), (row, companies) => companies.of(row, 'exporter')],
    [translate('list_importing_country'), (row) => country(row['importer'])],
    [translate('list_importing_company'), (row, companies) => companies.of(row, 'importer')],
    [translate('field_origins'), (row) => originsText(originsIn(row), country)],
    [translate('list_weight'), amount('weight_centicarats')],
    [translate('list_value'), amount('value_cents')],
    [translate('field_parcels'), (row) => String(row['parcels'])],
    [translate('field_seals'), (row) => String(row['seals'] ?? '')],
    [translate('my_confirmed_on'), (row) => date(row['received'])],
    [capitalized(nameOf('received_centicarats')), amount('received_centicarats')],
    [capitalized(nameOf('received_value_cents')), amount('received_value_cents')],
    [translate('my_references'), (row) => referenceTexts(references, row).join('; ')],
    [translate('field_receipt_date'), (row) => date(row['receipt_date'])],
  ];
}

/// Saves all shipments that `text` finds, or all shipments if it is empty. Throws Refusal.
export async function saveShipments(ledger: Ledger, text: string): Promise<void> {
  const [countries, references] = await Promise.all([localizedNames(ledger), loadReferences(ledger)]);
  const search = {ledger, text, countries, references};
  const [rows, columns] = [await allMatches(search), fileColumns(search)];
  const companies = await loadCompanyNames(ledger, rows);
  const cells = rows.map((row) => columns.map(([, cell]) => cell(row, companies)));
  await saveCsv('shipments.csv', [columns.map(([heading]) => heading), ...cells]);
}
