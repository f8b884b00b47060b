import type { ITerminalAddon, Terminal } from '@xterm/xterm';
import { expect, test, vi } from 'vitest';
import { loadExtras } from './extras.ts';

vi.mock('@xterm/addon-unicode-graphemes', () => ({ UnicodeGraphemesAddon: Object }));
vi.mock('@xterm/addon-web-links', () => ({ WebLinksAddon: Object }));
vi.mock('@xterm/addon-search', () => ({ SearchAddon: Object }));
vi.mock('@xterm/addon-webgl', () => ({
  WebglAddon: class {
    onContextLoss() {}
  },
}));

vi.stubGlobal('window', globalThis);
vi.stubGlobal('parent', globalThis);
vi.stubGlobal('localStorage', { getItem: () => null });
const context = { getExtension: () => null };
vi.stubGlobal('document', { createElement: () => ({ getContext: () => context }) });

async function openTerminal() {
  const addons: Partial<ITerminalAddon>[] = [];
  const terminal = { element: {}, loadAddon: (addon: ITerminalAddon) => addons.push(addon) };
  await loadExtras(terminal as unknown as Terminal, () => {});
  await vi.dynamicImportSettled();
  return {
    hasWebgl: addons.some((addon) => 'onContextLoss' in addon),
    close: () => addons.map((addon) => addon.dispose?.()),
  };
}

test('a closed terminal gives its WebGL slot to a new one', async () => {
  const terminals = [];
  for (let i = 0; i < 7; i++) terminals.push(await openTerminal());
  expect(terminals.findIndex(({ hasWebgl }) => !hasWebgl)).toBe(6);
  terminals[0]!.close();
  expect((await openTerminal()).hasWebgl).toBe(true);
  expect((await openTerminal()).hasWebgl).toBe(false);
});
