// Fills in the form that records a printed certificate.

/// Enters one line of goods and an exporter. `others` has further controls by name; undefined leaves one alone.
export async function fillRecord(browser, {carats = '300', usd = '27000', ...others} = {}) {
  const fields = {
    issue_day: '2007-03-01',
    exporter_name: 'Example Mining Lda',
    'hs_lines[0].code': '710231',
    'hs_lines[0].weight_centicarats': carats,
    'hs_lines[0].value_cents': usd,
    parcels: '1',
    ...others
  };
  await browser.find('form.recording [name=number]');
  for (const [name, value] of Object.entries(fields).filter(([, value]) => value !== undefined))
    await (/(_day|code)$/.test(name) ? browser.choose(name, value) : browser.type(`main [name="${name}"]`, value));
}
