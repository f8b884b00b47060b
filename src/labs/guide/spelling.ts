/** Flags in the learner's own spelling. A trace has their long names, and the words that were typed. */
import type { DockerLine } from '../../api/index.ts';
import type { Difference } from './difference.ts';

/** Such as `-p` for "publish", also in `-dp 80:80` or `-p80:80`. */
export function spelledFlag({ flags, words }: DockerLine, name: string): string {
  const long = `--${name}`;
  const value = flags.find(([each]) => each === name)?.[1];
  if (value === undefined || words.some((word) => word.split('=')[0] === long)) return long;
  const joined = words.find((word) => word.startsWith('-') && word.endsWith(value));
  const before = words.find((word, i) => word.startsWith('-') && words[i + 1] === value);
  const typed = before ?? joined?.slice(0, -value.length).replace(/=$/, '') ?? long;
  return typed.startsWith('--') ? typed : `-${typed.at(-1)}`;
}

/** The flags whose short form is their initial. */
const SHORTENED = /^--(env|hostname|label|memory|publish|user|volume|workdir)$/;

/** A flag is spelled as the learner last typed it, or else as the lab does. If neither did, it is a plain word. */
function spelledAspect(aspect: string, calls: readonly DockerLine[], lab: string): string {
  if (!aspect.startsWith('--')) return aspect;
  // `docker service update` has `--env-add` for `--env`.
  const forms = [aspect, `${aspect}-add`];
  for (const call of calls.toReversed()) {
    const [name] = call.flags.find(([each]) => forms.includes(`--${each}`)) ?? [];
    if (name !== undefined) return spelledFlag(call, name);
  }
  const words = lab.split(/[\s=]+/);
  const short = SHORTENED.test(aspect) ? [aspect.slice(1, 3)] : [];
  return [...forms, ...short].find((form) => words.includes(form)) ?? aspect.slice(2);
}

/** The spellings of a mount's fields, after the name that they have in a spec's facts. */
const MOUNT_FIELDS = [
  ['read-only=true', 'ro', 'readonly'],
  ['source=', 'src=', 'source='],
  ['target=', 'dst=', 'destination=', 'target='],
];

/** The fields in which two mounts differ. A whole mount would bury them. */
function mountParts({ aspect, own, lab }: Difference, typed: string): Difference['parts'] {
  if (aspect !== '--mount') return undefined;
  const only = (items: string, others: string, separator: string) =>
    items.split(separator).filter((item) => item && !others.split(separator).includes(item));
  const [mine, ...more] = only(own, lab, '\n');
  const [wanted, ...rest] = only(lab, own, '\n');
  if (!mine || !wanted || more.length + rest.length > 0) return undefined;
  const spell = (field: string) => {
    const [name, ...forms] = MOUNT_FIELDS.find(([each]) => field.startsWith(each!)) ?? [];
    const form = forms.find((each) => typed.includes(`,${each}`)) ?? forms.at(-1);
    return form ? field.replace(name!, form) : field;
  };
  const fields = (mount: string, other: string) => only(mount, other, ',').map(spell).join();
  return { own: fields(mine, wanted), lab: fields(wanted, mine) };
}

/** A difference in the words of the learner's commands, and of the lab's. */
export function spelled(difference: Difference, calls: readonly DockerLine[], lab: string) {
  const parts = mountParts(difference, [lab, ...calls.flatMap(({ words }) => words)].join(' '));
  const spelling = spelledAspect(difference.aspect, calls, lab);
  return { ...difference, spelling, ...(parts && { parts }) };
}
