/**
 * The rewrite module (`ngx_http_rewrite_module.c`): `set`, `if`, `rewrite`, `break` and `return`, which are
 * done one after the other before nginx looks for a location, and again in the location that it found.
 */
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { patternOrFault } from '../patterns.ts';
import type { Condition, Location, Step } from './settings.ts';
import { faultAt, type Directive } from './syntax.ts';
import { fillIn, matches, type Visit } from './visit.ts';

/** Python's way to name a group is allowed, too. */
export const patternText = (text: string): string => text.replaceAll('(?P<', '(?<');

export function checkPattern(path: string, directive: Directive): string {
  const pattern = patternOrFault(patternText(path), '');
  if (typeof pattern === 'string')
    throw faultAt(`pcre2_compile() failed: ${pattern} in "${path}"`, directive);
  return patternText(path);
}

/** What a block has of these; `scope` makes the settings that an `if` brings. */
export function* readSteps(
  block: readonly Directive[],
  scope: (block: readonly Directive[]) => Sys<Location | undefined>,
): Sys<Step[]> {
  const steps: Step[] = [];
  for (const directive of block) {
    const { name, args } = directive;
    const [first = '', second = '', third = ''] = args;
    if (name === 'break') steps.push({ does: 'break' });
    if (name === 'return') steps.push(returnOf(directive));
    if (name === 'set') {
      if (!first.startsWith('$')) throw faultAt(`invalid variable name "${first}"`, directive);
      steps.push({ does: 'set', name: first.slice(1), value: second });
    }
    if (name === 'rewrite') {
      if (!['', 'last', 'break', 'redirect', 'permanent'].includes(third))
        throw faultAt(`invalid parameter "${third}"`, directive);
      const pattern = checkPattern(first, directive);
      steps.push({ does: 'rewrite', pattern, value: second, flag: third });
    }
    if (name === 'if') {
      const inner = directive.block!;
      steps.push({
        does: 'if',
        condition: conditionOf(directive),
        steps: yield* readSteps(inner, scope),
        location: yield* scope(inner),
      });
    }
  }
  return steps;
}

function returnOf(directive: Directive): Step {
  const [first = '', text] = directive.args;
  if (text === undefined && /^(https?:\/\/|\$scheme)/.test(first))
    return { does: 'return', status: 302, text: first };
  if (!/^\d{1,3}$/.test(first)) throw faultAt(`invalid return code "${first}"`, directive);
  return { does: 'return', status: Number(first), text };
}

/** `if ($request_method = POST)`: the brackets may stand alone. */
function conditionOf(directive: Directive): Condition {
  const { args } = directive;
  const [first = ''] = args;
  const last = args.at(-1) ?? '';
  if (!first.startsWith('(')) throw faultAt(`invalid condition "${first}"`, directive);
  if (!last.endsWith(')')) throw faultAt(`invalid condition "${last}"`, directive);
  const words = [...args];
  words[0] = first.slice(1);
  words[words.length - 1] = words.at(-1)!.slice(0, -1);
  const [value = '', operator, other] = words.filter((word, i) => {
    return word !== '' || (i > 0 && i < words.length - 1);
  });
  const bad = (word: string) => faultAt(`invalid condition "${word}"`, directive);
  const file = /^(!?)-([fdex])$/.exec(value);
  if (file) {
    if (operator === undefined || other !== undefined) throw bad(value);
    return { kind: 'file', test: file[2]!, value: operator, isNot: file[1] === '!' };
  }
  if (!/^\$\w/.test(value)) throw bad(value);
  if (operator === undefined) return { kind: 'set', value };
  const isNot = operator.startsWith('!');
  if (operator === '=' || operator === '!=') {
    return { kind: 'equal', value, other: other ?? '', isNot };
  }
  if (!/^!?~\*?$/.test(operator)) throw faultAt(`unexpected "${operator}" in condition`, directive);
  const kind = operator.endsWith('*') ? 'matches anyhow' : 'matches';
  return { kind, value, other: checkPattern(other ?? '', directive), isNot };
}

function* holds(condition: Condition, visit: Visit): Sys<boolean> {
  const value = fillIn(condition.value, visit);
  if (condition.kind === 'set') return value !== '' && value !== '0';
  if (condition.kind === 'equal')
    return (value === fillIn(condition.other, visit)) !== condition.isNot;
  if (condition.kind !== 'file') {
    const anyhow = condition.kind === 'matches anyhow';
    return matches(condition.other, anyhow, value, visit) !== condition.isNot;
  }
  const stat = yield* sys.attempt(sys.stat(value));
  const isThere =
    !(stat instanceof SysError) &&
    (condition.test === 'e' ||
      (condition.test === 'f' && stat.type === 'file') ||
      (condition.test === 'd' && stat.type === 'dir') ||
      (condition.test === 'x' && (stat.mode & 0o111) !== 0));
  return isThere !== condition.isNot;
}

export interface Returned {
  readonly status: number;
  /** What `return` says, or where a redirection leads. */
  readonly text: string | undefined;
}
/** How the steps ended: with an answer, at the end of the list, or before it. */
export type Outcome = Returned | 'end' | 'stopped';

/** The path has changed, and nginx has to look for its location again. */
export interface Rewritten {
  again: boolean;
}

export function* runSteps(steps: readonly Step[], visit: Visit, change: Rewritten): Sys<Outcome> {
  for (const step of steps) {
    if (step.does === 'break') {
      change.again = false;
      return 'stopped';
    }
    if (step.does === 'set') visit.set.set(step.name, fillIn(step.value, visit));
    if (step.does === 'return')
      return { status: step.status, text: step.text && fillIn(step.text, visit) };
    if (step.does === 'rewrite') {
      const outcome = rewrite(step, visit, change);
      if (outcome) return outcome;
    }
    if (step.does !== 'if' || !(yield* holds(step.condition, visit))) continue;
    if (step.location) visit.location = step.location;
    const outcome = yield* runSteps(step.steps, visit, change);
    if (outcome !== 'end') return outcome;
  }
  return 'end';
}

function rewrite(
  { pattern, value, flag }: Extract<Step, { does: 'rewrite' }>,
  visit: Visit,
  change: Rewritten,
): Outcome | undefined {
  if (!matches(pattern, false, visit.uri, visit)) return undefined;
  // A question mark at the end leaves out what the request asked for.
  const keeps = !value.endsWith('?');
  const target = fillIn(keeps ? value : value.slice(0, -1), visit);
  const mark = target.indexOf('?');
  const own = mark < 0 ? '' : target.slice(mark + 1);
  const args = [own, keeps ? visit.args : ''].filter((text) => text !== '').join('&');
  const isUrl = /^(https?:\/\/|\$scheme)/.test(value);
  if (isUrl || flag === 'redirect' || flag === 'permanent') {
    const text = `${mark < 0 ? target : target.slice(0, mark)}${args === '' ? '' : `?${args}`}`;
    return { status: flag === 'permanent' ? 301 : 302, text };
  }
  visit.uri = mark < 0 ? target : target.slice(0, mark);
  visit.args = args;
  visit.isAsSent = false;
  visit.isInternal = true;
  if (visit.uri === '') return { status: 500, text: undefined };
  change.again = flag !== 'break';
  return flag === '' ? undefined : 'stopped';
}
