/**
 * The iptables filter or nat table of a network namespace, with Docker's rules and the user's. A namespace gets
 * one when its rules are first changed. Until then, path.ts applies Docker's rules directly and counts nothing.
 */
import { SECOND_US, wordTable } from '../../../lib/base/index.ts';
import { printFilterRules } from './filter-rules.ts';
import type { NetNamespace } from './namespace.ts';
import { printNatRules } from './nat.ts';
import {
  matchesRule,
  optionValue,
  ruleOptions,
  type Header,
  type RuleOption,
} from './rule-match.ts';

interface Counters {
  packets: number;
  bytes: number;
}
export interface FilterRule extends Counters {
  /** The rule as `iptables -S` prints it, without "-A CHAIN". */
  readonly text: string;
  readonly options: readonly RuleOption[];
  /** For `-m limit`: the time at which the whole burst is available again. */
  refilledAt?: number;
}
export interface FilterChain extends Counters {
  readonly name: string;
  /** Only built-in chains have a policy. */
  policy: string | undefined;
  rules: FilterRule[];
}

export type Hook = 'INPUT' | 'FORWARD' | 'OUTPUT';

/** The clock of `-m limit`, and the destination of `-j LOG`. */
export interface RuleHost {
  readonly now: number;
  log(ns: NetNamespace, level: number, prefix: string, header: Header): void;
}

/** The units of `--limit`, in seconds. */
export const RATE_UNITS: Readonly<Record<string, number>> = wordTable({
  sec: 1,
  min: 60,
  hour: 3600,
  day: 86_400,
});

/** The reason that a packet didn't pass. */
export interface Denial {
  /** The rule or policy as `iptables -S` prints it; undefined for a firewall outside the node. */
  readonly rule?: string;
  /** The error that REJECT reports to the sender; undefined for DROP. */
  readonly errno?: 'ECONNREFUSED' | 'EHOSTUNREACH' | 'ENETUNREACH';
}

export function newRule(text: string): FilterRule {
  return { text, options: Object.freeze(ruleOptions(text)), packets: 0, bytes: 0 };
}

export function newChain(name: string, policy?: string): FilterChain {
  return { name, policy, rules: [], packets: 0, bytes: 0 };
}

export function copyChains(chains: readonly FilterChain[]): FilterChain[] {
  return chains.map((chain) => ({ ...chain, rules: chain.rules.map((rule) => ({ ...rule })) }));
}

/** Applies the difference between two outputs of `iptables -S` to the chains, and keeps their other rules. */
export function mergeRules(
  chains: FilterChain[],
  before: readonly string[],
  after: readonly string[],
): FilterChain[] {
  const known = new Set(before);
  const wanted = new Set(after);
  for (const chain of chains)
    chain.rules = chain.rules.filter(({ text }) => {
      const line = `-A ${chain.name} ${text}`;
      return wanted.has(line) || !known.has(line);
    });
  const next = new Map<string, number>();
  for (const line of after) {
    const [verb, name = '', ...words] = line.split(' ');
    const text = words.join(' ');
    const isNew = !known.has(line);
    let chain = chains.find((each) => each.name === name);
    if (!chain && isNew) chains.push((chain = newChain(name, verb === '-P' ? text : undefined)));
    if (!chain || verb !== '-A') continue;
    let at = chain.rules.findIndex((rule) => rule.text === text);
    if (at < 0 && isNew) {
      at = text === '-j RETURN' ? chain.rules.length : (next.get(name) ?? 0);
      chain.rules.splice(at, 0, newRule(text));
    }
    if (at >= 0) next.set(name, at + 1);
  }
  return chains;
}

/** The kernel's limit on nested jumps (`NFT_JUMP_STACK_SIZE`). */
export const JUMPS_MAX = 16;

export class FilterTable {
  private readonly ns: NetNamespace;
  private readonly name: 'filter' | 'nat';
  chains: FilterChain[] = [];
  /** The rules that Docker has written. As on a real host, Docker doesn't detect that a user has deleted one. */
  private written: readonly string[] = [];

  constructor(ns: NetNamespace, name: 'filter' | 'nat' = 'filter') {
    this.ns = ns;
    this.name = name;
    this.update();
  }

  /** Updates Docker's rules to match its current networks and published ports. */
  update(): void {
    const { interfaces, dockerNatRules, hasInternalChain } = this.ns;
    const rules =
      this.name === 'nat'
        ? printNatRules(dockerNatRules, hasInternalChain)
        : printFilterRules([...interfaces.values()], dockerNatRules, this.ns);
    if (rules.join() !== this.written.join()) mergeRules(this.chains, this.written, rules);
    this.written = rules;
  }

  /** Adds Docker's missing rules again, as dockerd does when it starts. */
  restoreDockerRules(only = /./): void {
    this.update();
    mergeRules(
      this.chains,
      [],
      this.written.filter((line) => only.test(line)),
    );
  }

  /** Whether a user has deleted this chain of Docker's. */
  lacks(chain: string): boolean {
    this.update();
    return this.written.includes(`-N ${chain}`) && !this.chains.some(({ name }) => name === chain);
  }

  /** Docker's rules that a user has deleted. */
  deletedLines(): string[] {
    const stored = new Set(this.storedLines());
    return this.written.filter((line) => !stored.has(line));
  }

  /** The chains and rules as `iptables -S` prints them. */
  lines(): string[] {
    this.update();
    return this.storedLines();
  }

  /** The same lines without Docker's pending changes, for reads that must not change the table. */
  storedLines(): string[] {
    return [
      ...this.chains.map(({ name, policy }) => (policy ? `-P ${name} ${policy}` : `-N ${name}`)),
      ...this.chains.flatMap(({ name, rules }) => rules.map(({ text }) => `-A ${name} ${text}`)),
    ];
  }

  check(hook: Hook, header: Header, on: RuleHost): Denial | undefined {
    if (hook === 'FORWARD' && header.state === 'NEW') this.update();
    const chain = this.chains.find(({ name }) => name === hook)!;
    const verdict = this.traverse(chain, header, on, 0);
    if (verdict !== 'RETURN') return verdict;
    count(chain, header);
    return chain.policy === 'DROP' ? { rule: `-P ${hook} DROP` } : undefined;
  }

  private traverse(
    chain: FilterChain,
    header: Header,
    on: RuleHost,
    depth: number,
  ): Denial | 'RETURN' | undefined {
    for (const rule of chain.rules) {
      if (!matchesRule(rule.options, header) || !takeToken(rule, on.now)) continue;
      count(rule, header);
      const target = optionValue(rule.options, '-j');
      if (target === 'ACCEPT') return undefined;
      if (target === 'RETURN') break;
      if (target === 'LOG') {
        const prefix = optionValue(rule.options, '--log-prefix') ?? '';
        const level = Number(optionValue(rule.options, '--log-level') ?? 4);
        on.log(this.ns, level, prefix.replace(/^"|"$|\\(?=["\\])/g, ''), header);
      }
      if (target === 'DROP' || target === 'REJECT') return denialOf(chain, rule);
      const next = this.chains.find(({ name }) => name === target);
      const verdict =
        next && depth < JUMPS_MAX ? this.traverse(next, header, on, depth + 1) : 'RETURN';
      if (verdict !== 'RETURN') return verdict;
    }
    return 'RETURN';
  }
}

/** Applies a rule's `--limit`, a token bucket (`xt_limit.c`). */
function takeToken(rule: FilterRule, now: number): boolean {
  const limit = optionValue(rule.options, '--limit');
  if (limit === undefined) return true;
  const [rate, unit = ''] = limit.split('/');
  const intervalUs = (RATE_UNITS[unit]! * SECOND_US) / Number(rate);
  const burst = Number(optionValue(rule.options, '--limit-burst') ?? 5);
  const refilledAt = Math.max(rule.refilledAt ?? now, now) + intervalUs;
  if (refilledAt - now > burst * intervalUs) return false;
  rule.refilledAt = refilledAt;
  return true;
}

function count(counters: Counters, { bytes }: Header): void {
  counters.packets++;
  counters.bytes += bytes;
}

function denialOf({ name }: FilterChain, { text, options }: FilterRule): Denial {
  const rule = `-A ${name} ${text}`;
  const reply = optionValue(options, '--reject-with');
  if (reply === undefined) return { rule };
  if (reply.startsWith('icmp-net')) return { rule, errno: 'ENETUNREACH' };
  return { rule, errno: /host|admin/.test(reply) ? 'EHOSTUNREACH' : 'ECONNREFUSED' };
}
