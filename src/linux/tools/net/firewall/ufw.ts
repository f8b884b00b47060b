/**
 * ufw 0.36, a front end for iptables. Its chains come after Docker's in FORWARD, so published ports bypass it.
 * Differs: it writes fewer chains, and keeps its settings in one JSON file.
 */
import { decodeUtf8, wordTable, english } from '../../../../lib/base/index.ts';
import { copyChains, mergeRules, newRule, sys, SysError, type Sys } from '../../../kernel/index.ts';
import { ToolExit, type Context, type Tool } from '../../tool.ts';
import { commit } from './edit.ts';
import {
  iptablesLines,
  logTarget,
  matchesSameTraffic,
  ONLY_NEW,
  OPENSSH,
  parseUfwRule,
  statusRow,
  targetOf,
  type UfwRule,
} from './ufw-rule.ts';

const SETTINGS = '/etc/ufw/settings.json';
const CHAINS = ['input', 'output', 'forward'] as const;
const DIRECTIONS: Readonly<Record<string, UfwRule['chain']>> = wordTable({
  incoming: 'input',
  outgoing: 'output',
  routed: 'forward',
});

/** The chains that each built-in chain jumps to, in order. */
const STAGES = ['before-logging', 'before', 'after', 'after-logging', 'reject'];
const LOG_LEVELS = ['off', 'low', 'medium', 'high', 'full'];
/** Windows networking and DHCP, which ufw's after.rules keeps out of the log. */
const NOISY_PORTS = ['137/udp', '138/udp', '139/tcp', '445/tcp', '67/udp', '68/udp'];

interface Settings {
  isEnabled: boolean;
  logging: string;
  defaults: Record<UfwRule['chain'], string>;
  rules: UfwRule[];
}

function initialSettings(): Settings {
  return {
    isEnabled: false,
    logging: 'low',
    defaults: { input: 'deny', output: 'allow', forward: 'deny' },
    rules: [],
  };
}

function* fail(tool: Context, text: string): Sys<never> {
  yield* tool.say(`ERROR: ${text}\n`);
  throw new ToolExit(1);
}

function* load(tool: Context): Sys<Settings> {
  const text = yield* sys.attempt(sys.readText(SETTINGS));
  if (text instanceof SysError) return initialSettings();
  try {
    const settings = JSON.parse(text) as Settings;
    // Validate the settings: these calls throw if a user's edit has broken the file's structure.
    tableOf(settings);
    status(settings, 'verbose');
    return settings;
  } catch {
    return yield* fail(tool, `Couldn't open '${SETTINGS}' for reading`);
  }
}

/** The rules of a logging level. Explicit `deny` rules come before them, so they log only with `log`. */
function loggingRules({ logging, defaults }: Settings, chain: UfwRule['chain']): string[] {
  const reaches = (level: string) => LOG_LEVELS.indexOf(logging) >= LOG_LEVELS.indexOf(level);
  const isAllowed = defaults[chain] === 'allow';
  const audit = (reaches('high') ? '' : ONLY_NEW) + logTarget('AUDIT', !reaches('full'));
  const policy = logTarget(isAllowed ? 'ALLOW' : 'BLOCK', !reaches('high'));
  return [
    ...(reaches('medium') ? [`-A ufw-before-logging-${chain} ${audit}`] : []),
    ...(reaches(isAllowed ? 'medium' : 'low') ? [`-A ufw-after-logging-${chain} ${policy}`] : []),
  ];
}

function tableOf(settings: Settings): string[] {
  const { rules, defaults, logging } = settings;
  const fixed = CHAINS.flatMap((chain) => {
    const before = [
      ...{ input: ['-i lo'], output: ['-o lo'], forward: [] }[chain],
      '-m conntrack --ctstate RELATED,ESTABLISHED',
      ...(chain === 'output' ? [] : ['-p icmp -m icmp --icmp-type 8']),
    ];
    return [
      ...before.map((match) => `-A ufw-before-${chain} ${match} -j ACCEPT`),
      `-A ufw-before-${chain} -j ufw-user-${chain}`,
      ...[...STAGES, 'user'].map((stage) => `-N ufw-${stage}-${chain}`),
      ...loggingRules(settings, chain),
      ...(defaults[chain] === 'reject' ? [`-A ufw-reject-${chain} ${targetOf('reject')}`] : []),
    ];
  });
  const unlogged = NOISY_PORTS.map((traffic) => {
    const [port, protocol] = traffic.split('/');
    return `-A ufw-after-input -p ${protocol} -m ${protocol} --dport ${port} -j ufw-skip-to-policy-input`;
  });
  return [
    ...fixed,
    ...unlogged,
    `-A ufw-skip-to-policy-input ${targetOf(defaults.input)}`,
    ...rules.flatMap((rule) => (rule.isV6 ? [] : iptablesLines(rule, logging !== 'off'))),
  ];
}

function* apply(tool: Context, settings: Settings): Sys<void> {
  const { isEnabled, defaults } = settings;
  const chains = copyChains(yield* sys.netfilter());
  for (const chain of chains) if (chain.name.startsWith('ufw-')) chain.rules = [];
  for (const name of CHAINS) {
    const chain = chains.find((each) => each.name === name.toUpperCase())!;
    chain.policy = isEnabled && defaults[name] !== 'allow' ? 'DROP' : 'ACCEPT';
    for (const jump of STAGES.map((stage) => `-j ufw-${stage}-${name}`))
      if (isEnabled && !chain.rules.some(({ text }) => text === jump))
        chain.rules.push(newRule(jump));
  }
  yield* commit(tool, mergeRules(chains, [], isEnabled ? tableOf(settings) : []));
}

function status({ isEnabled, logging, defaults, rules }: Settings, format: string): string {
  if (!isEnabled) return 'Status: inactive';
  const lines = ['Status: active'];
  if (format === 'verbose') {
    const policies = Object.entries(DIRECTIONS).map(
      ([name, chain]) => `${defaults[chain]} (${name})`,
    );
    lines.push(
      `Logging: ${logging === 'off' ? logging : `on (${logging})`}`,
      `Default: ${policies.join(', ')}`,
      'New profiles: skip',
    );
  }
  if (rules.length === 0) return lines.join('\n');
  const isNumbered = format === 'numbered';
  const head = `${isNumbered ? '     ' : ''}${'To'.padEnd(27)}Action      From`;
  const row = (rule: UfwRule, i: number) =>
    (isNumbered ? `[${String(i + 1).padStart(2)}] ` : '') + statusRow(rule, format);
  const groups = isNumbered
    ? [rules]
    : CHAINS.map((name) => rules.filter(({ chain }) => chain === name));
  return [
    ...lines,
    '',
    head,
    head.replace(/\w/g, '-'),
    ...groups.map((group) => group.map(row).join('')).filter(Boolean),
  ].join('\n');
}

function* confirm(tool: Context, question: string): Sys<void> {
  if (tool.args.some((word) => word === '--force' || word === '-f')) return;
  yield* sys.write(1, `${question}Proceed with operation (y|n)? `);
  if (/^y(es)?$/i.test(decodeUtf8(yield* sys.readTo(0, 0x0a)).trim())) return;
  yield* sys.write(1, 'Aborted\n');
  throw new ToolExit(0);
}

/** Adds or deletes one rule, and returns the message. `at` is the index at which to insert it. */
function changeRule(
  { rules, isEnabled }: Settings,
  rule: UfwRule,
  verb: string,
  at?: number,
): string {
  const old = rules.find((each) => matchesSameTraffic(each, rule));
  const done = (what: string) => (isEnabled ? `Rule ${what}` : 'Rules updated');
  if (verb === 'delete') {
    if (old?.action !== rule.action || old.log !== rule.log)
      return 'Could not delete non-existent rule';
    rules.splice(rules.indexOf(old), 1);
    return done('deleted');
  }
  if (old && at !== undefined) return 'Skipping inserting existing rule';
  if (old?.action === rule.action && old.log === rule.log && old.comment === rule.comment)
    return 'Skipping adding existing rule';
  if (old) rules[rules.indexOf(old)] = rule;
  else rules.splice(at ?? rules.length, 0, rule);
  rules.sort((a, b) => Number(a.isV6) - Number(b.isV6));
  return done(old ? 'updated' : at === undefined ? 'added' : 'inserted');
}

function* ruleCommand(tool: Context, settings: Settings, words: string[]): Sys<string> {
  const route = words.splice(0, words[0] === 'route' ? 1 : 0);
  const verb = /^(delete|insert|prepend)$/.test(words[0] ?? '') ? words.shift()! : 'add';
  let at = verb === 'prepend' ? 0 : undefined;
  const change = (rule: UfwRule) =>
    changeRule(settings, rule, verb, at) + (rule.isV6 ? ' (v6)' : '');
  if (verb === 'insert' || (verb === 'delete' && words.length === 1)) {
    const number = words.shift() ?? '';
    at = Number(number) - 1;
    const rule = settings.rules[at];
    if (!rule)
      return yield* fail(
        tool,
        `${verb === 'insert' ? 'Invalid position' : 'Could not find rule'} '${number}'`,
      );
    if (verb === 'delete') {
      yield* confirm(tool, `Deleting:\n ${rule.command}\n`);
      return change(rule);
    }
  }
  const rule = parseUfwRule([...route, ...words]);
  if (typeof rule === 'string') return yield* fail(tool, rule);
  if (rule.action === 'limit')
    yield* sys.notice(
      'ufw limit',
      english`The rule allows connections without limiting their rate.`,
    );
  return (rule.from.address || rule.to.address ? [rule] : [rule, { ...rule, isV6: true }])
    .map(change)
    .join('\n');
}

function* runCommand(tool: Context, settings: Settings, words: string[]): Sys<string> {
  const line = words.join(' ');
  const [verb, value = '', direction = 'incoming'] = words;
  if (/^status( verbose| numbered)?$/.test(line)) return status(settings, value);
  if (/^default (allow|deny|reject)( incoming| outgoing| routed)?$/.test(line)) {
    settings.defaults[DIRECTIONS[direction]!] = value;
    return `Default ${direction} policy changed to '${value}'\n(be sure to update your rules accordingly)`;
  }
  if (/^logging (on|off|low|medium|high|full)$/.test(line)) {
    if (value !== 'on') settings.logging = value;
    else if (settings.logging === 'off') settings.logging = 'low';
    return `Logging ${value === 'off' ? 'disabled' : 'enabled'}`;
  }
  switch (line) {
    case 'enable':
    case 'disable':
      settings.isEnabled = verb === 'enable';
      return `Firewall ${settings.isEnabled ? 'is active and enabled' : 'stopped and disabled'} on system startup`;
    case 'reload':
      return settings.isEnabled ? 'Firewall reloaded' : 'Firewall not enabled (skipping reload)';
    case 'reset':
      yield* confirm(tool, 'Resetting all rules to installed defaults. ');
      Object.assign(settings, initialSettings());
      return '';
    case 'version':
    case '--version':
      return 'ufw 0.36.2';
    case 'app list':
      return `Available applications:\n  ${OPENSSH}`;
    case 'show added': {
      const added = [...new Set(settings.rules.map(({ command }) => `ufw ${command}`))];
      return `Added user rules (see 'ufw status' for running firewall):\n${added.join('\n') || '(None)'}`;
    }
    default:
      if (/^(app|show|help|-)/.test(line)) return yield* tool.notSimulated(line);
      return yield* ruleCommand(tool, settings, words);
  }
}

function* runUfw(tool: Context): Sys<number> {
  if ((yield* sys.getuid()).uid !== 0) yield* fail(tool, 'You need to be root to run this script');
  const words = tool.args.filter((word) => word !== '--force' && word !== '-f');
  const isStart = words[0] === 'reload' || words[0] === 'enable';
  const settings = yield* load(tool);
  const before = JSON.stringify(settings);
  const wasEnabled = settings.isEnabled;
  const message = yield* runCommand(tool, settings, words);
  const after = JSON.stringify(settings);
  if (after !== before) {
    yield* sys.attempt(sys.mkdir('/etc/ufw'), 'EEXIST');
    yield* sys.writeFile(SETTINGS, after);
  }
  if ((after !== before || isStart) && (wasEnabled || settings.isEnabled))
    yield* apply(tool, settings);
  yield* tool.print(`${message}\n`);
  return 0;
}

export const ufw: Tool = { name: 'ufw', folder: 'sbin', run: runUfw };
