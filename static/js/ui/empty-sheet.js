// A style sheet for rules that a script writes. The content security policy forbids a <style> element.

/** @returns {(rules: string) => void} replaces the sheet's rules */
export function addEmptySheet() {
  if (!document.adoptedStyleSheets) return addEmptyGroup(document.styleSheets[0]);
  const sheet = new CSSStyleSheet();
  document.adoptedStyleSheets.push(sheet);
  return (rules) => sheet.replaceSync(rules);
}

/** Safari before 16.4 cannot make a sheet, so the rules go into one of the page's. @param {CSSStyleSheet} sheet */
function addEmptyGroup(sheet) {
  const index = sheet.insertRule("@media all {}", sheet.cssRules.length);
  return (/** @type {string} */ rules) => {
    sheet.deleteRule(index);
    sheet.insertRule(`@media all {${rules}}`, index);
  };
}
