/** Calls with and without brackets, their arguments and blocks, and the parameters that take them. */
import { NotSimulated } from '../errors.ts';
import { Literals } from './literals.ts';
import {
  NIL,
  valueNode,
  type Arguments,
  type Code,
  type Node,
  type Pair,
  type Param,
} from './tree.ts';

/** Behind a name and a blank: an argument begins, and no operator. */
const ARGUMENT =
  /(?!(?:if|unless|while|until|do|and|or|then|end|rescue|else|elsif|when|in|ensure)\b(?![?:]))[\w"'@$`([~]|:[\w"@[+*<=-]|::[A-Z]|->|[-*&!][^\s=&*.]|\*\*\w|\/[^\s=]|%[wWiqQrx]?[([{]|<<[~-]?["'A-Z]/y;
const LABEL = /([A-Za-z_]\w*[?!]?):(?!:)/y;

export abstract class Calls extends Literals {
  /** A `do` here belongs to a call or a loop further out. */
  private leavesDo = false;

  protected abstract expression(): Node;
  protected abstract operand(): Node;
  /** Statements with their `rescue` and `ensure`, and the `end`. */
  protected abstract body(): Node;

  protected withDo<T>(isOurs: boolean, read: () => T): T {
    const before = this.leavesDo;
    this.leavesDo = !isOurs;
    const made = read();
    this.leavesDo = before;
    return made;
  }

  /** What follows the name of a method; undefined where nothing does. */
  protected argumentsOfCall(): Arguments | undefined {
    let given: Arguments | undefined;
    if (this.sees(/\(/y) && !/\s/.test(this.source[this.at - 1]!)) {
      this.at++;
      given = this.enclosed(/\)/y);
    } else if (this.peek(ARGUMENT) && /\s/.test(this.source[this.at - 1]!))
      given = this.withDo(false, () => this.list());
    const block =
      this.peek(/\{/y) || (!this.leavesDo && this.word === 'do') ? this.block() : undefined;
    return block ? { args: [], ...given, block } : given;
  }

  protected enclosed(closing: RegExp): Arguments {
    const given = this.withDo(true, () => this.list(closing));
    this.skipLines();
    this.need(closing);
    return given;
  }

  /** Pairs at its end are one hash of keywords. */
  protected list(closing?: RegExp): Arguments {
    const args: Node[] = [];
    const pairs: Pair[] = [];
    let passed: Node | undefined;
    do {
      this.skipLines();
      if (closing && this.peek(closing)) break;
      if (this.take(/&/y)) passed = this.expression();
      else if (this.take(/\*\*/y)) pairs.push([undefined, this.expression()]);
      else if (this.take(/\*/y)) args.push({ k: 'splat', value: this.expression() });
      else {
        const item = this.itemOrPair();
        if ('k' in item) args.push(item);
        else pairs.push(item);
      }
      if (closing) this.skipLines();
    } while (this.take(/,/y));
    if (pairs.length > 0) args.push({ k: 'hash', pairs, isKeywords: true });
    return { args, passed };
  }

  private itemOrPair(): Node | Pair {
    const label = this.takeHere(LABEL)?.[1];
    if (label !== undefined && this.peek(/[,)}]/y))
      return [valueNode(label), this.local(label) ?? this.call(undefined, label)];
    let key = label === undefined ? this.expression() : valueNode(label);
    if (label === undefined && key.k === 'text' && this.takeHere(/:(?!:)/y))
      key = this.call(key, 'to_sym');
    else if (label === undefined && !this.take(/=>/y)) return key;
    this.skipLines();
    return [key, this.expression()];
  }

  /** `before`: reads the parameters of a lambda, which stand in front of it. */
  protected block(before?: () => Param[]): Code {
    const { line } = this;
    return this.inScope(true, () =>
      this.withDo(true, () => {
        let params = before?.();
        const isBraced = this.need(/\{|do\b/y) === '{';
        this.skipLines();
        params ??= this.take(/\|/y) ? this.params(/\|/y) : [];
        const body = isBraced ? this.statements() : this.body();
        if (isBraced) this.need(/\}/y);
        for (let i = 1; i <= (this.scope.numbered ?? 0); i++)
          params.push({ kind: 'plain', name: `_${i}` });
        return { params, body, line };
      }),
    );
  }

  /** With their closing sign, if they have one. */
  protected params(closing?: RegExp): Param[] {
    const params: Param[] = [];
    const value = () => (closing?.source === '\\|' ? this.operand() : this.expression());
    do {
      if (closing || params.length > 0) this.skipLines();
      if (this.peek(closing ?? /[\n;{]|do\b|$/y)) {
        // `|first, |` takes an array apart.
        if (params.length === 1 && closing) params.push({ kind: 'rest', name: '*' });
        break;
      }
      if (this.peek(/\.\.\./y)) throw new NotSimulated('argument forwarding with ...');
      if (this.take(/\(/y)) {
        params.push({ kind: 'plain', name: '', target: this.unpacking() });
        continue;
      }
      const sign = this.take(/\*\*|[*&]/y);
      const name = sign ? (this.takeHere(/\w+/y)?.[0] ?? sign) : this.need(/[a-z_]\w*/y);
      this.scope.names.add(name);
      if (sign)
        params.push({ kind: sign === '*' ? 'rest' : sign === '&' ? 'block' : 'keyrest', name });
      else if (this.takeHere(/:/y))
        params.push({ kind: 'key', name, preset: this.peek(/[,)|\n]/y) ? undefined : value() });
      else if (this.take(/=/y)) params.push({ kind: 'optional', name, preset: value() });
      else params.push({ kind: 'plain', name });
    } while (this.take(/,/y));
    if (!closing) return params;
    this.skipLines();
    this.need(closing);
    return params;
  }

  private unpacking(): Node {
    const params = this.nesting.within(() => this.params(/\)/y));
    const items = params.map(({ kind, name, target }): Node => {
      const own = target ?? this.local(name) ?? NIL;
      return kind === 'rest' ? { k: 'splat', value: own } : own;
    });
    return { k: 'targets', items };
  }
}
