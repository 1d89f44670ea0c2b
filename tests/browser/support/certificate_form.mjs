// Fills in the form for a new certificate, or for an application.

/// Fills in one line of goods and the other `fields`, which are texts by the name of their control. `sources` is
/// "named" or "allocated".
export async function fillCertificate(browser, {basis = 'production', sources, hs = '710231', carats, usd, ...fields}) {
  await browser.find('form.certificate');
  await browser.choose('basis', basis);
  if (sources) await browser.choose('source_method', sources);
  await browser.choose('hs_lines[0].code', hs);
  const typed = {...fields, 'hs_lines[0].weight_centicarats': carats, 'hs_lines[0].value_cents': usd};
  for (const [name, text] of Object.entries(typed))
    if (text !== undefined) await browser.type(`form.certificate [name="${name}"]`, text);
}
