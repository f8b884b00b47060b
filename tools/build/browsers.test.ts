import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { parse } from 'acorn';
import { Event, Window } from 'happy-dom';
import { describe, expect, test, vi } from 'vitest';
import { staticTexts } from '../../src/ui/kit/translation/static-texts.ts';
import { BROWSERS } from './browsers.ts';

const read = (file: string) => readFileSync(join(import.meta.dirname, '../..', file), 'utf8');
const BOOT = read('public/boot.js');
const { tooOld } = staticTexts(([text]) => text!);

/** The first version that has each feature, from MDN's browser-compat-data. */
const SINCE = {
  canParse: { chrome: 120, firefox: 115, safari: 17 },
  registerProperty: { chrome: 78, firefox: 128, safari: 16.4 },
};

/** Runs the boot script on a page, with only the features of one browser. */
function boot(page: string, browser: keyof typeof BROWSERS, version: number) {
  const { document } = new Window();
  document.body.innerHTML = read(page).match(/<div .*<\/div>/s)![0];
  // The translator would be downloaded.
  document.head.append = () => undefined;
  const features = Object.fromEntries(
    Object.entries(SINCE).map(([name, since]) => [name, version >= since[browser]]),
  );
  const parent = { postMessage: vi.fn() };
  runInNewContext(BOOT, { document, parent, URL: features, CSS: features, addEventListener() {} });
  document.dispatchEvent(new Event('readystatechange'));
  const shown = [...document.querySelectorAll('[role=alert]:not([hidden]) p')];
  return {
    messages: shown.map(({ textContent }) => textContent.trim().replace(/\s+/g, ' ')),
    isStopped: 'tooOld' in document.documentElement.dataset,
    toEmbed: parent.postMessage.mock.calls.map(([message]) => message),
  };
}

describe.each(['index.html', 'stage.html'])('%s', (page) => {
  test.each([
    ['chrome', BROWSERS.chrome - 1],
    ['firefox', 115],
    ['firefox', BROWSERS.firefox - 1],
    ['safari', BROWSERS.safari - 0.4],
  ] as const)('tells %s %d that it is too old', (browser, version) => {
    expect(read(page)).toContain('<script src="/boot.js">');
    expect(boot(page, browser, version)).toEqual({
      messages: [tooOld],
      isStopped: true,
      toEmbed: ['drydock: too old'],
    });
  });

  test.each(['chrome', 'firefox', 'safari'] as const)('starts in the oldest %s', (browser) => {
    const started = { messages: [], isStopped: false, toEmbed: [] };
    expect(boot(page, browser, BROWSERS[browser])).toEqual(started);
  });
});

test('the message and the manual name the versions that the build targets', () => {
  const { chrome, firefox, safari } = BROWSERS;
  for (const text of [tooOld, read('docs/operate/install.md')])
    expect(text).toContain(`Chrome ${chrome}, Firefox ${firefox} or Safari ${safari}, or later`);
});

test('a browser of 2019 can parse the boot script', () => {
  expect(() => parse(BOOT, { ecmaVersion: 2019 })).not.toThrow();
});
