/** The working stack with steady traffic, as a snapshot that every run starts from. */
import { ALLOW_APPS, appLine, trafficLine } from '../../api/index.ts';
import type { Sandbox } from '../../host/index.ts';
import type { PlannedService, StackPlan, StackTarget } from '../stack/plan.ts';
import { whyDown } from './causes.ts';
import { Recording, stepOrThrow } from './recording.ts';
import type { Cause, Note, Variant } from './report.ts';
import { lastEnded, type ServiceState } from './service-state.ts';
import { APP_START_US, CONTAINER_START_MS, healthOf, startUsOf } from './timing.ts';

export const FAST: Variant = { start: 'fast', sigterm: 'graceful' };

const QUOTED_CHARACTERS = 300;

export interface Baseline {
  readonly snapshot: number;
  readonly at: number;
  readonly nodes: readonly string[];
  readonly leader: string;
  /** The services that run. Only these are broken and judged. */
  readonly states: readonly ServiceState[];
  /** The targets that answer. */
  readonly targets: readonly Target[];
  /** The reasons that services don't work to begin with. */
  readonly broken: readonly Cause[];
  readonly monitors: readonly string[];
  readonly notes: readonly Note[];
}

interface Target extends StackTarget {
  readonly name: string;
  /** The `chaos` command that starts its traffic. */
  readonly line: string;
}

/** The `chaos` commands that put a variant's assumptions into effect. */
export const variantLines = (services: readonly PlannedService[], variant: Variant): string[] => [
  `start-time ${CONTAINER_START_MS[variant.start]}ms`,
  ...services
    .filter(({ isPlaceholder }) => isPlaceholder)
    .map((service) =>
      appLine(service.spec.Name!, {
        startUs: startUsOf(service, variant.start),
        sigterm: service.sigterm ?? variant.sigterm,
      }),
    ),
];

/** Throws `Refused` if Docker rejects the stack. */
export async function deploy(sandbox: Sandbox, plan: StackPlan): Promise<void> {
  const { files, setup, services } = plan;
  const apps = services
    .filter(({ isPlaceholder }) => isPlaceholder)
    .map(({ spec, ports, needs, role }) =>
      appLine(spec.Name!, { ports, calls: needs, isJob: role === 'job', isReplaced: true }),
    );
  await stepOrThrow(sandbox, {
    restore: 0,
    files,
    chaos: [ALLOW_APPS, ...apps, ...variantLines(services, FAST)],
    commands: [...setup, { node: 'node1', command: plan.deploy }],
  });
}

function targetsOf(targets: readonly StackTarget[], states: readonly ServiceState[]): Target[] {
  return states.flatMap(({ service }) =>
    targets
      .filter((target) => target.service === service.name)
      .map((target, i) => {
        const { via, isPublic, status, protocol, port, timeoutUs } = target;
        const name = i === 0 ? service.name : `${service.name}.${i + 1}`;
        const line = trafficLine({
          ...(protocol === 'tcp' ? { port, protocol, timeoutUs } : target),
          name,
          service: via === 'internal' ? service.spec.Name : undefined,
          // Requests take most of a run's CPU time, above all those that lead to further calls.
          rate: isPublic && service.needs.length === 0 ? 2 : 1,
          expect: status === undefined || protocol === 'tcp' ? undefined : [status, status],
        });
        return { ...target, name, line };
      }),
  );
}

/** Waits for a deployed stack to come up, starts its traffic, and takes the snapshot. */
export async function takeBaseline(
  sandbox: Sandbox,
  stack: Pick<StackPlan, 'services' | 'targets'>,
  snapshot: number,
): Promise<Baseline> {
  const lasting = stack.services.filter(
    ({ role, spec }) => role !== 'job' && spec.Mode.Replicated?.Replicas !== 0,
  );
  const recording = new Recording(sandbox, lasting, stack.targets, 'fast');
  await recording.step({});
  await recording.settle();
  const started = recording.states;
  const tried = targetsOf(stack.targets, started);
  await recording.step({ chaos: tried.map(({ line }) => line) });
  await recording.settle();
  // A task in a restart loop runs now and then, but not for this long.
  const states = recording.states.filter(({ working }, i) =>
    working.some(({ id }) => started[i]!.working.some((task) => task.id === id)),
  );
  const down = recording.states.filter((state) => !states.includes(state));
  const targets = tried.filter(({ name }) => !recording.recentFailure(name));
  const failing = states.flatMap(({ service }): Cause[] => {
    const failure = tried
      .filter((target) => target.service === service.name)
      .map((target) => ({ ...recording.recentFailure(target.name), target }))
      // A server's own 404 only says that the path was a wrong guess. A proxy's says that the route is missing.
      .find(({ target, reason }) =>
        reason === 'invalid' ? service.isPlaceholder || target.proxy || target.status : reason,
      );
    return failure ? [{ kind: 'no-answer', service: service.name, error: failure.why! }] : [];
  });
  const broken = [...failing];
  for (const state of down) broken.push((await loggedError(sandbox, state)) ?? whyDown(state));
  // untranslated: chaos commands
  const restart = ['traffic stop', 'traffic reset', ...targets.map(({ line }) => line)];
  await recording.step({ chaos: targets.length < tried.length ? restart : [], keep: snapshot });
  const { model, now } = recording;
  const leftOut = stack.services.filter(
    (each) => !states.some(({ service }) => service.name === each.name),
  );
  return {
    snapshot,
    at: now,
    nodes: model.nodes.filter(({ membership }) => membership === 'active').map(({ name }) => name),
    leader: model.leader!,
    states,
    targets,
    broken,
    monitors: lasting.filter(({ isMonitor }) => isMonitor).map(({ name }) => name),
    notes: [
      ...states.flatMap((state) => notesOn(state, targets)),
      ...leftOut.map(({ name }) => ({ kind: 'left-out', service: name }) as const),
      { kind: 'variants' },
      { kind: 'balancer' },
      { kind: 'few-requests' },
    ],
  };
}

/** The error that a service's last container printed before it exited. */
async function loggedError(sandbox: Sandbox, state: ServiceState): Promise<Cause | undefined> {
  const { node, container } = lastEnded(state) ?? {};
  if (!node || !container?.exitCode || state.service.isPlaceholder) return undefined;
  const search = "grep -iE -m 1 -A 2 'error|fatal|emerg|denied|not found'";
  const command = `docker logs ${container.id} 2>&1 | ${search}`;
  const { stdout } = await sandbox.step({ commands: [{ node, command }] });
  const error = stdout.replace(/\s+/g, ' ').trim().slice(0, QUOTED_CHARACTERS);
  return error ? { kind: 'task-logs', service: state.service.name, error } : undefined;
}

function notesOn({ service: planned, working, facts }: ServiceState, targets: readonly Target[]) {
  const notes: Note[] = [];
  const service = planned.name;
  const startUs = startUsOf(planned, 'slow');
  if (planned.isPlaceholder && planned.startUs === undefined && startUs < APP_START_US.slow)
    notes.push({ kind: 'start-limited', service, startUs });
  if (healthOf(planned.spec) && !healthOf(facts.record.Spec))
    notes.push({ kind: 'own-check', service });
  if (working.length < facts.desired)
    notes.push({ kind: 'partly-up', service, running: working.length, desired: facts.desired });
  if (!targets.some((target) => target.service === service))
    notes.push({ kind: 'no-traffic', service });
  return notes;
}
