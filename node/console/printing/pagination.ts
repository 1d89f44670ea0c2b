// Divides the standard certificate into numbered pages. CSS counters would number a batch as one document, and not
// every browser prints them.

/// A page fits both A4 and Letter paper with margins of 10 mm.
const pageHeightMm = 257;
const pixelsPerMm = 96 / 25.4;

/// Moves the parts that do not fit to further pages, each with the first page's footer and watermark. The sheet must be
/// in the document, because this measures it at its printed width.
export function paginate(sheet: HTMLElement): void {
  let page = sheet.firstElementChild as HTMLElement;
  const parts = [...page.children].slice(0, -1);
  for (const part of parts) part.remove();
  const blank = page.cloneNode(true);
  sheet.classList.add('measured');
  for (const part of parts) {
    // The footer belongs to the certificate, so it stays above the part that is cut off.
    const add = () => page.insertBefore(part, part.matches('.slip') ? null : page.lastChild);
    add();
    if (page.offsetHeight <= pageHeightMm * pixelsPerMm) continue;
    page = sheet.appendChild(blank.cloneNode(true) as HTMLElement);
    add();
  }
  sheet.classList.remove('measured');
  sheet.querySelectorAll('.page-number').forEach((place, at, all) => place.replaceChildren(`${at + 1}/${all.length}`));
}
