import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { EDITION, LAB_CATALOG } from '../../../labs/index.ts';
import { fc } from '../../../testing/properties.ts';
import { readRecords } from '../../lab-state/lab-records.ts';
import { statusOf } from './next-lab.ts';
import { exportProgress, importProgress } from './progress-file.ts';

const fileOf = (name: string) => readFileSync(new URL(`testdata/${name}`, import.meta.url), 'utf8');
const GOLDEN = fileOf('progress-v2.json');

function browserWith(labs: object, setItem?: () => void): void {
  const items: Record<string, string> = { 'drydock.labs': JSON.stringify(labs) };
  const methods = {
    getItem: (name: string) => items[name] ?? null,
    setItem: setItem ?? ((name: string, value: string) => void (items[name] = value)),
  };
  vi.stubGlobal('localStorage', Object.setPrototypeOf(items, methods));
}

const importText = (text: BlobPart) => importProgress(new Blob([text]));

afterEach(() => void vi.unstubAllGlobals());

test.each([
  ['UTF-8', GOLDEN],
  ['UTF-8 with a BOM and CRLF', `\ufeff${GOLDEN.replaceAll('\n', '\r\n')}`],
  ['UTF-16', Buffer.from(`\ufeff${GOLDEN}`, 'utf16le')],
])('a version 2 file in %s imports, and exports again unchanged', async (_name, text) => {
  browserWith({});
  expect(await importText(text)).toBe('Imported the progress of 3 labs.');
  expect(exportProgress()).toBe(GOLDEN);
});

test('a file with step IDs keeps them', async () => {
  const golden = readFileSync('e2e/golden/samples/lab-progress.json', 'utf8');
  browserWith({ '01-first-container': { step: 5, stepId: 'run-a-container', edition: EDITION } });
  await importText(golden);
  expect(exportProgress()).toBe(golden);
});

test('a challenge at its first step is still begun after an import, and after a second move', async () => {
  const id = '24-dead-leader';
  browserWith({ [id]: { step: 0, steps: 1, run: { id: 'a', nodes: 3 }, edition: EDITION } });
  for (let move = 0; move < 2; move++) {
    const file = exportProgress();
    browserWith({});
    expect(await importText(file)).toBe('Imported the progress of 1 lab.');
    expect(statusOf(id, readRecords())).toBe('begun');
  }
});

test('a version 3 file keeps its practice, and the later attempt wins', async () => {
  const golden = readFileSync('e2e/golden/samples/lab-progress-3.json', 'utf8');
  browserWith({});
  await importText(golden);
  expect(exportProgress()).toBe(golden);
  const later = { at: 1799900000000, variation: 3, isUnaided: true, level: 1 };
  browserWith({
    'publish-a-port': { practice: later, edition: EDITION },
    'recover-quorum': { practice: { ...later, at: 5 }, edition: EDITION },
  });
  await importText(golden);
  expect(readRecords()).toMatchObject({
    'publish-a-port': { practice: later },
    'recover-quorum': { practice: { level: 2 } },
  });
  await expect(importText(golden.replace('"level": 2', '"level": 9'))).rejects.toThrow(
    'lab "recover-quorum" has an invalid "practice"',
  );
});

test('the file of 490d5d50 keeps its puzzle and its practice', async () => {
  const golden = readFileSync('e2e/golden/490d5d50/browser/lab-progress.json', 'utf8');
  browserWith({});
  await importText(golden);
  expect(exportProgress()).toBe(golden);
});

test('a version 1 file is renumbered, and its export is not renumbered again', async () => {
  const entry = (id: string) => LAB_CATALOG.find((lab) => lab.id === id)!;
  const { renumbered, stepCount } = entry('01-first-container');
  const expected = {
    '01-first-container': { step: renumbered![1]! - 1, steps: stepCount, title: '', isDone: false },
    '24-dead-leader': { step: entry('24-dead-leader').stepCount, isDone: true, fewest: 3 },
  };
  browserWith({});
  await importText(fileOf('progress-v1.json'));
  expect(readRecords()).toMatchObject(expected);
  const exported = exportProgress();
  browserWith({});
  await importText(exported);
  expect(readRecords()).toMatchObject(expected);
});

test('importing keeps the better of both sides', async () => {
  const run = { id: 'a', nodes: 1 };
  browserWith({
    '01-first-container': { step: 0, steps: 5, isDone: true, touched: 5, run },
    '03-quorum': {
      step: 2,
      title: 'Lose two',
      steps: 4,
      edition: EDITION,
      touched: 1798290000000,
      run,
    },
    '24-dead-leader': { step: 1, steps: 1, isDone: true, fewest: 7 },
    '06-only-here': { step: 1, run },
  });
  await importText(GOLDEN);
  const merged = readRecords();
  expect(merged).toMatchObject({
    '01-first-container': { step: 1, title: 'List containers', isDone: true, run },
    '03-quorum': { step: 2, title: 'Lose two', isDone: true, touched: 1798290000000, run },
    '24-dead-leader': { fewest: 3 },
    '06-only-here': { step: 1, run },
  });
  await importText(GOLDEN);
  expect(readRecords()).toEqual(merged);
});

test.each([
  ['{"name": "web"}', 'not a lab progress file'],
  ['', 'not a lab progress file'],
  [GOLDEN.slice(0, 200), 'incomplete or not valid JSON'],
  [GOLDEN.replace('"version": 2', '"version": 4'), 'newer Drydock (format version 4)'],
  [GOLDEN.replace('"version": 2', '"version": "2"'), '"version" is missing or invalid'],
  [GOLDEN.replace('"labs"', '"lab"'), '"labs" is missing or invalid'],
  [GOLDEN.replace('"fewest": 3', '"fewest": -3'), 'lab "24-dead-leader" has an invalid "fewest"'],
  [GOLDEN.replace('03-quorum', '__proto__'), 'lab "__proto__" has an invalid name'],
  [GOLDEN + ' '.repeat(1_000_000), 'up to 1 MB'],
])('bad file %# is refused and changes nothing', async (text, reason) => {
  browserWith({});
  await expect(importText(text)).rejects.toThrow(reason);
  expect(readRecords()).toEqual({});
});

test('an import that the browser does not store is an error', async () => {
  browserWith({}, () => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  await expect(importText(GOLDEN)).rejects.toThrow('does not let this page store it');
});

test('whatever the browser has stored, the export imports', async () => {
  const field = fc.oneof(fc.nat(9), fc.jsonValue({ maxDepth: 1 }));
  const name = fc.constantFrom(
    'step',
    'title',
    'steps',
    'isDone',
    'fewest',
    'touched',
    'run',
    'practice',
  );
  const id = fc.oneof(fc.constantFrom('01-swarm', '04-stack', 'constructor'), fc.string());
  await fc.assert(
    fc.property(fc.dictionary(id, fc.dictionary(name, field)), async (labs) => {
      browserWith(labs);
      const file = exportProgress();
      browserWith({});
      await expect(importText(file)).resolves.toMatch(/^Imported/);
    }),
  );
});
