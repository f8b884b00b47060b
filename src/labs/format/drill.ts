/**
 * The `drill` block: a script of what happens to the learner's app, with `add`, `check` and `hint` lines.
 * Untranslated: its messages are for lab authors.
 */
import { NOT_YET } from '../../sim/conditions/index.ts';
import { parseScript, problemText } from '../../sim/script/index.ts';
import type { Check, DrillLine } from '../lab/lab.ts';
import type { Block } from './pieces.ts';
import type { Problems } from './problems.ts';

const CHECK = /^\s*check +(?=node\d+\$ )/;

function directive(line: string) {
  if (line.startsWith('hint ')) return { kind: 'hint', text: line.slice(5).trim() } as const;
  const node = /^add (node\d+)$/.exec(line)?.[1];
  return node === undefined ? undefined : ({ kind: 'add', node } as const);
}

export function readDrill({ line, rest, lines }: Block, problems: Problems): Check {
  const drill: DrillLine[] = [];
  const script = lines.map((text) => text.replace(CHECK, ''));
  for (const { at, value } of parseScript(script, { directive })) {
    const last = drill.at(-1);
    if (value.kind === 'invalid') problems.error(line + 1 + at, problemText(value.problem));
    else if (value.kind === 'command' && CHECK.test(lines[at]!))
      drill.push({ kind: 'check', ...value.command });
    else if (value.kind !== 'hint') drill.push(value);
    else if (last?.kind === 'check' && !last.hint)
      drill[drill.length - 1] = { ...last, hint: value.text };
    else problems.error(line + 1 + at, 'a hint must follow its check, and a check has one hint');
  }
  if (rest === '')
    problems.error(line, 'a drill needs a title, for example: drill The host reboots');
  if (drill.at(-1)?.kind !== 'check')
    problems.error(
      line,
      'a drill must end with a check, for example: check node1$ curl -f localhost',
    );
  // Only a run of the drills gives a result.
  return { sentence: rest, line, drill, evaluate: () => NOT_YET };
}
