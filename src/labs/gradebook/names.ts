/** Comparison of names. Only case, spacing and punctuation are ignored: similar names are different students. */
import { plainName, type Uploader } from '../class/index.ts';

/** Moodle removes apostrophes from the names of folders. */
const wordsOf = (name: string): string[] =>
  plainName(name)
    .replace(/['’`]/g, '')
    .match(/[\p{L}\p{M}\p{N}]+/gu) ?? [plainName(name)];

/** A name occurs several times in every assignment. */
const keys = new Map<string, string>();

/** "Núñez, Ana" and "ana núñez" have the same key. */
export function nameKey(name: string): string {
  if (!keys.has(name)) keys.set(name, wordsOf(name.split(',').reverse().join(' ')).join(' '));
  return keys.get(name)!;
}

const SPACE_IN_CJK = /(?<=[\p{sc=Han}\p{sc=Hangul}]) (?=[\p{sc=Han}\p{sc=Hangul}])/gu;

/**
 * A name with the given names first, and with the family names first. Chinese and Korean write
 * no space between them.
 */
export function ordersOf(name: string): string[] {
  const words = nameKey(name).split(' ');
  const orders = words.map((_, i) => [...words.slice(i), ...words.slice(0, i)].join(' '));
  return [...new Set(orders.map((order) => order.replace(SPACE_IN_CJK, '')))];
}

export const isSameName = (a: string, b: string): boolean =>
  nameKey(a) === nameKey(b) || ordersOf(a).some((order) => ordersOf(b).includes(order));

/** Whether a name is the one in the LMS's path. */
export function isNameOf(given: string, { lms, name }: Uploader): boolean {
  if (lms !== 'canvas') return isSameName(given, name);
  return ordersOf(given).some((order) => order.replaceAll(' ', '') === plainName(name));
}
