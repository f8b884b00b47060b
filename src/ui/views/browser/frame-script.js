// The script in the simulated browser's frame. It forwards link clicks, form submissions and the search shortcut to
// the parent page, and applies the styles that `visit.ts` has renamed.
addEventListener(
  'keydown',
  (event) => {
    const { code, ctrlKey, shiftKey, metaKey, altKey } = event;
    if (code !== 'KeyK' || !(ctrlKey || metaKey)) return;
    parent.postMessage({ key: { code, ctrlKey, shiftKey, metaKey, altKey } }, '*');
    if (shiftKey || metaKey) event.preventDefault();
  },
  true,
);
addEventListener('click', (event) => {
  const link = event.target.closest && event.target.closest('a[href]');
  const to = link?.getAttribute('href');
  if (!link || event.defaultPrevented || /^\s*javascript:/i.test(to)) return;
  event.preventDefault();
  // The frame would resolve a fragment against the parent's address.
  if (to.startsWith('#')) location.hash = to;
  else parent.postMessage({ to }, '*');
});
addEventListener('submit', (event) => {
  if (event.defaultPrevented) return;
  event.preventDefault();
  const form = event.target;
  const sent = new URLSearchParams(new FormData(form, event.submitter)).toString();
  const to = form.getAttribute('action') || '';
  parent.postMessage(form.method === 'post' ? { to, form: sent } : { to: to + '?' + sent }, '*');
});
addEventListener('DOMContentLoaded', () => {
  for (const { textContent } of document.querySelectorAll('noframes[data-drydock-sheet]')) {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(textContent);
    document.adoptedStyleSheets.push(sheet);
  }
  for (const element of document.querySelectorAll('[data-drydock-style]'))
    element.style.cssText = element.dataset.drydockStyle;
});
