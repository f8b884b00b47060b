/** A talk under random keys, with a simulated cluster: its position alone decides the cluster and the caption. */
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import '../../../testing/dom.ts';
import { fc } from '../../../testing/properties.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { followBranches } from '../../state/branches.ts';
import { simulated, startSession } from '../../state/cluster.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { sleep, syncState } from '../../state/cluster-waits.ts';
import { followSeeks } from '../../state/seek.ts';
import { CALLS } from '../calls.ts';
import type { DrydockCluster } from '../embed-api.ts';
import { checkAttributes, useMistakes } from '../mistakes.ts';
import { embedOptions } from '../options.ts';
import { keepPace, usePace, whileItRuns } from '../pace.ts';
import { watchCommands, watchReader } from '../reader-input.ts';
import { noteLine } from '../../state/command-store.ts';
import { begin, startedAt } from '../start-state.ts';
import { listenToTerminals } from '../wait-for.ts';
import { Deck } from './deck.ts';
import { loadImages } from './images.ts';
import { listenToKeys } from './keys.ts';
import { readTalk } from './read-talk.ts';

const SLOW = { tags: ['slow'], timeout: 100_000 };
const TALK = `# Title

---

\`\`\`cluster speed=15
docker volume create first
> Two volumes
docker volume create second
> node3 crashes
wait 4s
chaos crash node3
> No such node
chaos crash node9
> node3 is back
chaos start node3
wait 1s
docker volume rm first
> Misspelled
chaos crsh node1
\`\`\`

---

# End
`;
const ADDRESSES = ['#1', '#2', '#2.1', '#2.2', '#2.3', '#2.4', '#2.5', '#3'];

/** The element, with the calls that its iframe would serve. */
class Cluster extends HTMLElement {
  cancelStart(): boolean {
    return false;
  }
}
for (const [name, call] of Object.entries(CALLS))
  Object.assign(Cluster.prototype, {
    [name]: async (...words: unknown[]) => (call as (...all: unknown[]) => unknown)(...words),
  });

let deck: Deck;

beforeAll(async () => {
  customElements.define('drydock-cluster', Cluster);
  await startSession({ nodes: 3, seed: 1, kind: 'inline' });
  followSeeks();
  followBranches();
  listenToTerminals();
  deck = new Deck(readTalk(TALK));
  const [element] = deck.elements;
  const query = new URLSearchParams({ commands: element!.getAttribute('commands')!, speed: '15' });
  await begin(embedOptions({ search: `?${query}`, hash: '' }));
  void whileItRuns(() => new Promise(() => {}));
  keepPace();
  watchReader(startedAt(), (detail) =>
    element!.dispatchEvent(new CustomEvent('interact', { detail })),
  );
  listenToKeys(deck);
  deck.goToAddress();
}, 60_000);
afterAll(() => simulated().stop());

const press = (key: string) => dispatchEvent(new KeyboardEvent('keydown', { key }));
const caption = () => deck.place.querySelector('[data-place=here] .caption')?.textContent;

async function pressAll(...keys: string[]): Promise<void> {
  for (const key of keys) press(key);
  await deck.settled();
}

async function crashByClick(): Promise<void> {
  document.dispatchEvent(new Event('pointerdown'));
  await simulated().chaos('crash node2');
  await syncState();
}

/** The state after anything that a moment could still have to do. */
async function seen() {
  await deck.settled();
  if (!location.hash.startsWith('#2')) return { caption: caption() };
  await simulated().runTo((await simulated().clock()).now + 5 * SECOND_US);
  await sleep(150);
  await syncState();
  const { stdout } = await simulated().attempt({ node: 'node1', command: 'docker volume ls -q' });
  const off = currentModel().nodes.flatMap(({ name, power }) => (power === 'off' ? name : []));
  return { caption: caption(), volumes: stdout.trim().split('\n'), off };
}

test('back cancels what the moment still had to do', async () => {
  await pressAll('ArrowRight', 'ArrowRight');
  press('ArrowRight');
  // The moment lasts a quarter of a second, which a timer on busy cores can overshoot.
  await vi.waitFor(() => expect(caption()).toBe('…'), { interval: 1 });
  await sleep(100);
  press('ArrowLeft');
  expect(await seen()).toEqual({ caption: 'Two volumes', volumes: ['first', 'second'], off: [] });
});

test('the speaker’s own fault ends the caption, and next returns to the script', SLOW, async () => {
  await pressAll('Home', 'ArrowRight', 'ArrowRight');
  await crashByClick();
  await vi.waitFor(() => expect(caption()).toBe(''));
  press('ArrowRight');
  expect(await seen()).toMatchObject({ caption: 'node3 crashes', off: ['node3'] });
  press('r');
  expect([await seen(), location.hash]).toEqual([
    { caption: '', volumes: ['first'], off: [] },
    '#2',
  ]);
});

test('after random keys, next or back shows what the script shows there', SLOW, async () => {
  await pressAll('Home');
  const scripted = new Map<string, Awaited<ReturnType<typeof seen>>>();
  for (const address of ADDRESSES) {
    expect(location.hash).toBe(address);
    scripted.set(address, await seen());
    press('ArrowRight');
  }
  expect(scripted.get('#2.3')!.caption).toMatch(/^Not as scripted, in line 13: .*node9/);
  expect(scripted.get('#2.4')).toEqual({ caption: 'node3 is back', volumes: ['second'], off: [] });
  expect(scripted.get('#2.5')!.caption).toMatch(/^Not as scripted, in line 19: "crsh"/);
  expect(deck.problems.place.textContent).toMatch(/^2 errors.*line 13.*line 19/);

  const keys = [
    'ArrowRight',
    'ArrowRight',
    ' ',
    'ArrowLeft',
    'PageUp',
    'Home',
    'End',
    'r',
    'p',
    'click',
  ];
  const presses = fc.array(fc.tuple(fc.constantFrom(...keys), fc.constantFrom(0, 30, 200)), {
    maxLength: 8,
  });
  const last = fc.constantFrom('ArrowRight', 'ArrowLeft');
  const property = fc.property(presses, last, async (all, final) => {
    for (const [key, ms] of all) {
      if (key !== 'click') press(key);
      else if (location.hash.startsWith('#2')) await crashByClick();
      if (ms > 0) await sleep(ms);
    }
    press(final);
    expect(await seen()).toEqual(scripted.get(location.hash));
  });
  await fc.assert(property, { numRuns: 15, endOnFailure: true });
});

test('reset returns to the initial state after a seek to before it', SLOW, async () => {
  await pressAll('Home', 'ArrowRight');
  await expect(deck.elements[0]!.seek(-5)).rejects.toThrow("can't seek to -5 seconds");
  await CALLS.seek(0);
  await CALLS.reset();
  expect(await seen()).toMatchObject({ volumes: ['first'] });
  expect(usePace.getState().isStopped).toBe(false);
});

test('a slide that is flipped past stops starting, and still follows its script', async () => {
  await pressAll('Home');
  const problems = deck.problems.place.textContent;
  const element = deck.elements[0] as Cluster & DrydockCluster;
  const { promise, reject } = Promise.withResolvers<never>();
  vi.spyOn(element, 'state').mockReturnValueOnce(promise);
  const cancel = vi.spyOn(element, 'cancelStart').mockImplementationOnce(() => {
    reject(new Error('the start was canceled'));
    return true;
  });
  await pressAll('ArrowRight');
  press('ArrowRight');
  await sleep(0);
  await pressAll('End');
  expect(cancel).toHaveBeenCalledOnce();
  await pressAll('Home', 'ArrowRight', 'ArrowRight');
  expect(await seen()).toEqual({ caption: 'Two volumes', volumes: ['first', 'second'], off: [] });
  expect(deck.problems.place.textContent).toBe(problems);
});

const TYPO = 'docker service scale nope=3';

/** Plays the moments of another talk on the same cluster. */
async function playTalk(format: number, ...moments: string[]) {
  await pressAll('Home');
  await CALLS.reset();
  const script = moments.map((commands, i) => `> Caption ${i}\n${commands}\n`).join('');
  const other = new Deck(
    readTalk(`---\nformat: ${format}\n---\n~~~cluster speed=15\n${script}~~~`),
  );
  const captions = [];
  for (const _moment of moments) {
    other.turn(1);
    await other.settled();
    captions.push(other.place.querySelector('.caption')!.textContent);
  }
  const problems = [...other.problems.place.querySelectorAll('li')];
  return { captions, problems: problems.map(({ textContent }) => textContent) };
}

test('in format 3, a failure replaces the caption unless it is marked', SLOW, async () => {
  const moments = [
    TYPO,
    `fails ${TYPO}`,
    'fails true',
    'false',
    `${TYPO} || true`,
    'node2& dokcer',
  ];
  expect((await playTalk(3, ...moments)).captions).toEqual([
    expect.stringMatching(/^Not as scripted, in line 6: this command exits with 1: .*manager/),
    'Caption 1',
    'Not as scripted, in line 10: this command is meant to fail, but succeeds',
    'Not as scripted, in line 12: this command exits with 1',
    'Caption 4',
    expect.stringMatching(/^Not as scripted, in line 16: .*not found/),
  ]);
});

test('earlier formats keep their captions, and list failing docker lines', SLOW, async () => {
  expect(await playTalk(2, `false\n${TYPO}\ndokcer ps`)).toEqual({
    captions: ['Caption 0'],
    problems: [
      expect.stringMatching(/^Note, line 7: this command exits with 1/),
      expect.stringMatching(/^Note, line 8: this command exits with 127/),
    ],
  });
});

test('play rejects at a command that fails', SLOW, async () => {
  await expect(CALLS.play(`true\n${TYPO}`)).rejects.toThrow('line 2: this command exits with 1');
});

test('the command event has the shell’s text, and ignores the initial commands', SLOW, async () => {
  const heard: string[] = [];
  watchCommands(startedAt(), ({ text }) => heard.push(text));
  await CALLS.reset();
  // The screen showed only this much when Return was pressed.
  noteLine('node1', 'docker p');
  await CALLS.play('docker ps');
  await CALLS.reset();
  expect(heard).toEqual(['docker ps']);
});

test('an image is looked for beside the talk, then in the site’s root, and then reported', () => {
  const text = '# Pictures\n\n![A](a%20b.png) ![B](talks/b.png)';
  const other = new Deck(readTalk(text));
  loadImages(other, text, new URL('/talks/talk.md', location.href).href);
  const images = [...other.place.querySelectorAll('img')];
  const paths = () => images.map(({ src }) => new URL(src).pathname);
  const fail = () => images[0]!.dispatchEvent(new Event('error'));
  expect(paths()).toEqual(['/talks/a%20b.png', '/talks/b.png']);
  fail();
  expect(paths()[0]).toBe('/a%20b.png');
  fail();
  expect(other.problems.place.textContent).toContain("line 3: the image a b.png can't be loaded");
});

test('an embed names each wrong attribute', () => {
  const query =
    'embed=1&view=overveiw&nodes=abc&engine=99&node=node7&seed=2&others=id+veiw+onclick';
  checkAttributes(new URLSearchParams(query), 3);
  expect(useMistakes.getState().map(({ attribute, text }) => `${attribute}: ${text}`)).toEqual([
    'view: there is no view "overveiw"; did you mean "overview"?',
    'nodes: nodes must be a whole number from 1 to 5000, not "abc"',
    'engine: Docker 99 is not simulated, so it behaves like Docker 29',
    'node: there is no node7: this cluster has nodes=3',
    'veiw: there is no such attribute; did you mean "view"?',
  ]);
});

test('an embed reports an initial command that fails', SLOW, async () => {
  await pressAll('Home');
  await CALLS.reset();
  useMistakes.setState([], true);
  const query = new URLSearchParams({ commands: `true\n${TYPO}` });
  await begin(embedOptions({ search: `?${query}`, hash: '' }));
  expect(useMistakes.getState()).toEqual([
    { attribute: 'commands', text: expect.stringMatching(/^line 2: this command exits with 1/) },
  ]);
});
