/**
 * Test helper that plays a lab's solution as a user would: it types into xterm and the editor, and waits for
 * each step's checks.
 */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { joinBackend } from '../../src/testing/real/member';

import { parseLab } from '../../src/labs/format/read-lab';
import {
  fileOf,
  solutionOf,
  type Check,
  type LabCommand,
  type SolutionLine,
} from '../../src/labs/lab';
import type { LabView } from '../../src/labs/view';
import { edit, prompt, type } from '../terminal';
import { ADDRESS } from './address';

const TOKEN = /SWMTKN-1-[a-z0-9]{50}-[a-z0-9]{25}/;
const COMMAND_MS = 240_000;

const textOf = (lab: string, file: string) =>
  readFileSync(new URL(`../../src/labs/content/${lab}/${file}`, import.meta.url), 'utf8');

const STEP_MS = 300_000;
/** On real engines a list can lag behind a change, so the command is retried, as a user would do. */
const ASK_AGAIN_MS = 15_000;

async function stepDone(page: Page, last: LabCommand | undefined): Promise<void> {
  const open = page.locator('.guide-checks .check:not([data-state="done"])');
  const looks = last !== undefined && /^docker \w+ (ls|ps)\b/.test(last.text);
  for (let ms = 0; looks && ms < STEP_MS; ms += ASK_AGAIN_MS) {
    const isDone = await expect(open)
      .toHaveCount(0, { timeout: ASK_AGAIN_MS })
      .then(
        () => true,
        () => false,
      );
    if (isDone) return;
    await type(page, last.node, last.text);
    await prompt(page, COMMAND_MS);
  }
  await expect(open).toHaveCount(0, { timeout: STEP_MS });
}

/**
 * Waits until the check passes. The cluster is observed through a second backend connection, with the same
 * user's cookie.
 */
async function wait(page: Page, check: Check): Promise<void> {
  const [cookie] = await page.context().cookies();
  const member = `${cookie!.name}=${cookie!.value}`;
  const cluster = await joinBackend(`${ADDRESS}/`, 1, member);
  let screens: LabView['screens'] = {};
  cluster.subscribe((update) => (screens = update.screens));
  await cluster.start();
  const isSo = () => check.evaluate({ screens, printed: {} }).done;
  await expect.poll(isSo, { timeout: COMMAND_MS, message: check.sentence }).toBe(true);
  await cluster.stop();
}

/** Continues from a lab's last step into its sequel. */
export async function goOn(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Next step' }).click();
  await page.locator('.guide-on').click();
}

/** Plays the lab and returns its number of steps. */
export async function play(page: Page, id: string): Promise<number> {
  const beside = new Map([['solution.txt', textOf(id, 'solution.txt')]]);
  const lab = parseLab(id, textOf(id, 'lab.md'), beside);
  const tokens = new Map<string, string>();
  let steps = 0;
  let last: LabCommand | undefined;
  const fill = async (text: string): Promise<string> => {
    const role = /\{(\w+)-token\}/.exec(text)?.[1];
    if (role === undefined) return text;
    if (!tokens.has(role)) {
      const screen = await type(page, 'node1', `docker swarm join-token -q ${role}`, TOKEN);
      tokens.set(role, TOKEN.exec(screen.replace(/\n/g, ''))![0]);
    }
    return text.replace(`{${role}-token}`, tokens.get(role)!);
  };
  const carryOut = async (line: SolutionLine) => {
    if (line.kind === 'step') {
      if (steps++ > 0) {
        await stepDone(page, last);
        await page.getByRole('button', { name: 'Next step' }).click();
      }
      console.log(line.title);
      await expect(page.getByRole('heading', { name: line.title })).toBeVisible();
    } else if (line.kind === 'write') {
      const file = fileOf(lab.steps[steps - 1], line)!;
      await edit(page, file.node, file.path.replace('/root/', ''), file.text);
    } else if (line.kind === 'wait') await wait(page, line.check);
    else if (line.kind !== 'command') throw new Error(`no real lab has a line ${line.kind}`);
    else {
      const { node, text } = line.command;
      last = { node, text: await fill(text) };
      await type(page, node, last.text);
      await prompt(page, COMMAND_MS);
    }
  };
  for (const line of solutionOf(lab)) await carryOut(line);
  await stepDone(page, last);
  return steps;
}
