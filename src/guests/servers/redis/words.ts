/** A line typed at redis-cli, taken apart. Models redis `sds.c: sdssplitargs`. */
import { wordTable } from '../../../lib/base/index.ts';

const ESCAPES: Readonly<Record<string, string>> = wordTable({
  n: '\n',
  r: '\r',
  t: '\t',
  b: '\b',
  a: '\x07',
});

/** In double quotes backslashes write bytes, in single ones only a quote; undefined where one stays open. */
export function splitLine(line: string): string[] | undefined {
  const words: string[] = [];
  const part = /\s*(?:"((?:\\[^]|[^"\\])*)"|'((?:\\'|[^'])*)'|([^\s"']+))(?=\s|$)/y;
  const text = line.trimEnd();
  while (part.lastIndex < text.length) {
    const found = part.exec(text);
    if (!found) return undefined;
    const [, double, single, plain] = found;
    if (plain !== undefined) words.push(plain);
    else if (single !== undefined) words.push(single.replaceAll("\\'", "'"));
    else words.push(double!.replace(/\\(x[0-9a-f]{2}|[^])/gi, (_, sign: string) => byteOf(sign)));
  }
  return words;
}

const byteOf = (sign: string): string =>
  sign.length === 3 ? String.fromCharCode(parseInt(sign.slice(1), 16)) : (ESCAPES[sign] ?? sign);
