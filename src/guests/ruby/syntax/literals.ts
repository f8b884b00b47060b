/** Numbers, texts in all their quotes, symbols, patterns and here documents. */
import { NotSimulated } from '../errors.ts';
import { Scanner } from './scanner.ts';
import { textNode, valueNode, type Node } from './tree.ts';

type Parts = (string | Node)[];
/** `pattern`: backslashes are the pattern's own. */
type Quoting = 'single' | 'double' | 'pattern';

const CLOSING = new Map(['()', '[]', '{}', '<>'].map((pair) => [pair[0]!, pair[1]!]));
const ESCAPES = new Map(
  'ntrseabfv\n'.split('').map((sign, i) => [sign, '\n\t\r \x1b\x07\b\f\v'[i] ?? '']),
);
export const METHOD_NAME =
  /[A-Za-z_]\w*(?:[?!](?!=[^~>=])|=(?![~>=]))?|\[\]=?|<=>|===?|=~|![=~]?|\*\*|[+-]@|<<|>>|[<>]=?|[-+*/%&|^~`]/y;

export abstract class Literals extends Scanner {
  /** A parser of a piece of text that shares this one's variables. */
  protected abstract within(text: string, line: number): Literals;

  protected literal(): Node | undefined {
    const number = this.number();
    if (number) return number;
    const quote = this.take(/["'`/]|:"/y);
    if (quote === '/') return this.pattern('/');
    if (quote === '`') return this.call(undefined, '`', this.quoted('`', 'double'));
    if (quote === ':"') return this.call(this.quoted('"', 'double'), 'to_sym');
    if (quote !== undefined) {
      const parts: Parts = [];
      for (let next: string | undefined = quote; next; next = this.take(/["']/y))
        parts.push(...this.parts(next, next === '"' ? 'double' : 'single'));
      return { k: 'text', parts };
    }
    if (this.takeHere(/:(?!:)/y))
      return valueNode(this.takeHere(/[@$]+\w+/y)?.[0] ?? this.need(METHOD_NAME));
    const letter = this.takeHere(/\?(\w(?!\w)|[^\w\s\\])/y);
    if (letter) return textNode(letter[1]!);
    const [, kind, opening] = this.takeHere(/%([wWiqQrx]?)([^\w\s])/y) ?? [];
    if (opening !== undefined) return this.percent(kind!, opening);
    const document = this.takeHere(/<<([~-]?)(["']?)([A-Za-z_]\w*)\2/y);
    return document ? this.document(document[1]!, document[2] === "'", document[3]!) : undefined;
  }

  private number(): Node | undefined {
    const text = this.take(
      /-?(?:0[xbo][\da-f_]+|\d[\d_]*(?:\.\d[\d_]*)?(?:e[-+]?\d+)?)/iy,
    )?.replaceAll('_', '');
    if (text === undefined) return undefined;
    if (this.sees(/[ri]\b/y)) throw new NotSimulated('rational and complex numbers');
    if (/^-?\d+[.e]/i.test(text)) return { k: 'float', value: Number(text) };
    const digits = text.replace('-', '').replace(/^0(?=\d)/, '0o');
    if (Number.isNaN(Number(digits))) this.unexpected();
    const value = BigInt(digits) * (text.startsWith('-') ? -1n : 1n);
    return valueNode(Number.isSafeInteger(Number(value)) ? Number(value) : value);
  }

  private percent(kind: string, opening: string): Node {
    if (kind === 'r') return this.pattern(opening);
    const text = this.quoted(opening, /[wiq]/.test(kind) ? 'single' : 'double');
    if (kind === 'x') return this.call(undefined, '`', text);
    if (!/[wWi]/.test(kind)) return text;
    const words = this.call(text, 'split');
    if (kind !== 'i') return words;
    return {
      k: 'call',
      to: words,
      name: 'map',
      args: [],
      passed: valueNode('to_sym'),
      line: this.line,
    };
  }

  private pattern(opening: string): Node {
    const source = this.quoted(opening, 'pattern');
    return this.call(undefined, '__regexp', source, textNode(this.takeHere(/[imxounes]*/y)![0]));
  }

  private quoted(opening: string, quoting: Quoting): Node {
    return { k: 'text', parts: this.parts(opening, quoting) };
  }

  /** Up to the closing sign; without an opening one, to the end of the text. */
  private parts(opening: string | undefined, quoting: Quoting): Parts {
    const closing = CLOSING.get(opening ?? '') ?? opening;
    const parts: Parts = [];
    let text = '';
    for (let depth = 0; ;) {
      const sign = this.source[this.at++];
      if (sign === closing && depth-- === 0) return [...parts, text];
      if (sign === undefined) {
        this.at--;
        this.unexpected();
      }
      if (sign === opening && opening !== closing) depth++;
      if (sign === '\\') text += this.escape(quoting, closing);
      else if (sign === '#' && quoting !== 'single' && this.takeHere(/\{/y)) {
        parts.push(text, this.statements());
        this.need(/\}/y);
        text = '';
      } else text += sign;
    }
  }

  private escape(quoting: Quoting, closing: string | undefined): string {
    const code =
      quoting === 'double' &&
      this.takeHere(/([0-7]{1,3})|x([\da-f]{1,2})|u([\da-f]{4})|u\{([\da-f]{1,5})\}/iy);
    if (code)
      return String.fromCodePoint(
        parseInt(code[1] ?? code[2] ?? code[3] ?? code[4]!, code[1] ? 8 : 16),
      );
    const sign = this.takeHere(/[^]?/y)![0];
    if (quoting === 'double') return ESCAPES.get(sign) ?? sign;
    return quoting === 'single' && (sign === closing || sign === '\\') ? sign : `\\${sign}`;
  }

  private document(mode: string, isRaw: boolean, mark: string): Node {
    const { source, behindDocuments, line } = this;
    const lineEnd = source.indexOf('\n', this.at);
    const from = behindDocuments.get(lineEnd) ?? lineEnd + 1;
    const ending = new RegExp(`^${mode === '' ? '' : '[ \\t]*'}${mark}\\r?$\\n?`, 'gm');
    ending.lastIndex = from;
    const end = lineEnd < 0 ? null : ending.exec(source);
    if (!end) {
      this.at = source.length;
      this.unexpected();
    }
    behindDocuments.set(lineEnd, end.index + end[0].length);
    let text = source.slice(from, end.index);
    if (mode === '~') {
      const indents = text.match(/^[ \t]*(?=\S)/gm) ?? [''];
      const least = indents.reduce((most, { length }) => Math.min(most, length), Infinity);
      text = text.replace(/^[ \t]+/gm, (indent) => indent.slice(least));
    }
    if (isRaw) return textNode(text);
    return { k: 'text', parts: this.within(text, line + 1).parts(undefined, 'double') };
  }
}
