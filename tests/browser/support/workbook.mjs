// Writes small workbooks for the tests of the spreadsheet import.
import {execFileSync} from 'node:child_process';
import {join} from 'node:path';

import {network} from './network.mjs';

/// Writes an .xlsx file and returns its path. `sheets` maps each sheet's name to rows of cells. A cell is a text,
/// or has a `value` and optionally a `style` ("struck", "date" or "canadian"), a `comment`, or `hidesRow`.
export function workbook(sheets) {
  const path = join(network.home, 'made.xlsx');
  const script = `
import json, sys, zipfile
from xml.sax.saxutils import escape, quoteattr
sheets = json.load(sys.stdin)
main = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"'
office = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships'
package = 'xmlns="http://schemas.openxmlformats.org/package/2006/relationships"'
def cell_xml(cell: dict) -> str:
    style, value = [None, 'struck', 'date', 'canadian'].index(cell.get('style')), cell['value']
    if isinstance(value, str):
        return f'<c s="{style}" t="inlineStr"><is><t>{escape(value)}</t></is></c>'
    return f'<c s="{style}"><v>{value}</v></c>'
with zipfile.ZipFile(sys.argv[1], 'w') as file:
    file.writestr('_rels/.rels', f'<Relationships {package}><Relationship Id="r" Type="{office}/officeDocument" Target="xl/workbook.xml"/></Relationships>')
    file.writestr('xl/workbook.xml', f'<workbook {main} xmlns:r="{office}"><sheets>' + ''.join(
        f'<sheet name={quoteattr(name)} sheetId="{at + 1}" r:id="s{at}"/>' for at, name in enumerate(sheets)) + '</sheets></workbook>')
    file.writestr('xl/_rels/workbook.xml.rels', f'<Relationships {package}>' + ''.join(
        f'<Relationship Id="s{at}" Type="{office}/worksheet" Target="worksheets/{at}.xml"/>' for at in range(len(sheets))) +
        f'<Relationship Id="t" Type="{office}/styles" Target="styles.xml"/></Relationships>')
    file.writestr('xl/styles.xml', f'<styleSheet {main}><numFmts><numFmt numFmtId="164" formatCode="[$$-1009]0.00"/>'
        '</numFmts><fonts><font/><font><strike/></font></fonts><cellXfs><xf/><xf fontId="1"/><xf numFmtId="14"/>'
        '<xf numFmtId="164"/></cellXfs></styleSheet>')
    for at, rows in enumerate(sheets.values()):
        rows = [[{'value': cell} if isinstance(cell, str) else cell for cell in row] for row in rows]
        cells = ''.join(f'<row hidden="{int(any("hidesRow" in cell for cell in row))}">' +
            ''.join(map(cell_xml, row)) + '</row>' for row in rows)
        comments = ''.join(f'<comment ref="{chr(65 + x)}{y + 1}"><text><t>{cell["comment"]}</t></text></comment>'
            for y, row in enumerate(rows) for x, cell in enumerate(row) if 'comment' in cell)
        file.writestr(f'xl/comments{at}.xml', f'<comments {main}><commentList>{comments}</commentList></comments>')
        file.writestr(f'xl/worksheets/_rels/{at}.xml.rels', f'<Relationships {package}>'
            f'<Relationship Id="c" Type="{office}/comments" Target="../comments{at}.xml"/></Relationships>')
        file.writestr(f'xl/worksheets/{at}.xml', f'<worksheet {main}><sheetData>{cells}</sheetData></worksheet>')
`;
  execFileSync('/usr/bin/python3', ['-c', script, path], {input: JSON.stringify(sheets)});
  return path;
}
