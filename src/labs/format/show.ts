/**
 * Parser for the `show` block, which sets a step's view, pane sizes and highlighted objects.
 * Untranslated: its messages are for lab authors.
 */
import { taggedImage } from '../../api/index.ts';
import { nearest } from '../../lib/base/index.ts';
import { TOPICS, type Topic } from '../../model/host/topics.ts';
import { parseCheck, plainSentence } from './check.ts';
import { objectsOf } from '../lab/goal-objects.ts';
import type { LabShow } from '../lab/lab.ts';
import { FORMER_VIEW_NAMES, OBJECT_KINDS, VIEW_NAMES } from '../lab/screen-names.ts';
import { absolute } from './paths.ts';
import type { Block } from './pieces.ts';
import type { Problems } from './problems.ts';
import { namesOf, newerName } from './vocabulary.ts';

const MAX_SPEED = 10;

export const SPLITS = ['picture', 'even', 'terminal'] as const;

/** Returns the documented spelling of a view's name, which may be written in any case. */
export const viewNamed = (written: string): string | undefined =>
  [...VIEW_NAMES, ...FORMER_VIEW_NAMES].find(
    (name) => name.toLowerCase() === written.toLowerCase(),
  );

/** The error message for a word that isn't one of the `known` words. */
export function unknownWord(what: string, written: string, known: readonly string[]): string {
  const meant = nearest(written, known);
  const help = meant ? `did you mean "${meant}"?` : `use one of: ${known.join('; ')}`;
  return `unknown ${what} "${written}"; ${help}`;
}

/** Splits a comma-separated list, which may have YAML's brackets and quotes: `[volume, "bind mount"]`. */
export function listOf(text: string): string[] {
  const inside = /^\[([^[\]]*)\]$/.exec(text)?.[1];
  const items = (inside ?? text).split(',').map((item) => item.trim());
  const unquoted = (item: string) => item.replace(/^["'“‘]|["'”’]$/g, '');
  return (inside === undefined ? items : items.map(unquoted)).filter((item) => item !== '');
}

export function readShow(
  { line, lines, rest }: Block,
  format: number,
  problems: Problems,
): LabShow {
  if (rest !== '') problems.error(line, `put "${rest}" on a line of its own, such as "view: Raft"`);
  const highlight: string[] = [];
  let show: LabShow = { line, highlight };
  for (const [i, text] of lines.entries()) {
    if (text.trim() === '') continue;
    const error = (message: string) => problems.error(line + 1 + i, message);
    const colon = text.indexOf(':');
    const field = text.slice(0, Math.max(colon, 0)).trim().toLowerCase();
    const value = text.slice(colon + 1).trim();
    const newer = newerName('showSetting', field, format);
    if (colon < 0) error('invalid line: write it as "name: value"');
    else if (newer) error(newer);
    else if (field === 'highlight') {
      for (const object of listOf(value)) highlight.push(objectNamed(object, error));
    } else if (field === 'goal') {
      const goal = parseCheck(plainSentence(value));
      if (goal && objectsOf(goal).length > 0)
        show = { ...show, goals: [...(show.goals ?? []), goal] };
      else
        error('goal needs a check sentence that names an object, for example: service web exists');
    } else if (field === 'settings') {
      show = { ...show, settings: topicsNamed(value, error) };
    } else if (field === 'story') {
      if (/^(on|off)$/i.test(value)) show = { ...show, story: /on/i.test(value) };
      else error('story must be on or off');
    } else if (field === 'browser') {
      const browser = /^\d+$/.test(value) ? Number(value) : 0;
      if (browser >= 1 && browser <= 65_535) show = { ...show, browser };
      else error('browser needs a port number, for example: browser: 8080');
    } else if (/^(edit|deploy|chart|speed|download)$/.test(field)) {
      show = { ...show, ...codingSetting(field, value, error) };
    } else if (field === 'view') {
      const view = viewNamed(value);
      if (view === undefined) error(unknownWord('view', value, VIEW_NAMES));
      else show = { ...show, view };
    } else if (field === 'split') {
      const split = SPLITS.find((each) => each === value.toLowerCase());
      if (split === undefined) error(unknownWord('split', value, SPLITS));
      else show = { ...show, split };
    } else if (field !== 'inside')
      error(unknownWord('setting', field, namesOf('showSetting', format)));
    else if (/^\w+$/.test(value)) show = { ...show, inside: value.toLowerCase() };
    else error('inside needs a node name, for example: inside: node2');
  }
  if (show.deploy && !show.edit)
    problems.error(line, 'deploy needs the file that it deploys, for example: edit: store.py');
  return show;
}

function codingSetting(field: string, value: string, error: (message: string) => void) {
  if (field === 'edit') {
    const [, name, at = ''] = /^(\S*[^\s/])(?:\s+at\s+(.+))?$/.exec(value) ?? [];
    if (!name) return void error('edit needs a file, for example: edit: store.py at def write');
    const path = name.startsWith('/') ? name : `/root/${name.replace(/^[.~]\//, '')}`;
    return { edit: { node: 'node1', path, at } };
  }
  if (field === 'download') {
    if (/^\S+$/.test(value)) return { download: absolute(value) };
    return void error('download needs a folder, for example: download: shop');
  }
  if (field === 'speed') {
    const speed = /^\d+$/.test(value) ? Number(value) : 0;
    if (speed >= 2 && speed <= MAX_SPEED) return { speed };
    return void error(`speed needs a whole number from 2 to ${MAX_SPEED}, for example: speed: 5`);
  }
  if (field === 'deploy')
    return value ? { deploy: value } : void error('deploy needs a command, such as ./deploy');
  if (/^[\w.-]+$/.test(value)) return { chart: value };
  return void error('chart needs the name of a service, for example: chart: web');
}

function topicsNamed(text: string, error: (message: string) => void): Topic[] {
  return listOf(text.toLowerCase()).flatMap((written) => {
    const topic = TOPICS.find((each) => each === written);
    if (!topic) error(unknownWord('kind of settings', written, TOPICS));
    return topic ?? [];
  });
}

function objectNamed(written: string, error: (message: string) => void): string {
  const [, word = '', name] = /^(\w+):(\S+)$/.exec(written) ?? [];
  const kind = word.toLowerCase();
  if (name === undefined) error(`write "${written}" as KIND:NAME, for example: container:web`);
  else if (!OBJECT_KINDS.includes(kind)) error(unknownWord('kind of object', kind, OBJECT_KINDS));
  return `${kind}:${kind === 'image' ? taggedImage(name ?? '') : name}`;
}
