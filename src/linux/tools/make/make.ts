/**
 * make: builds files from rules. Models GNU make 4.3. Differences: the only built-in rules are those for C
 * and C++, `-j` runs sequentially, and $(eval) is not simulated.
 */
import { deeper, sys, SysError, type Sys } from '../../kernel/index.ts';
import { statusOf } from '../../shell/index.ts';
import { statOrNone } from '../files/paths.ts';
import { findProgram } from '../system/running.ts';
import { ToolExit, type Context, type Tool } from '../tool.ts';
import { Makefile, MissingTarget, type RecipeLine, type Rule } from './makefile.ts';
import { MakeFault, patternMatch, Variables } from './variables.ts';

const NAMES = ['GNUmakefile', 'makefile', 'Makefile'];
const LONG = {
  file: '=f',
  makefile: '=f',
  directory: '=C',
  'always-make': 'B',
  'keep-going': 'k',
  'just-print': 'n',
  'dry-run': 'n',
  recon: 'n',
  silent: 's',
  quiet: 's',
  'ignore-errors': 'i',
  question: 'q',
  jobs: '?j',
  'print-directory': 'w',
  'no-print-directory': 'W',
  version: 'v',
  touch: 't',
  'environment-overrides': 'e',
};

function builtIn(target: string, source: string, text: string): Rule {
  return { targets: [target], needs: [source], ordered: [], recipe: [{ text, at: '<builtin>' }] };
}

const LINK = '$(LDFLAGS) $(TARGET_ARCH) $^ $(LOADLIBES) $(LDLIBS) -o $@';
const BUILT_IN_RULES = [
  builtIn('%', '%.o', `$(CC) ${LINK}`),
  ...['%.c', '%.cc', '%.cpp'].flatMap((source) => {
    const compiler = `${source === '%.c' ? '$(CC) $(CFLAGS)' : '$(CXX) $(CXXFLAGS)'} $(CPPFLAGS)`;
    return [
      builtIn('%', source, `${compiler} ${LINK}`),
      builtIn('%.o', source, `${compiler} $(TARGET_ARCH) -c -o $@ $<`),
    ];
  }),
];

/** The result of making a target. */
interface Made {
  /** The target file's modification time (Unix time); infinity if making the target produced no file. */
  readonly us: number;
  readonly isNew: boolean;
}

class Make {
  readonly tool: Context;
  readonly flags: ReadonlySet<string>;
  /** `make`, or `make[1]` in a recursive make. */
  readonly name: string;
  readonly makefile: Makefile;
  readonly variables: Variables;
  private readonly made = new Map<string, Made>();
  private readonly open = new Set<string>();
  hasFailed = false;

  constructor(tool: Context, flags: ReadonlySet<string>, name: string) {
    this.tool = tool;
    this.flags = flags;
    this.name = name;
    this.variables = new Variables(tool, () => this.makefile.at);
    this.makefile = new Makefile(this.variables);
  }

  private get phony(): ReadonlySet<string> {
    return new Set(
      this.makefile.rules.flatMap(({ targets, needs }) =>
        targets.includes('.PHONY') ? needs : [],
      ),
    );
  }

  get firstTarget(): string | undefined {
    const chosen = this.variables.all.get('.DEFAULT_GOAL')?.value;
    const targets = this.makefile.rules.flatMap((rule) => rule.targets);
    return chosen ?? targets.find((target) => !/^\.[A-Z]|%/.test(target));
  }

  /** Merges all rules for a target into one. Falls back to a pattern rule if none has a recipe. */
  *ruleFor(target: string): Sys<(Rule & { readonly stem?: string }) | undefined> {
    const own = this.makefile.rules.filter(({ targets }) => targets.includes(target));
    const needs = [...new Set(own.flatMap((rule) => rule.needs))];
    const ordered = own.flatMap((rule) => rule.ordered);
    const recipe = own.findLast((rule) => rule.recipe.length > 0)?.recipe;
    if (recipe) return { targets: [target], needs, ordered, recipe };
    const skipsBuiltIn = this.flags.has('r') || this.flags.has('R') || this.phony.has(target);
    for (const rule of [...this.makefile.rules, ...(skipsBuiltIn ? [] : BUILT_IN_RULES)]) {
      const pattern = rule.targets.find((each) => each.includes('%'));
      const stem = pattern === undefined ? undefined : patternMatch(pattern, target);
      if (stem === undefined || stem === '') continue;
      const sources = rule.needs.map((need) => need.replace('%', () => stem));
      if (!(yield* this.canHave(sources.filter((source) => !needs.includes(source))))) continue;
      return {
        targets: [target],
        needs: [...sources, ...needs],
        ordered,
        recipe: rule.recipe,
        stem,
      };
    }
    return own.length > 0 ? { targets: [target], needs, ordered, recipe: [] } : undefined;
  }

  private *canHave(sources: readonly string[]): Sys<boolean> {
    for (const source of sources) {
      const isTarget = this.makefile.rules.some(({ targets }) => targets.includes(source));
      if (!isTarget && !(yield* sys.exists(source))) return false;
    }
    return true;
  }

  *build(target: string, neededBy?: string): Sys<Made> {
    const known = this.made.get(target);
    if (known) return known;
    this.open.add(target);
    const made = yield* deeper(this.rebuild(target, neededBy));
    this.open.delete(target);
    this.made.set(target, made);
    return made;
  }

  private *rebuild(target: string, neededBy?: string): Sys<Made> {
    const rule = yield* this.ruleFor(target);
    const isPhony = this.phony.has(target);
    const stat = isPhony ? undefined : yield* statOrNone(target);
    if (!rule) {
      if (stat) return { us: stat.mtimeUs, isNew: false };
      const by = neededBy === undefined ? '' : `, needed by '${neededBy}'`;
      yield* this.stop(`No rule to make target '${target}'${by}`);
    }
    const { needs, ordered, recipe, stem = '' } = rule!;
    const newer: string[] = [];
    let isMade = false;
    for (const need of [...needs, ...ordered]) {
      if (this.open.has(need)) {
        yield* this.tool.say(`${this.name}: Circular ${target} <- ${need} dependency dropped.\n`);
        continue;
      }
      const made = yield* this.build(need, target);
      if (ordered.includes(need)) continue;
      isMade ||= made.isNew;
      if (!stat || made.us > stat.mtimeUs || made.isNew) newer.push(need);
    }
    const isFresh = stat !== undefined && newer.length === 0 && !this.flags.has('B');
    if (isFresh) return { us: stat.mtimeUs, isNew: false };
    if (recipe.length === 0) return { us: stat?.mtimeUs ?? Infinity, isNew: isMade };
    const local = new Map<string, string>();
    const outer = this.variables.local;
    for (const [name, value] of this.makefile.own.get(target) ?? [])
      local.set(name, yield* this.variables.expand(value));
    const all = [...new Set(needs)].join(' ');
    for (const [name, value] of Object.entries({
      '@': target,
      '<': needs[0] ?? '',
      '^': all,
      '+': needs.join(' '),
      '?': newer.join(' '),
      '*': stem,
      '@D': target.replace(/\/?[^/]*$/, '') || '.',
      '@F': target.replace(/^.*\//, ''),
    }))
      local.set(name, value);
    this.variables.local = local;
    yield* this.run(target, recipe);
    this.variables.local = outer;
    return { us: (yield* statOrNone(target))?.mtimeUs ?? Infinity, isNew: true };
  }

  private *run(target: string, recipe: readonly RecipeLine[]): Sys<void> {
    const { tool, flags } = this;
    if (flags.has('q')) throw new ToolExit(1);
    const env = yield* this.environment();
    const shell = (yield* this.variables.valueOf('SHELL')) || '/bin/sh';
    const path = (yield* findProgram(tool.env, shell)) ?? shell;
    const isSilent =
      flags.has('s') || this.makefile.rules.some(({ targets }) => targets.includes('.SILENT'));
    for (const { text, at } of recipe) {
      this.makefile.at = at;
      const expanded = (yield* this.variables.expand(text)).trimStart();
      const [marks = ''] = /^[@\-+\s]*/.exec(expanded) ?? [];
      const command = expanded.slice(marks.length);
      if (command.trim() === '') continue;
      if ((!marks.includes('@') && !isSilent) || flags.has('n')) yield* tool.print(`${command}\n`);
      yield* tool.flush();
      if (flags.has('n') && !/\$[({]MAKE[)}]/.test(text) && !marks.includes('+')) continue;
      const fds: [number, number][] = [0, 1, 2].map((fd) => [fd, fd]);
      const pid = yield* sys.spawn({ path, argv: [shell, '-c', command], env, fds });
      const result = yield* sys.waitpid(pid);
      const status = statusOf(result);
      if (status === 0) continue;
      const isIgnored = marks.includes('-') || flags.has('i');
      const what = `[${at}: ${target}] ${result.termSignal === 'INT' ? 'Interrupt' : `Error ${status}`}`;
      yield* tool.say(`${this.name}: ${isIgnored ? `${what} (ignored)` : `*** ${what}`}\n`);
      if (!isIgnored) throw new ToolExit(2);
    }
  }

  /** Builds the environment for recipes: inherited variables, with the makefile's overrides, plus its exports. */
  private *environment(): Sys<Record<string, string>> {
    const env: Record<string, string> = { ...this.tool.env };
    const { variables } = this;
    for (const [name, { origin }] of variables.all)
      if (variables.exported.has(name) || name in env || origin === 'command line')
        if (name !== 'SHELL') env[name] = yield* variables.valueOf(name);
    const level = Number(this.tool.env['MAKELEVEL'] ?? 0);
    return {
      ...env,
      MAKELEVEL: String(level + 1),
      MAKEFLAGS: [...this.flags].filter((f) => /^[Biknsw]$/.test(f)).join(''),
    };
  }

  *stop(text: string): Sys<never> {
    yield* this.tool.flush();
    yield* this.tool.say(`${this.name}: *** ${text}.  Stop.\n`);
    throw new ToolExit(2);
  }
}

function* buildAll(make: Make, files: readonly string[], goals: readonly string[]): Sys<number> {
  const { tool, makefile } = make;
  let hasFile = false;
  for (const path of files) {
    const isThere = yield* makefile.read(path);
    if (!isThere && !NAMES.includes(path)) {
      yield* tool.say(`${make.name}: ${path}: No such file or directory\n`);
      yield* make.stop(`No rule to make target '${path}'`);
    }
    hasFile ||= isThere;
    if (isThere && NAMES.includes(path)) break;
  }
  const first = make.firstTarget;
  if (goals.length === 0 && first === undefined)
    yield* make.stop(hasFile ? 'No targets' : 'No targets specified and no makefile found');
  for (const goal of goals.length > 0 ? goals : [first!]) {
    const { us, isNew } = yield* make.build(goal);
    if (isNew || make.flags.has('s') || make.flags.has('q')) continue;
    const isFile = us !== Infinity && ((yield* make.ruleFor(goal))?.recipe.length ?? 0) > 0;
    yield* tool.print(
      isFile
        ? `${make.name}: '${goal}' is up to date.\n`
        : `${make.name}: Nothing to be done for '${goal}'.\n`,
    );
  }
  return 0;
}

function* runMake(tool: Context): Sys<number> {
  const level = Number(tool.env['MAKELEVEL'] ?? 0);
  const { flags, all, operands } = yield* tool.options({
    short: 'bmBC:def:hiI:j::kl::no:pqrRsStvwW:',
    long: LONG,
  });
  if (flags.has('v')) {
    yield* tool.print('GNU Make 4.3\nBuilt for x86_64-pc-linux-gnu\n');
    return 0;
  }
  const inherited = [...(tool.env['MAKEFLAGS'] ?? '')];
  const name = level > 0 ? `make[${level}]` : 'make';
  const make = new Make(tool, new Set([...flags, ...inherited]), name);
  const folders = all.flatMap(([flag, value]) => (flag === 'C' ? [value!] : []));
  for (const folder of folders)
    if ((yield* sys.attempt(sys.chdir(folder))) instanceof SysError)
      yield* make.stop(`${folder}: No such file or directory`);
  const cwd = yield* sys.getcwd();
  const isTold = !flags.has('W') && (folders.length > 0 || flags.has('w') || level > 0);
  if (isTold) yield* tool.print(`${name}: Entering directory '${cwd}'\n`);
  const { variables } = make;
  for (const [key, value] of Object.entries(tool.env))
    variables.set(key, value, true, 'environment');
  const defaults = {
    MAKE: 'make',
    CURDIR: cwd,
    SHELL: '/bin/sh',
    MAKELEVEL: String(level),
    RM: 'rm -f',
    CC: 'cc',
    CXX: 'g++',
  };
  for (const [key, value] of Object.entries(defaults)) variables.set(key, value, true, 'default');
  const goals: string[] = [];
  for (const word of operands) {
    const [, key, value] = /^([\w.-]+)\s*:?=([^]*)$/.exec(word) ?? [];
    if (key === undefined) goals.push(word);
    else variables.set(key, value!, false, 'command line');
  }
  const files = all.flatMap(([flag, value]) => (flag === 'f' ? [value!] : []));
  try {
    return yield* buildAll(make, files.length > 0 ? files : NAMES, goals);
  } catch (error) {
    if (error instanceof MissingTarget)
      return yield* make.stop(`No rule to make target '${error.target}'`);
    if (!(error instanceof MakeFault)) throw error;
    yield* tool.flush();
    yield* tool.say(`${make.makefile.at}: *** ${error.message}.  Stop.\n`);
    return 2;
  } finally {
    if (isTold) {
      yield* tool.print(`${name}: Leaving directory '${cwd}'\n`);
      yield* tool.flush();
    }
  }
}

export const make: Tool = {
  name: 'make',
  gnuUsage: 'Usage: make [options] [target] ...',
  run: runMake,
};
