/** The iptables commands that change the filter table. They edit a copy, which `commit` gives to the kernel. */
import { english } from '../../../../lib/base/index.ts';
import {
  JUMPS_MAX,
  newChain,
  newRule,
  optionValue,
  sys,
  SysError,
  type FilterChain,
  type FilterRule,
  type Sys,
} from '../../../kernel/index.ts';
import { ToolExit, type Context } from '../../tool.ts';
import { references } from './listing.ts';
import { parseRule, usageError, VERSION } from './rule.ts';

const TARGETS = ['', 'ACCEPT', 'DROP', 'REJECT', 'RETURN', 'LOG'];
const targetOf = ({ options }: FilterRule) => optionValue(options, '-j') ?? '';

function* kernelError(tool: Context, text: string): Sys<never> {
  yield* tool.say(`${VERSION}: ${text}\n`);
  throw new ToolExit(4);
}

export function* findChain(
  tool: Context,
  chains: readonly FilterChain[],
  name: string,
): Sys<FilterChain> {
  return (
    chains.find((chain) => chain.name === name) ??
    (yield* tool.fail('No chain/target/match by that name.'))
  );
}

export function* commit(
  tool: Context,
  chains: readonly FilterChain[],
  table = 'filter',
): Sys<void> {
  const change = table === 'nat' ? { natChains: chains } : { chains };
  if ((yield* sys.attempt(sys.netconfig(change))) instanceof SysError)
    yield* kernelError(
      tool,
      'Could not fetch rule set generation id: Permission denied (you must be root)\n',
    );
  const blocksInternet = ({ text }: FilterRule) =>
    /(^|--dport (53|443) )-j (DROP|REJECT)/.test(text);
  if (
    chains.some(
      ({ name, policy, rules }) =>
        /output/i.test(name) && (policy === 'DROP' || rules.some(blocksInternet)),
    )
  )
    yield* sys.notice(
      'iptables OUTPUT',
      english`Firewall rules don't affect Docker Hub, and affect only the DNS lookups of package downloads.`,
    );
}

/**
 * Applies one iptables command to `chains`. `command` is its letter, such as `A` for `-A`, and `args` start
 * with the chain's name.
 */
export function* edit(
  tool: Context,
  chains: FilterChain[],
  command: string,
  args: readonly string[],
): Sys<void> {
  const [name, ...rest] = args;
  if ('FZXN'.includes(command) && rest[0])
    yield* usageError(tool, `Bad argument \`${rest[0]}'`, '');
  if ('FZX'.includes(command)) {
    for (const chain of name ? [yield* findChain(tool, chains, name)] : [...chains]) {
      if (command === 'F') chain.rules = [];
      else if (command === 'Z')
        for (const each of [chain, ...chain.rules]) each.packets = each.bytes = 0;
      else if (!chain.policy) yield* deleteChain(tool, chains, chain);
    }
  } else if (!name) yield* usageError(tool, `option "-${command}" requires an argument`);
  else if (command === 'N') {
    if (chains.some((chain) => chain.name === name)) yield* tool.fail('Chain already exists.');
    if (TARGETS.includes(name) || /^-|\s/.test(name))
      yield* usageError(tool, `Invalid chain name \`${name}'`);
    chains.push(newChain(name));
  } else if (command === 'P') {
    const chain = chains.find((each) => each.name === name);
    if (!chain?.policy) return yield* tool.fail('Bad built-in chain name.');
    if (!/^(ACCEPT|DROP)$/.test(rest.join()))
      yield* tool.fail("Bad policy name. Run `dmesg' for more information.");
    chain.policy = rest[0];
  } else yield* editRules(tool, chains, yield* findChain(tool, chains, name), command, rest);
}

function* deleteChain(tool: Context, chains: FilterChain[], chain: FilterChain): Sys<void> {
  if (chain.rules.length + references(chains, chain.name) > 0)
    yield* kernelError(tool, ` CHAIN_DEL failed (Device or resource busy): chain ${chain.name}`);
  chains.splice(chains.indexOf(chain), 1);
}

function* editRules(
  tool: Context,
  chains: FilterChain[],
  chain: FilterChain,
  command: string,
  args: string[],
): Sys<void> {
  const { rules } = chain;
  const number =
    'IDR'.includes(command) && /^\d+$/.test(args[0] ?? '') ? Number(args.shift()) : undefined;
  if (number === 0) yield* usageError(tool, "Invalid rule number `0'");
  if (command === 'R' && !number) yield* usageError(tool, '-R requires a rule number');
  if (number && number > rules.length + (command === 'I' ? 1 : 0))
    yield* tool.fail(
      `Index of ${{ I: 'insertion', D: 'deletion' }[command] ?? 'replacement'} too big.`,
    );
  if (number && command !== 'I') rules.splice(number - 1, 1);
  if (number && command === 'D') return;
  for (const rule of (yield* parseRule(tool, args)).map(newRule)) {
    yield* validate(tool, chains, chain, rule);
    if ('DC'.includes(command)) {
      const at = rules.findIndex(({ text }) => text === rule.text);
      if (at < 0) yield* tool.fail('Bad rule (does a matching rule exist in that chain?).');
      if (command === 'D') rules.splice(at, 1);
    } else rules.splice(command === 'A' ? rules.length : (number ?? 1) - 1, 0, rule);
  }
}

function* validate(
  tool: Context,
  chains: readonly FilterChain[],
  { name }: FilterChain,
  rule: FilterRule,
): Sys<void> {
  const wrong = name === 'INPUT' ? '-o' : name === 'OUTPUT' ? '-i' : '';
  if (optionValue(rule.options, wrong))
    yield* usageError(tool, `Can't use ${wrong} with ${name}\n`);
  const target = targetOf(rule);
  if (TARGETS.includes(target)) return;
  let reached = chains.filter((chain) => chain.name === target && !chain.policy);
  if (reached.length === 0) yield* usageError(tool, `Chain '${target}' does not exist`);
  for (let depth = 0; reached.length > 0; depth++) {
    if (depth >= JUMPS_MAX || reached.some((chain) => chain.name === name))
      yield* kernelError(tool, ` RULE_APPEND failed (Too many links): rule in chain ${name}`);
    const targets = reached.flatMap(({ rules }) => rules.map(targetOf));
    reached = chains.filter((chain) => targets.includes(chain.name));
  }
}
