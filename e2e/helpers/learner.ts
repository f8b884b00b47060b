/** A simulated learner who works through a lab in the page, following the lab's text and solution. */
import { existsSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { expect, type Locator, type Page } from '@playwright/test';
import { cardsOf } from '../../src/labs/progress/cards.ts';
import { isSameCommand } from '../../src/labs/progress/command-attempts.ts';
import {
  fileOf,
  type Lab,
  type LabCommand,
  type LabFile,
  type LabPart,
  type LabQuestion,
  type LabShell,
  type LabStep,
  type SolutionLine,
} from '../../src/labs/lab/lab.ts';
import { parseStatement } from '../../src/sim/conditions/index.ts';
import { labAddress, ownLabFolder } from '../../src/testing/own-labs.ts';
import { expectActionInView } from './action.ts';
import { expectGoalsInView } from './goals.ts';
import { HighlightWatch } from './highlights.ts';
import { enter, fillEditor, openPage, prompt, rows } from './terminal.ts';
import { button, say } from './language-steps.ts';

export type Hands = 'clicking' | 'typing';

interface Options {
  readonly language?: string;
  /** Whether to check that each action is in view when its turn comes. */
  readonly neverScrolls?: boolean;
}

/** Timeout in virtual seconds, the same as in `drydock labs`. */
const PATIENCE = 90;
/** Polling delays to try before switching the simulation to max speed. Most commands finish within them. */
const GRACE_MS = [0, 50, 150];
/** Matches any shell prompt, including one inside a container. */
const ANY_PROMPT = /[#$] ?$/;
/** The same prompt twice. A resized terminal changes its text too, so any change isn't proof of a command. */
const EMPTY_LINE = /(?:^|\n)(.*[#$])\n\1$/;
/** The kinds of check that wait for an election. */
const ELECTIONS = ['leader', 'a manager other than node1 leads'];
const TOKEN = /SWMTKN-1-\w{50}-\w{25}/;

/** Whether this part of a step's text shows this line of its solution. */
function isShownAs(line: SolutionLine, part: LabPart): boolean {
  if (line.kind === 'write') return part.kind === 'file' && part.file.path === line.path;
  if (part.kind !== 'command') return false;
  const { node, text } = part.command;
  if (line.kind === 'chaos') return isSameCommand(text, `chaos ${line.line}`);
  return (
    line.kind === 'command' && line.command.node === node && isSameCommand(line.command.text, text)
  );
}

/** The part to read up to for a line that the text doesn't show: the next task, with the predictions about it. */
function taskAfter({ parts }: LabStep, read: number): number {
  const command = parts.findIndex(({ kind }, i) => i > read && kind === 'command');
  const before = command < 0 ? parts : parts.slice(0, command);
  return Math.max(
    read,
    before.findLastIndex(({ kind }) => kind === 'task' || kind === 'prediction'),
  );
}

export class Learner {
  private readonly page: Page;
  private readonly hands: Hands;
  private readonly options: Options;
  private readonly guide: Locator;
  private speed = '1×';
  /** The simulation speed to use when the test isn't waiting for anything. */
  private cruise = '1×';
  private readonly language: string;
  private labTexts: string | undefined;

  constructor(page: Page, hands: Hands, options: Options = {}) {
    this.page = page;
    this.hands = hands;
    this.options = options;
    this.language = options.language ?? 'en';
    // The element isn't located by ARIA role, because computing roles for the whole page on every poll would
    // take most of a lab's run time.
    this.guide = page.locator('.guide-body');
  }

  async open(lab: Lab): Promise<void> {
    const { language } = this;
    const texts = language !== 'en' && `${ownLabFolder(lab.id)}/${language}.po`;
    if (texts && existsSync(texts)) this.labTexts = texts;
    await openPage(this.page, labAddress(lab) + (language === 'en' ? '' : `&lang=${language}`));
    await prompt(this.page);
    // One node uses little CPU when idle.
    if (lab.nodes === 1 && lab.controls === undefined) this.cruise = '10×';
  }

  /**
   * Completes one lab step and clicks "Next step", which appears only when everything is done. If `screenshot` is
   * a path, saves a picture of the completed step there.
   */
  async doStep(step: LabStep, screenshot?: string): Promise<void> {
    const { guide, page } = this;
    await expect(guide.locator('h1')).toHaveText(
      say(this.labTexts ? this.language : 'en', step.title.trim(), this.labTexts),
    );
    await this.pace(this.cruise);
    await expect(page.locator('.guide-next[aria-disabled="false"]')).toBeVisible({
      timeout: 120_000,
    });
    await expect(guide.locator('[role="alert"]')).toBeHidden();
    const open = page.locator('.check:not([data-state="done"])');
    if (step.checks.length > 0) await expect(open).not.toHaveCount(0);
    const highlights = new HighlightWatch(page, step);
    await highlights.lookAtStart();
    let read = -1;
    const readTo = async (last: number) => {
      while (read < last) await this.readPart(step, ++read, highlights);
    };
    for (const line of step.solution) {
      const at = step.parts.findIndex((part, i) => i > read && isShownAs(line, part));
      if (['command', 'write', 'chaos'].includes(line.kind))
        await readTo(at < 0 ? taskAfter(step, read) : at);
      await this.follow(step, line, step.parts[at]);
      if (line.kind === 'command' && step.parts.some(({ kind }) => kind === 'prediction'))
        await this.expectOnTrack(step);
    }
    if (step.checks.some(({ store }) => store?.expectsFailure)) {
      await readTo(step.parts.length - 1);
      await page
        .locator('.break-it-step')
        .getByRole('button', { name: /break it$/i })
        .click();
    }
    await this.hurryUntil(() => open.allTextContents(), []);
    await readTo(step.parts.length - 1);
    await this.awaitVerdicts(step);
    await highlights.expectAtEnd();
    if (screenshot !== undefined) await this.photograph(screenshot);
    const next = page.locator('.guide-next[aria-disabled="false"][data-skip="false"]');
    await this.expectInView(next);
    await next.dispatchEvent('click');
  }

  private async expectInView(action: Locator): Promise<void> {
    if (this.options.neverScrolls) await expectActionInView(action);
  }

  /** Answers a part if it is a question. If it starts a card, first waits for that card and checks the screen. */
  private async readPart(step: LabStep, at: number, highlights: HighlightWatch): Promise<void> {
    const card = cardsOf(step).findIndex(([first]) => first === at);
    if (card >= 0) {
      const isOpen = async () => (await this.guide.locator('.step-card').count()) > card;
      await this.hurryUntil(isOpen, true);
      const place = `card ${card + 1} of "${step.title}"`;
      await expectGoalsInView(this.page, place);
      await highlights.expectDrawnInView(place);
    }
    if ('question' in step.parts[at]!) await this.answer(step, at);
    if (step.parts[at]!.kind === 'open') {
      await this.guide.locator('.written textarea').fill('Because.');
      await this.guide.locator('.written > button').dispatchEvent('click');
    }
    const isTurn = /task|prediction/.test(step.parts[at]!.kind) && at === taskAfter(step, at);
    if (isTurn && this.options.neverScrolls) await this.expectTaskInView();
  }

  /** A task's turn comes once the predictions about it are made, and lasts until its goals are met. */
  private async expectTaskInView(): Promise<void> {
    const task = this.guide.locator('[data-age="0"] .guide-task').first();
    const isOpen = (await this.page.locator('.check:not([data-state="done"])').count()) > 0;
    if (!isOpen || (await task.count()) === 0) return;
    await expectActionInView(task);
    await expectActionInView(this.page.locator('.guide-hint'));
  }

  /**
   * Asserts that the lab guide marks no prediction as off track, since this learner follows the instructions.
   */
  private async expectOnTrack({ title }: LabStep): Promise<void> {
    const troubles = await this.page.locator('.adviser[data-kind="trouble"]').allTextContents();
    expect.soft(troubles, `false assumptions in "${title}"`).toEqual([]);
    const blamed = await this.guide.locator('[data-verdict="off-track"] legend').allTextContents();
    expect.soft(blamed, `predictions that are off track in "${title}"`).toEqual([]);
  }

  /** Expects every prediction to be judged right. A failure doesn't stop the test. */
  private async awaitVerdicts({ title, parts }: LabStep): Promise<void> {
    if (!parts.some(({ kind }) => kind === 'prediction')) return;
    await this.hurryUntil(
      () => this.guide.locator('[data-verdict="waiting"], [data-verdict="early"]').count(),
      0,
    );
    await expect
      .soft(
        this.guide.locator(
          '.question:not([data-verdict="right"], :has(.question-objects [data-mark="right"])) .question-status',
        ),
        `verdicts in "${title}"`,
      )
      .toHaveText([], { timeout: 2000 });
  }

  /**
   * Takes a screenshot at 1x speed, because at other speeds the page shows time controls that the lab may not
   * offer.
   */
  private async photograph(path: string): Promise<void> {
    await this.pace('1×');
    await this.page.screenshot({ path });
  }

  private async follow(step: LabStep, line: SolutionLine, part?: LabPart): Promise<void> {
    const shown = part?.kind === 'command' ? part.command : undefined;
    if (shown && this.options.neverScrolls) await expectActionInView(await this.blockOf(shown));
    if (line.kind === 'command') await this.command(line.command, line.typed !== 'moment', shown);
    else if (shown) await this.command(shown, true);
    else if (line.kind === 'chaos') await this.chaos(line.line);
    else if (line.kind === 'write') await this.write(fileOf(step, line)!);
    else if (line.kind === 'pause') await this.letPass(line.seconds);
    else if (line.kind === 'wait') await this.waitFor(step, line.check.sentence);
    else if (line.kind === 'keys') {
      await this.goTo(line);
      for (const key of line.keys) await this.page.keyboard.insertText(key);
      await this.letPass(1);
    }
  }

  private async command(command: LabCommand, hasEnd: boolean, shown = command): Promise<void> {
    const { page } = this;
    const block = await this.blockOf(shown);
    await this.goTo(command);
    let before = await this.settled('');
    // Two commands can leave the same text on a phone's three rows, so separate them with an empty line.
    if (page.viewportSize()!.width <= 720) {
      await page.keyboard.press('Enter');
      await this.hurryUntil(async () => EMPTY_LINE.test(await rows(page)), true);
      before = await rows(page);
    }
    if (this.hands === 'clicking' && !shown.byHand)
      await block.locator('.command-run:enabled').dispatchEvent('click');
    else
      for (const line of (await this.asShown(command, block)).split('\n')) await enter(page, line);
    await (hasEnd ? this.settled(before) : this.letPass(1));
  }

  private async goTo({ node, slot = 0 }: LabShell): Promise<void> {
    const { page } = this;
    const name = `${node}, terminal${slot > 0 ? ` ${slot + 1}` : ''}`;
    const screen = page.locator(`.terminal-screen[aria-label="${name}"]`);
    if ((await screen.count()) === 0) {
      const tabs = page.locator('.terminal-tab', { hasText: new RegExp(`^${node}\\b`) });
      await tabs.first().click();
      while ((await tabs.count()) <= slot) await this.addTerminal(node);
      await tabs.nth(slot).click();
    }
    await screen.locator('.xterm-helper-textarea').focus();
  }

  private async addTerminal(node: string): Promise<void> {
    const name = say(this.language, 'New terminal on {terminal}').replace('{terminal}', node);
    await button(this.page, this.language, 'Terminal tools').click();
    await this.page.getByRole('menuitem', { name }).click();
  }

  /** Finds the command's code block in the step's text or, if it isn't there, in the solution. */
  private async blockOf({ node, text }: LabCommand): Promise<Locator> {
    const words = text.replace(/[.*+?^$()|[\]\\]|\{(?!\w+-token)/g, '\\$&');
    const shown = new RegExp(
      `^${words.replace(/\{\w+-token\}/g, `(${say(this.language, 'join token')} ?|SWMTKN\\S+)`)}$`,
    );
    const block = this.guide
      .locator('.command')
      .filter({ has: this.page.locator('code', { hasText: shown }) })
      .filter({ has: this.page.locator('.command-where', { hasText: node }) })
      .last();
    if ((await block.count()) === 0) await this.askForSolution();
    await expect(block, `${node}$ ${text}`).toBeVisible();
    return block;
  }

  private async askForSolution(): Promise<void> {
    const first = this.page.locator('.guide-hint');
    if ((await first.count()) > 0) await first.click();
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
      await this.goTo({ node });
      await this.settled('');
      await enter(this.page, `edit ${path}`);
      return fillEditor(this.page, text);
    }
    const name = path.replace(/^\/root\//, '');
    const block = this.guide
      .locator('.lab-file')
      .filter({ has: this.page.locator('figcaption').getByText(name, { exact: true }) })
      .first();
    await block.locator('.file-write').click();
    await expect(block).toContainText(say(this.language, 'Written'));
  }

  /** Waits for a check to pass. */
  private async waitFor({ checks }: LabStep, sentence: string): Promise<void> {
    const at = checks.findIndex((check) => check.sentence.split(' while ')[0] === sentence);
    if (at < 0) return this.waitWithoutGoal(sentence);
    const line = this.page.locator('.check').nth(at);
    await this.hurryUntil(() => line.getAttribute('data-state'), 'done');
  }

  /** The page has no verdict on a check that isn't a goal. A fixed time is enough, unless votes keep splitting. */
  private async waitWithoutGoal(sentence: string): Promise<void> {
    await this.letPass(PATIENCE / 2);
    if (!ELECTIONS.includes(parseStatement(sentence)?.statement.kind ?? '')) return;
    const leaders = this.page.locator('.terminal-tab[data-state="leader"]');
    await this.hurryUntil(() => leaders.count(), 1);
  }

  /** Answers the question at this index among the step's parts. */
  private async answer({ parts }: LabStep, at: number): Promise<void> {
    const questions = parts
      .slice(0, at + 1)
      .flatMap((part) => ('question' in part ? part.question : []));
    const question = questions.at(-1)!;
    const form = this.guide.locator('.question').nth(questions.length - 1);
    await this.expectInView(form);
    const inputs = form.locator('input');
    for (const [i, { isRight }] of question.choices.entries())
      if (isRight) await inputs.nth(i).dispatchEvent('click');
    // Only the run knows the right object, so any will do.
    if (question.click) await inputs.last().dispatchEvent('click');
    else if (question.choices.length === 0) await inputs.fill(await this.findOut(question));
    await form.locator('[type="submit"]:enabled').dispatchEvent('click');
    await expect(form.locator('fieldset')).toHaveAttribute('disabled');
  }

  /** Looks up the answer in a second terminal, because the first may be inside a container. */
  private async findOut({ answers, asks }: LabQuestion): Promise<string> {
    if (!asks) return answers[0]!;
    await this.goTo(asks);
    await this.addTerminal(asks.node);
    await expect(this.page.getByRole('tabpanel', { name: /terminal 2$/ })).toBeVisible();
    await prompt(this.page);
    // On a touch screen, a new terminal doesn't take the focus.
    await this.goTo({ node: asks.node, slot: 1 });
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
    let timer: (() => Promise<boolean>) | undefined;
    let now = '';
    const isLate = async () => (timer ??= await this.timer(PATIENCE))();
    const isSettled = async () => {
      now = await rows(this.page);
      const isNew = before === '' || (now !== before && !EMPTY_LINE.test(now));
      const isThere = ANY_PROMPT.test(now) && (isNew || (await isLate()));
      return isThere ? 'a prompt' : now;
    };
    await this.hurryUntil(isSettled, 'a prompt');
    return now;
  }

  private async letPass(seconds: number): Promise<void> {
    const hasPassed = await this.timer(seconds);
    // At max speed the clock jumps from event to event, and stops when there are none.
    await this.hurryUntil(hasPassed, true, '10×');
  }

  /** Runs the simulation at max speed only while waiting. At other times, that would just waste CPU. */
  private async hurryUntil<T>(look: () => Promise<T>, wanted: T, speed = 'max'): Promise<void> {
    for (const ms of GRACE_MS) {
      await setTimeout(ms);
      if (isDeepStrictEqual(await look(), wanted)) return;
    }
    await this.pace(speed);
    await expect
      .poll<unknown>(look, { timeout: 120_000, intervals: [100, 100, 250] })
      .toEqual(wanted);
    await this.pace(this.cruise);
  }

  /** Sets the simulation speed, using the command palette if the lab hides the time controls. */
  private async pace(speed: string): Promise<void> {
    if (speed === this.speed) return;
    const { page } = this;
    const menu = page.locator('.timeline-speed');
    const label = say(this.language, speed);
    const command = say(this.language, 'Speed {label}: {hint}').replace(/\{label\}.*/, label);
    if ((await menu.count()) === 0) {
      await page.keyboard.press('Control+Shift+K');
      await page.locator('[cmdk-input]').fill(command);
      await page.locator('[cmdk-item]', { hasText: command }).dispatchEvent('click');
    } else {
      await menu.dispatchEvent('click');
      const item = page.locator('.popup-menu button', { hasText: new RegExp(`^${label}`) });
      await item.dispatchEvent('click');
    }
    this.speed = speed;
  }

  /** Tells when this much virtual time has passed. On a calm step, which has no clock, it assumes 10× speed. */
  private async timer(seconds: number): Promise<() => Promise<boolean>> {
    const start = await this.seconds();
    const startedMs = performance.now();
    return async () => {
      const now = await this.seconds();
      const hasClock = start !== undefined && now !== undefined;
      return (hasClock ? now - start : (performance.now() - startedMs) / 100) > seconds;
    };
  }

  private async seconds(): Promise<number | undefined> {
    const [clock] = await this.page.locator('.clock').allTextContents();
    return clock?.split(':').reduce((sum, part) => 60 * sum + Number(part), 0);
  }
}
