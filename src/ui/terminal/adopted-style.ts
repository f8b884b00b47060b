/**
 * `<adopted-style>`: a replacement for `<style>` that a strict Content-Security-Policy allows. The build makes xterm
 * use it (`scripts/build/adopted-styles.ts`).
 */
customElements.define(
  'adopted-style',
  class extends HTMLElement {
    private readonly sheet = new CSSStyleSheet();

    override set textContent(rules: string) {
      this.sheet.replaceSync(rules);
    }

    connectedCallback(): void {
      document.adoptedStyleSheets.push(this.sheet);
    }

    disconnectedCallback(): void {
      document.adoptedStyleSheets = document.adoptedStyleSheets.filter((s) => s !== this.sheet);
    }
  },
);
