/** Statements, and what begins with a word of the language. */
import { deepFreeze, refuseDeepTree } from '../../../lib/base/index.ts';
import { NotSimulated } from '../errors.ts';
import { ENDING_WORD, Expressions } from './expressions.ts';
import { METHOD_NAME } from './literals.ts';
import type { Scope } from './scanner.ts';
import { NIL, valueNode, type Node, type Rescue } from './tree.ts';

const DEPTH_MAX = 400;

/** `scope`: the variables that `eval` finds there. */
export function parse(text: string, file: string, scope: Scope): Node {
  const source = `\n${text
    .replace(/^\ufeff/, '')
    .replaceAll('\r\n', '\n')
    .replace(/^__END__$[^]*/m, '')}`;
  const tree = new Parser(source, scope, file, 0).whole();
  refuseDeepTree(tree, DEPTH_MAX, () => new NotSimulated('very deeply nested programs'));
  return deepFreeze(tree);
}

class Parser extends Expressions {
  whole(): Node {
    const tree = this.statements();
    if (this.peek(/[^]/y)) this.unexpected();
    return tree;
  }

  protected within(text: string, line: number): Parser {
    return new Parser(text, this.scope, this.file, line, this.nesting);
  }

  statements(): Node {
    const items: Node[] = [];
    for (
      this.skipEnds();
      !this.peek(/[})]|$/y) && !ENDING_WORD.test(this.word ?? '');
      this.skipEnds()
    ) {
      items.push(this.withDo(true, () => this.statement()));
      if (!this.peek(/[\n;]/y)) break;
    }
    return items.length === 1 ? items[0]! : { k: 'sequence', items };
  }

  private statement(): Node {
    for (let node = this.severalAssigned(); ;) {
      const word = this.takeWord('if', 'unless', 'while', 'until', 'rescue');
      if (word === undefined) return node;
      this.skipLines();
      const test = this.logical();
      if (word === 'rescue') node = this.rescued(node, test);
      else if (word === 'if') node = { k: 'if', test, yes: node, no: NIL };
      else if (word === 'unless') node = { k: 'if', test, yes: NIL, no: node };
      else node = this.loop(word, test, node, node.k === 'begin');
    }
  }

  private loop(word: string, test: Node, body: Node, isBodyFirst: boolean): Node {
    return { k: 'while', test: word === 'until' ? this.call(test, '!') : test, body, isBodyFirst };
  }

  /** `a, b = b, a` and `a = 1, 2`. */
  private severalAssigned(): Node {
    const first = this.peek(/\*/y) ? undefined : this.logical();
    if (first && !this.take(/,/y)) return first;
    if (first?.k === 'assign')
      return { ...first, value: { k: 'array', items: [first.value, ...this.list().args] } };
    const target = this.targets(first && (this.targetOf(first) ?? this.unexpected()));
    this.need(/=/y);
    const items = this.list().args;
    const isOne = items.length === 1 && items[0]!.k !== 'splat';
    return { k: 'assign', target, value: isOne ? items[0]! : { k: 'array', items } };
  }

  private targets(first?: Node): Node & { k: 'targets' } {
    const items = first ? [first] : [];
    do {
      if (this.peek(/=/y)) break;
      if (this.take(/\(/y)) {
        items.push(this.nesting.within(() => this.targets()));
        this.need(/\)/y);
        continue;
      }
      const isRest = this.take(/\*/y);
      const value =
        isRest && this.peek(/[,=]/y) ? NIL : (this.targetOf(this.chain()) ?? this.unexpected());
      items.push(isRest ? { k: 'splat', value } : value);
    } while (this.take(/,/y));
    return { k: 'targets', items };
  }

  private logical(): Node {
    let left = this.expression();
    for (let word; (word = this.takeWord('and', 'or'));) {
      this.skipLines();
      left = { k: word === 'and' ? 'and' : 'or', left, right: this.expression() };
    }
    if (this.peek(/=>|in\b/y)) throw new NotSimulated('pattern matching');
    return left;
  }

  protected construct(word: string): Node | undefined {
    const { line } = this;
    switch (word) {
      case 'if':
      case 'unless':
        return this.ended(this.condition(word === 'unless'));
      case 'while':
      case 'until':
        return this.ended(this.loop(word, this.head(), this.statements(), false));
      case 'for':
        return this.forLoop();
      case 'case':
        return this.ended(this.choice());
      case 'begin': {
        const body = this.body();
        return body.k === 'begin' ? body : { k: 'begin', body, rescues: [] };
      }
      case 'def':
        return this.method();
      case 'class':
      case 'module':
        return this.classOrModule(word);
      case 'not':
        return this.call(this.expression(), '!');
      case 'alias':
        return this.call(undefined, '__alias', this.aliasName(), this.aliasName());
      case 'yield':
      case 'super': {
        const given = this.argumentsOfCall();
        const isBare = !given || (given.args.length === 0 && !given.passed && !!given.block);
        return { k: word, line, isBare, args: [], ...given };
      }
      case 'return':
      case 'break':
      case 'next':
      case 'retry': {
        const items = this.peek(/[\n;})]|$|(?:if|unless|end)\b|: /y) ? [] : this.list().args;
        return {
          k: 'jump',
          how: word,
          value: items.length > 1 ? { k: 'array', items } : (items[0] ?? NIL),
        };
      }
      case 'redo':
      case 'undef':
      case 'BEGIN':
      case 'END':
        throw new NotSimulated(word);
      default:
        return undefined;
    }
  }

  private aliasName(): Node {
    this.take(/:/y);
    return valueNode(this.need(METHOD_NAME));
  }

  private ended(node: Node): Node {
    this.needWord('end');
    return node;
  }

  /** Of a loop. */
  private head(): Node {
    const test = this.withDo(false, () => this.logical());
    this.takeWord('do');
    return test;
  }

  private branch(): Node {
    this.skipEnds();
    this.takeWord('then');
    return this.statements();
  }

  private condition(isTurned: boolean): Node {
    const test = this.logical();
    const yes = this.branch();
    const word = this.takeWord('elsif', 'else');
    const no =
      word === 'elsif'
        ? this.nesting.within(() => this.condition(false))
        : word
          ? this.statements()
          : NIL;
    return isTurned ? { k: 'if', test, yes: no, no: yes } : { k: 'if', test, yes, no };
  }

  private choice(): Node {
    const subject = this.peek(/[\n;]/y) ? undefined : this.logical();
    this.skipEnds();
    if (this.word === 'in') throw new NotSimulated('pattern matching');
    const whens: [readonly Node[], Node][] = [];
    while (this.takeWord('when')) whens.push([this.list().args, this.branch()]);
    return {
      k: 'case',
      subject,
      whens,
      otherwise: this.takeWord('else') ? this.statements() : NIL,
    };
  }

  /** `each` with a block whose variables are those outside. */
  private forLoop(): Node {
    const { line } = this;
    const names = this.need(/\w+(?: *, *\w+)*/y).split(/ *, */);
    for (const name of names) this.declareLocal(name);
    this.needWord('in');
    const to = this.head();
    const block = this.inScope(true, () => {
      const params = names.map((name) => ({
        kind: 'plain' as const,
        name: '',
        target: this.local(name)!,
      }));
      return { params, body: this.ended(this.statements()), line };
    });
    return { k: 'call', to, name: 'each', args: [], block, line };
  }

  protected body(): Node {
    const body = this.statements();
    const rescues: Rescue[] = [];
    while (this.takeWord('rescue')) {
      const classes: Node[] = [];
      if (!this.peek(/[\n;]|=>|then\b/y))
        do
          classes.push(
            this.take(/\*/y) ? { k: 'splat', value: this.expression() } : this.expression(),
          );
        while (this.take(/,\s*/y));
      const target = this.take(/=>/y) ? this.declareLocal(this.need(/\w+/y)) : undefined;
      rescues.push({ classes, target, body: this.branch() });
    }
    const otherwise = this.takeWord('else') ? this.statements() : undefined;
    const ensure = this.takeWord('ensure') ? this.statements() : undefined;
    return this.ended(
      rescues.length > 0 || ensure ? { k: 'begin', body, rescues, otherwise, ensure } : body,
    );
  }

  private method(): Node {
    const { line } = this;
    const owner = this.take(/\w+\./y)?.slice(0, -1);
    let on: Node | undefined;
    if (owner !== undefined)
      on =
        owner === 'self'
          ? { k: 'self' }
          : (this.local(owner) ?? { k: 'constant', name: owner, line });
    const name = this.need(METHOD_NAME);
    return this.inScope(false, () => {
      const params = this.peek(/=/y) ? [] : this.params(this.take(/\(/y) ? /\)/y : undefined);
      const isEndless = this.take(/=\s*/y);
      const body = isEndless ? this.withDo(true, () => this.expression()) : this.body();
      return { k: 'def', on, name, code: { params, body, line } };
    });
  }

  private classOrModule(k: 'class' | 'module'): Node {
    const body = () => this.inScope(false, () => this.body());
    if (k === 'class' && this.take(/<</y))
      return { k: 'singleton', of: this.expression(), body: body() };
    const path = this.chain();
    if (path.k !== 'constant') this.unexpected();
    return { k, path, parent: this.take(/</y) ? this.expression() : undefined, body: body() };
  }
}
