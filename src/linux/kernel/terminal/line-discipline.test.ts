import { expect, it } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import { COOKED, LineDiscipline } from './line-discipline.ts';

const RAW = { ...COOKED, icanon: false };
const NOBODY = { show: () => undefined, raise: () => undefined };

function typed(text: string, discipline = new LineDiscipline()): LineDiscipline {
  discipline.input(encodeUtf8(text), NOBODY);
  return discipline;
}

it('delivers a megabyte of type-ahead byte by byte', () => {
  const text = 'echo a line of a long paste\n'.repeat(40_000);
  const discipline = typed(text);
  discipline.configure(RAW);
  const bytes: number[] = [];
  while (discipline.readable) bytes.push(...discipline.read(1)!);
  expect(decodeUtf8(Uint8Array.from(bytes))).toBe(text);
});

it('joins what a raw reader left and later input into one line', () => {
  const discipline = typed('one\n');
  discipline.configure(RAW);
  expect(decodeUtf8(discipline.read(2)!)).toBe('on');
  typed('two', discipline).configure(COOKED);
  expect(decodeUtf8(discipline.read(100)!)).toBe('e\ntwo');
  expect(discipline.readable).toBe(false);
});
