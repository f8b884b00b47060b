/** Rules of routers: "Host(`a.example`) && PathPrefix(`/api`)". */
import { wordTable } from '../../../lib/base';
import type { HttpRequest } from '../http-server';

type Test = (request: HttpRequest) => boolean;

const hostOf = (request: HttpRequest) =>
  (request.headers['host'] ?? '').replace(/:\d+$/, '').toLowerCase();
const pathOf = (request: HttpRequest) => request.target.replace(/\?.*/s, '');

function withHeader([name = '', value]: readonly string[]): Test {
  return (request) => request.headers[name.toLowerCase()] === value;
}

const MATCHERS: Readonly<Record<string, (words: readonly string[]) => Test>> = wordTable({
  host: (names) => (request) => names.some((name) => name.toLowerCase() === hostOf(request)),
  path: (paths) => (request) => paths.includes(pathOf(request)),
  pathprefix: (paths) => (request) => paths.some((path) => pathOf(request).startsWith(path)),
  method: (names) => (request) => names.includes(request.method),
  header: withHeader,
  headers: withHeader,
});
/** Brackets and `!` within each other; a person writes a few. */
const DEPTH_MAX = 100;

/** Undefined for a rule that is wrong, nested too deeply or has what is not simulated. */
export function parseRule(text: string): Test | undefined {
  const tokens: readonly string[] = text.match(/&&|\|\||[!(),]|`[^`]*`|"[^"]*"|\w+|\S/g) ?? [];
  let at = 0;
  /** Tests with that sign between them; a list, so that many of them are not deep. */
  const joined = (sign: string, next: () => Test | undefined): Test[] | undefined => {
    const tests: Test[] = [];
    do {
      const test = next();
      if (!test) return undefined;
      tests.push(test);
    } while (tokens[at] === sign && ++at);
    return tests;
  };
  const either = (depth: number): Test | undefined => {
    const tests = joined('||', () => both(depth));
    return tests && ((request) => tests.some((test) => test(request)));
  };
  const both = (depth: number): Test | undefined => {
    const tests = joined('&&', () => one(depth));
    return tests && ((request) => tests.every((test) => test(request)));
  };
  const one = (depth: number): Test | undefined => {
    if (depth > DEPTH_MAX) return undefined;
    const token = tokens[at++] ?? '';
    if (token === '!') {
      const test = one(depth + 1);
      return test && ((request) => !test(request));
    }
    if (token === '(') {
      const test = either(depth + 1);
      if (tokens[at] !== ')') return undefined;
      at++;
      return test;
    }
    const matcher = MATCHERS[token.toLowerCase()];
    const end = tokens.indexOf(')', at);
    if (!matcher || tokens[at] !== '(' || end < 0) return undefined;
    const words = tokens.slice(at + 1, end).filter((word) => word !== ',');
    at = end + 1;
    // A pattern in braces is not simulated.
    if (words.some((word) => !/^[`"][^{]*[`"]$/.test(word))) return undefined;
    return matcher(words.map((word) => word.slice(1, -1)));
  };
  const test = either(0);
  return at === tokens.length ? test : undefined;
}
