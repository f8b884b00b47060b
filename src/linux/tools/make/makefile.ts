/** Makefile parser: rules, variables, conditionals, includes. Models GNU make 4.3 `read.c`. */
import { deeper, sys, SysError, type Sys } from '../../kernel/index.ts';
import { MakeFault, type Variables } from './variables.ts';

export interface RecipeLine {
  readonly text: string;
  /** The file name and line number, such as `Makefile:3`. */
  readonly at: string;
}

export interface Rule {
  readonly targets: readonly string[];
  readonly needs: readonly string[];
  /** Order-only prerequisites, after `|`. They must exist, but their age does not matter. */
  readonly ordered: readonly string[];
  readonly recipe: RecipeLine[];
}

const split = (text: string) => text.split(/\s+/).filter((word) => word !== '');

interface Condition {
  /** True if the current branch of this conditional (`ifeq`, `else`, ...) is active. */
  isOn: boolean;
  /** True if any branch of this conditional has been active. */
  wasOn: boolean;
}

/** Limit on makefiles that are open at once. It stops makefiles that include each other from recursing forever. */
const FILES_MAX = 1000;

export class Makefile {
  readonly variables: Variables;
  private files = 0;
  readonly rules: Rule[] = [];
  /** Target-specific variables (`target: NAME = value`). */
  readonly own = new Map<string, Map<string, string>>();
  private rule: Rule | undefined;
  private readonly conditions: Condition[] = [];
  private definition: { readonly name: string; readonly lines: string[] } | undefined;
  /** The parser's current location. */
  at = '';

  constructor(variables: Variables) {
    this.variables = variables;
  }

  /** Reads and parses a makefile. Returns false if the file does not exist. */
  *read(path: string): Sys<boolean> {
    const text = yield* sys.attempt(sys.readText(path));
    if (text instanceof SysError) return false;
    if (++this.files > FILES_MAX) throw new MakeFault('Too many open files');
    const { variables } = this;
    const list = variables.all.get('MAKEFILE_LIST')?.value ?? '';
    variables.set('MAKEFILE_LIST', `${list} ${path}`, true);
    const lines = text.split('\n');
    for (let i = 0; i < lines.length; i++) {
      this.at = `${path}:${i + 1}`;
      let line = lines[i]!.replace(/\r$/, '');
      const isRecipe = line.startsWith('\t');
      while (/(?<!\\)(\\\\)*\\$/.test(line) && i + 1 < lines.length) {
        const next = lines[++i]!;
        line = isRecipe
          ? `${line}\n${next.replace(/^\t/, '')}`
          : `${line.slice(0, -1).trimEnd()} ${next.trimStart()}`;
      }
      yield* this.take(line);
    }
    this.files--;
    this.rule = undefined;
    if (this.conditions.length > 0) throw new MakeFault("missing 'endif'");
    return true;
  }

  private *take(line: string): Sys<void> {
    if (this.definition) {
      if (line.trim() !== 'endef') this.definition.lines.push(line);
      else {
        this.variables.set(this.definition.name, this.definition.lines.join('\n'), false);
        this.definition = undefined;
      }
      return;
    }
    const isRecipe = line.startsWith('\t') && this.rule !== undefined;
    const words = isRecipe ? [] : split(withoutComment(line));
    if (yield* this.condition(words, withoutComment(line).trim())) return;
    if (this.conditions.some(({ isOn }) => !isOn)) return;
    if (isRecipe) {
      this.rule!.recipe.push({ text: line.slice(1), at: this.at });
      return;
    }
    const plain = withoutComment(line).trim();
    if (plain === '') return;
    const [, , name] = /^(override\s+)?define\s+(\S+)/.exec(plain) ?? [];
    if (name !== undefined) {
      this.definition = { name, lines: [] };
      return;
    }
    if (/^-?include\s|^sinclude\s/.test(plain)) return yield* this.include(plain);
    const exported = /^(un)?export(?:\s+(.*))?$/.exec(plain);
    if (exported) return yield* this.share(exported[1] === undefined, exported[2] ?? '');
    if (yield* this.assign(plain)) return;
    yield* this.begin(plain);
  }

  /** Handles `ifeq`, `else`, `endif` and the other conditionals. */
  private *condition(words: readonly string[], line: string): Sys<boolean> {
    const [first = ''] = words;
    const { conditions } = this;
    const isHidden = conditions.some(({ isOn }) => !isOn);
    if (/^ifn?(eq|def)$/.test(first)) {
      const isOn = isHidden ? false : yield* this.test(line);
      conditions.push({ isOn, wasOn: isOn || isHidden });
      return true;
    }
    if (first !== 'else' && first !== 'endif') return false;
    const last = conditions.at(-1);
    if (!last) throw new MakeFault(`extraneous '${first}'`);
    if (first === 'endif') conditions.pop();
    else {
      const isNext = !last.wasOn;
      last.isOn =
        isNext && (words.length === 1 || (yield* this.test(line.replace(/^else\s+/, ''))));
      last.wasOn ||= last.isOn;
    }
    return true;
  }

  private *test(line: string): Sys<boolean> {
    const [, kind = '', rest = ''] = /^(ifn?eq|ifn?def)\s*(.*)$/.exec(line) ?? [];
    const isNegated = kind.startsWith('ifn');
    if (kind.endsWith('def')) {
      const name = yield* this.variables.expand(rest.trim());
      return ((this.variables.all.get(name)?.value ?? '') !== '') !== isNegated;
    }
    const sides =
      /^\((.*?),\s*(.*)\)$/.exec(yield* this.variables.expand(rest)) ??
      /^["'](.*?)["']\s+["'](.*)["']$/.exec(yield* this.variables.expand(rest));
    if (!sides) throw new MakeFault('invalid syntax in conditional');
    return (sides[1]!.trim() === sides[2]!.trim()) !== isNegated;
  }

  private *include(line: string): Sys<void> {
    const isQuiet = !line.startsWith('include');
    const names = split(yield* this.variables.expand(line.replace(/^\S+\s+/, '')));
    for (const name of names) {
      const { at } = this;
      const found = split(yield* this.variables.wildcard(name));
      for (const path of found) yield* deeper(this.read(path));
      this.at = at;
      if (found.length > 0 || isQuiet) continue;
      yield* this.variables.tool.say(`${at}: ${name}: No such file or directory\n`);
      throw new MissingTarget(name);
    }
  }

  private *share(isExported: boolean, rest: string): Sys<void> {
    if (yield* this.assign(rest)) rest = rest.replace(/\s*[:?+]?=[^]*$/, '');
    for (const name of split(rest))
      if (isExported) this.variables.exported.add(name);
      else this.variables.exported.delete(name);
  }

  private *assign(line: string): Sys<boolean> {
    const match = /^(?:override\s+)?([^\s:#=?+!]+)\s*(::?=|\?=|\+=|!=|=)\s*([^]*)$/.exec(line);
    if (!match) return false;
    const [, written = '', sign = '', value = ''] = match;
    const { variables } = this;
    const name = yield* variables.expand(written);
    const before = variables.all.get(name);
    if (sign === '!=') variables.set(name, yield* variables.expand(`$(shell ${value})`), true);
    else if (sign === '+=' && before) {
      const more = before.isSimple ? yield* variables.expand(value) : value;
      variables.set(name, before.value === '' ? more : `${before.value} ${more}`, before.isSimple);
    } else if (sign === '?=') {
      if (!before) variables.set(name, value, false);
    } else if (sign === '=' || sign === '+=') variables.set(name, value, false);
    else variables.set(name, yield* variables.expand(value), true);
    return true;
  }

  /** Parses a rule or a target-specific variable. */
  private *begin(line: string): Sys<void> {
    const cut = /^((?:\$\([^)]*\)|\$\{[^}]*\}|[^:;])*?)\s*::?(?!=)\s*([^]*)$/.exec(line);
    if (!cut) throw new MakeFault('missing separator');
    const targets = split(yield* this.variables.expand(cut[1]!));
    const [, name, value] = /^([\w.-]+)\s*[:?+]?=\s*([^]*)$/.exec(cut[2]!) ?? [];
    if (name !== undefined) {
      for (const target of targets) {
        const own = this.own.get(target) ?? new Map<string, string>();
        this.own.set(target, own.set(name, value!));
      }
      return;
    }
    const [before = '', ...command] = cut[2]!.split(';');
    const [needs = '', ordered = ''] = (yield* this.variables.expand(before)).split('|');
    const names: string[] = [];
    for (const need of split(needs))
      names.push(...(/[*?[]/.test(need) ? split(yield* this.variables.wildcard(need)) : [need]));
    this.rule = { targets, needs: names, ordered: split(ordered), recipe: [] };
    if (command.length > 0) this.rule.recipe.push({ text: command.join(';').trim(), at: this.at });
    this.rules.push(this.rule);
  }
}

export class MissingTarget extends Error {
  readonly target: string;

  constructor(target: string) {
    super(target);
    this.target = target;
  }
}

const withoutComment = (line: string) =>
  line.replace(/(^|[^\\])#[^]*$/, '$1').replaceAll('\\#', '#');
