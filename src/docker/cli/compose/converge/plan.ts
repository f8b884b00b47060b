/** A plan of Compose 5: steps that run as soon as the steps before them are done (pkg/compose/executor.go). */
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import { post, remove } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { done, working } from '../../progress/index.ts';
import { lineOf, type Container } from './containers.ts';
import type { Session } from './session.ts';

export interface Step {
  readonly work: Sys<unknown>;
  readonly after: readonly (Step | undefined)[];
  /** The progress line that shows the step's error, unless the work shows the error itself. */
  readonly subject: string | undefined;
}

export class Plan {
  private readonly session: Session;
  private readonly timeout: number | undefined;
  private readonly steps: Step[] = [];
  /** The step that stops each container, by its ID. */
  readonly stops = new Map<string, Step>();

  constructor(session: Session, timeout: number | undefined) {
    this.session = session;
    this.timeout = timeout;
  }

  add(work: Sys<unknown>, after: Step['after'], subject?: string): Step {
    const step = { work, after, subject };
    this.steps.push(step);
    return step;
  }

  *reported<T>(line: string, during: string, afterward: string, work: Sys<T>): Sys<T> {
    yield* this.session.event(working(line, during));
    const result = yield* work;
    yield* this.session.event(done(line, afterward));
    return result;
  }

  stop(container: Container): Step {
    const line = lineOf(container);
    const work = post(`/containers/${container.Id}/stop`, { query: { t: this.timeout } });
    const step =
      this.stops.get(container.Id) ??
      this.add(this.reported(line, 'Stopping', 'Stopped', work), [], line);
    this.stops.set(container.Id, step);
    return step;
  }

  remove(container: Container): Step {
    const line = lineOf(container);
    const work = remove(`/containers/${container.Id}`, { query: { force: 1 } });
    return this.add(this.reported(line, 'Removing', 'Removed', work), [this.stop(container)], line);
  }

  *run(): Sys<void> {
    const { session } = this;
    const finished = new Set<Step>();
    yield* session.together(this.steps, function* (step) {
      while (step.after.some((other) => other && !finished.has(other))) yield* sys.poll([]);
      try {
        yield* step.work;
      } catch (error) {
        if (step.subject && error instanceof CliError)
          yield* session.event({ id: step.subject, status: 'error', text: error.message });
        throw error;
      }
      finished.add(step);
    });
  }
}
