/** Names, drafts and the last inputs survive branches and reloads. The pages are real, but aren't rendered. */
import { afterAll, beforeEach, describe, expect, test, vi } from 'vitest';
import {
  closeTab,
  holdElsewhere,
  reload,
  resetBrowser,
  settled,
  visit,
  type Page,
} from '../../testing/browser-tab.ts';
import type { HostTerminal } from '../../host/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';

const FILE = { node: 'node1', path: '/root/notes' };

let page: Page;
let terminal: HostTerminal;

async function pass(): Promise<number> {
  page.host().pause();
  const now = (await page.simulated().clock()).now + SECOND_US;
  await page.simulated().runTo(now);
  page = await settled();
  return now;
}

async function show(next: Promise<Page>): Promise<void> {
  page = await next;
  terminal = page.host().openTerminal('node1', 80, 24, { data() {}, closed() {} });
  await pass();
}

function press(line: string): void {
  page.noteLine('node1', line);
  terminal.write(`${line}\r`);
}

/** Resolves to a time after the command. */
async function enter(word: string): Promise<number> {
  press(`echo ${word} >>notes`);
  await settled();
  await pass();
  return pass();
}

/** The next command may have been sent at exactly that time. */
async function rewind(at: number): Promise<void> {
  await page.seekTo(at - 1);
  await settled();
}

/** The name and the words of each stored run, the open one first. */
async function stored(): Promise<string[]> {
  await page.saveRunNow();
  const store = await page.openRunStore();
  const runs = await Promise.all((await store.list()).map(({ id }) => store.read(id)));
  const [open, others] = [true, false].map((isOpen) =>
    runs
      .filter((run) => (run!.kept.id === page.currentRun()) === isOpen)
      .map((run) => {
        const words = JSON.stringify(run!.piece.inputs).match(/(?<=echo )\w+/g) ?? [];
        return `${run!.kept.name}: ${words.join(' ')}`;
      }),
  );
  return [...open!, ...others!.sort()];
}

async function rename(name: string): Promise<void> {
  await page.saveRunNow();
  await page.renameRun(page.currentRun()!, name);
}

const ways = () => page.useBranches.getState().ways;
const returnTo = (word: string) => page.returnTo(ways().find(({ name }) => name.includes(word))!);
const notes = async () => (await page.readFile(FILE.node, FILE.path)).text;

/** From now on, the cluster's answers don't reach autosave. */
const holdAnswers = () => vi.spyOn(page.host(), 'saveRest').mockReturnValue(new Promise(() => {}));

beforeEach(async () => {
  await resetBrowser();
  await show(visit('?nodes=1'));
}, 60_000);
afterAll(closeTab);

describe('a name', () => {
  test('stays with its work through branches, returns and a reload', async () => {
    const fork = await enter('a');
    await enter('b');
    await rename('Monday');
    await rewind(fork);
    await enter('c');
    expect(await stored()).toEqual([': a c', 'Monday: a b']);
    await rename('Tuesday');
    await rewind(fork - 1);
    await enter('d');
    expect(await stored()).toEqual([': a d', 'Monday: a b', 'Tuesday: a c']);
    // A double click.
    await Promise.all([returnTo('echo b'), returnTo('echo b')]);
    expect(ways()).toHaveLength(2);
    expect(await stored()).toEqual(['Monday: a b', ': a d', 'Tuesday: a c']);
    await returnTo('echo c');
    await returnTo('echo d');
    await stored();
    await show(reload());
    expect(await stored()).toEqual([': a d', 'Monday: a b', 'Tuesday: a c']);
  });

  test('of a branch is its first command, also if that is earlier than all of the original’s', async () => {
    const fork = await pass();
    await pass();
    await enter('a');
    await rewind(fork);
    await enter('b');
    await returnTo('echo a');
    expect(ways().map(({ name }) => name)).toEqual(['echo b >>notes']);
  });
});

describe('a reload', () => {
  test('right after another one leaves the run going, at its speed', async () => {
    await enter('a');
    page.host().setSpeed(3);
    page.host().resume();
    await settled();
    await page.saveRunNow();
    // This page never hears that the cluster has resumed.
    await reload(async () => {
      const host = (await import('../state/cluster.ts')).host();
      for (const method of ['setSpeed', 'resume'] as const)
        vi.spyOn(host, method).mockReturnValue();
    });
    page = await reload();
    expect(await page.simulated().clock()).toMatchObject({ paused: false, speed: 3 });
  });

  test.each([
    ['before the cluster answers', () => void holdAnswers()],
    ['after the cluster has answered', () => undefined],
  ])('%s runs each command once, even the first', async (_when, prepare) => {
    for (const expected of ['a\na\n', 'a\na\na\na\n']) {
      prepare();
      press('echo a >>notes');
      await page.simulated().clock();
      press('echo a >>notes');
      await show(reload());
      expect(await notes()).toBe(expected);
    }
    expect(page.useCommands.getState().commands.map(({ text }) => text)).toEqual(
      Array(4).fill('echo a >>notes'),
    );
    expect(page.useSeek.getState().strayedAt).toBeUndefined();
  });

  test('keeps a Return that repeats a confirmed one', async () => {
    press('echo a >>notes');
    await settled();
    holdAnswers();
    press('echo a >>notes');
    await show(reload());
    expect(await notes()).toBe('a\na\n');
  });

  test.each([
    ['the cluster has the keys', false],
    ['the branch is stored', true],
  ])('in the past, before %s, keeps both branches', async (_when, isDelivered) => {
    const fork = await enter('a');
    await enter('b');
    await rename('Monday');
    await rewind(fork);
    await stored();
    holdAnswers();
    if (!isDelivered)
      vi.spyOn(page.host() as unknown as { send(): void }, 'send').mockReturnValue();
    press('echo c >>notes');
    await settled();
    expect(ways()).toHaveLength(isDelivered ? 1 : 0);
    await show(reload());
    expect(await notes()).toBe('a\nc\n');
    expect(await stored()).toEqual([': a c', 'Monday: a b']);
  });

  test.each([
    ['stays in the past', false],
    ['goes to the present for keys that were typed meanwhile', true],
  ])('after a rewind %s', async (_what, hasKeys) => {
    const fork = await enter('a');
    const end = await enter('b');
    await rewind(fork);
    await stored();
    page = await reload(async () => {
      const { holdInput, whenInputIsOpen } = await import('../terminal/input-gate.ts');
      holdInput('loading');
      if (hasKeys) whenInputIsOpen(() => undefined);
    });
    const { now } = await page.simulated().clock();
    expect([now, await notes()]).toEqual(hasKeys ? [end, 'a\nb\n'] : [fork - 1, 'a\n']);
  });

  test('shows the editor’s text before the nodes have the file', async () => {
    await enter('a');
    const open = async () => {
      const { FileSession } = await import('../terminal/editor/file-session.ts');
      return new FileSession(page.useEditor.getState().files[0]!);
    };
    page.openFile(FILE.node, FILE.path);
    await (await open()).refresh();
    await enter('b');
    let early: unknown;
    page = await reload(async () => {
      const { useSeek } = await import('../state/seek.ts');
      const { useEditor } = await import('../terminal/editor/editor-store.ts');
      useSeek.subscribe(({ underway }) => underway && (early ??= useEditor.getState().bases));
    });
    expect(early).toEqual({ 'node1 /root/notes': 'a\n' });
    const session = await open();
    expect(session.state.getState().text).toBe('a\n');
    await session.refresh();
    expect(session.state.getState()).toMatchObject({ text: 'a\nb\n', base: 'a\nb\n' });
  });

  test('keeps a file that was just saved', async () => {
    holdAnswers();
    await page.writeFile(FILE.node, FILE.path, 'saved');
    await show(reload());
    expect(await notes()).toBe('saved');
  });

  test('keeps unsaved text in a second tab’s copy, and leaves the original alone', async () => {
    await enter('a');
    await rename('Monday');
    const original = page.currentRun()!;
    await closeTab();
    const release = holdElsewhere(original);
    await show(visit('?nodes=1'));
    page.openTabRun({ id: original, nodes: 1 });
    await show(settled());
    page.openFile(FILE.node, FILE.path);
    page.keepDraft(FILE, 'a\nunsaved', 'a\n');
    await show(reload());
    expect(Object.values(page.useEditor.getState().drafts)).toEqual(['a\nunsaved']);
    expect(await stored()).toEqual(['Monday (copy): a', 'Monday: a']);
    page.keepDraft(FILE, 'a\nunsaved, and more', 'a\n');
    await closeTab();
    await show(visit('/'));
    expect(Object.values(page.useEditor.getState().drafts)).toEqual(['a\nunsaved, and more']);
    release();
  });
});
