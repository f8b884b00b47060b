import { expect, test } from 'vitest';
import { matchLanguage } from './match.ts';

test.each([
  ['es', ['es', 'es-MX', 'ES_419', ' es ']],
  ['pt-BR', ['pt', 'pt-PT', 'pt_br']],
  ['zh-CN', ['zh', 'zh-Hans', 'zh-SG', 'zh-Hans-HK']],
  ['en', ['en', 'en-GB']],
  ['en-XA', ['en-xa']],
  [undefined, ['', 'de', 'est', 'zh-TW', 'zh-Hant-CN', 'constructor']],
])('%s is the language for %j', (language, tags) => {
  expect(tags.map(matchLanguage)).toEqual(tags.map(() => language));
});
