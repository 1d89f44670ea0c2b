// Finds what a page shows in amber or red. It reads the colours that the browser paints, and no class names.

function warmParts() {
  const isWarm = (colour) => {
    const [red, green, blue, opacity = 1] = colour.match(/[\d.]+/g).map(Number);
    return opacity > 0 && red > blue + 12 && red >= green;
  };
  const parts = [...document.querySelectorAll('main *, #notice *, .banner')].filter((element) => {
    if (!element.checkVisibility() || element.closest('.sheet')) return false;
    const {color, backgroundColor, borderTopColor, borderTopWidth} = getComputedStyle(element);
    return isWarm(color) || isWarm(backgroundColor) || (borderTopWidth !== '0px' && isWarm(borderTopColor));
  });
  return parts.filter((one) => !parts.some((other) => other !== one && other.contains(one)))
      .map((one) => one.textContent.trim() || one.outerHTML);
}

/// Returns the text of each amber or red part of the page.
export const alarmsOn = (browser) => browser.run(warmParts);
