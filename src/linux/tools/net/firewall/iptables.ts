/** iptables, iptables-save and iptables-restore 1.8 (nf_tables). Rules can be added only to the filter table. */
import { decodeUtf8, wordTable, english } from '../../../../lib/base/index.ts';
import {
  copyChains,
  mergeRules,
  newChain,
  sys,
  type FilterChain,
  type Sys,
} from '../../../kernel/index.ts';
import { compareText, formatTime } from '../../../shell/index.ts';
import { ToolExit, type Context, type Tool } from '../../tool.ts';
import { commit, edit, findChain } from './edit.ts';
import { listChain, ruleLines } from './listing.ts';
import { usageError, VERSION } from './rule.ts';

/**
 * The built-in chains of the raw, mangle and security tables. These tables have no rules, except for the mangle
 * rules of Swarm's load balancers.
 */
const EMPTY_TABLES: Readonly<Record<string, readonly string[]>> = wordTable({
  raw: ['PREROUTING', 'OUTPUT'],
  mangle: ['PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING'],
  security: ['INPUT', 'FORWARD', 'OUTPUT'],
});

/** The long forms of the options that aren't part of a rule. */
const LETTERS: Readonly<Record<string, string>> = wordTable({
  append: 'A',
  check: 'C',
  delete: 'D',
  insert: 'I',
  replace: 'R',
  flush: 'F',
  zero: 'Z',
  new: 'N',
  'new-chain': 'N',
  'delete-chain': 'X',
  'rename-chain': 'E',
  policy: 'P',
  list: 'L',
  'list-rules': 'S',
  version: 'V',
  help: 'h',
  table: 't',
  wait: 'w',
  numeric: 'n',
  verbose: 'v',
  exact: 'x',
  line: '#',
  'line-number': '#',
  'line-numbers': '#',
});

function* readTable(tool: Context, table: string): Sys<FilterChain[]> {
  if (table === 'nat') return mergeRules([], [], (yield* sys.netinfo()).natRules);
  if (table === 'filter') {
    const chains = copyChains(yield* sys.netfilter());
    const own = chains.filter(({ policy }) => !policy).sort((a, b) => compareText(a.name, b.name));
    return [...chains.filter(({ policy }) => policy), ...own];
  }
  const names = EMPTY_TABLES[table];
  const rules = table === 'mangle' ? (yield* sys.netinfo()).markRules : [];
  if (names)
    return mergeRules(
      names.map((name) => newChain(name, 'ACCEPT')),
      [],
      rules,
    );
  yield* tool.say(`${VERSION}: table '${table}' does not exist\n`);
  yield* tool.say('Perhaps iptables or your kernel needs to be upgraded.\n');
  throw new ToolExit(3);
}

/** Separates the command and its flags from `args`: the chain, a rule number and the rule. */
function parseCommand(line: readonly string[]) {
  const words = line.flatMap(
    (word) =>
      /^(--[\w-]+)=(.*)$/.exec(word)?.slice(1) ?? /^(-[tpjm])(\w+)$/.exec(word)?.slice(1) ?? word,
  );
  const flags = new Set<string>();
  const args: string[] = [];
  let table = 'filter';
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const letters = word.startsWith('--')
      ? LETTERS[word.slice(2)]
      : /^-([ACDEFILNPRSVXZhnvxwt4]+)$/.exec(word)?.[1];
    if (letters === undefined) args.push(word);
    else if (letters.endsWith('t')) table = words.shift() ?? '';
    else if (letters.endsWith('w') && /^\d+$/.test(words[0] ?? '')) words.shift();
    else if (/[ACDIR]$/.test(letters))
      args.unshift(...words.splice(0, /^\d+$/.test(words[1] ?? '') ? 2 : 1));
    for (const letter of letters ?? '') flags.add(letter);
  }
  return { table, flags, args, change: [...flags].find((letter) => 'ACDFINPRXZ'.includes(letter)) };
}

function* runIptables(tool: Context): Sys<number> {
  const { table, flags, args, change } = parseCommand(tool.args);
  if (flags.has('h') || flags.has('E')) return yield* tool.notSimulated(tool.args.join(' '));
  const chains = yield* readTable(tool, table);
  if (flags.has('V')) yield* tool.print(`${VERSION}\n`);
  else if (flags.has('L') || flags.has('S')) {
    const shown = args[0] ? [yield* findChain(tool, chains, args[0])] : chains;
    const heads = shown.map(({ name, policy }) => (policy ? `-P ${name} ${policy}` : `-N ${name}`));
    const parts = flags.has('S')
      ? [...heads, ...ruleLines(shown), '']
      : shown.map((chain) => listChain(chain, chains, flags));
    yield* tool.print(parts.join('\n'));
  } else if (!change) yield* usageError(tool, 'no command specified');
  const isEmpty = table in EMPTY_TABLES && chains.every(({ rules }) => rules.length === 0);
  if (!change || (isEmpty && 'FXZ'.includes(change))) return 0;
  if (table !== 'filter' && !(table === 'nat' && /[FXNZ]/.test(change)))
    return yield* tool.notSimulated('rules in tables other than filter');
  yield* edit(tool, chains, change, args);
  yield* commit(tool, chains, table);
  return 0;
}

function* runSave(tool: Context): Sys<number> {
  const { values, flags } = yield* tool.options({
    short: 'ct:',
    long: { counters: 'c', table: '=t' },
  });
  const asked = values.get('t');
  const mangle = (yield* sys.netinfo()).markRules.length > 0 ? ['mangle'] : [];
  for (const table of asked === undefined ? [...mangle, 'filter', 'nat'] : [asked]) {
    const chains = yield* readTable(tool, table);
    const date = formatTime('%a %b %e %H:%M:%S %Y', (yield* sys.clock()).unixUs);
    const lines = [
      `# Generated by iptables-save v1.8.9 (nf_tables) on ${date}\n*${table}`,
      ...chains.map(
        ({ name, policy = '-', packets, bytes }) => `:${name} ${policy} [${packets}:${bytes}]`,
      ),
      ...ruleLines(chains, flags.has('c')),
      `COMMIT\n# Completed on ${date}\n`,
    ];
    yield* tool.print(lines.join('\n'));
  }
  return 0;
}

function* runRestore(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({
    short: 'ntw',
    long: { noflush: 'n', test: 't', wait: 'w' },
  });
  const text = decodeUtf8(yield* sys.readInput(operands[0] ?? '-'));
  const chains = yield* readTable(tool, 'filter');
  let table = '';
  for (const [index, raw] of text.split('\n').entries()) {
    const line = raw.replace(/^\[\d+:\d+\]/, '').trim();
    if (line === '' || line.startsWith('#')) continue;
    if (line.startsWith('*')) {
      table = line.slice(1);
      if (table !== 'filter')
        yield* sys.notice('iptables-restore', english`Only the filter table is restored.`);
      else if (!flags.has('n')) for (const command of 'FX') yield* edit(tool, chains, command, []);
    } else if (line === 'COMMIT') {
      if (table === 'filter' && !flags.has('t')) yield* commit(tool, chains);
      table = '';
    } else if (table === '' || (table === 'filter' && !(yield* restoreLine(tool, chains, line))))
      yield* tool.fail(`line ${index + 1} failed`);
  }
  return table === '' ? 0 : yield* tool.fail(`COMMIT expected at line ${text.split('\n').length}`);
}

/** Applies a chain declaration or a command. Returns false if the line is neither. */
function* restoreLine(tool: Context, chains: FilterChain[], line: string): Sys<boolean> {
  const [, name, policy = ''] = /^:(\S+) (\S+)/.exec(line) ?? [];
  const exists = chains.some((chain) => chain.name === name);
  let words = line.match(/"(\\.|[^"\\])*"|\S+/g)!.map((word) => word.replace(/^"|"$|\\(.)/g, '$1'));
  if (name) words = policy === '-' ? [exists ? '-F' : '-N', name] : ['-P', name, policy];
  const { change, args } = parseCommand(words);
  if (change) yield* edit(tool, chains, change, args);
  return change !== undefined;
}

export const FIREWALL_TOOLS: readonly Tool[] = [
  { name: 'iptables', folder: 'sbin', fixedName: true, run: runIptables, only: 'gnu' },
  { name: 'iptables-save', folder: 'sbin', run: runSave, only: 'gnu' },
  { name: 'iptables-restore', folder: 'sbin', run: runRestore, only: 'gnu' },
];
