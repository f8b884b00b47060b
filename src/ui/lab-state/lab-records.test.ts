import { afterEach, expect, test, vi } from 'vitest';
import { LAB_CATALOG } from '../../labs/index.ts';
import { forgetLabs, noteLab, readRecords } from './lab-records.ts';

/** The current position of a learner who was at a first-edition step, or past the last one. */
function place(id: string, old: number) {
  const { renumbered, stepCount } = LAB_CATALOG.find((lab) => lab.id === id)!;
  return { step: [...renumbered!, stepCount! + 1][old]! - 1, steps: stepCount, title: '' };
}

/** A fake localStorage whose keys are own properties. */
function storage(kept: Record<string, string>): Record<string, string> {
  const methods = {
    getItem: (name: string) => kept[name] ?? null,
    setItem: (name: string, value: string) => void (kept[name] = value),
    removeItem: (name: string) => void delete kept[name],
  };
  vi.stubGlobal('localStorage', Object.setPrototypeOf(kept, methods));
  return kept;
}

afterEach(() => void vi.unstubAllGlobals());

test('steps of earlier releases are read, and what is done stays done', () => {
  storage({
    'drydock.lab': '02-images',
    'drydock.lab.02-images': '3',
    'drydock.lab.01-swarm': '0',
  });
  expect(Object.keys(readRecords())).toEqual(['02-images']);
  expect(readRecords()['02-images']).toMatchObject({ ...place('02-images', 3), isDone: false });
  noteLab('02-images', { step: 4, steps: 4, isDone: true });
  noteLab('02-images', { step: 0 });
  expect(readRecords()['02-images']).toMatchObject({ step: 0, steps: 4, isDone: true });
});

test('old progress is split between a lab and its sequel, and then renumbered', () => {
  const records = {
    '01-swarm': { step: 8, steps: 11, title: 'Roll out a new version', run: { id: 'a', nodes: 3 } },
    '04-stack': { step: 1, steps: 6, isDone: true },
    '05-compose': { step: 2, steps: 7 },
  };
  storage({ 'drydock.labs': JSON.stringify(records), 'drydock.lab.02-images': '6' });
  const today = readRecords();
  expect(today).toMatchObject({
    '01-swarm': { ...place('01-swarm', 5), isDone: true },
    '01-swarm-at-work': { ...records['01-swarm'], ...place('01-swarm-at-work', 3), isDone: false },
    '02-images': { isDone: true },
    '02-images-in-layers': { ...place('02-images-in-layers', 2), isDone: false },
    '04-stack': { ...place('04-stack', 1), isDone: true },
    '04-stack-rolled-back': { isDone: true },
    '05-compose': { ...place('05-compose', 2), isDone: false },
  });
  expect(today['05-compose-to-swarm']).toBeUndefined();
  noteLab('03-quorum', { step: 1 });
  expect(readRecords()).toMatchObject(today);
});

test.each([
  ['drydock.labs', '{"03-quorum":{"step":3,"steps":5,"title":"Lose one more"}}', 3],
  ['drydock.labs', '{"03-quorum":{"step":5,"steps":5,"isDone":true}}', 5],
  ['drydock.lab.03-quorum', '2', 2],
  ['drydock.lab.03-quorum', '5', 5],
])('%s = %s is renumbered once', (key, value, old) => {
  storage({ [key]: value });
  for (let write = 0; write < 2; write++) {
    expect(readRecords()['03-quorum']).toMatchObject({
      ...place('03-quorum', old),
      isDone: old === 5,
    });
    noteLab('02-images', { step: 1 });
  }
});

test('current progress is neither split nor renumbered', () => {
  storage({});
  const record = { step: 5, steps: 7, title: 'New' };
  noteLab('01-swarm', record);
  expect(readRecords()).toEqual({ '01-swarm': expect.objectContaining(record) as unknown });
});

test('resetting progress leaves other keys alone', () => {
  const kept = storage({ 'drydock.lab.02-images': '3', 'drydock.theme': 'dark' });
  noteLab('01-swarm', { step: 2 });
  forgetLabs();
  expect(readRecords()).toEqual({});
  expect(Object.keys(kept)).toEqual(['drydock.theme']);
});

test('corrupt or blocked storage counts as no progress', () => {
  storage({ 'drydock.labs': '[1, {' });
  expect(readRecords()).toEqual({});
  vi.stubGlobal('localStorage', undefined);
  noteLab('01-swarm', { step: 2 });
  expect(readRecords()).toEqual({});
});
