/** The initiative that a lesson expects of its reader: filling in templates, and removing leftover containers. */
import { singleQuote } from '../../lib/base';
import type { LabCommand, LabStep } from '../lab/lab';
import { Blanks } from './blanks';
import { Judge } from './judge';
import type { LessonCluster, Typed, Typist } from './typist';
import type { Verdict } from './verdict';

export interface Played extends Pick<Typed, 'command' | 'printed'>, Partial<Pick<Typed, 'facts'>> {
  /** `setup`: a setup script failed, rather than one of the lab's commands. */
  readonly end: Typed['end'] | 'skipped' | 'setup';
  readonly verdict: Verdict;
}

/** The exit code of `docker run` if Docker itself fails. */
const NOT_STARTED = 125;

export class Reader {
  private readonly judge: Judge;
  private readonly blanks: Blanks;

  constructor(
    private readonly cluster: LessonCluster,
    private readonly typist: Typist,
  ) {
    this.judge = new Judge(cluster);
    this.blanks = new Blanks(cluster);
  }

  async assess(typed: Typed, step: LabStep, written = typed.command): Promise<Played> {
    const { command } = typed;
    let verdict = await this.judge.judge(typed, textBelow(written, step));
    const container = command.source && leftoverOf(verdict);
    const isCleared = container !== undefined && (await this.worksWithout(container, command));
    if (isCleared) verdict = { kind: 'unknown', reason: { kind: 'leftover', container } };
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
  private async worksWithout(container: string, command: LabCommand): Promise<boolean> {
    // A container that can't get its port is still created, and keeps its name.
    // untranslated: a command
    const failed = '$(docker ps -lqf status=created)';
    await this.cluster.exec(command.node, `docker rm -f ${singleQuote(container)} ${failed}`);
    const again = await this.typist.type(command, false, false);
    return (await this.judge.judge(again, '')).kind === 'works';
  }
}

/** The container that has the name or port that a command needed. */
function leftoverOf(verdict: Verdict): string | undefined {
  if (verdict.kind !== 'unknown' || verdict.reason?.kind !== 'fact') return undefined;
  const { fact } = verdict.reason;
  if (fact.kind === 'port-held-by-container' && 'holder' in fact) return String(fact.holder);
  return fact.kind === 'name-taken' && 'name' in fact ? String(fact.name) : undefined;
}

function textBelow(command: LabCommand, { parts }: LabStep): string {
  const at = parts.findIndex((part) => part.kind === 'command' && part.command === command);
  const next = parts[at + 1];
  return next?.kind === 'prose' ? next.markdown : '';
}
