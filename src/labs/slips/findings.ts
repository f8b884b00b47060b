/** The findings of `drydock labs --slips`, and their wording. Untranslated: its messages are for lab authors. */
import { word, type Wording } from '../../lib/base/index.ts';
import { oneLine } from '../guide/words.ts';
import { textOf } from '../lab/lab.ts';
import type { Slip } from './slips.ts';

/** What the learner does after a slip. `both` is a second try that fails, and then a clean-up. */
export type Sequel = 'none' | 'retry' | 'clean-up' | 'both';

export type Finding = { readonly line: number } & (
  | { readonly kind: 'dead-end'; readonly slip: Slip; readonly step: string; readonly goal: string }
  | {
      readonly kind: 'unfounded' | 'no-verdict' | 'lost-text' | 'no-undo';
      readonly slip: Slip;
      readonly step: string;
    }
  | {
      readonly kind: 'false-statement';
      readonly slip: Slip;
      readonly sequel: Sequel;
      readonly step: string;
      readonly text: string;
    }
  | { readonly kind: 'by-waiting' | 'by-echo' | 'unsolved'; readonly goal: string }
  | { readonly kind: 'by-mix-up'; readonly goal: string; readonly slip: Slip }
  | { readonly kind: 'by-crash'; readonly goal: string; readonly node: string }
  | { readonly kind: 'false-alarm'; readonly alarm: string }
);

const quoted = ({ line }: Slip) =>
  line.kind === 'write' ? `the file ${line.path}` : `"${oneLine(textOf(line))}"`;

const SLIPS: Wording<Slip> = {
  skip: (slip) => `skips ${quoted(slip)}`,
  twice: (slip) => `runs ${quoted(slip)} twice`,
  interrupt: (slip) => `presses Ctrl-C during ${quoted(slip)}`,
  'no-flag': (slip) => `leaves ${oneLine(slip.flag)} out of ${quoted(slip)}`,
  name: (slip) => `uses the name ${slip.wrong} in ${quoted(slip)}`,
  port: (slip) => `publishes ${slip.wrong} in ${quoted(slip)}`,
  typo: (slip) => `types ${slip.wrong} in ${quoted(slip)}`,
  node: (slip) => `runs ${quoted(slip)} on ${slip.wrong}`,
  object: (slip) => `names ${slip.wrong} instead of ${slip.right} in ${quoted(slip)}`,
  unit: (slip) => `writes ${slip.wrong} instead of ${slip.right} in ${quoted(slip)}`,
  undo: (slip) => `runs ${quoted(slip)} ${slip.isEarly ? 'before' : 'in'} this step`,
};

const SEQUELS: Readonly<Record<Sequel, string>> = {
  none: '',
  retry: ' and then runs the right command',
  'clean-up': ' and then cleans up',
  both: ', tries again, and then cleans up',
};

const FINDINGS: Wording<Finding> = {
  'dead-end': ({ slip, step, goal }) =>
    `dead end: if the learner ${word(SLIPS, slip)}, the goal "${goal}" of "${step}" can't be met, and no repair helps`,
  unfounded: ({ slip, step }) =>
    `false assumption: if the learner ${word(SLIPS, slip)}, the prediction in "${step}" is still graded`,
  'no-verdict': ({ slip, step }) =>
    `missing verdict: if the learner ${word(SLIPS, slip)}, the prediction in "${step}" never gets one`,
  'lost-text': ({ slip, step }) =>
    `lost text: if the learner ${word(SLIPS, slip)}, some of the text of "${step}" disappears`,
  'no-undo': ({ slip, step }) =>
    `no way back: if the learner ${word(SLIPS, slip)}, "${step}" goes wrong, and Undo doesn't bring it back`,
  'false-statement': ({ slip, sequel, step, text }) =>
    `false statement: if the learner ${word(SLIPS, slip)}${SEQUELS[sequel]}, the guide says in "${step}": ${text}`,
  'by-waiting': ({ goal }) => `weak goal: "${goal}" passes if the learner only waits`,
  'by-echo': ({ goal }) => `weak goal: "${goal}" passes with echo`,
  'by-crash': ({ goal, node }) => `weak goal: "${goal}" passes if ${node} crashes`,
  'by-mix-up': ({ goal, slip }) =>
    `weak goal: "${goal}" passes if the learner ${word(SLIPS, slip)}, and the guide doesn't say what differs`,
  unsolved: ({ goal }) => `"${goal}" fails even without a slip`,
  'false-alarm': ({ alarm }) => `false alarm: even without a slip, the guide says: ${alarm}`,
};

export const findingText = (finding: Finding): string => word(FINDINGS, finding);
