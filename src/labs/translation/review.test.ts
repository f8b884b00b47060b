import { expect, test } from 'vitest';
import { writePo } from '../../i18n/po.ts';
import { languageOfFile, translationIn } from '../format/po-files.ts';
import { outdatedTranslations } from './review.ts';

test('a correction outdates a translation only if it changes translated text', () => {
  const po = writePo([{ source: 'Start a sevrer.', translation: 'Inicia un servidor.' }], 'es');
  const text = '# Shop\n## Start\nStart a sevrer.\n\nWait.\n';
  const files = (lab: string) =>
    new Map([
      ['lab.md', lab],
      ['es.po', po],
    ]);
  expect(outdatedTranslations(files(text), files(text.replace('sevrer', 'server')))).toEqual([
    'es.po',
  ]);
  expect(outdatedTranslations(files(text), files(text.replace('Wait', 'Pause')))).toEqual([]);
});

test('a translation may have the name that a tool suggests', () => {
  const names = ['zh_Hans.po', 'zh_Hans_CN.po', 'es_ES.po', 'es-419.po', 'PT_br.po'];
  expect(names.map(languageOfFile)).toEqual(['zh-CN', 'zh-CN', 'es', 'es', 'pt-BR']);
  expect(
    ['zh_Hant.po', 'zh_TW.po', 'en.po', 'en-XA.po', 'app/es.po', 'es-old.po'].filter(
      languageOfFile,
    ),
  ).toEqual([]);
  expect(
    translationIn(
      [
        ['es_MX.po', 'a'],
        ['es.po', 'b'],
      ],
      'es',
    ),
  ).toBe('b');
});
