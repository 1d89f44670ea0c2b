// Reads the node's own English message, which the console shows or folds away below its advice.

/// Waits until the detail of an error contains `text`, and the user has it on the screen.
export async function seeErrorDetail(browser, text) {
  const open = (wanted) => {
    const detail = [...document.querySelectorAll('.error-detail')].find((one) => one.textContent.includes(wanted));
    return detail && (detail.open = true);
  };
  await browser.waitFor(`"${text}" in an error’s detail`, open, text);
  await browser.see(text);
}
