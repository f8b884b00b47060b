/** The text of a mistake: what Docker took its line to mean, and what to do. Code is in backticks. */
import { form, plural, t } from '../../../i18n/index.ts';
import type { Mistake, Remark, Reading, Remedy } from './mistake.ts';

type Sentence = (remark: Remark) => string;

const READINGS: Readonly<Record<Reading, Sentence>> = {
  encoding: () =>
    t`It has a character that YAML can't read. Retype it, and save the file as UTF-8.`,
  tab: () => t`YAML doesn't allow tabs in indentation.`,
  'odd-space': () => t`Docker reads a no-break space as text, not as a space.`,
  typographic: ({ text }) => t`Docker reads the typographic marks in \`${text}\` as ordinary text.`,
  unclosed: ({ text }) => t`A quote or bracket in \`${text}\` is unmatched.`,
  symbol: ({ text }) => t`Docker reads a character in \`${text}\` as YAML syntax.`,
  unaligned: ({ text, owner, other }) =>
    t`The indentation of \`${text}\` differs from that of \`${owner}\` in line ${other}.`,
  continued: ({ text, other }) =>
    t`Docker reads \`${text}\` as part of the value in line ${other}.`,
  'top-level': ({ text }) => t`Docker reads \`${text}\` at the top level of the file.`,
  'service-name': ({ text }) => t`Docker reads \`${text}\` as the name of a service.`,
  inside: ({ text, owner }) => t`Docker reads \`${text}\` as part of \`${owner}\`.`,
  'not-key': ({ text }) => t`Docker reads \`${text}\` as plain text, not as a key.`,
  'not-item': ({ text }) => t`Docker reads \`${text}\` as plain text, not as a list item.`,
  text: ({ text }) => t`Docker reads \`${text}\` as a single value.`,
  item: ({ text }) => t`Docker reads \`${text}\` as a list, which isn't allowed here.`,
  pair: ({ text }) => t`Docker reads \`${text}\` as a mapping, which isn't allowed here.`,
  empty: ({ text }) => t`\`${text}\` has no value, and nothing is indented under it.`,
  'unknown-key': ({ text, owner }) =>
    t`Docker doesn't recognize the key \`${text}\` under \`${owner}\`.`,
  'unknown-top-key': ({ text }) => t`Docker doesn't recognize the top-level key \`${text}\`.`,
  duplicate: ({ text, other }) => t`\`${text}\` is already in line ${other}.`,
  incomplete: ({ text, to }) => t`\`${text}\` also needs the key \`${to}\`.`,
  'no-image': ({ text }) => t`Docker reads \`${text}\` as a service, but it has no \`image\`.`,
  'not-text': ({ text, owner }) =>
    t`Docker reads \`${text}\` as a number or Boolean, but \`${owner}\` takes a string.`,
  quoted: ({ text, owner }) =>
    t`Docker reads \`${text}\` as a string, which \`${owner}\` doesn't take.`,
  'no-unit': ({ text, owner }) => t`\`${owner}\` takes a duration, but \`${text}\` has no unit.`,
  bytes: ({ text }) => t`\`${text}\` has no unit, so it would mean bytes.`,
  'volume-name': ({ text }) =>
    t`Docker reads \`${text}\` as the name of a volume, because it doesn't start with \`./\` or \`/\`.`,
  variable: ({ text }) => t`Docker reads \`$\` in \`${text}\` as the start of a variable.`,
  unset: ({ text }) => t`The variable \`${text}\` isn't set, and the line needs its value.`,
  undeclared: ({ text, owner }) =>
    t`\`${text}\` isn't declared under the top-level key \`${owner}\`.`,
  'in-profile': ({ text }) =>
    t`The service \`${text}\` has \`profiles\`, and none of them is active, so Compose leaves it out. Turn one on with \`--profile\`, or remove that key.`,
  'unknown-anchor': ({ text }) => t`\`${text}\` refers to an anchor that isn't defined above it.`,
  version: () => t`\`docker stack\` needs another format version for this file.`,
  value: ({ text }) => t`Docker doesn't accept \`${text}\` here.`,
  refused: ({ owner }) => t`Docker refuses this \`${owner}\` setting.`,
  syntax: ({ text }) => t`Docker can't read \`${text}\` as part of a Compose file.`,
};

const REMEDIES: Readonly<Record<Remedy, Sentence>> = {
  none: () => '',
  error: ({ to }) => t`It reports: \`${to}\``,
  spaces: () => t`Use ordinary spaces.`,
  retype: ({ to }) => t`Type it again as \`${to}\`.`,
  indent: ({ spaces = 0 }) =>
    spaces === 0
      ? t`Remove its indentation.`
      : plural(
          spaces,
          form`Change its indentation to ${spaces} space.`,
          form`Change its indentation to ${spaces} spaces.`,
        ),
  'indent-under': ({ to, spaces }) =>
    t`It belongs under \`${to}\`, so change its indentation to ${spaces} spaces.`,
  'move-under': ({ to }) => t`It belongs under \`${to}\`.`,
  'move-under-build': () =>
    t`It belongs under \`build\`, with the path of the build context beside it as \`context\`.`,
  'move-to-top': () => t`It belongs at the top level, without indentation.`,
  'add-parent': ({ to }) => t`Add a line \`${to}:\` above it, and indent it under that.`,
  'dash-space': () => t`A space must follow the dash.`,
  'colon-space': () => t`A space must follow the colon.`,
  colon: () => t`A colon must follow the key.`,
  dash: () => t`Start it with a dash and a space.`,
  'no-dash': () => t`Remove the dash.`,
  equals: ({ to }) => t`Write \`${to}\`, or remove the dash.`,
  write: ({ to }) => t`Write \`${to}\`.`,
  rename: ({ to }) => t`The key is \`${to}\`.`,
  similar: ({ to, other }) => t`Line ${other} calls it \`${to}\`.`,
  declare: () => t`Declare it there.`,
  'declare-or-bind': ({ text }) => t`Declare it there, or write \`./${text}\` to mount a folder.`,
  bind: ({ text }) => t`Write \`./${text}\` to mount that path.`,
  merge: () => t`Merge the two.`,
  remove: () => t`Remove it.`,
  fill: () => t`Give it a value, or remove it.`,
  'takes-list': ({ owner }) =>
    t`\`${owner}\` takes a list, with each item on a line that starts with a dash.`,
  'takes-keys': ({ owner }) => t`\`${owner}\` takes keys, indented under it.`,
  'takes-value': ({ owner }) => t`\`${owner}\` takes a plain value here.`,
  choose: ({ to }) => t`Use one of these: \`${to}\`.`,
};

export const mistakeText = (remark: Remark): string =>
  `${READINGS[remark.reading](remark)} ${REMEDIES[remark.remedy](remark)}`.trim();

export const MISTAKE_WORDS = {
  'file-mistake': (mistake: Mistake) => {
    const { line, path } = mistake;
    const text = mistakeText(mistake);
    return t`Line ${line} of \`${path}\`: ${text}`;
  },
};
