import { expect, onTestFinished, test, vi } from 'vitest';
import {
  codeWidth,
  firstFitting,
  fitText,
  shortenByWords,
  textWidth,
  unbreakable,
} from './measure-text.ts';

test('a Chinese character is as wide as it is high', () => {
  expect([textWidth('容器网络'), codeWidth('容器', 20)]).toEqual([48, 40]);
  expect(fitText('容器网络和数据卷', 50)).toBe('容器网…');
});

test('fitting keeps whole characters, and prefers a choice that needs no cut', () => {
  expect(fitText('🐳🐳🐳🐳', 40)).toBe('🐳🐳…');
  expect(firstFitting(['term 12', 't12'], 2)).toBe('t12');
  expect(firstFitting(['term 12'], 0.5)).toBe('');
});

test('the browser measures once the font has loaded', () => {
  let isLoaded = false;
  vi.stubGlobal('document', {
    fonts: { check: () => isLoaded },
    createElement: () => ({ getContext: () => ({ measureText: () => ({ width: 1000 }) }) }),
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  // The width stays cached for later test files, so no other test may use this word.
  expect(textWidth('zqx')).toBeLessThan(30);
  isLoaded = true;
  expect(textWidth('zqx')).toBeGreaterThanOrEqual(120);
});

test('a command line is cut between words', () => {
  for (const length of [14, 15, 16, 20])
    expect(shortenByWords('nginx: worker process', length)).toBe('nginx: worker…');
});

test('accents take no room', () => {
  for (const text of ['Índice de réplicação', 'Índice de réplicação'.normalize('NFD')])
    expect(textWidth(text)).toBe(textWidth('Indice de replicacao'));
});

test('a line may break between Chinese characters, but keeps names and punctuation attached', () => {
  expect(unbreakable('容器“web.1”已停止（代码 137）。').join('|')).toBe(
    '容|器|“web.1”|已|停|止|（代|码| 137）。',
  );
  expect(unbreakable('la réplica web.1 falló').join('|')).toBe('la| réplica| web.1| falló');
});
