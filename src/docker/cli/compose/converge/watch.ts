/**
 * File watcher for `develop.watch`, which syncs edits into running services (docker/compose:
 * pkg/compose/watch.go). Its state is plain data, so that simulation snapshots can copy it. Directories are
 * polled twice a second, without using change notifications.
 */
import { NOTICES, ignoreRules, isPatternFailure, readIgnoreFile } from '../../../../api/index.ts';
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import { joinPath } from '../../../../lib/go-compat/index.ts';
import type { Project, ServiceConfig, Trigger } from '../index.ts';
import { CliError } from '../../errors.ts';
import { warn } from '../../invocation.ts';
import { WATCH_LOGGER, type LogPrinter } from './log-printer.ts';

const LOOK_US = 500_000;
/** Editors' temporary files, and `.git`. */
const EPHEMERAL = [
  '**/*___jb_old___',
  '**/*___jb_tmp___',
  '**/.idea/**',
  '**/.#*',
  '**/#*#',
  '**/4913',
  '**/*~',
  '**/.*.swp',
  '**/.*.swx',
  '**/.*.swo',
  '**/.*.swn',
  '**/.*.kate-swp',
  '.git',
];

export interface WatchRule {
  readonly service: string;
  readonly trigger: Trigger;
}

/** A changed file that matches a rule. `target` is its path in the container. */
export interface Change {
  readonly rule: WatchRule;
  readonly path: string;
  readonly target: string;
}

type Times = ReadonlyMap<string, number>;

export class Watcher {
  private readonly rules: readonly WatchRule[];
  /** Remove images left dangling by a rebuild. */
  readonly prune: boolean;
  isOn = false;
  private times: Times = new Map();
  private changed: string[] = [];
  private lookedUs = 0;
  private ignored: Readonly<Record<string, readonly string[]>> = {};

  private constructor(rules: readonly WatchRule[], prune: boolean) {
    this.rules = rules;
    this.prune = prune;
  }

  /** Creates a watcher for the project, or returns undefined if no service has watch rules. */
  static of(project: Project, prune = true): Watcher | undefined {
    const rules = Object.values(project.services).flatMap((service) =>
      (service.develop?.watch ?? []).map((trigger) => ({ service: service.name, trigger })),
    );
    return rules.length > 0 ? new Watcher(rules, prune) : undefined;
  }

  /** Time until the next poll. */
  get waitUs(): number | undefined {
    return this.isOn ? LOOK_US : undefined;
  }

  *start(project: Project, printer: LogPrinter): Sys<void> {
    const ignored: Record<string, readonly string[]> = {};
    for (const { service, trigger } of this.rules) {
      const config = project.services[service]!;
      if (trigger.action === 'rebuild' && !config.build)
        throw new CliError(
          `can't watch service "${service}" with action rebuild without a build context`,
        );
      if (trigger.action.startsWith('sync') && isMounted(trigger.path, config))
        yield* warn(
          `path '${trigger.path}' also declared by a bind mount volume, this path won't be monitored!\n`,
        );
      if (trigger.initial_sync) yield* sys.notice('initial_sync', NOTICES.initialSync);
      ignored[service] ??= yield* dockerIgnore(config);
    }
    this.ignored = ignored;
    this.isOn = true;
    this.times = yield* this.scan();
    yield* printer.log(WATCH_LOGGER, 'Watch enabled');
  }

  *toggle(project: Project, printer: LogPrinter): Sys<void> {
    if (!this.isOn) return yield* this.start(project, printer);
    this.isOn = false;
    yield* printer.log(WATCH_LOGGER, 'Watch disabled');
  }

  /**
   * Polls the watched files. Changes accumulate until a poll finds no new ones, and are then returned together.
   */
  *look(): Sys<readonly Change[]> {
    const now = (yield* sys.clock()).monotonicUs;
    if (now - this.lookedUs < LOOK_US) return [];
    this.lookedUs = now;
    const times = yield* this.scan();
    const paths = new Set([...this.times.keys(), ...times.keys()]);
    const changed = [...paths].filter((path) => times.get(path) !== this.times.get(path));
    this.times = times;
    if (changed.length > 0) {
      this.changed = [...new Set([...this.changed, ...changed])];
      return [];
    }
    const settled = this.changed.sort();
    this.changed = [];
    return settled.flatMap((path) => this.matches(path));
  }

  private matches(path: string): Change[] {
    return this.rules.flatMap((rule) => {
      const { path: root, target = '', include, ignore = [] } = rule.trigger;
      if (path !== root && !path.startsWith(`${root}/`)) return [];
      const inside = path.slice(root.length + 1);
      if (include && include.length > 0 && !fits(include, inside)) return [];
      const ignored = [...EPHEMERAL, ...ignore, ...(this.ignored[rule.service] ?? [])];
      if (inside !== '' && fits(ignored, inside)) return [];
      return [{ rule, path, target: target === '' ? '' : joinPath(target, inside) }];
    });
  }

  private *scan(): Sys<Times> {
    const times = new Map<string, number>();
    const pending = [...new Set(this.rules.map(({ trigger }) => trigger.path))];
    for (let path = pending.pop(); path !== undefined; path = pending.pop()) {
      const stat = yield* sys.attempt(sys.lstat(path));
      if (stat instanceof SysError) continue;
      if (stat.type !== 'dir') {
        times.set(path, stat.mtimeUs + stat.size);
        continue;
      }
      const entries = yield* sys.attempt(sys.readdir(path));
      if (entries instanceof SysError) continue;
      for (const { name } of entries)
        if (name !== '.git') pending.push(path === '/' ? `/${name}` : `${path}/${name}`);
    }
    return times;
  }
}

function fits(patterns: readonly string[], path: string): boolean {
  const rules = ignoreRules(patterns);
  const answer = isPatternFailure(rules) ? rules : rules.matches(path);
  if (typeof answer === 'boolean') return answer;
  throw new CliError(answer.patternError);
}

const isMounted = (path: string, { volumes = [] }: ServiceConfig) =>
  volumes.some(
    ({ type, source = '' }) =>
      type === 'bind' && (path === source || path.startsWith(`${source}/`)),
  );

function* dockerIgnore({ build }: ServiceConfig): Sys<readonly string[]> {
  if (!build?.context) return [];
  const text = yield* sys.attempt(sys.readText(`${build.context}/.dockerignore`));
  return text instanceof SysError ? [] : readIgnoreFile(text);
}
