/** The wording of troubles and differences. */
import { english, form, language, plural, t, translated } from '../../i18n/index.ts';
import { word, type Wording } from '../../lib/base/index.ts';
import type { LabView } from '../../sim/conditions/index.ts';
import { parseCheck } from '../format/check.ts';
import { goalOf, reasonText } from '../translation/check-words.ts';
import { isContents } from '../effects/files.ts';
import { defaultOf } from '../effects/specs.ts';
import { isByPort, objectOf, type ObjectId } from '../effects/object-id.ts';
import type { Check } from '../lab/lab.ts';
import type { Difference, Trouble } from './difference.ts';
import type { Blame, Consequence } from './observation.ts';

export const oneLine = (command: string): string => command.replace(/ *\\?\n */g, ' ');

/** What the step assumes instead of a difference, as a check sentence if there is one. */
function assumptionOf({ id, aspect, lab, holder }: Difference): string {
  const { kind, name, node } = objectOf(id);
  const port = holder ? lab : name.slice(1);
  if (holder) return english`port ${port} is free`;
  if (aspect === 'member')
    return lab === 'yes'
      ? english`${name} is in the swarm`
      : english`${name} is not in a swarm yet`;
  if (isByPort(id))
    return lab
      ? english`a running container publishes port ${port} on ${node}`
      : english`port ${port} is free`;
  const path = name;
  if (kind === 'file')
    return lab
      ? english`the file ${path} exists on ${node}`
      : english`the file ${path} is gone from ${node}`;
  if (kind === 'traffic')
    return lab ? english`traffic is flowing` : english`the traffic has stopped`;
  if (kind === 'swarm') return lab ? english`there is a swarm` : english`there is no swarm yet`;
  if (kind === 'container' && lab === 'yes') return english`container ${name} exists on ${node}`;
  if (kind === 'network' && !node)
    return lab
      ? english`network ${name} exists in the swarm`
      : english`network ${name} is gone from the swarm`;
  // untranslated: check sentences are lab syntax
  if (aspect === 'power') return `${name} is switched ${lab}`;
  // untranslated: check sentences are lab syntax
  const predicate = aspect === 'state' ? `is ${lab}` : lab ? 'exists' : 'is gone';
  // untranslated: check sentences are lab syntax
  return `${kind} ${name} ${predicate}${node && ` ${lab ? 'on' : 'from'} ${node}`}`;
}

export function troubleText(trouble: Trouble, view: LabView): string {
  const sentence = 'aspect' in trouble ? assumptionOf(trouble) : trouble.sentence;
  const check: Check | undefined = 'aspect' in trouble ? parseCheck(sentence) : trouble;
  const result = check && !check.script ? check.evaluate(view) : undefined;
  const reason = result?.reason && !result.done ? reasonText(result) : '';
  const isClause =
    'aspect' in trouble || (trouble.statement?.values[1] === 'running' && !trouble.goal);
  // Only in English can a check's own sentence be a clause.
  if (isClause && language() === 'en')
    // untranslated: English only
    return `This step assumes that ${sentence}, but ${reason || 'that isn’t true now'}.`;
  const goal = check ? goalOf(check) : translated(sentence);
  return isClause && reason
    ? t`This step assumes something that isn’t true now: ${goal} (${reason}).`
    : t`This step assumes something that isn’t true now: ${goal}.`;
}

/** A longer command would bury the sentence, and the terminal has it. */
const MAX_QUOTED = 60;

export type Deed = { readonly kind: NonNullable<Blame['did']> | 'after' } & Record<
  'command' | 'name',
  string
>;

const inSwarm = ({ command, name }: Deed) =>
  t`\`${command}\` put \`${name}\` in a swarm, but this step needs it outside of one.`;

/** What a command did to the step. Text in backticks is shown as code. */
export const DEED_WORDS: Wording<Deed> = {
  removed: ({ command, name }) => t`\`${command}\` removed \`${name}\`, which this step needs.`,
  forced: ({ command, name }) =>
    t`\`${command}\` forced Docker to remove the running container \`${name}\`, which this step needs.`,
  stopped: ({ command, name }) =>
    t`\`${command}\` stopped \`${name}\`, but this step needs it running.`,
  interrupted: ({ name }) => t`Ctrl-C stopped \`${name}\`, but this step needs it running.`,
  paused: ({ command, name }) =>
    t`\`${command}\` paused \`${name}\`, but this step needs it running.`,
  started: ({ command, name }) =>
    t`\`${command}\` started \`${name}\`, but this step needs it stopped.`,
  'powered-off': ({ command, name }) =>
    t`\`${command}\` powered off \`${name}\`, but this step needs it running.`,
  'powered-on': ({ command, name }) =>
    t`\`${command}\` powered on \`${name}\`, but this step needs it off.`,
  left: ({ command, name }) =>
    t`\`${command}\` took \`${name}\` out of the swarm, where this step needs it.`,
  joined: inSwarm,
  swarm: inSwarm,
  'new-swarm': ({ command, name }) =>
    t`\`${command}\` created a second swarm on \`${name}\`, and a node can be in only one.`,
  'no-traffic': ({ command }) => t`\`${command}\` stopped the traffic, which this step needs.`,
  after: ({ command }) => t`After \`${command}\`, this step can’t continue as written.`,
};

export function deedOf({ text, did }: Blame, trouble: Trouble): Deed {
  const line = text.replaceAll('`', "'");
  const command = line.length > MAX_QUOTED ? `${line.slice(0, MAX_QUOTED - 1)}…` : line;
  const name = 'aspect' in trouble && !isByPort(trouble.id) ? objectOf(trouble.id).name : '';
  return { kind: name && did ? did : 'after', command, name };
}

export function blameText(blame: Blame, trouble: Trouble, view: LabView): string {
  const deed = deedOf(blame, trouble);
  const text = word(DEED_WORDS, deed);
  return deed.kind === 'after' ? `${text} ${troubleText(trouble, view)}` : text;
}

export const CONSEQUENCE_WORDS: Wording<Consequence> = {
  failed: () => t`Your command failed in a way that the lab’s doesn’t.`,
  succeeded: () => t`Your command worked, but the lab’s fails.`,
  output: () => t`Your command printed something other than the lab’s.`,
  earlier: () => t`One of your earlier commands had a different result from the lab’s.`,
  requests: ({ count: n }) =>
    plural(
      n,
      form`${n} request failed. In the lab’s run, none do.`,
      form`${n} requests failed. In the lab’s run, none do.`,
    ),
  unmet: ({ check }) => {
    const goal = goalOf(check);
    return t`True in the lab’s run, but not in yours: ${goal}.`;
  },
};

export const consequenceText = (consequence: Consequence): string =>
  word(CONSEQUENCE_WORDS, consequence);

export function goneText(ids: readonly ObjectId[]): string {
  const names = ids.map((id) => `\`${objectOf(id).name}\``).join(', ');
  return t`Your command removed more than the lab’s: ${names}.`;
}

export interface Setting {
  /** A flag, a field, or a file's name. */
  readonly name: string;
  /** The object that has it, unless that is the file. */
  readonly object: string;
  /** '' if it isn't set. A switch that is set has "true". */
  readonly own: string;
  readonly lab: string;
}

/** A difference with only the items and lines that differ. */
export function settingOf(difference: Difference): Setting {
  const { id, aspect, own, lab, spelling = aspect, parts } = difference;
  const { kind, name } = objectOf(id);
  if (parts) return { name: spelling, object: name, ...parts };
  const isDockerfile = aspect === 'Dockerfile' || (kind === 'file' && /\bDockerfile/.test(name));
  const instructionOf = (line: string) => line.split(' ')[0];
  // A missing instruction matters more than one that is written another way.
  const missing = lab
    .split('\n')
    .find((line) => !own.split('\n').map(instructionOf).includes(instructionOf(line)));
  if (isDockerfile && missing && own) {
    const file = kind === 'file' ? name.replace(/^\/root\//, '') : aspect;
    return { name: file, object: kind === 'file' ? '' : name, own: '', lab: missing };
  }
  const only = (value: string, other: string) => {
    const items = value.split('\n').filter((item) => !other.split('\n').includes(item));
    const text = /^(--)?image$/.test(aspect) ? value.split(' ')[0]! : items.slice(0, 2).join(', ');
    return value === '' ? defaultOf(aspect) : text;
  };
  const mine = only(own, lab);
  const wanted = only(lab, own);
  // The same lines in another order.
  const values =
    mine || wanted ? { own: mine, lab: wanted } : { own: oneLine(own), lab: oneLine(lab) };
  if (kind === 'file' && isContents(aspect))
    return { name: name.replace(/^\/root\//, ''), object: '', ...values };
  return { name: spelling, object: name, ...values };
}

/** Such as `--update-parallelism 5`. */
export function settingText(difference: Difference, side: 'own' | 'lab'): string {
  const { name, own, lab, [side]: value } = settingOf(difference);
  const item = own + lab === 'true' ? '' : own + lab;
  const isPart = difference.parts !== undefined || !name.startsWith('-');
  if (value === '' && item && isPart) return t`${name} without ${item}`;
  const flag = `${name} ${item}`.trim();
  if (value === '') return t`without ${flag}`;
  return value === 'true' ? name : `${name} ${value}`;
}
