/**
 * Parser for the `experiment` block: a question, a new cluster, and a what-if with a parameter.
 * Untranslated: its messages are for lab authors.
 */
import { readWhatIf } from './what-if.ts';
import type { Experiment } from '../lab/lab.ts';
import type { Block } from './pieces.ts';
import type { Problems } from './problems.ts';
import { unknownWord } from './show.ts';

const SETTING = /^(\w+): +(\S.*)$/;
const SETTINGS = ['ask', 'nodes', 'managers', 'view'];
const VIEWS = ['Gossip', 'Build', 'Layers', 'Health'] as const;

/** The settings come first, up to a blank line. */
export function readExperiment({ line, lines, rest }: Block, problems: Problems): Experiment {
  if (rest !== '') problems.error(line, `put "${rest}" on a line of its own`);
  let experiment: Experiment = { line, ask: '', nodes: 1, text: '' };
  let length = 0;
  for (const written of lines) {
    const [, word, value = ''] = SETTING.exec(written.trim()) ?? [];
    if (word === undefined) break;
    const name = word.toLowerCase();
    const at = line + ++length;
    const view = VIEWS.find((each) => each.toLowerCase() === value.toLowerCase());
    if (!SETTINGS.includes(name)) problems.error(at, unknownWord('setting', name, SETTINGS));
    else if (name === 'ask') experiment = { ...experiment, ask: value };
    else if (name === 'view' && view) experiment = { ...experiment, view };
    else if (name === 'view') problems.error(at, unknownWord('view', value, VIEWS));
    else if (/^[1-7]$/.test(value)) experiment = { ...experiment, [name]: Number(value) };
    else problems.error(at, `${name} must be a number from 1 to 7`);
  }
  const { ask, nodes, managers = 0 } = experiment;
  if (ask === '')
    problems.error(line, 'start with a question, such as "ask: How many replicas are enough?"');
  if (managers > nodes) problems.error(line, 'this experiment has more managers than nodes');
  const script = lines.slice(length);
  const whatIf = readWhatIf(script, line + 1 + length, problems);
  if (whatIf && !whatIf.parameter)
    problems.error(line, 'add a number to drag, such as "parameter replicas 2 from 1 to 9"');
  if (whatIf?.words.ask !== undefined)
    problems.error(line, 'put "ask:" only in the settings, above the titles');
  return { ...experiment, text: script.join('\n').trim() };
}
