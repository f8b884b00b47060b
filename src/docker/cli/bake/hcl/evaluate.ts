/** Evaluation of bake file expressions and the variables they reference (docker/buildx `bake/hclparser`). */
import { Nesting, decodeGoJson } from '../../../../lib/base/index.ts';
import { compareText, goQuote, parseBoolean, splitCsv } from '../../../../lib/go-compat/index.ts';
import { CliError, notSimulated } from '../../errors.ts';
import { FUNCTIONS, FunctionFault, LENGTH_MAX, NOT_SIMULATED } from './functions.ts';
import { HclError, type Block, type Body, type Expression, type HclValue } from './syntax.ts';
import { asBoolean, asNumber, asText, fromJson, isEqual, isList, isMap, toJson } from './values.ts';

export type Scope = ReadonlyMap<string, HclValue>;
export const NO_SCOPE: Scope = new Map();

export interface Surroundings {
  readonly env: Readonly<Record<string, string>>;
  /** Built-in variables, available in every file. */
  readonly builtIn: Readonly<Record<string, string>>;
  /** The current time, which the `timestamp()` function returns. */
  readonly now: string;
}

export interface Variable {
  readonly name: string;
  readonly type: string;
  /** The variable's value as text; undefined if the value is null. */
  readonly value: string | undefined;
  readonly description: string;
}

const DEPTH_MAX = 300;
/** Maximum number of evaluation steps, since nested loops could otherwise run practically forever. */
const STEPS_MAX = 1_000_000;
const literal = (body: Body, name: string): Expression | undefined =>
  body.attributes.get(name)?.value;

export class Evaluation {
  private readonly around: Surroundings;
  private readonly variables = new Map<string, Block>();
  private readonly functions = new Map<string, Block>();
  private readonly targets = new Map<string, Block[]>();
  private readonly attributes = new Map<string, Expression>();
  private readonly known = new Map<string, HclValue>();
  private readonly pending = new Set<string>();
  private readonly nesting = new Nesting(DEPTH_MAX, () =>
    notSimulated(`expressions nested more than ${DEPTH_MAX} levels deep`),
  );

  constructor(files: readonly Body[], around: Surroundings) {
    this.around = around;
    for (const { attributes, blocks } of files) {
      for (const { name, value } of attributes.values()) this.attributes.set(name, value);
      for (const block of blocks) {
        const label = block.labels[0] ?? '';
        if (block.type === 'variable') this.variables.set(label, block);
        else if (block.type === 'function') this.functions.set(label, block);
        else if (block.type === 'target')
          this.targets.set(label, [...(this.targets.get(label) ?? []), block]);
      }
    }
  }

  private steps = 0;

  value(expression: Expression, scope: Scope): HclValue {
    if (++this.steps > STEPS_MAX)
      throw notSimulated('Bake files that take more than a million steps to evaluate');
    return this.nesting.within(() => this.find(expression, scope));
  }

  private find(expression: Expression, scope: Scope): HclValue {
    const { kind, span } = expression;
    if (kind === 'value') return expression.value;
    if (kind === 'template') return this.template(expression.parts, scope);
    if (kind === 'list') return expression.items.map((item) => this.value(item, scope));
    if (kind === 'name') return this.named(expression.name, scope, expression);
    if (kind === 'member') return this.member(expression, scope);
    if (kind === 'call') return this.call(expression, scope);
    if (kind === 'for') return this.loop(expression, scope);
    if (kind === 'choice')
      return this.value(this.flag(expression.test, scope) ? expression.yes : expression.no, scope);
    if (kind === 'unary') {
      if (expression.sign === '!') return !this.flag(expression.of, scope);
      return -this.number(expression.of, scope);
    }
    if (kind === 'binary') return this.binary(expression, scope);
    const entries = expression.items.map(([key, item]) => {
      const name = asText(this.value(key, scope));
      if (name === undefined)
        throw new HclError(
          'Incorrect key type',
          "Can't use this value as a key: string required.",
          span,
        );
      return [name, this.value(item, scope)] as const;
    });
    return new Map(entries);
  }

  private template(parts: readonly (string | Expression)[], scope: Scope): string {
    const texts = parts.map((part) => {
      if (typeof part === 'string') return part;
      const value = this.value(part, scope);
      const text = asText(value);
      if (text !== undefined) return text;
      const why =
        value === null
          ? 'The expression result is null. Cannot include a null value in a string template.'
          : 'Cannot include the given value in a string template: string required.';
      throw new HclError('Invalid template interpolation value', why, part.span);
    });
    if (texts.reduce((sum, text) => sum + text.length, 0) > LENGTH_MAX)
      throw notSimulated(`strings longer than ${LENGTH_MAX} characters in Bake files`);
    return texts.join('');
  }

  private binary(
    { sign, left, right }: Extract<Expression, { kind: 'binary' }>,
    scope: Scope,
  ): HclValue {
    if (sign === '&&') return this.flag(left, scope) && this.flag(right, scope);
    if (sign === '||') return this.flag(left, scope) || this.flag(right, scope);
    if (sign === '==' || sign === '!=')
      return isEqual(this.value(left, scope), this.value(right, scope)) === (sign === '==');
    const one = this.number(left, scope);
    const other = this.number(right, scope);
    if (sign === '<') return one < other;
    if (sign === '<=') return one <= other;
    if (sign === '>') return one > other;
    if (sign === '>=') return one >= other;
    if (sign === '+') return one + other;
    if (sign === '-') return one - other;
    if (sign === '*') return one * other;
    if (other === 0) throw new HclError('Division by zero', "Can't divide by zero.", right.span);
    return sign === '/' ? one / other : one % other;
  }

  private number(expression: Expression, scope: Scope): number {
    const found = asNumber(this.value(expression, scope));
    if (found !== undefined) return found;
    const why = 'Unsuitable value for operand: a number is required.';
    throw new HclError('Invalid operand', why, expression.span);
  }

  private flag(expression: Expression, scope: Scope): boolean {
    const found = asBoolean(this.value(expression, scope));
    if (found !== undefined) return found;
    const why = 'Unsuitable value for operand: a bool is required.';
    throw new HclError('Invalid operand', why, expression.span);
  }

  private loop(
    { names, of, key, item, test }: Extract<Expression, { kind: 'for' }>,
    scope: Scope,
  ): HclValue {
    const source = this.value(of, scope);
    if (!isList(source) && !isMap(source)) {
      const why = 'The given value is not a list or an object, so it cannot be looped over.';
      throw new HclError('Iteration over non-iterable value', why, of.span);
    }
    const entries: readonly (readonly [HclValue, HclValue])[] = isMap(source)
      ? [...source].toSorted(([one], [other]) => compareText(one, other))
      : source.map((each, at) => [at, each] as const);
    const found: (readonly [string, HclValue])[] = [];
    for (const [own, each] of entries) {
      const [first = '', second] = names;
      const inner = new Map(scope).set(second ?? first, each);
      if (second !== undefined) inner.set(first, own);
      if (test && !this.flag(test, inner)) continue;
      const name = key ? (asText(this.value(key, inner)) ?? '') : '';
      found.push([name, this.value(item, inner)]);
    }
    return key ? new Map(found) : found.map(([, each]) => each);
  }

  private member(expression: Extract<Expression, { kind: 'member' }>, scope: Scope): HclValue {
    const { of, key } = expression;
    const name = this.value(key, scope);
    if (of.kind === 'member' && of.of.kind === 'name' && of.of.name === 'target')
      return this.ofTarget(asText(this.value(of.key, scope)) ?? '', asText(name) ?? '');
    const source = this.value(of, scope);
    const found = isMap(source)
      ? source.get(asText(name) ?? '')
      : isList(source)
        ? source[asNumber(name) ?? -1]
        : undefined;
    if (found !== undefined) return found;
    if (isList(source))
      throw new HclError(
        'Invalid index',
        'The given key does not identify an element in this collection value.',
        key.span,
      );
    const why = `This object does not have an attribute named ${goQuote(asText(name) ?? '')}.`;
    throw new HclError('Unsupported attribute', why, key.span);
  }

  /** Evaluates `target.NAME.FIELD` to the value written in that target's block. */
  private ofTarget(name: string, field: string): HclValue {
    const id = `target.${name}.${field}`;
    const block = this.targets.get(name)?.findLast(({ body }) => literal(body, field));
    if (!block) return null;
    return this.once(id, () => this.value(literal(block.body, field)!, NO_SCOPE));
  }

  private once(id: string, work: () => HclValue): HclValue {
    const known = this.known.get(id);
    if (known !== undefined) return known;
    if (this.pending.has(id)) {
      const isTarget = id.startsWith('target.');
      const what = isTarget ? 'reference cycle' : 'variable cycle';
      throw new CliError(`${what} not allowed for ${id}`);
    }
    this.pending.add(id);
    const found = work();
    this.pending.delete(id);
    this.known.set(id, found);
    return found;
  }

  // --- functions

  private call(
    { name, args, span }: Extract<Expression, { kind: 'call' }>,
    scope: Scope,
  ): HclValue {
    const values = args.map((arg) => this.value(arg, scope));
    const own = this.functions.get(name);
    if (own) return this.ownFunction(own, values);
    if (name === 'timestamp') return this.around.now;
    if (name === 'homedir') return this.around.env['HOME'] ?? '/root';
    if (NOT_SIMULATED.includes(name)) throw notSimulated(`the Bake function ${name}`);
    const known = Object.hasOwn(FUNCTIONS, name) ? FUNCTIONS[name] : undefined;
    if (!known)
      throw new HclError(
        'Call to unknown function',
        `There is no function named ${goQuote(name)}.`,
        span,
      );
    try {
      return known(...values);
    } catch (error) {
      if (!(error instanceof FunctionFault)) throw error;
      const why = `Call to function ${goQuote(name)} failed: ${error.message}.`;
      throw new HclError('Error in function call', why, span);
    }
  }

  private ownFunction({ body, span }: Block, values: readonly HclValue[]): HclValue {
    const params = literal(body, 'params');
    const result = literal(body, 'result');
    if (params?.kind !== 'list' || !result) {
      const why = 'A function needs "params" and "result".';
      throw new HclError('Invalid function', why, span);
    }
    const nameOf = (item: Expression) =>
      item.kind === 'name' ? item.name : item.kind === 'value' ? (asText(item.value) ?? '') : '';
    const names = params.items.map(nameOf);
    if (values.length < names.length)
      throw new HclError(
        'Not enough function arguments',
        `Missing value for ${goQuote(names[values.length]!)}.`,
        span,
      );
    const scope = new Map(names.map((name, at) => [name, values[at]!]));
    const rest = literal(body, 'variadic_params');
    if (rest) scope.set(nameOf(rest), values.slice(names.length));
    return this.value(result, scope);
  }

  // --- variables

  private named(name: string, scope: Scope, { span }: Expression): HclValue {
    const own = scope.get(name);
    if (own !== undefined) return own;
    const builtIn = this.around.builtIn[name];
    if (builtIn !== undefined) return builtIn;
    const attribute = this.attributes.get(name);
    if (attribute) return this.once(name, () => this.value(attribute, NO_SCOPE));
    if (this.variables.has(name)) return this.variable(name);
    const why = `There is no variable named ${goQuote(name)}.`;
    throw new HclError('Unknown variable', why, span);
  }

  private variable(name: string): HclValue {
    return this.once(name, () => {
      const { body, span } = this.variables.get(name)!;
      const type = literal(body, 'type');
      const preset = literal(body, 'default');
      const { env } = this.around;
      if (type && env[`${name}_JSON`] !== undefined && !this.variables.has(`${name}_JSON`))
        return fromJson(decodeGoJson(env[`${name}_JSON`]!) ?? null);
      const given = env[name];
      const value = preset ? this.value(preset, NO_SCOPE) : type ? null : '';
      if (given === undefined) return value;
      try {
        return fromText(
          name,
          given,
          type ? typeText(type) : value === null ? 'string' : typeof value,
        );
      } catch (error) {
        if (!(error instanceof FunctionFault)) throw error;
        throw new HclError('Invalid value', error.message, span);
      }
    });
  }

  /** All variables, sorted by name. Also checks their validation rules. */
  allVariables(): readonly Variable[] {
    const names = [...this.variables.keys()].toSorted();
    const found = names.map((name) => {
      const { body } = this.variables.get(name)!;
      const type = literal(body, 'type');
      const value = this.variable(name);
      const description = literal(body, 'description');
      return {
        name,
        type: type ? typeText(type) : '',
        value: value === null ? undefined : (asText(value) ?? toJson(value)),
        description: description ? (asText(this.value(description, NO_SCOPE)) ?? '') : '',
      };
    });
    for (const { body } of this.variables.values())
      for (const { type, body: rule } of body.blocks) if (type === 'validation') this.check(rule);
    return found;
  }

  private check(rule: Body): void {
    const condition = literal(rule, 'condition');
    const message = literal(rule, 'error_message');
    if (!condition || this.flag(condition, NO_SCOPE)) return;
    const text = message && asText(this.value(message, NO_SCOPE));
    const words = text ?? 'This check failed, but has an invalid error message.';
    throw new HclError('Validation failed', words, condition.span);
  }
}

/** Describes a type in words: `list(string)` becomes "list of string". */
function typeText(type: Expression): string {
  if (type.kind === 'name') return type.name === 'any' ? 'dynamic' : type.name;
  if (type.kind === 'value') return asText(type.value) ?? '';
  if (type.kind !== 'call') return '';
  const [of] = type.args;
  return of && type.name !== 'object' ? `${type.name} of ${typeText(of)}` : type.name;
}

/** Converts an environment variable that overrides a file's variable to that variable's type. */
function fromText(name: string, text: string, type: string): HclValue {
  if (type === 'string' || type === 'dynamic') return text;
  if (type === 'number' || type === 'boolean' || type === 'bool') {
    const isNumber = type === 'number';
    const value = isNumber ? asNumber(text) : parseBoolean(text);
    if (typeof value === 'number' || typeof value === 'boolean') return value;
    const parser = isNumber ? 'ParseFloat' : 'ParseBool';
    const why = `strconv.${parser}: parsing ${goQuote(text)}: invalid syntax`;
    throw new FunctionFault(`failed to parse ${name} as ${isNumber ? 'number' : 'bool'}: ${why}`);
  }
  const item = /^(?:list|set) of (string|number|bool)$/.exec(type)?.[1];
  if (item === undefined)
    throw new FunctionFault(
      `unsupported type ${type === 'object' ? 'tuple' : type} for variable ${name}`,
    );
  const fields = splitCsv(text);
  if (typeof fields === 'string') throw new FunctionFault(fields);
  return fields.map((field) => fromText(name, field, item));
}
