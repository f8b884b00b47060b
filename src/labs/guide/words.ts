/** The wording of troubles and differences. */
import { english, form, language, plural, t, translated } from '../../i18n';
import type { LabView } from '../../sim/conditions';
import { parseCheck } from '../format/check';
import { goalOf, reasonText } from '../translation/check-words';
import { isContents } from '../effects/files';
import { defaultOf } from '../effects/specs';
import { isByPort, objectOf } from '../effects/object-id';
import type { Check } from '../lab/lab';
import type { Difference } from './difference';
import type { Trouble } from './guide';
import type { Consequence } from './observation';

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

export function consequenceText(consequence: Consequence): string {
  switch (consequence.kind) {
    case 'failed':
      return t`Your command failed in a way that the lab’s doesn’t.`;
    case 'succeeded':
      return t`Your command worked, but the lab’s fails.`;
    case 'output':
      return t`Your command printed something other than the lab’s.`;
    case 'requests': {
      const n = consequence.count;
      return plural(
        n,
        form`${n} request failed. In the lab’s run, none do.`,
        form`${n} requests failed. In the lab’s run, none do.`,
      );
    }
    case 'unmet': {
      const goal = goalOf(consequence.check);
      return t`True in the lab’s run, but not in yours: ${goal}.`;
    }
  }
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
export function settingOf({ id, aspect, own, lab }: Difference): Setting {
  const { kind, name } = objectOf(id);
  const only = (value: string, other: string) => {
    const items = value.split('\n').filter((item) => !other.split('\n').includes(item));
    const text = /^(--)?image$/.test(aspect) ? value.split(' ')[0]! : items.slice(0, 2).join(', ');
    return value === '' ? defaultOf(aspect) : text;
  };
  const [mine, wanted] = [only(own, lab), only(lab, own)];
  // The same lines in another order.
  const values =
    mine || wanted ? { own: mine, lab: wanted } : { own: oneLine(own), lab: oneLine(lab) };
  if (kind === 'file' && isContents(aspect))
    return { name: name.replace(/^\/root\//, ''), object: '', ...values };
  return { name: aspect, object: name, ...values };
}

/** Such as `--update-parallelism 5`. */
export function settingText(difference: Difference, side: 'own' | 'lab'): string {
  const { name, own, lab, [side]: value } = settingOf(difference);
  const item = own + lab === 'true' ? '' : own + lab;
  if (value === '' && !name.startsWith('--')) return t`${name} without ${item}`;
  const flag = `${name} ${item}`.trim();
  if (value === '') return t`without ${flag}`;
  return value === 'true' ? name : `${name} ${value}`;
}
