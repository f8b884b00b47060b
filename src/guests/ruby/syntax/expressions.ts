/** Operators, assignments, and what they work on (`parse.y`). */
import { Calls } from './calls.ts';
import { METHOD_NAME } from './literals.ts';
import { NIL, textNode, valueNode, type Node } from './tree.ts';

/** From the one that binds least. */
const LEVELS = [
  '.. ...',
  '||',
  '&&',
  '<=> == === != =~ !~',
  '< <= > >=',
  '| ^',
  '&',
  '<< >>',
  '+ -',
  '* / %',
  '**',
];
const BINDING = new Map(LEVELS.flatMap((signs, i) => signs.split(' ').map((sign) => [sign, i])));
const OPERATOR = /\.\.\.?|\|\||&&|<=>|===?|![=~]|=~|<<|>>|[<>]=?|\*\*|[-+*/%|^&]/y;
const ASSIGNMENT = /(\|\||&&|\*\*|<<|>>|[-+*/%|^&])?=(?![=~>])/y;
/** Behind the name of a variable or a constant: a method of that name is meant. */
const CALLED =
  /\(| (?!(?:if|unless|while|until|do|and|or|then|end|rescue|else|elsif|when|in|ensure)\b)[\w"'@]/y;
const CONSTANTS = new Map<string, Node>([
  ['nil', NIL],
  ['true', valueNode(true)],
  ['false', valueNode(false)],
  ['self', { k: 'self' }],
]);
export const ENDING_WORD = /^(end|else|elsif|when|in|rescue|ensure|then|do|and|or)$/;

export abstract class Expressions extends Calls {
  /** What begins with a word of the language; undefined for another word. */
  protected abstract construct(word: string): Node | undefined;

  protected expression(): Node {
    const test = this.binary(0);
    if (!this.take(/\?/y)) return test;
    this.skipLines();
    const yes = this.nesting.within(() => this.expression());
    this.skipLines();
    this.need(/:/y);
    this.skipLines();
    return { k: 'if', test, yes, no: this.nesting.within(() => this.expression()) };
  }

  private binary(least: number): Node {
    let left = this.peek(/\.\./y) ? NIL : this.operand();
    for (;;) {
      const sign = this.peek(OPERATOR)?.[0] ?? '';
      const level = BINDING.get(sign) ?? -1;
      if (level < least) return left;
      this.at += sign.length;
      const { line } = this;
      const isEndless = level === 0 && this.peek(/[)\]\n]|then\b/y);
      if (!isEndless) this.skipLines();
      const next = sign === '**' ? level : level + 1;
      const right = isEndless ? NIL : this.nesting.within(() => this.binary(next));
      if (level === 0)
        left = this.call(undefined, '__range', left, right, valueNode(sign === '...'));
      else if (level <= 2) left = { k: sign === '||' ? 'or' : 'and', left, right };
      else left = { k: 'call', to: left, name: sign, args: [right], line };
    }
  }

  protected operand(): Node {
    return this.nesting.within(() => {
      const sign = this.take(/[!~+]|-(?![>\d])|-(?=\d+ *\*\*)/y);
      if (sign === '-') return this.call(this.binary(LEVELS.length - 1), '-@');
      if (sign !== undefined) return this.call(this.operand(), sign === '+' ? '+@' : sign);
      if (this.takeWord('defined?'))
        return { k: 'defined', value: this.sees(/\(/y) ? this.primary() : this.operand() };
      const node = this.chain();
      const found = this.peek(ASSIGNMENT);
      return found ? this.assignment(node, found) : node;
    });
  }

  private assignment(left: Node, [whole, sign]: RegExpExecArray): Node {
    const target = this.targetOf(left) ?? this.unexpected();
    this.at += whole.length;
    this.skipLines();
    let value: Node = this.peek(/\*/y)
      ? { k: 'array', items: this.list().args }
      : this.expression();
    if (this.takeWord('rescue')) value = this.rescued(value, this.expression());
    return sign ? { k: 'update', target, sign, value } : { k: 'assign', target, value };
  }

  protected rescued(body: Node, instead: Node): Node {
    return { k: 'begin', body, rescues: [{ classes: [], target: undefined, body: instead }] };
  }

  /** The same as something that is assigned to. */
  protected targetOf(node: Node): Node | undefined {
    if (node.k !== 'call')
      return /^(local|instance|global|shared|constant)$/.test(node.k) ? node : undefined;
    if (!node.to) return node.isBare ? this.declareLocal(node.name) : undefined;
    return node.name === '[]' || (node.args.length === 0 && /\w$/.test(node.name))
      ? node
      : undefined;
  }

  /** Something, and the methods that are called on it. */
  protected chain(): Node {
    for (let node = this.primary(); ;) {
      const { line } = this;
      const isClose = !/\s/.test(this.source[this.at - 1]!);
      if ((isClose || node.k === 'local') && this.take(/\[/y)) {
        node = { k: 'call', to: node, name: '[]', line, ...this.enclosed(/\]/y) };
        continue;
      }
      const constant = this.takeHere(/::([A-Z]\w*)(?![\w(])/y)?.[1];
      if (constant !== undefined) {
        node = { k: 'constant', of: node, name: constant, line };
        continue;
      }
      const dot = this.dot();
      if (dot === undefined) return node;
      this.skipLines();
      const name = this.sees(/\(/y)
        ? 'call'
        : (this.take(/\w+(?:[?!](?!=[^~>=]))?/y) ?? this.need(METHOD_NAME));
      node = {
        k: 'call',
        to: node,
        name,
        isSafe: dot === '&.',
        line: this.line,
        args: [],
        ...this.argumentsOfCall(),
      };
    }
  }

  /** It may begin the next line. */
  private dot(): string | undefined {
    const { at } = this;
    if (this.takeHere(/::/y)) return '.';
    this.skipLines();
    const dot = this.take(/&?\.(?!\.)/y);
    if (dot === undefined) this.at = at;
    return dot;
  }

  private primary(): Node {
    if (this.take(/\(/y)) {
      const inner = this.withDo(true, () => this.statements());
      this.need(/\)/y);
      return { k: 'sequence', items: [inner] };
    }
    if (this.take(/\[/y)) return { k: 'array', items: this.enclosed(/\]/y).args };
    if (this.take(/\{/y)) {
      const [pairs, more] = this.enclosed(/\}/y).args;
      if (more || (pairs && pairs.k !== 'hash')) this.unexpected();
      return { k: 'hash', pairs: pairs?.pairs ?? [], isKeywords: false };
    }
    if (this.take(/->/y))
      return {
        k: 'lambda',
        code: this.block(() => this.params(this.take(/\(/y) ? /\)/y : undefined)),
      };
    const variable = this.take(/@@?\w+|\$(?:\w+|[!~&:$?,;/*'`])/y);
    if (variable?.startsWith('$')) return { k: 'global', name: variable };
    if (variable) return { k: variable.startsWith('@@') ? 'shared' : 'instance', name: variable };
    const top = this.take(/::\w+/y)?.slice(2);
    const { line } = this;
    if (top) return { k: 'constant', of: { k: 'constant', name: 'Object', line }, name: top, line };
    return this.literal() ?? this.named();
  }

  private named(): Node {
    const { line } = this;
    const name = this.peek(/[A-Za-z_]\w*(?:[?!](?!=[^~>=]))?/y)?.[0];
    if (name === undefined || ENDING_WORD.test(name)) this.unexpected();
    this.at += name.length;
    if (name === '__FILE__') return textNode(this.file);
    if (name === '__LINE__') return valueNode(line);
    const known = CONSTANTS.get(name) ?? this.construct(name);
    if (known) return known;
    if (/^[A-Z]/.test(name) && !this.sees(CALLED)) return { k: 'constant', name, line };
    if (/^_[1-9]$/.test(name) && this.scope.outer) {
      this.scope.numbered = Math.max(this.scope.numbered ?? 0, Number(name[1]));
      this.scope.names.add(name);
    }
    const local = this.sees(CALLED) ? undefined : this.local(name);
    if (local) return local;
    const given = this.argumentsOfCall();
    return {
      k: 'call',
      to: undefined,
      name,
      line,
      args: [],
      isBare: !given && /\w$/.test(name),
      ...given,
    };
  }
}
