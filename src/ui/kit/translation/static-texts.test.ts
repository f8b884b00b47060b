import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { english } from '../../../i18n/index.ts';
import { staticTexts } from './static-texts.ts';

test('index.html has the same English as the translators get', () => {
  const html = readFileSync('index.html', 'utf8')
    .replace(/<\/?code>/g, '`')
    .replace(/\s+/g, ' ');
  const texts = [...html.matchAll(/data-text="(\w+)">([^<]+)/g)];
  expect(texts).toHaveLength(5);
  for (const [, name, text] of texts)
    expect(staticTexts(english)).toHaveProperty(name!, text!.trim());
});
