// Escapes text for CSV cells. It must match the node's CSV writer in node/tables; both are tested against
// tests/data/vectors/csv-cells.json.

/// Prevents formula injection by inserting an apostrophe wherever a formula could start a cell. A spreadsheet that
/// splits at another separator sees more cells, so this also applies after each separator and any spaces or quotes that
/// follow it.
function withoutFormulas(text: string): string {
  let plain = '';
  let begins = true;
  for (const letter of text) {
    if (begins && '=+-@\t\r'.includes(letter)) plain += '\'';
    begins = ';\t|\r\n'.includes(letter) || (begins && ' "'.includes(letter));
    plain += letter;
  }
  return plain;
}

export function csvText(text: string): string {
  const plain = withoutFormulas(text);
  return plain !== text || /[",\r\n]/.test(text) ? `"${plain.replace(/"/g, '""')}"` : text;
}
