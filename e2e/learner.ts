/** A simulated learner who works through a lab in the page, following the lab's text and solution. */
import { isDeepStrictEqual } from 'node:util';
import { expect, type Locator, type Page } from '@playwright/test';
import {
  fileOf,
  type Lab,
  type LabCommand,
  type LabFile,
  type LabQuestion,
  type LabStep,
  type SolutionLine,
} from '../src/labs/lab';
import { enter, fillEditor, openPage, prompt, rows } from './terminal';

export type Hands = 'clicking' | 'typing';

/** Timeout in virtual seconds, the same as in `drydock labs`. */
const PATIENCE = 90;
/** Matches any shell prompt, including one inside a container. */
const ANY_PROMPT = /[#$] ?$/;
const TOKEN = /SWMTKN-1-\w{50}-\w{25}/;

export class Learner {
  private readonly guide: Locator;

  constructor(
    private readonly page: Page,
    private readonly hands: Hands,
  ) {
    // The element isn't located by ARIA role, because computing roles for the whole page on every poll would
    // take most of a lab's run time.
    this.guide = page.locator('.guide-body');
  }

  async open({ id }: Lab): Promise<void> {
    await openPage(this.page, `./?lab=${id}`);
    await prompt(this.page);
  }

  /** Completes one lab step and clicks "Next step", which appears only when everything is done. */
  async doStep(step: LabStep): Promise<void> {
    const { guide, page } = this;
    await expect(guide.getByRole('heading', { level: 1 })).toHaveText(step.title.trim());
    await expect(guide.getByText('Setting up the lab')).toBeHidden({ timeout: 120_000 });
    await expect(guide.getByRole('alert')).toBeHidden();
    const open = guide.locator('.check:not([data-state="done"])');
    if (step.checks.length > 0) await expect(open).not.toHaveCount(0);
    await this.answer(step, 'prediction');
    for (const line of step.solution) await this.follow(step, line);
    await this.hurryUntil(() => open.allTextContents(), []);
    await this.answer(step, 'question');
    await page.locator('.guide-next', { hasText: 'Next step' }).click({ timeout: 60_000 });
  }

  private async follow(step: LabStep, line: SolutionLine): Promise<void> {
    if (line.kind === 'command') await this.command(line.command, line.typed !== 'moment');
    else if (line.kind === 'chaos') await this.chaos(line.line);
    else if (line.kind === 'write') await this.write(fileOf(step, line)!);
    else if (line.kind === 'pause') await this.letPass(line.seconds);
    else if (line.kind === 'wait') await this.waitFor(step, line.check.sentence);
    else if (line.kind === 'keys') {
      await this.goTo(line.node);
      for (const key of line.keys) await this.page.keyboard.insertText(key);
      await this.letPass(1);
    }
  }

  private async command(command: LabCommand, hasEnd: boolean): Promise<void> {
    const { page } = this;
    const block = await this.blockOf(command);
    await this.goTo(command.node);
    const before = await this.settled('');
    if (this.hands === 'clicking' && !command.byHand)
      await block.getByRole('button', { name: 'Run' }).click();
    else
      for (const line of (await this.asShown(command, block)).split('\n')) await enter(page, line);
    await (hasEnd ? this.settled(before) : this.letPass(1));
  }

  private async goTo(node: string): Promise<void> {
    const screen = this.page.locator(`.terminal-screen[aria-label="${node}, terminal"]`);
    if ((await screen.count()) === 0)
      await this.page.locator('.terminal-tab', { hasText: `${node},` }).click();
    await screen.locator('.xterm-helper-textarea').focus();
  }

  /** Finds the command's code block in the step's text or, if it isn't there, in the solution. */
  private async blockOf({ node, text }: LabCommand): Promise<Locator> {
    const words = text.replace(/[.*+?^$()|[\]\\]|\{(?!\w+-token)/g, '\\$&');
    const shown = new RegExp(`^${words.replace(/\{\w+-token\}/g, '(join token ?|SWMTKN\\S+)')}$`);
    const block = this.guide
      .locator('.command')
      .filter({ has: this.page.locator('code', { hasText: shown }) })
      .filter({ has: this.page.locator('.command-where', { hasText: node }) })
      .first();
    if ((await block.count()) === 0) await this.askForSolution();
    await expect(block, `${node}$ ${text}`).toBeVisible();
    return block;
  }

  private async askForSolution(): Promise<void> {
    const more = this.guide.locator('.guide-hints > button');
    while ((await more.count()) > 0) await more.click();
  }

  /** Returns the command as the guide shows it, with the actual tokens filled in. */
  private async asShown({ text }: LabCommand, block: Locator): Promise<string> {
    if (!text.includes('-token}')) return text;
    await expect(block).toContainText(TOKEN);
    return (await block.locator('code').textContent())!;
  }

  private chaos(line: string): Promise<void> {
    return this.command({ node: 'node1', text: `chaos ${line}` }, true);
  }

  private async write({ node, path, text }: LabFile): Promise<void> {
    if (this.hands === 'typing') {
      await this.goTo(node);
      await this.settled('');
      await enter(this.page, `edit ${path}`);
      return fillEditor(this.page, text);
    }
    const name = path.replace(/^\/root\//, '');
    const block = this.guide
      .locator('.lab-file')
      .filter({ has: this.page.locator('figcaption').getByText(name, { exact: true }) })
      .first();
    await block.getByRole('button', { name: /Write it for me|Written/ }).click();
    await expect(block).toContainText('Written');
  }

  /** Waits for a check to pass. If the step doesn't have that check, waits for a fixed time instead. */
  private async waitFor({ checks }: LabStep, sentence: string): Promise<void> {
    const at = checks.findIndex((check) => check.sentence === sentence);
    if (at < 0) return this.letPass(PATIENCE / 2);
    const line = this.guide.locator('.check').nth(at);
    await this.hurryUntil(() => line.getAttribute('data-state'), 'done');
  }

  private async answer({ parts }: LabStep, kind: 'question' | 'prediction'): Promise<void> {
    for (const [i, part] of parts.filter((each) => 'question' in each).entries()) {
      if (part.kind !== kind) continue;
      const place = this.guide.locator('.question').nth(i);
      const { choices } = part.question;
      const right = choices.flatMap(({ isRight }, at) => (isRight ? at : []));
      for (const at of right) await place.locator('input').nth(at).click();
      if (right.length > 1) await place.getByRole('button', { name: 'Check answer' }).click();
      if (choices.length === 0) {
        await place.getByRole('textbox').fill(await this.findOut(part.question));
        await place.getByRole('button', { name: 'Answer' }).click();
      }
      await expect(place).toHaveAttribute('data-verdict', /right|predicted/);
    }
  }

  /** Looks up the answer in a second terminal, because the first may be inside a container. */
  private async findOut({ answers, asks }: LabQuestion): Promise<string> {
    if (!asks) return answers[0]!;
    await this.goTo(asks.node);
    await this.page.getByRole('button', { name: `New terminal on ${asks.node}` }).click();
    await expect(this.page.getByRole('tabpanel', { name: /terminal 2$/ })).toBeVisible();
    await prompt(this.page);
    const before = await rows(this.page);
    await enter(this.page, asks.text);
    await this.settled(before);
    const told = (await rows(this.page)).split('\n').at(-2)!;
    await this.page.locator('.terminal-end').click();
    return told;
  }

  /**
   * Waits until the terminal's text has changed and ends in a prompt. A terminal full of identical lines
   * never changes, so after a timeout the prompt alone is enough.
   */
  private async settled(before: string): Promise<string> {
    let end: number | undefined;
    let now = '';
    const isLate = async () => {
      const seconds = await this.seconds();
      return seconds > (end ??= seconds + PATIENCE);
    };
    const isSettled = async () => {
      now = await rows(this.page);
      const isThere = ANY_PROMPT.test(now) && (now !== before || (await isLate()));
      return isThere ? 'a prompt' : now;
    };
    await this.hurryUntil(isSettled, 'a prompt');
    return now;
  }

  private async letPass(seconds: number): Promise<void> {
    const end = (await this.seconds()) + seconds;
    // At max speed the clock jumps from event to event, and stops when there are none.
    await this.hurryUntil(async () => (await this.seconds()) > end, true, '10×');
  }

  /**
   * Runs the simulation at max speed only while waiting. Max speed during reading and clicking would just
   * waste CPU.
   */
  private async hurryUntil<T>(look: () => Promise<T>, wanted: T, speed = 'max'): Promise<void> {
    if (isDeepStrictEqual(await look(), wanted)) return;
    const pace = async (label: string) => {
      await this.page.locator('.bar-speed').dispatchEvent('click');
      const item = this.page.locator('.popup-menu button', { hasText: new RegExp(`^${label}`) });
      await item.dispatchEvent('click');
    };
    await pace(speed);
    await expect
      .poll<unknown>(look, { timeout: 120_000, intervals: [100, 100, 250] })
      .toEqual(wanted);
    await pace('1×');
  }

  private async seconds(): Promise<number> {
    const clock = (await this.page.locator('.bar-clock').textContent()) ?? '';
    return clock.split(':').reduce((sum, part) => 60 * sum + Number(part), 0);
  }
}
