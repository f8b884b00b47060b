/** The initiative that a lesson expects of its reader: filling in templates, and removing leftover containers. */
import { singleQuote } from '../../lib/base/index.ts';
import type { Lab, LabCommand, LabPart, LabStep } from '../lab/lab.ts';
import { isNested, openersOf } from '../lab/place.ts';
import { Blanks } from './blanks.ts';
import { blockerIn, contextOf, NO_CONTEXT } from './faults.ts';
import { Judge } from './judge.ts';
import type { LessonCluster, Typed, Typist } from './typist.ts';
import type { Verdict } from './verdict.ts';

export interface Played extends Pick<Typed, 'command' | 'printed'>, Partial<Pick<Typed, 'facts'>> {
  /** `setup`: a setup script failed, rather than one of the lab's commands. */
  readonly end: Typed['end'] | 'skipped' | 'setup';
  readonly verdict: Verdict;
}

/** The exit code of `docker run` if Docker itself fails. */
const NOT_STARTED = 125;

export class Reader {
  private readonly lab: Lab;
  private readonly cluster: LessonCluster;
  private readonly typist: Typist;
  /** Whether the latest command of the lesson wasn't typed. */
  hasWithheld = false;
  private readonly openers: ReadonlyMap<LabCommand, LabCommand>;
  private readonly working = new Set<LabCommand>();
  private readonly judge: Judge;
  private readonly blanks: Blanks;

  constructor(lab: Lab, cluster: LessonCluster, typist: Typist) {
    this.lab = lab;
    this.cluster = cluster;
    this.typist = typist;
    this.openers = openersOf(lab);
    this.judge = new Judge(cluster);
    this.blanks = new Blanks(cluster);
  }

  /** The result of a command whose prompt isn't open. Undefined if it can be typed. */
  async withhold(command: LabCommand): Promise<Played | undefined> {
    if (!command.source) return undefined;
    this.hasWithheld = false;
    const opener = this.openers.get(command);
    if (opener && (await this.typist.isAtPromptOf(opener, command))) return undefined;
    // An image that opened no prompt leaves its reader on the node.
    if (!isNested(command) && (!opener || this.working.has(opener))) return undefined;
    this.hasWithheld = true;
    const verdict = { kind: 'earlier', command: opener, lacks: 'prompt' } as const;
    return { command, end: 'skipped', printed: '', verdict };
  }

  async assess(typed: Typed, step: LabStep, written = typed.command): Promise<Played> {
    const { command } = typed;
    const context = contextOf(written, step.parts, () => this.textUpTo(step));
    let verdict = await this.judge.judge(typed, context);
    if (verdict.kind === 'works') this.working.add(written);
    const opener = written.isUnsure && this.openers.get(written);
    if (opener && typed.facts?.within !== undefined && /works|unknown|fails/.test(verdict.kind)) {
      const isLikely = verdict.kind === 'works' && !isNested(written);
      verdict = { kind: isLikely ? 'works' : 'unknown', reason: { kind: 'guessed', opener } };
    }
    const container = command.source && leftoverOf(verdict);
    const again = container === undefined ? undefined : await this.retryWithout(container, command);
    const isCleared = again?.kind === 'works';
    if (isCleared)
      verdict = { kind: 'unknown', reason: { kind: 'leftover', container: container! } };
    // The leftover only hid the lesson's own fault.
    else if (again?.kind === 'fails') verdict = again;
    // A container that crashed is often the one that the lesson examines next.
    const hasRun = typed.facts?.docker.some(
      (call) => call.command.endsWith(' run') && call.status !== NOT_STARTED,
    );
    this.blanks.note(
      command,
      isCleared || verdict.kind === 'works' || hasRun === true,
      typed.facts,
    );
    return { ...typed, command: written, verdict };
  }

  /** Plays a command that isn't in the lab's solution. */
  async tryOffered(command: LabCommand, step: LabStep): Promise<Played> {
    const withheld = command.isSkipped ? undefined : await this.withhold(command);
    if (withheld) return withheld;
    // Leaving a container can remove it, and a blank must not get its name.
    if (command.isTemplate && !command.isSkipped) await this.typist.arrive(command);
    const text = command.isTemplate ? await this.blanks.fill(command) : undefined;
    if (text === undefined) {
      if (command.isTemplate) this.blanks.note(command, false);
      return { command, end: 'skipped', printed: '', verdict: await this.judge.skip(command) };
    }
    const typed = await this.typist.type({ ...command, text, isTemplate: false }, false, false);
    const played = await this.assess(typed, step, command);
    const { verdict, printed } = played;
    if (verdict.kind === 'works' && typed.end !== 'failed')
      return { ...played, verdict: { kind: 'works', reason: { kind: 'filled', command: text } } };
    // The value was a guess, so a failure neither blames the lesson nor changes the exit code.
    const doubted: Verdict =
      verdict.kind === 'fails' ? { kind: 'unknown', reason: verdict.reason } : verdict;
    return { command, end: 'skipped', printed, verdict: doubted };
  }

  /** Lessons often clean up in prose or in Docker Desktop. Without a retry, the rest would go untested. */
  private async retryWithout(container: string, command: LabCommand): Promise<Verdict> {
    // A container that can't get its port is still created, and keeps its name.
    // untranslated: a command
    const failed = '$(docker ps -lqf status=created)';
    await this.cluster.exec(command.node, `docker rm -f ${singleQuote(container)} ${failed}`);
    const again = await this.typist.type(command, false, false);
    return this.judge.judge(again, NO_CONTEXT);
  }

  private textUpTo(step: LabStep): string {
    const { steps } = this.lab;
    const parts = steps.slice(0, steps.indexOf(step) + 1).flatMap((each) => each.parts);
    return parts.map(textOfPart).join('\n');
  }
}

function leftoverOf(verdict: Verdict): string | undefined {
  const reason = verdict.kind === 'unknown' ? verdict.reason : undefined;
  return reason?.kind === 'fact' ? blockerIn(reason.fact) : undefined;
}

function textOfPart(part: LabPart): string {
  if (part.kind === 'command') return part.command.text;
  return part.kind === 'file' ? part.file.text : part.kind === 'prose' ? part.markdown : '';
}
