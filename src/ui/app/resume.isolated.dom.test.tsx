/** A lab is where the learner left it, whichever way leads back. The pages are real, but aren't rendered. */
import { afterAll, beforeEach, describe, expect, test } from 'vitest';
import {
  closeTab,
  goBack,
  holdElsewhere,
  reload,
  resetBrowser,
  settled,
  visit,
  type Page,
} from '../../testing/browser-tab.ts';
import { jsonRequest, type FolderEntry } from '../../api/index.ts';
import { labCard } from '../../labs/built-in/catalog-index.ts';
import { decodeUtf8, encodeUtf8, SECOND_US } from '../../lib/base/index.ts';
import { fc } from '../../testing/properties.ts';
import { linkOf } from '../guide/lab-editor/lab-files.ts';

const LESSON = '01-first-container';
const CHALLENGE = '11-port-taken';
const QUIZ = '91-containers-review';
const OWN_TEXT = '---\ntitle: Own lab\nnodes: 1\n---\n\n## One\nRead.\n\n## Two\nRead on.\n';
const OWN = linkOf(new Map([['lab.md', OWN_TEXT]]));
const addressOf = (lab: string) => (lab === OWN ? lab : `?lab=${lab}`);

let page: Page;
const state = () => page.useLab.getState();
const open = async (address: string) => void (page = await visit(address));

/** Does something on the page, and follows it to the next page if it navigates. */
async function act(action: () => unknown): Promise<void> {
  await action();
  page = await settled();
}

/** Saves a file, a second later than whatever came before. */
async function write(name: string): Promise<void> {
  await page.host().writeFile('node1', `/root/${name}`, encodeUtf8(name), 0o644);
  page.host().pause();
  await page.simulated().runTo((await page.simulated().clock()).now + SECOND_US);
  page = await settled();
}

async function files(): Promise<string[]> {
  const { status, body } = await page
    .host()
    .look('node1', jsonRequest('GET', '/xray/files?path=/root'));
  const entries = status === 200 ? (JSON.parse(decodeUtf8(body)) as FolderEntry[]) : [];
  return entries.flatMap(({ name }) => (name.startsWith('mine-') ? name : [])).sort();
}

/** Goes through the steps without playing their solutions. */
async function reach(step: number): Promise<void> {
  while (state().reached < step) await act(() => page.showStep(state().reached + 1));
}

async function importStep(lab: string, step: number): Promise<void> {
  const stepId = labCard(lab)!.stepIds![step];
  const labs = { [lab]: { step, stepId, title: '', steps: 12, isDone: false, touched: 1 } };
  const text = JSON.stringify({ format: 'drydock-lab-progress', version: 2, labs });
  await page.importProgress(new Blob([text]));
  await page.offerStoredStep();
}

async function storedRuns() {
  await page.saveRunNow();
  return page.listRuns();
}

async function filesInRun(id: string): Promise<string[]> {
  const { piece } = (await (await page.openRunStore()).read(id))!;
  return JSON.stringify(piece.inputs).match(/mine-\d+/g) ?? [];
}

beforeEach(resetBrowser);
afterAll(closeTab);

test('work in a first step is there after another lab, and the address follows', async () => {
  await open(addressOf(LESSON));
  await write('mine-1');
  expect(page.statusOf(LESSON, page.readRecords())).toBe('begun');
  await act(() => page.openLab(QUIZ));
  expect(await files()).toEqual([]);
  await act(() => page.openLab(LESSON));
  expect([await files(), location.search]).toEqual([['mine-1'], `?lab=${LESSON}`]);
  expect((await storedRuns()).map(page.labOf)).toEqual(['Your first container']);
});

test(
  'an address resumes the run, and neither Back nor an import loses a step or the run',
  { tags: ['slow'] },
  async () => {
    await open(addressOf(LESSON));
    await write('mine-1');
    await reach(3);
    await act(() => page.moveStep(0));
    expect(page.readRecords()[LESSON]?.step).toBe(3);
    await importStep(LESSON, 6);
    await closeTab();
    await open(addressOf(LESSON));
    expect(await files()).toEqual(['mine-1']);
    expect(state()).toMatchObject({ reached: 3, earlier: 6 });
  },
);

describe('other ways in', { tags: ['slow'] }, () => {
  test.each(['step=1', 'engine=28', 'seed=7', 'nodes=2'])(
    'an address with %s gets a new cluster, and offers the saved run',
    async (option) => {
      await open(addressOf(LESSON));
      await write('mine-1');
      await reach(3);
      await open(`?lab=${LESSON}&${option}`);
      expect(await files()).toEqual([]);
      expect(page.otherRun()).toBeDefined();
      await act(page.openSavedRun);
      expect([await files(), state().reached]).toEqual([['mine-1'], 3]);
    },
  );

  test('a practice task keeps its variation, and a look at another one doesn’t displace it', async () => {
    const lab = 'publish-a-port';
    await open(`?lab=${lab}&variation=2`);
    await write('mine-1');
    await open(`?lab=${lab}&variation=1`);
    await page.saveRunNow();
    await act(() => page.openLab(lab));
    expect([await files(), state().lab.variation?.number]).toEqual([['mine-1'], 2]);
    await act(page.startOver);
    expect([await files(), state().lab.variation?.number]).toEqual([[], 2]);
  });

  test('Start over keeps the old run, which the lab resumes until there is new work', async () => {
    await open(addressOf(LESSON));
    await write('mine-1');
    await reach(2);
    await act(page.startOver);
    expect([await files(), state().reached, state().earlier]).toEqual([[], 0, 0]);
    expect(page.otherRun()).toBeDefined();
    await write('mine-2');
    await open(addressOf(LESSON));
    expect([await files(), page.readRecords()[LESSON]?.step]).toEqual([['mine-2'], 0]);
    expect(await storedRuns()).toHaveLength(2);
  });

  test('a lab and its sequel each keep their run', async () => {
    const sequel = () => page.openLab('02-images-in-layers', { isSequel: true });
    await open('?lab=02-images');
    await write('mine-1');
    await reach(state().lab.steps.length);
    await act(() => Promise.all([sequel(), sequel()]));
    await write('mine-2');
    await act(() => page.openLab('02-images'));
    expect([await files(), state().progress.finished]).toEqual([['mine-1'], true]);
    await act(sequel);
    expect([await files(), state().lab.id]).toEqual([['mine-1', 'mine-2'], '02-images-in-layers']);
    expect(await storedRuns()).toHaveLength(2);
  });

  test('a run that an earlier release took on into the sequel doesn’t open as the first lab', async () => {
    await open('?lab=02-images-in-layers');
    await write('mine-1');
    page.noteLab('02-images', { run: page.tabRun() });
    await act(() => page.openLab('02-images'));
    expect([await files(), state().lab.id]).toEqual([[], '02-images']);
    expect(page.hasSavedRun('02-images-in-layers')).toBe(true);
  });

  test('a quiz keeps its answers, although its cluster is unused', async () => {
    await open(addressOf(QUIZ));
    const part = state().lab.steps[0]!.parts.findIndex(({ kind }) => kind === 'question');
    await act(() => page.answerQuestion(part, { answer: [1], isRight: true }));
    await closeTab();
    await open(addressOf(QUIZ));
    expect(state().progress.answered).toEqual([part]);
  });

  test('a lab in a link resumes, and My runs names it', async () => {
    await open(OWN);
    await write('mine-1');
    await closeTab();
    await open(OWN);
    expect(await files()).toEqual(['mine-1']);
    const [run] = await storedRuns();
    expect(page.labOf(run!)).toBe('Own lab');
    await open(addressOf(LESSON));
    await act(() => page.openRun(run!));
    expect([await files(), location.search]).toEqual([['mine-1'], '']);
  });

  test('a lab whose run was deleted starts afresh, and offers its furthest step', async () => {
    await open(addressOf(LESSON));
    await write('mine-1');
    await reach(2);
    await open(addressOf(QUIZ));
    await (await page.openRunStore()).delete((await storedRuns())[0]!.id);
    await act(() => page.openLab(LESSON));
    expect([await files(), state().earlier, page.otherRun()]).toEqual([[], 2, undefined]);
  });
});

test(
  'a run that another tab has open can’t be deleted, and its copy says that it is one',
  { tags: ['slow'] },
  async () => {
    await open(addressOf(LESSON));
    await write('mine-1');
    const { id } = (await storedRuns())[0]!;
    await page.renameRun(id, 'Monday');
    await closeTab();
    const close = holdElsewhere(id);
    await open(addressOf(LESSON));
    await expect(page.deleteRun(id)).rejects.toThrow('open in another tab');
    expect(await page.listRuns()).toHaveLength(1);
    await write('mine-2');
    expect((await storedRuns()).map(page.nameOf)).toEqual(['Monday (copy)', 'Monday']);
    expect(page.readRecords()[LESSON]?.run?.id).toBe(page.currentRun());
    close();
  },
);

describe('random visits', () => {
  const LABS = [LESSON, CHALLENGE, OWN];
  const WAYS = ['catalog', 'address', 'new tab', 'review link'] as const;
  const PLAIN = ['next', 'back', 'rewind', 'reload', 'import', 'start over'] as const;
  const ELSEWHERE = ['first page', 'browser back', 'my runs', 'delete'] as const;
  const move = fc.oneof(
    { weight: 3, arbitrary: fc.constant('write' as const) },
    { weight: 4, arbitrary: fc.constantFrom(...PLAIN) },
    { weight: 2, arbitrary: fc.constantFrom(...ELSEWHERE) },
    { weight: 3, arbitrary: fc.tuple(fc.constantFrom(...WAYS), fc.nat(LABS.length - 1)) },
  );
  type Move = typeof move extends fc.Arbitrary<infer Made> ? Made : never;

  /** What the learner expects of the page. */
  class Learner {
    private readonly saved = new Set<string>();
    /** For each lab, the run of the learner's last input, as it was when last seen. */
    private readonly latest = new Map<string, { run: string; work: unknown }>();
    private furthest = 0;
    private isStartingOver = false;
    private count = 0;

    private get lab(): string {
      return state().isForeign ? OWN : state().lab.id;
    }

    private async work() {
      return { files: await files(), step: state().progress.step, reached: state().reached };
    }

    async play(step: Move): Promise<void> {
      const before = page;
      const isInput = await this.make(step);
      if (page !== before) this.isStartingOver = step === 'start over';
      // A lab from a link that is opened under My runs has no address to return by.
      const isFindable = this.lab !== OWN || location.hash === OWN;
      const run = page.currentRun();
      const isLatest = run !== undefined && run === this.latest.get(this.lab)?.run;
      if ((isInput && isFindable) || isLatest)
        this.latest.set(this.lab, { run: run!, work: await this.work() });
      if (isInput && this.lab === LESSON) {
        this.furthest = Math.max(this.isStartingOver ? 0 : this.furthest, state().reached);
        this.isStartingOver = false;
      }
      expect(page.readRecords()[LESSON]?.step ?? 0).toBeGreaterThanOrEqual(this.furthest);
    }

    /** Resolves to whether the move was work in the open lab. */
    private async make(step: Move): Promise<boolean> {
      const { progress, reached, lab } = state();
      if (typeof step !== 'string') return this.openBy(step[0], LABS[step[1]]!);
      if (step === 'write') {
        const name = `mine-${++this.count}`;
        this.saved.add(name);
        await write(name);
      } else if (step === 'next' && progress.step < Math.min(3, lab.steps.length)) {
        await act(() => page.moveStep(progress.step + 1));
        await act(() => new Promise((resolve) => setTimeout(resolve, 20)));
      } else if (step === 'back' && progress.step > 0)
        await act(() => page.moveStep(progress.step - 1));
      else if (step === 'rewind') await this.rewind();
      else if (step === 'reload') page = await reload();
      else if (step === 'import')
        await importStep(LESSON, (this.furthest = Math.min(10, this.furthest + 1)));
      else if (step === 'start over' && (this.lab !== OWN || location.hash === OWN))
        await act(page.startOver);
      else if (step === 'browser back') page = await goBack();
      else if (step === 'first page' && page.lastRun())
        await act(() => page.openTabRun(page.lastRun()!));
      else if (step === 'my runs' || step === 'delete') await this.useOldestRun(step);
      return step === 'write' || (step === 'next' && state().reached > reached);
    }

    private async rewind(): Promise<void> {
      const { now } = await page.simulated().clock();
      await act(() => page.seekTo(Math.max(state().starts[0]?.at ?? 0, now - 1.5 * SECOND_US)));
    }

    private async useOldestRun(step: 'my runs' | 'delete'): Promise<void> {
      const run = (await storedRuns()).findLast(({ id }) => id !== page.currentRun());
      if (!run) return;
      if (step === 'my runs') return act(() => page.openRun(run));
      for (const name of await filesInRun(run.id)) this.saved.delete(name);
      for (const [lab, latest] of this.latest) if (latest.run === run.id) this.latest.delete(lab);
      await page.deleteRun(run.id);
    }

    async openBy(way: (typeof WAYS)[number], lab: string): Promise<boolean> {
      const latest = this.latest.get(lab);
      if (way === 'review link' && lab === LESSON) {
        await open(`?lab=${lab}&step=${labCard(lab)!.stepIds![1]}`);
        expect([await files(), state().progress.step]).toEqual([[], 1]);
        expect(page.otherRun()?.id).toBe(latest?.run);
        return !latest;
      }
      if (way === 'new tab') await closeTab();
      if (way === 'catalog' && lab !== OWN) await act(() => page.openLab(lab));
      else await open(addressOf(lab));
      expect(this.lab).toBe(lab);
      if (latest) expect(await this.work()).toEqual(latest.work);
      return false;
    }

    async expectEverything(): Promise<void> {
      for (const lab of this.latest.keys()) await this.openBy('new tab', lab);
      const offered = await Promise.all((await storedRuns()).map(({ id }) => filesInRun(id)));
      expect(offered.flat()).toEqual(expect.arrayContaining([...this.saved]));
    }
  }

  function check(numRuns: number, length: number): Promise<void> {
    const moves = fc.array(move, { minLength: length, maxLength: length });
    const property = fc.property(moves, async (steps) => {
      await resetBrowser();
      await open(addressOf(LESSON));
      const learner = new Learner();
      for (const step of steps) await learner.play(step);
      await learner.expectEverything();
    });
    return fc.assert(property, { numRuns, endOnFailure: true });
  }

  test('every saved file stays in a run, and a lab reopens with its latest work', () =>
    check(1, 16));
  test('the same holds for many visits', { tags: ['slow'] }, () => check(20, 24));
});
