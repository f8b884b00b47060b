/** Statements and declarations of PHP 8. */
import { ExpressionParser, MODIFIERS } from './parse-expressions.ts';
import type { ClassDecl, FunctionDecl, Node, PropDecl, Statement } from './tree.ts';

export class Parser extends ExpressionParser {
  program(): Statement[] {
    const list: Statement[] = [];
    while (this.token.kind !== 'end') list.push(...this.statement());
    return list;
  }

  protected block(): Statement[] {
    this.want('{');
    const list: Statement[] = [];
    while (!this.got('}')) {
      if (this.token.kind === 'end') this.unexpected();
      list.push(...this.statement());
    }
    return list;
  }

  /** `{ ... }`, one statement, or the older `: ... endif;`. */
  private body(...ends: string[]): Statement[] {
    if (ends.length > 0 && this.got(':')) {
      const list: Statement[] = [];
      while (!ends.some((end) => this.isWord(end))) {
        if (this.token.kind === 'end') this.unexpected();
        list.push(...this.statement());
      }
      return list;
    }
    return this.statement();
  }
  private closed(word: string, isOld: boolean): void {
    if (!isOld) return;
    this.wantWord(word);
    this.endOfLine();
  }

  private endOfLine(): void {
    if (this.token.kind === 'text' || this.token.kind === 'end') return;
    this.want(';');
  }

  statement(): Statement[] {
    return this.nesting.within(() => this.one());
  }

  private one(): Statement[] {
    const { kind, text, line } = this.token;
    if (kind === 'text') {
      this.next();
      return [{ k: 'text', text, line }];
    }
    if (this.isOp('{')) return [{ k: 'block', body: this.block(), line }];
    if (this.got(';')) return [];
    if (kind === 'name') {
      const found = this.keyword(text.toLowerCase(), line);
      if (found) return found;
    }
    const x = this.expression();
    this.endOfLine();
    return [{ k: 'do', x, line }];
  }

  // oxlint-disable-next-line max-lines-per-function -- one case for each word
  private keyword(word: string, line: number): Statement[] | undefined {
    switch (word) {
      case 'echo': {
        this.next();
        const list = this.list();
        this.endOfLine();
        return [{ k: 'echo', list, line }];
      }
      case 'if':
        this.next();
        return [this.conditional(line)];
      case 'while': {
        this.next();
        const x = this.inParens();
        const isOld = this.isOp(':');
        const body = this.body('endwhile');
        this.closed('endwhile', isOld);
        return [{ k: 'while', x, body, isFirst: true, line }];
      }
      case 'do': {
        this.next();
        const body = this.statement();
        this.wantWord('while');
        const x = this.inParens();
        this.endOfLine();
        return [{ k: 'while', x, body, isFirst: false, line }];
      }
      case 'for': {
        this.next();
        this.want('(');
        const part = (end: string) => {
          const list = this.isOp(end) ? [] : this.list();
          this.want(end);
          return list;
        };
        const first = part(';');
        const test = part(';');
        const next = part(')');
        const isOld = this.isOp(':');
        const body = this.body('endfor');
        this.closed('endfor', isOld);
        return [{ k: 'for', first, test, next, body, line }];
      }
      case 'foreach':
        this.next();
        return [this.foreach(line)];
      case 'switch':
        this.next();
        return [this.switch(line)];
      case 'break':
      case 'continue': {
        this.next();
        const levels = this.token.kind === 'number' ? Number(this.next().text) : 1;
        this.endOfLine();
        return [{ k: word, levels, line }];
      }
      case 'return': {
        this.next();
        const x =
          this.isOp(';') || (this.token.kind !== 'op' && /^(?:text|end)$/.test(this.token.kind))
            ? undefined
            : this.expression();
        this.endOfLine();
        return [{ k: 'return', x, line }];
      }
      case 'function': {
        const after = this.peek(1);
        const name = after.text === '&' ? this.peek(2) : after;
        if (name.kind !== 'name') return undefined;
        this.next();
        const fn = this.functionDecl('public', false, false);
        return [{ k: 'function', fn: { ...fn, name: this.inNamespace(fn.name) }, line }];
      }
      case 'abstract':
      case 'final':
      case 'readonly':
      case 'class':
      case 'interface':
      case 'trait':
      case 'enum':
        if (word === 'enum' && this.peek(1).kind !== 'name') return undefined;
        if (word === 'readonly' && this.peek(1).text.toLowerCase() !== 'class') return undefined;
        return [{ k: 'class', class_: this.classDecl(), line }];
      case 'try':
        this.next();
        return [this.attempt(line)];
      case 'global': {
        this.next();
        const names = [this.variableName()];
        while (this.got(',')) names.push(this.variableName());
        this.endOfLine();
        return [{ k: 'global', names, line }];
      }
      case 'static': {
        if (this.peek(1).kind !== 'var') return undefined;
        this.next();
        const list: { name: string; preset: Node | undefined }[] = [];
        do {
          const name = this.variableName();
          list.push({ name, preset: this.got('=') ? this.expression() : undefined });
        } while (this.got(','));
        this.endOfLine();
        return [{ k: 'statics', list, line }];
      }
      case 'unset': {
        this.next();
        this.want('(');
        const list = this.isOp(')') ? [] : this.list();
        this.want(')');
        this.endOfLine();
        return [{ k: 'unset', list, line }];
      }
      case 'const': {
        this.next();
        const list: { name: string; value: Node }[] = [];
        do {
          const name = this.name();
          this.want('=');
          list.push({ name: this.inNamespace(name), value: this.expression() });
        } while (this.got(','));
        this.endOfLine();
        return [{ k: 'define', list, line }];
      }
      case 'namespace': {
        if (this.peek(1).text === '\\') return undefined;
        this.next();
        this.namespace = this.isOp('{') || this.isOp(';') ? '' : this.name();
        this.uses.clear();
        this.functionUses.clear();
        if (this.isOp('{')) return this.block();
        this.endOfLine();
        return [];
      }
      case 'use':
        this.next();
        this.use();
        return [];
      case 'declare':
        this.next();
        this.inParens();
        this.endOfLine();
        return [];
      default:
        return undefined;
    }
  }

  /** `use A\B as C, D;`, `use A\{B, C};`, `use function x;` */
  private use(): void {
    const kind =
      this.isWord('function') || this.isWord('const') ? this.next().text.toLowerCase() : '';
    const table = kind === 'function' ? this.functionUses : this.uses;
    const one = (prefix: string) => {
      const path = prefix + this.name().replace(/^\\/, '');
      const as = this.gotWord('as') ? this.name() : path.slice(path.lastIndexOf('\\') + 1);
      if (kind !== 'const') table.set(as.toLowerCase(), path);
    };
    do {
      const { text } = this.token;
      if (this.peek(1).text === '\\' && this.peek(2).text === '{') {
        this.next();
        this.next();
        this.next();
        do if (!this.isOp('}')) one(`${text.replace(/^\\/, '')}\\`);
        while (this.got(','));
        this.want('}');
      } else one('');
    } while (this.got(','));
    this.endOfLine();
  }

  private conditional(line: number): Statement {
    const tests: { x: Node; body: readonly Statement[] }[] = [];
    let other: readonly Statement[] | undefined;
    let x = this.inParens();
    const isOld = this.isOp(':');
    const ends = ['elseif', 'else', 'endif'];
    tests.push({ x, body: this.body(...ends) });
    for (;;) {
      if (
        this.gotWord('elseif') ||
        (this.isWord('else') && this.peek(1).text.toLowerCase() === 'if' && !isOld && this.twice())
      ) {
        x = this.inParens();
        tests.push({ x, body: this.body(...(isOld ? ends : [])) });
      } else if (this.gotWord('else')) {
        other = this.body(...(isOld ? ['endif'] : []));
        break;
      } else break;
    }
    this.closed('endif', isOld);
    return { k: 'if', tests, other, line };
  }
  private twice(): boolean {
    this.next();
    this.next();
    return true;
  }

  private foreach(line: number): Statement {
    this.want('(');
    const x = this.expression();
    this.wantWord('as');
    let key: Node | undefined;
    let isRef = this.got('&');
    let value = this.expression();
    if (this.got('=>')) {
      key = value;
      isRef = this.got('&');
      value = this.expression();
    }
    this.want(')');
    const isOld = this.isOp(':');
    const body = this.body('endforeach');
    this.closed('endforeach', isOld);
    return { k: 'foreach', x, key, value, isRef, body, line };
  }

  private switch(line: number): Statement {
    const x = this.inParens();
    const isOld = this.got(':');
    if (!isOld) this.want('{');
    const cases: { x: Node | undefined; body: Statement[] }[] = [];
    while (!(isOld ? this.isWord('endswitch') : this.isOp('}'))) {
      if (this.token.kind === 'text') {
        this.next();
        continue;
      }
      if (this.gotWord('case')) cases.push({ x: this.expression(), body: [] });
      else {
        this.wantWord('default');
        cases.push({ x: undefined, body: [] });
      }
      if (!this.got(':')) this.want(';');
      while (
        !this.isWord('case') &&
        !this.isWord('default') &&
        !this.isOp('}') &&
        !this.isWord('endswitch')
      ) {
        if (this.token.kind === 'end') this.unexpected();
        cases.at(-1)!.body.push(...this.statement());
      }
    }
    if (isOld) this.closed('endswitch', true);
    else this.want('}');
    return { k: 'switch', x, cases, line };
  }

  private attempt(line: number): Statement {
    const body = this.block();
    const catches: { types: string[]; name: string | undefined; body: Statement[] }[] = [];
    while (this.gotWord('catch')) {
      this.want('(');
      const types = [this.className()];
      while (this.got('|')) types.push(this.className());
      const name = this.token.kind === 'var' ? this.next().text : undefined;
      this.want(')');
      catches.push({ types, name, body: this.block() });
    }
    const last = this.gotWord('finally') ? this.block() : undefined;
    return { k: 'try', body, catches, last, line };
  }

  classDecl(isAnonymous = false): ClassDecl {
    const { line } = this.token;
    let isAbstract = false;
    let isReadonly = false;
    while (/^(?:abstract|final|readonly)$/i.test(this.token.text)) {
      const word = this.next().text.toLowerCase();
      isAbstract ||= word === 'abstract';
      isReadonly ||= word === 'readonly';
    }
    const kind = isAnonymous ? 'class' : (this.next().text.toLowerCase() as ClassDecl['kind']);
    const name = isAnonymous ? `class@anonymous` : this.inNamespace(this.name());
    if (kind === 'enum' && this.got(':')) this.type();
    let parent: string | undefined;
    const interfaces: string[] = [];
    const names = () => {
      do interfaces.push(this.className());
      while (this.got(','));
    };
    if (this.gotWord('extends')) {
      if (kind === 'interface') names();
      else parent = this.className();
    }
    if (this.gotWord('implements')) names();
    const made = { kind, name, parent, interfaces, isAbstract, line } as const;
    return { ...made, ...this.members(kind === 'interface', isReadonly) };
  }

  private members(isInterface: boolean, allReadonly: boolean) {
    const constants: { name: string; value: Node }[] = [];
    const props: PropDecl[] = [];
    const methods: FunctionDecl[] = [];
    const cases: { name: string; value: Node | undefined }[] = [];
    const traits: string[] = [];
    this.want('{');
    while (!this.got('}')) {
      if (this.gotWord('use')) {
        do traits.push(this.className());
        while (this.got(','));
        if (this.isOp('{')) while (!this.got('}')) this.next();
        else this.want(';');
        continue;
      }
      if (this.gotWord('case')) {
        cases.push({ name: this.name(), value: this.got('=') ? this.expression() : undefined });
        this.want(';');
        continue;
      }
      const words = new Set<string>();
      while (this.token.kind === 'name' && MODIFIERS.has(this.token.text.toLowerCase()))
        words.add(this.next().text.toLowerCase());
      const visibility = ['private', 'protected'].find((word) => words.has(word)) ?? 'public';
      const isStatic = words.has('static');
      if (this.gotWord('const')) {
        // It may have a type.
        if (this.peek(1).text !== '=') this.type();
        do {
          const name = this.name();
          this.want('=');
          constants.push({ name, value: this.expression() });
        } while (this.got(','));
        this.want(';');
      } else if (this.gotWord('function')) {
        methods.push(this.functionDecl(visibility, isStatic, isInterface || words.has('abstract')));
      } else {
        const type = this.token.kind === 'var' ? undefined : this.type();
        do {
          const name = this.variableName();
          const preset = this.got('=') ? this.expression() : undefined;
          props.push({
            name,
            preset,
            isStatic,
            visibility,
            type,
            isReadonly: allReadonly || words.has('readonly'),
          });
        } while (this.got(','));
        this.want(';');
      }
    }
    return { constants, props, methods, cases, traits };
  }
}
