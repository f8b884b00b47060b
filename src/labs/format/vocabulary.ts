/**
 * The format versions of labs, demos and talks, and the version that introduced each name
 * (docs/reference/lab-syntax.md).
 *
 * A file without a `format` setting has format 1. The vocabularies of formats 1 and 2 are closed: a new name would
 * change the meaning of files that use it as plain text. Give every new name 3. In an older format it then stays
 * unknown, with a warning.
 * Untranslated: its messages are for lab authors.
 */
import type { Problems } from './problems.ts';

export const LATEST_FORMAT = 3;

/**
 * 0 marks the part of format 1 that labs have always had. The names with 1 came later, but without a version, so a
 * format 1 lab may still use them as plain text: where they are invalid, the reader warns and ignores them.
 */
export const VOCABULARY = {
  block: {
    run: 0,
    type: 0,
    file: 0,
    check: 0,
    hint: 0,
    solution: 0,
    question: 0,
    predict: 0,
    setup: 0,
    chaos: 0,
    picture: 0,
    show: 1,
    task: 1,
    recap: 1,
    whatif: 1,
    assume: 2,
    experiment: 2,
    trial: 2,
    drill: 3,
    'lesson-page': 2,
    'lesson-image': 2,
    'lesson-headings': 2,
    evidence: 1,
    accept: 1,
    reject: 1,
    vary: 1,
    play: 1,
  },
  setting: {
    format: 1,
    title: 0,
    minutes: 0,
    machines: 0,
    nodes: 0,
    seed: 0,
    engine: 0,
    ending: 0,
    view: 0,
    path: 0,
    start: 0,
    summary: 1,
    keywords: 1,
    requires: 1,
    views: 1,
    controls: 1,
    renumbered: 1,
    type: 1,
    managers: 1,
    workers: 1,
    'container-start': 2,
    source: 2,
    screen: 2,
    project: 3,
    chapter: 3,
  },
  showSetting: {
    view: 1,
    split: 1,
    inside: 1,
    highlight: 1,
    goal: 2,
    settings: 2,
    story: 2,
    browser: 2,
    edit: 2,
    deploy: 2,
    chart: 2,
    speed: 2,
    download: 3,
  },
  whatIfLine: { ask: 2, caption: 2, slider: 2, why: 2 },
  trialCue: { answers: 3, restart: 3 },
  talkBlock: { cluster: 1, picture: 2 },
  talkSetting: { format: 1, title: 1 },
  talkLine: { fails: 3 },
  articleSetting: { type: 2, summary: 2, lang: 2 },
  figureLine: { button: 2, slider: 2, choice: 2, click: 2, try: 2, then: 2, expect: 2 },
  clusterAttribute: {
    nodes: 1,
    seed: 1,
    speed: 1,
    zoom: 1,
    engine: 1,
    theme: 1,
    src: 1,
    node: 1,
    commands: 1,
    run: 1,
    caption: 1,
    height: 1,
    turns: 1,
    id: 1,
    class: 1,
    style: 1,
    title: 1,
    'container-start': 2,
    puzzle: 2,
    moves: 2,
    managers: 2,
    show: 2,
  },
};

type Kind = keyof typeof VOCABULARY;
export type Name<K extends Kind> = keyof (typeof VOCABULARY)[K] & string;

/** The format that introduced a name; undefined if no format has it. */
export function formatOf(kind: Kind, name: string): number | undefined {
  const names: Readonly<Record<string, number>> = VOCABULARY[kind];
  return Object.hasOwn(names, name) ? names[name] : undefined;
}

export const isKnown = <K extends Kind>(kind: K, name: string, format: number): name is Name<K> =>
  (formatOf(kind, name) ?? Infinity) <= format;

export const namesOf = <K extends Kind>(kind: K, format = LATEST_FORMAT): Name<K>[] =>
  Object.keys(VOCABULARY[kind]).filter((name) => isKnown(kind, name, format));

/** Whether a lab's text has tables, and links that can be clicked. In format 1, both stay text. */
export const hasTables = ({ format = 1 }: { readonly format?: number | undefined }): boolean =>
  format > 1;

/** The message for a name that only a later format has. */
export function newerName(kind: Kind, name: string, format: number): string | undefined {
  const needed = formatOf(kind, name) ?? 0;
  if (needed <= format) return undefined;
  return `"${name}" has no effect in format ${format}: to use it, put "format: ${needed}" in the front matter`;
}

/**
 * Parses the value of a `format` setting. Reports an error and returns undefined if this release can't read it.
 */
export function formatNamed(text: string, line: number, problems: Problems): number | undefined {
  const format = /^[1-9]\d{0,5}$/.test(text) ? Number(text) : undefined;
  if (format !== undefined && format <= LATEST_FORMAT) return format;
  const why =
    format === undefined
      ? `format must be a whole number from 1 to ${LATEST_FORMAT}, such as "format: ${LATEST_FORMAT}"`
      : `format ${format} needs a newer release of Drydock; this one reads formats up to ${LATEST_FORMAT}`;
  return void problems.error(line, why);
}
