/**
 * Target resolution: selects what to build from everything the bake files describe (docker/buildx
 * `bake/bake.go: ReadTargets`).
 */
import { Nesting } from '../../../lib/base/index.ts';
import { compareText, goQuote, matchPath } from '../../../lib/go-compat/index.ts';
import { CliError, notSimulated } from '../errors.ts';
import { override, parseOverrides, type Overrides } from './overrides.ts';
import type { BakeConfig, Group } from './read-hcl.ts';
import { merge, normalize, type Fields } from './target.ts';

export interface Baking {
  readonly groups: ReadonlyMap<string, Group>;
  readonly targets: ReadonlyMap<string, Fields>;
}

const DEPTH_MAX = 100;
const isPattern = (text: string) => /[*?[\]]/.test(text);

export function choose(
  config: BakeConfig,
  wanted: readonly string[],
  overrides: readonly string[],
  env: Readonly<Record<string, string>>,
): Baking {
  return new Choice(config, overrides, env).of(wanted.map((name) => name.replaceAll('.', '_')));
}

class Choice {
  private readonly config: BakeConfig;
  private readonly overrides: Overrides;
  private readonly nesting = new Nesting(DEPTH_MAX, () =>
    notSimulated(`groups or targets that depend on more than ${DEPTH_MAX} others`),
  );

  constructor(
    config: BakeConfig,
    overrides: readonly string[],
    env: Readonly<Record<string, string>>,
  ) {
    this.config = config;
    this.overrides = parseOverrides(overrides, env, (pattern) => this.expand(pattern));
  }

  of(wanted: readonly string[]): Baking {
    const names = [...new Set(wanted.flatMap((name) => this.matching(name)))];
    const groups = new Map<string, Group>();
    const targets = new Map<string, Fields>();
    for (const name of names) {
      const found = { targets: new Set<string>(), groups: new Set<string>() };
      this.resolve(name, found);
      for (const target of found.targets) targets.set(target, this.complete(target));
      for (const group of found.groups) groups.set(group, this.group(group)!);
    }
    const given = groups.get('default') ?? { name: 'default', description: '', targets: [] };
    const others = names.filter((name) => name !== 'default' || !groups.has('default'));
    const all = [...new Set([...given.targets, ...others])].toSorted(compareText);
    groups.set('default', { ...given, targets: all });
    return { groups, targets };
  }

  private group(name: string): Group | undefined {
    return this.config.groups.find((group) => group.name === name);
  }

  private matching(name: string): readonly string[] {
    if (!isPattern(name)) return [name];
    const all = [...this.config.groups, ...this.config.targets].map((each) => each.name);
    const found = all.filter((each) => matchPath(name, each) === true);
    if (found.length > 0) return found;
    throw new CliError(`could not find any target matching ${goQuote(name)}`);
  }

  private expand(pattern: string): readonly string[] {
    const all = this.config.targets.map((target) => target.name);
    if (all.includes(pattern)) return [pattern];
    const found = all.filter((name) => matchPath(pattern, name) === true);
    if (found.length > 0) return found;
    throw new CliError(`could not find any target matching '${pattern}'`);
  }

  private resolve(name: string, found: { targets: Set<string>; groups: Set<string> }): void {
    const group = this.group(name);
    if (!group) found.targets.add(name);
    else if (!found.groups.has(name)) {
      found.groups.add(name);
      this.nesting.within(() => {
        for (const target of group.targets) this.resolve(target, found);
      });
    }
  }

  private complete(name: string): Fields {
    const fields = new Map(this.inherited(name, new Map()));
    if (!fields.has('context')) fields.set('context', '.');
    if (!fields.get('dockerfile')) fields.set('dockerfile', 'Dockerfile');
    return fields;
  }

  private inherited(name: string, visited: Map<string, Fields | undefined>): Fields {
    if (visited.has(name)) return visited.get(name) ?? new Map();
    visited.set(name, undefined);
    const target = this.config.targets.find((each) => each.name === name);
    if (!target) throw new CliError(`failed to find target ${name}`);
    const below = this.nesting.within(() =>
      target.inherits.reduce<Fields>(
        (fields, parent) => merge(fields, this.inherited(parent, visited)),
        new Map(),
      ),
    );
    const own = override(merge(below, target.fields), this.overrides.get(name));
    const fields = normalize(own);
    visited.set(name, fields);
    return fields;
  }
}
