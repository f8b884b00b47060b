/**
 * Variable substitution in Compose files and `.env`: `$NAME`, `${NAME}` and the forms with `:-`, `-`, `:+`,
 * `+`, `:?` and `?` (compose-go: template).
 */
import type { EvidenceFact } from '../../../../api/index.ts';
import { Nesting } from '../../../../lib/base/index.ts';
import { goQuote } from '../../../../lib/go-compat/index.ts';
import { ValueError } from '../../value-error.ts';
import { COMPOSE_LOADER } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';

/** Variable lookup, and a callback for warnings about unset variables. */
export interface Variables {
  get(this: void, name: string): string | undefined;
  warn(this: void, text: string, fact?: EvidenceFact): void;
}

/** The error for a `${` that is not followed by a valid variable name. */
export class InvalidTemplate extends ValueError {
  readonly template: string;

  constructor(template: string) {
    super(`Invalid template: ${goQuote(template)}`);
    this.template = template;
  }
}

const NAMED = '[_a-z][_a-z0-9]*';
const SOURCE = `\\$(?:(\\$)|(${NAMED})|\\{(?:(${NAMED}(?::?[-+?].*)?)\\}|()))`;
const ALL = new RegExp(SOURCE, 'gi');
const ONE = new RegExp(SOURCE, 'i');

const DEPTH_MAX = 100;
const nesting = () =>
  new Nesting(DEPTH_MAX, () => new ValueError('variables are nested too deeply'));

/** Index of the brace that closes the first opening brace; -1 if there is none. */
function closingBrace(text: string): number {
  let open = 0;
  for (let at = 0; at < text.length; at++) {
    if (text[at] === '}' && --open === 0) return at;
    if (text[at] === '{') {
      open++;
      at++;
    }
  }
  return -1;
}

const OPERATORS = [':?', '?', ':-', '-', ':+', '+'] as const;

/** Returns the first substitution operator (such as `:-`) in the text, even if it is inside a default value. */
function operatorOf(text: string): string {
  let found: string = OPERATORS[0];
  let first = Infinity;
  for (const operator of OPERATORS) {
    const at = text.indexOf(operator);
    if (at < 0 || at >= first) continue;
    found = operator;
    first = at;
  }
  return found;
}

class Substitution {
  private readonly variables: Variables;
  private readonly depth = nesting();

  constructor(variables: Variables) {
    this.variables = variables;
  }

  /**
   * Substitutes the variables in a string. If one of them fails, the error is thrown only after the others
   * have been processed.
   */
  text(template: string): string {
    const pattern = new RegExp(ALL);
    let failure: ValueError | undefined;
    let result = '';
    let from = 0;
    for (let match = pattern.exec(template); match; match = pattern.exec(template)) {
      result += template.slice(from, match.index);
      // The regex is greedy, so one match can span several variables, as in `${A} ${B}`. Cut the match off at
      // the end of the first variable.
      const end = closingBrace(match[0]);
      const own = end < 0 ? match[0] : match[0].slice(0, end + 1);
      from = match.index + own.length;
      try {
        result += this.depth.within(() => this.one(own, template));
      } catch (error) {
        if (!(error instanceof ValueError)) throw error;
        failure ??= error;
        from = match.index + match[0].length;
      }
      pattern.lastIndex = from;
    }
    if (failure) throw failure;
    return result + template.slice(from);
  }

  private one(own: string, template: string): string {
    const [, escaped, named, braced] = ONE.exec(own) ?? [];
    if (escaped) return escaped;
    const name = named ?? braced;
    if (!name) throw new InvalidTemplate(template);
    const operator = operatorOf(own);
    const mark = braced?.indexOf(operator) ?? -1;
    if (braced && mark >= 0)
      return this.choose(braced.slice(0, mark), operator, braced.slice(mark + operator.length));
    const value = this.variables.get(name);
    if (value === undefined)
      this.variables.warn(
        `The ${goQuote(name)} variable is not set. Defaulting to a blank string.`,
        { kind: 'variable-unset', name },
      );
    return value ?? '';
  }

  private choose(name: string, operator: string, rest: string): string {
    const value = this.variables.get(name);
    const isSet = value !== undefined && (!operator.startsWith(':') || value !== '');
    const isUsed = isSet === operator.endsWith('+');
    const other = isUsed || !inRelease(COMPOSE_LOADER).skipsUnusedDefaults ? this.text(rest) : '';
    if (operator.endsWith('+')) return isSet ? other : (value ?? '');
    if (isSet) return value;
    if (operator.endsWith('-')) return other;
    const reason = other === '' ? '' : `: ${other}`;
    throw new ValueError(`required variable ${name} is missing a value${reason}`);
  }
}

export function substitute(template: string, variables: Variables): string {
  return template.includes('$') ? new Substitution(variables).text(template) : template;
}

/** A variable referenced in a file, for `config --variables`. */
export interface NamedVariable {
  readonly name: string;
  readonly defaultValue: string;
  readonly presenceValue: string;
  readonly isRequired: boolean;
}

export function variablesOf(text: string, depth = nesting()): NamedVariable[] {
  const found: NamedVariable[] = [];
  const pattern = new RegExp(ALL);
  for (let match = pattern.exec(text); match; match = pattern.exec(text)) {
    const [whole, escaped, named, braced = ''] = match;
    if (escaped) continue;
    const end = named ? -1 : closingBrace(whole);
    if (end > 0) pattern.lastIndex = match.index + end + 1;
    const inner = named ?? (end > 0 ? whole.slice(2, end) : braced);
    const [, name = '', operator = '', rest = ''] = /^(\w*)(:?[-+?])?([^]*)$/.exec(inner) ?? [];
    const defaultValue = operator.endsWith('-') ? rest : '';
    const presenceValue = operator.endsWith('+') ? rest : '';
    found.push({
      name: operator === '' && name === '' ? inner : name,
      defaultValue,
      presenceValue,
      isRequired: operator.endsWith('?'),
    });
    for (const value of [defaultValue, presenceValue])
      if (value !== '') found.push(...depth.within(() => variablesOf(value, depth)));
  }
  return found;
}
