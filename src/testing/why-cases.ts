/** The examples of the rules in `model/why`, played as tests. `WHY_SHOW=1` prints each chain. */
import { expect, test } from 'vitest';
import { InlineCluster, type InlineOptions } from '../host/inline/index.ts';
import { commandFacts, modelOf } from '../model/index.ts';
import {
  costTexts,
  explain,
  focusOf,
  linkText,
  parseSubject,
  withExperiment,
  type BrowserRequest,
  type Chain,
  type Source,
} from '../model/why/index.ts';
import { tryFixes } from '../model/why/try-fix.ts';
import type { Fact } from '../model/why/words.ts';
import { versionNamed } from '../api/versions/index.ts';
import { callsOf } from './call-records.ts';
import { sample } from './sample.ts';

export interface WhyCase {
  readonly name: string;
  readonly nodes?: number;
  readonly options?: InlineOptions;
  /** Files on node1, relative to /root. */
  readonly files?: Readonly<Record<string, string>>;
  /** Command lines for node1, or for another node after a prefix such as `node2: `. */
  readonly run: readonly string[];
  /** A subject such as `container:web@node2`, or `last` for the last command. By default, the latest failure. */
  readonly ask?: string;
  /** The last command was this request of the built-in browser. */
  readonly browsed?: Pick<BrowserRequest, 'url' | 'status' | 'cors'>;
  /** The active faults are ended on a copy, as the page and `swarm.why` do. */
  readonly experiment?: true;
  /** The rule that must make the chain's last link. Only a case without `kinds` has none. */
  readonly rule?: string | undefined;
  /** Rules that must make earlier links. */
  readonly via?: readonly string[] | undefined;
  /** Kinds that the chain has in this order. The last of them ends the chain. */
  readonly kinds: readonly Fact['kind'][];
  /** By default, `cause`. */
  readonly verdict?: Chain['verdict'];
  /** Text that the explanation contains. */
  readonly says?: string;
  /** Text that the explanation lacks. */
  readonly neverSays?: RegExp;
  /** A fix must work on a copy. A string is text that the fix contains. */
  readonly cures?: boolean | string;
  /** Text in the announced side effects of that fix. */
  readonly costs?: string;
  /** Text that those side effects lack. */
  readonly neverCosts?: RegExp;
  /** Text that no candidate fix contains. */
  readonly never?: RegExp;
  /** The objects that stand out in the picture. */
  readonly focus?: readonly string[];
}

export function sourceOf(cluster: InlineCluster): Source {
  return {
    model: modelOf(cluster.report()),
    commands: cluster.commands().map(commandFacts),
    calls: async (id) => callsOf(cluster, id),
    look: async (node, request) => cluster.machine(node).look!(request, cluster.now),
  };
}

/** Plays a table of which the gate has one case in `oneIn`. The others are tagged as slow. */
export function sampledWhyCases(oneIn: number, cases: readonly WhyCase[]): void {
  const inGate = new Set(sample(cases, oneIn));
  for (const each of cases)
    test(each.name, { tags: inGate.has(each) ? [] : ['slow'], timeout: 60_000 }, () => check(each));
}

export const whyCases = (cases: readonly WhyCase[]): void => sampledWhyCases(1, cases);

async function check({ name, nodes = 1, options, files = {}, run, ask, ...wanted }: WhyCase) {
  // `WHY_ENGINE=29` tries the cases on another release.
  const engineVersion = versionNamed(process.env['WHY_ENGINE']);
  const cluster = new InlineCluster({ nodes, ...(engineVersion && { engineVersion }), ...options });
  for (const [path, text] of Object.entries(files))
    cluster.writeFile('node1', path.startsWith('/') ? path : `/root/${path}`, text);
  let output = '';
  for (const line of run) {
    const [, node = 'node1', command] = /^(?:(node\d+): )?(.*)$/s.exec(line)!;
    const { stdout, stderr } = cluster.exec(node, command!);
    output += stdout + stderr;
  }
  const hash = cluster.traceHash();
  const sent = { node: 'node1', method: 'GET', startedAt: 0, endedAt: cluster.now };
  const source = {
    ...sourceOf(cluster),
    browsed: wanted.browsed && { ...sent, ...wanted.browsed },
  };
  const subject = ask === 'last' ? `command:${source.commands!.at(-1)!.id}` : ask;
  const found = await explain(source, subject === undefined ? undefined : parseSubject(subject));
  const chain = wanted.experiment ? await withExperiment(cluster, source.model, found) : found;
  expect(cluster.traceHash()).toBe(hash);
  const text = chain.links.map((link) => `${linkText(link)}  $ ${link.shownBy.command}`).join('\n');
  if (process.env['WHY_SHOW']) process.stdout.write(`## ${name} (${chain.verdict})\n${text}\n`);
  const rules = chain.links.map(({ rule }) => rule);
  const report = `${output.slice(-500)}\n${text}\n${rules.join(' > ')}\n${JSON.stringify(chain.fixes)}\n`;
  const kinds = chain.links.map(({ fact }) => fact.kind);
  let matched = 0;
  for (const kind of kinds) if (kind === wanted.kinds[matched]) matched++;
  expect(wanted.kinds.slice(matched), report).toEqual([]);
  expect(kinds.at(-1), report).toBe(wanted.kinds.at(-1));
  expect(rules, report).not.toContain(undefined);
  expect(rules.at(-1), report).toBe(wanted.rule);
  for (const rule of wanted.via ?? []) expect(rules, report).toContain(rule);
  expect(chain.verdict, report).toBe(wanted.verdict ?? 'cause');
  expect(text).not.toMatch(/undefined|NaN|``/);
  if (wanted.says) expect(text, report).toContain(wanted.says);
  if (wanted.neverSays) expect(text, report).not.toMatch(wanted.neverSays);
  if (wanted.focus) expect(focusOf(chain, source.model)).toEqual(wanted.focus);
  if (wanted.never) expect(JSON.stringify(chain.fixes)).not.toMatch(wanted.never);
  if (!wanted.cures) return;
  const fix = await tryFixes(cluster, chain.fixes);
  expect(fix, report).toBeDefined();
  if (wanted.costs) expect(costTexts(fix!).join(' ')).toContain(wanted.costs);
  if (wanted.neverCosts) expect(costTexts(fix!).join(' ')).not.toMatch(wanted.neverCosts);
  const lines = [
    ...fix!.edits.flatMap(({ after }) => after),
    ...fix!.commands.map(({ command }) => command),
  ];
  if (process.env['WHY_SHOW']) process.stdout.write(`Fix: ${lines.join('; ')}\n`);
  if (wanted.cures !== true) expect(lines.join('\n')).toContain(wanted.cures);
}
