/** The captions of the built-in demos, compared with what their beats draw. */
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { DEMOS, demoNamed } from '../../../host/index.ts';
import { ScenePicture } from '../../views/diagram/ScenePicture.tsx';
import { stillsOf, type Still } from './stills.ts';

const MAX_WORDS = 40;

/** Leaves out the description for screen readers, which isn't drawn. */
const drawingOf = (still: Still) =>
  renderToStaticMarkup(createElement(ScenePicture, still)).replace(/ aria-label="[^"]*"/g, '');
const textOf = (svg: string) => [...svg.matchAll(/>([^<]+)</g)].map(([, text]) => text).join(' | ');

/** Words in a caption, and the markup that must then be drawn. `$1` is the first group. */
type Rule = readonly [said: RegExp, drawn: string];

const OBJECTS: readonly Rule[] = [
  [/\b(node\d)/g, '"node:$1"'],
  [/\b(service|replicas?)\b/gi, '"service:'],
  [/\b(container|task)\b/gi, '"task:'],
  [/\brequests\b/gi, '"port:requests"'],
  [/\bquorum\b/g, 'quorum[< ]'],
  [/\bterms?\b/gi, 'term \\d'],
  [/\blogs?\b/g, '>(log|snapshot)<'],
  [/\bracks?\b/g, '"rack:'],
];

/** A question may be about something that hasn't happened yet, so these apply only to statements. */
const CLAIMS: readonly Rule[] = [
  [/\b(write-\d|1\.2\d|137|8089|Down|snapshot|silent)\b/g, '>[^<]*$1'],
  [/\b(\d+) ([MG]B)/g, '$1$2'],
  [
    /\b(?:a|the|its|every|each) write\b(?! is lost)|\bentry\b/gi,
    '"board-entry" data-state="(un)?committed"',
  ],
  [/\bcan't commit|nobody can commit|stops changes/g, '>uncommitted<'],
  [/\b(node\d) (?:is their leader|is elected|leads|wins)/g, '"node:$1" data-role="leader"'],
  [/\bwrite is lost/g, '^(?!.*>write-)'],
  [/\bpartition\b/g, '"wall:1"'],
  [
    /\bnodes? loses? power|(?:leader|managers|worker|node\d) loses? power/g,
    'data-(power|role)="off"',
  ],
  [/\bfreezes?\b/g, '>frozen'],
  [/\bclocks?\b/g, '>clock '],
  [/\btimestamps?\b/g, '>\\d\\d:\\d\\d<'],
  [/\bforwards?\b/g, '"route:'],
  [/\bheartbeats are missing/g, '>waited '],
  [/\bneeded\b/g, ' needed<'],
  [/\bdisk fills/g, '>disk full<'],
  [/\bcandidate\b/g, '>candidate<'],
  [/\bpending\b/g, '"task:pending"'],
  [/\brollback\b/g, '>rolling back<'],
  [/\bis drained\b/g, '>Drain'],
  [/\bhas no image\b/g, '>rejected: no image<'],
  [/\bRequests (?:fail|.* time out)/g, '>[1-9]\\d* failed<'],
];

test('every beat draws what its caption names, in few words', () => {
  const problems = DEMOS.flatMap((demo) =>
    stillsOf(demo).flatMap((still, i) => {
      const svg = drawingOf(still);
      const rules = still.text.endsWith('?') ? OBJECTS : [...OBJECTS, ...CLAIMS];
      const missing = rules.flatMap(([said, drawn]) =>
        (still.text.match(said) ?? []).filter(
          (words) => !new RegExp(words.replace(said, drawn)).test(svg),
        ),
      );
      const count = `${demo.title} ${still.seconds || ''} ${still.text} ${textOf(svg)}`.match(
        /\S*\w\S*/g,
      )!.length;
      if (count > MAX_WORDS) missing.push(`${count} words`);
      return missing.map((words) => `${demo.name} ${i + 1}: ${words}`);
    }),
  );
  expect(problems).toEqual([]);
});

function drawn(name: string, beat: number, object: string): string {
  const parts = drawingOf(stillsOf(demoNamed(name)!)[beat - 1]!).split('data-object=');
  return textOf(parts.find((part) => new RegExp(`^"${object}[",]`).test(part))!);
}

test('figure-8 shows the terms, and the rival entry that replaces the write', () => {
  expect(drawn('figure-8', 5, 'entry:node1')).toBe('node1 | write-1 | term 2');
  expect(drawingOf(stillsOf(demoNamed('figure-8')!)[4]!)).toContain('rowSpan="3"');
  expect(drawn('figure-8', 5, 'entry:node5')).toBe('node5 | term 3');
  expect(drawn('figure-8', 6, 'entry:node2')).toBe('node2 | term 3');
});

test("a manager with a full disk doesn't count, and its lost write doesn't come back", () => {
  expect(drawn('disk-full', 5, 'partition:node1')).toBe('2/3: quorum');
  const stills = stillsOf(demoNamed('disk-full')!);
  expect(drawingOf(stills[4]!)).not.toContain('"link:node1"');
  expect(drawingOf(stills.at(-1)!)).not.toContain('write-1');
});

test('each copy-up takes the size of the file from the disk', () => {
  const free = stillsOf(demoNamed('copy-up')!).map(({ scene }) => scene.layers!.freeBytes);
  expect(free.map((bytes) => Math.round(bytes / 1e6))).toEqual([45, 45, 25, 5, 5, 45]);
  expect(drawn('copy-up', 3, 'container:demo-2')).toMatch(/^demo-2 \| 20\sMB$/);
});
