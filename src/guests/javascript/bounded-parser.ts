/**
 * acorn with a limit of its own. It calls itself for each thing within another, and where the host's stack
 * ends is another depth in every browser; V8's parser has a limit, too, and says the same words.
 */
import { Parser, type Options } from 'acorn';
import { Nesting } from '../../lib/base/index.ts';
import { nestsTooDeeply } from '../interpreter/pattern-depth.ts';
import { tooDeep } from './fault.ts';

/** Half of it in parentheses. */
const DEPTH_MAX = 400;
/** acorn counts editions. */
const ES2023 = 14;

/** Those of acorn's rules through which it comes back to itself. */
interface Rules {
  parseStatement(...args: unknown[]): unknown;
  parseClass(...args: unknown[]): unknown;
  parseMaybeAssign(...args: unknown[]): unknown;
  parseMaybeUnary(...args: unknown[]): unknown;
  parseNew(...args: unknown[]): unknown;
  parseBindingAtom(...args: unknown[]): unknown;
  parseExprOp(...args: unknown[]): unknown;
  readRegexp(): unknown;
  readonly options: { ecmaVersion: number };
  validateRegExpPattern(state: { readonly source: string }): void;
}
const NESTED = [
  'parseStatement',
  'parseClass',
  'parseMaybeAssign',
  'parseMaybeUnary',
  'parseNew',
  'parseBindingAtom',
] as readonly Exclude<
  keyof Rules,
  'parseExprOp' | 'validateRegExpPattern' | 'readRegexp' | 'options'
>[];

export const BoundedParser = Parser.extend((base) => {
  const rules = base.prototype as unknown as Rules;
  class Bounded extends (base as unknown as new (options: Options, text: string) => Rules) {
    readonly nesting = new Nesting(DEPTH_MAX, tooDeep);
    /** The operators in a row that are being read: where they begin, and how strongly they bind. */
    private row = '';

    /** Patterns run on the browser's engine, so they stay at ES2023, which all browsers have. */
    override readRegexp(): unknown {
      const { ecmaVersion } = this.options;
      this.options.ecmaVersion = Math.min(ecmaVersion, ES2023);
      const token = rules.readRegexp.call(this);
      this.options.ecmaVersion = ecmaVersion;
      return token;
    }

    override validateRegExpPattern(state: { readonly source: string }): void {
      if (nestsTooDeeply(state.source)) throw tooDeep();
      rules.validateRegExpPattern.call(this, state);
    }

    /** acorn would call itself for each operator of `a + b + c`. */
    override parseExprOp(...args: unknown[]): unknown {
      const [left, start, place, least, forInit] = args;
      const row = `${start as number} ${least as number}`;
      if (row === this.row) return left;
      const before = this.row;
      this.row = row;
      for (let node = left; ;) {
        const next = rules.parseExprOp.call(this, node, start, place, least, forInit);
        if (next === node) {
          this.row = before;
          return node;
        }
        node = next;
      }
    }
  }
  for (const name of NESTED) {
    const rule = rules[name];
    Bounded.prototype[name] = function nested(this: Bounded, ...args) {
      this.nesting.enter();
      const node = rule.apply(this, args);
      this.nesting.leave();
      return node;
    };
  }
  return Bounded as unknown as typeof Parser;
});
