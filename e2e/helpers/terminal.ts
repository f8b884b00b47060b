/** Browser test helpers that type into a node's terminal and read its screen. */
import { expect, type Page } from '@playwright/test';

export const PROMPT = /\[node\d+\] ~ [#$] ?$/;
const EMPTY = /^\[node\d+\] ~ [#$] ?$/;
/**
 * Polling interval inside the page. Polled from outside, the page would spend more time answering than
 * working.
 */
const LOOK_MS = 50;

/**
 * The URL that a class starts with, which opens three nodes. Without the query, first-time visitors get a
 * different start page.
 */
const CLASSROOM = '/?nodes=3';

/** Opens the page with the DOM terminal renderer instead of WebGL, so that the text can be read. */
export async function openPage(page: Page, address = CLASSROOM): Promise<void> {
  await page.addInitScript(() => {
    // Skip the frame of the page's built-in browser, which has no access to localStorage.
    if (location.href !== 'about:srcdoc') localStorage.setItem('drydock.renderer', 'dom');
  });
  await page.goto(address);
}

/** Brings the terminal of a node to the front. */
export async function front(page: Page, node: string): Promise<void> {
  const panel = page.getByRole('tabpanel', { name: `${node}, terminal` });
  const tab = page
    .locator('.terminals[data-bare="false"]')
    .getByRole('tab', { name: new RegExp(`^${node}\\b`) });
  // A plain screen hides the only tab, which can happen during the click if its lab is still loading.
  const target = tab.or(page.locator('.terminals[data-bare="true"] .xterm-screen'));
  await expect(() => target.click({ timeout: 10_000 })).toPass({ timeout: 60_000 });
  await expect(panel).toBeVisible();
}

/**
 * Returns the visible rows of the front terminal or, if `wanted` is given, whether they match it. Runs in the
 * page.
 */
function readRows(wanted?: { readonly source: string; readonly flags: string }): string | boolean {
  const all = [...document.querySelectorAll('.terminal-screen .xterm-rows > div')];
  const lines = all.map((row) => row.textContent.replace(/\u00a0/g, ' ').trimEnd());
  const text = lines.join('\n').trimEnd();
  return wanted ? new RegExp(wanted.source, wanted.flags).test(text) : text;
}

export async function rows(page: Page): Promise<string> {
  return String(await page.evaluate(readRows, undefined));
}

async function until(page: Page, { source, flags }: RegExp, timeout: number): Promise<void> {
  const options = { timeout, polling: LOOK_MS };
  await page.waitForFunction(readRows, { source, flags }, options).catch(async (error: unknown) => {
    // On timeout, fail with an assertion that shows the terminal's actual contents.
    expect(await rows(page), String(error)).toMatch(new RegExp(source, flags));
  });
}

/** Waits for the prompt, types a line and waits for `expected` on the screen. */
export async function type(
  page: Page,
  node: string,
  line: string,
  expected?: RegExp | string,
): Promise<string> {
  await front(page, node);
  await prompt(page);
  await page.keyboard.insertText('clear');
  // Wait for "clear" to be echoed. Otherwise a terminal that was already empty would look cleared too early,
  // and the line would be typed before the next prompt.
  await until(page, /clear$/, 30_000);
  await page.keyboard.press('Enter');
  await until(page, EMPTY, 30_000);
  await enter(page, line);
  if (expected !== undefined) await shows(page, expected);
  return rows(page);
}

/** Enters a whole line at once: each key press takes tens of milliseconds, and the tests type thousands. */
export async function enter(page: Page, line: string): Promise<void> {
  await page.keyboard.insertText(line);
  await page.keyboard.press('Enter');
}

export async function prompt(page: Page, timeout = 60_000): Promise<void> {
  await until(page, PROMPT, timeout);
}

export async function shows(page: Page, expected: RegExp | string): Promise<void> {
  const exactly = (text: string) => new RegExp(text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  await until(page, typeof expected === 'string' ? exactly(expected) : expected, 90_000);
}

/** Writes a file in the page's editor, from `edit FILE` to Ctrl-S. */
export async function edit(page: Page, node: string, file: string, text: string): Promise<void> {
  await type(page, node, `edit ${file}`);
  await fillEditor(page, text);
}

/** Replaces the text of the file that was just opened. */
export async function fillEditor(page: Page, text: string): Promise<void> {
  const content = page.locator('.editor-file:not([hidden]) .cm-content');
  await expect(content).toBeFocused();
  await page.keyboard.press('Control+a');
  // Paste the text: typing it would add the editor's auto-indentation to the text's own.
  await page.keyboard.insertText(text);
  await page.keyboard.press('Control+s');
  await expect(page.locator('.editor-file:not([hidden]) [role="status"]')).toContainText('Saved');
  await page.getByRole('button', { name: 'Close the editor' }).click();
  await page.locator('.xterm-helper-textarea').first().focus();
}

/** Sets the simulation speed. */
export async function speed(page: Page, label: '1×' | '10×' | 'max'): Promise<void> {
  await page.getByRole('button', { name: /^Speed/ }).click();
  await page.getByRole('menuitemradio', { name: new RegExp(`^${label}`) }).click();
}
