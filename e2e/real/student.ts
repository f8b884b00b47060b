/** A student who works through labs by hand. The page's text is kept after each command, and a screenshot after each step. */
import { appendFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import { enter, front, prompt, rows } from '../helpers/terminal.ts';

/** The time that the adviser and the story take to react to a command. */
const REACTION_MS = 1000;

export class Student {
  readonly page: Page;
  readonly guide;
  readonly adviser;
  readonly story;
  private seen = 0;

  constructor(page: Page) {
    this.page = page;
    this.guide = page.getByRole('complementary', { name: 'Guide' });
    this.adviser = page.locator('.adviser-place');
    this.story = page.locator('.story');
  }

  private note(what: string, text: string): string {
    const number = String(++this.seen).padStart(3, '0');
    appendFileSync(test.info().outputPath('seen.txt'), `\n=== ${number} ${what}\n${text}\n`);
    return number;
  }

  async look(what: string): Promise<void> {
    const number = this.note(what, await this.page.locator('body').innerText());
    await this.page.screenshot({ path: test.info().outputPath(`${number}.png`) });
  }

  /** Types a line, and returns the terminal's text once the prompt is back. */
  async run(line: string, node = 'node1'): Promise<string> {
    await front(this.page, node);
    await prompt(this.page);
    await this.page.keyboard.press('Control+l');
    await expect.poll(() => rows(this.page)).toMatch(/^\[node\d+\] ~ #$/);
    await enter(this.page, line);
    await expect.poll(() => rows(this.page)).not.toMatch(/^\[node\d+\] ~ #$/);
    await prompt(this.page);
    await this.page.waitForTimeout(REACTION_MS);
    this.note(`${node}$ ${line}`, await this.page.locator('body').innerText());
    return rows(this.page);
  }

  async choose(answer: string): Promise<void> {
    await this.guide.getByRole('radio', { name: answer }).last().check();
    await this.guide.getByRole('button', { name: /^(Confirm prediction|Check answer)$/ }).click();
  }

  async answer(text: string): Promise<void> {
    await this.guide.locator('.question input').last().fill(text);
    await this.guide.getByRole('button', { name: 'Check answer' }).click();
  }

  /** Runs an action of the command palette, which reaches what a calm screen leaves out. */
  async search(label: string): Promise<void> {
    await this.page.keyboard.press('Control+Shift+K');
    await this.page.locator('[cmdk-input]').fill(label);
    // The manual's results come last, and may quote the label.
    await this.page.locator('[cmdk-item]', { hasText: label }).first().click();
  }

  /** Asks why the latest command failed, and checks the cause that is named. */
  async why(cause: RegExp): Promise<void> {
    const panel = this.page.getByRole('complementary', { name: 'Explanation' });
    const name = /^Why(\?|, step by step)$/;
    const [own, any] = [this.adviser.or(this.story), this.page].map((place) =>
      place.getByRole('button', { name }).filter({ visible: true }).first(),
    );
    // The picture also has buttons for earlier failures.
    const button = (await own!.isVisible()) ? own! : any!;
    // A calm step has no story, and the adviser is silent about a failure that the step asks for.
    const isSilent = !(await this.story.isVisible()) && !(await button.isVisible());
    // A notice, such as that of a built-in image, can be first among the adviser's notes.
    const next = this.adviser.getByRole('button', { name: /^Next \(/ });
    if (isSilent || (button === any && (await next.isVisible())))
      await this.search('Explain the latest failure');
    // The story's button is hidden once the adviser shows its own, so look again if that happens mid-click.
    else await expect(() => button.click({ timeout: 5000 })).toPass({ timeout: 20_000 });
    await expect(panel).toContainText('As of');
    await this.look('Why?');
    const text = await panel.innerText();
    expect.soft(text).toMatch(cause);
    expect.soft(text).not.toContain('The cause is unknown');
    await panel.getByRole('button', { name: 'Close the explanation' }).click();
  }

  /** An experiment runs in the simulator, so it shows nothing about real engines. */
  async skipExperiment(): Promise<void> {
    const heading = this.guide.getByRole('heading', { level: 1 });
    const title = await heading.innerText();
    await this.guide.locator('.guide-next').click();
    await expect(heading).not.toHaveText(title);
  }

  /** Goes on to the next step, which must not take Skip. Every prediction must have come true. */
  async next(timeout = 15_000): Promise<void> {
    const heading = this.guide.getByRole('heading', { level: 1 });
    const title = await heading.innerText();
    const button = this.guide.locator('.guide-next');
    await expect.soft(button, title).toHaveText('Next step', { timeout });
    // Only a teacher judges a written answer.
    const open = this.guide.locator('.question:not([data-verdict="right"], .written)');
    await expect.soft(open, title).toHaveCount(0, { timeout });
    await this.look(`end of "${title}"`);
    await button.click();
    await expect(heading).not.toHaveText(title);
  }
}
