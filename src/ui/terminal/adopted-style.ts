/**
 * `<adopted-style>`: a replacement for `<style>` that a strict Content-Security-Policy allows. The build makes
 * xterm use it (`tools/build/adopted-styles.ts`).
 */
customElements.define(
  'adopted-style',
  class extends HTMLElement {
    private readonly sheet = new CSSStyleSheet();
    private rules = '';

    override set textContent(rules: string) {
      // xterm often sets the same rules again, which would make the browser recalculate styles.
      if (rules !== this.rules) this.sheet.replaceSync(rules);
      this.rules = rules;
    }

    connectedCallback(): void {
      document.adoptedStyleSheets.push(this.sheet);
    }

    disconnectedCallback(): void {
      document.adoptedStyleSheets = document.adoptedStyleSheets.filter((s) => s !== this.sheet);
    }
  },
);
