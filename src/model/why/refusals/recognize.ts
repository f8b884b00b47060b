/**
 * The rule behind a message, for real nodes and older simulator builds, which report only the text.
 * Untranslated: the strings are Docker's messages.
 */
import { REFUSALS, type SwarmRefusal, type RefusalRule } from '../../../api/index.ts';

/** Other releases' wordings, the client's additions, and the recognizable part of a free-form message. */
const VARIANTS: readonly (readonly [RefusalRule, string])[] = [
  ['not-a-manager', 'Cannot create a multi-host network from a worker node'],
  ['immutable', `failed to update {kind} {name}: {_}${REFUSALS.immutable}`],
  ['mode-change', `failed to update service {name}: {_}${REFUSALS['mode-change']}`],
  ['no-connection', 'dial tcp {address}: connect: {reason}"'],
  ['not-found', 'No such {kind}: {name}'],
  ['bad-constraint', 'constraint expected one operator'],
  ['bad-template', 'desc = expanding {problem}'],
  ['certificate-time', 'x509: certificate has expired or is not yet valid'],
  ['certificate-time', 'Swarm certificates have expired'],
];

/** These messages contain that of another rule. */
const WRAPPERS: readonly RefusalRule[] = ['no-callback'];

const PATTERNS: Readonly<Record<string, string>> = {
  kind: '(?:node|service|secret|config|network|task)s?',
  setting: '\\w+',
  purpose: 'listen|advertise|data path',
  risk: '.*?',
};

function patternOf(template: string): RegExp {
  const escaped = template.trim().replace(/[$()*+.?[\\\]^|]/g, '\\$&');
  const source = escaped.replace(/\{(\w+)\}/g, (whole, name: string, at: number) => {
    const isLast = at + whole.length === escaped.length;
    return `(?<${name}>${PATTERNS[name] ?? (isLast ? '.+' : name === 'name' ? '\\S+' : '.+?')})`;
  });
  return new RegExp(source);
}

const OWN = Object.entries(REFUSALS) as [RefusalRule, string][];
const MATCHERS = [
  ...OWN.filter(([rule]) => WRAPPERS.includes(rule)),
  ...VARIANTS,
  ...OWN.filter(([, template]) => !/^\{\w+\}$/.test(template)),
].map(([rule, template]) => ({ rule, pattern: patternOf(template) }));

export function refusalIn(text: string): SwarmRefusal | undefined {
  for (const { rule, pattern } of MATCHERS) {
    const found = pattern.exec(text);
    if (found) return { problem: text, ...found.groups, rule } as SwarmRefusal;
  }
  const problem = /code = InvalidArgument desc = (.+)/.exec(text)?.[1];
  return problem ? { rule: 'invalid-value', problem } : undefined;
}
