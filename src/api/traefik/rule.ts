/**
 * The rules of Traefik's routers, such as "Host(`a.example`) && PathPrefix(`/api`)".
 *
 * Known difference: Traefik uses Go's parser, of whose messages only the common ones are reproduced.
 */
import { MATCHERS, type RequestTest } from './matchers.ts';

/** The deepest nesting of parentheses and `!`. */
const DEPTH_MAX = 100;

class RuleError extends Error {
  readonly step: 'parsing' | 'adding';

  constructor(message: string, step: 'parsing' | 'adding' = 'parsing') {
    super(message);
    this.step = step;
  }
}

const spellingsOf = (name: string) => [
  name,
  name.toLowerCase(),
  name.toUpperCase(),
  name[0] + name.slice(1).toLowerCase(),
];

class RuleParser {
  private readonly text: string;
  private readonly syntax: 2 | 3;
  private readonly tokens: readonly RegExpMatchArray[];
  private at = 0;

  constructor(text: string, syntax: 2 | 3) {
    this.text = text;
    this.syntax = syntax;
    this.tokens = [...text.matchAll(/&&|\|\||`[^`]*`|"(?:[^"\\]|\\.)*"|[\w.]+|\S/g)];
  }

  whole(): RequestTest {
    const test = this.either(0);
    if (/^[&|]$/.test(this.token)) throw new RuleError(`${this.token} is not supported`);
    if (this.token !== '') throw this.unexpected("'EOF'");
    return test;
  }

  private get token(): string {
    return this.tokens[this.at]?.[0] ?? '';
  }

  private take(token: string): boolean {
    const isNext = this.token === token;
    if (isNext) this.at++;
    return isNext;
  }

  private here(message: string): RuleError {
    return new RuleError(`1:${(this.tokens[this.at]?.index ?? this.text.length) + 1}: ${message}`);
  }

  private unexpected(wanted: string): RuleError {
    if (this.token === "'") return this.here('illegal rune literal');
    if (this.token === '`') return this.here('raw string literal not terminated');
    return this.here(`expected ${wanted}, found '${this.token || 'EOF'}'`);
  }

  /** A list instead of a tree, so that a long rule isn't deep. */
  private joined(operator: string, next: () => RequestTest): RequestTest[] {
    const tests = [next()];
    while (this.take(operator)) tests.push(next());
    return tests;
  }

  private either(depth: number): RequestTest {
    const tests = this.joined('||', () => this.both(depth));
    return (request) => tests.some((test) => test(request));
  }

  private both(depth: number): RequestTest {
    const tests = this.joined('&&', () => this.operand(depth));
    return (request) => tests.every((test) => test(request));
  }

  private operand(depth: number): RequestTest {
    if (depth > DEPTH_MAX) throw this.here('exceeded max nesting depth');
    if (this.take('!')) {
      const test = this.operand(depth + 1);
      return (request) => !test(request);
    }
    if (!this.take('(')) return this.call();
    const test = this.either(depth + 1);
    if (!this.take(')')) throw this.unexpected("')'");
    return test;
  }

  private call(): RequestTest {
    const written = this.token;
    if (!/^\w/.test(written)) throw this.unexpected('operand');
    this.at++;
    if (!this.take('('))
      throw this.token ? this.unexpected("'EOF'") : new RuleError(`${written} is not defined`);
    const words = this.arguments();
    const [name, matcher] =
      Object.entries(MATCHERS[this.syntax]).find(([own]) => spellingsOf(own).includes(written)) ??
      [];
    if (!matcher) throw new RuleError(`unsupported function: ${written}`);
    const fail = (doing: string, message: string) =>
      new RuleError(
        this.syntax === 2 ? message : `error while ${doing} rule ${name}: ${message}`,
        'adding',
      );
    if (words.length === 0) throw fail('checking', `no args for matcher ${name}`);
    if (words.includes(''))
      throw fail('checking', `empty args for matcher ${name}, [${words.join(' ')}]`);
    const test = matcher(words);
    if (typeof test === 'string') throw fail('adding', test);
    return test;
  }

  private arguments(): string[] {
    const words: string[] = [];
    while (!this.take(')')) {
      const { token } = this;
      if (/^\w/.test(token)) throw new RuleError(`${token} is not defined`);
      if (!/^[`"]./s.test(token)) throw this.unexpected('operand');
      const word = token.slice(1, -1);
      words.push(token.startsWith('"') ? word.replace(/\\(["\\])/g, '$1') : word);
      this.at++;
      if (!this.take(',') && this.token !== ')')
        throw this.here(`missing ',' ${this.token ? '' : 'before newline '}in argument list`);
    }
    return words;
  }
}

/** Returns the rule's test, or the error that Traefik logs. */
export function parseTraefikRule(text: string, syntax: 2 | 3): RequestTest | string {
  try {
    return new RuleParser(text, syntax).whole();
  } catch (error) {
    if (!(error instanceof RuleError)) throw error;
    const start = `error while parsing rule ${text}: `;
    if (syntax === 3) return `${start}${error.step} rule ${text}: ${error.message}`;
    return (error.step === 'parsing' ? start : '') + error.message;
  }
}
