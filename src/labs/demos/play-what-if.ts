/** Plays what-ifs on a simulated cluster, and sums up each side. */
import { SECOND_US } from '../../lib/base';
import { FRAME_US, parseRun, serialiseRun, setupCommand } from '../../host';
import type { Demo, Fork, Scene, SimulatedHost } from '../../host';
import { fillParameter, requestOf, type WhatIf } from './what-if';

/** Replaces the host's run with a demo's swarm, as it is before the first beat. */
export async function prepareDemo(host: SimulatedHost, demo: Demo, seed: number): Promise<void> {
  const { marks: _marks, ...run } = parseRun(await host.saveRun())!;
  const scenario = { ...run.scenario, seed, nodes: demo.managers + demo.workers };
  await host.loadRun(serialiseRun({ ...run, scenario, inputs: [], until: SECOND_US }));
  let { text } = await host.chaos(setupCommand(demo));
  while (!/^(Demo (finished|failed)|chaos:)/m.test(text)) {
    host.pause();
    await host.runTo((await host.clock()).now + SECOND_US);
    ({ text } = await host.chaos('demo more'));
  }
  host.pause();
  if (!text.includes('Demo finished')) throw new Error(text.trim().split('\n').at(-1));
}

/** Throws an error for the user if the side can't be played, or if its change fails. */
export async function playSide(
  host: SimulatedHost,
  whatIf: WhatIf,
  isChanged: boolean,
  value: number,
): Promise<Fork> {
  const request = requestOf(whatIf, isChanged, value);
  const fork = await host.fork(request);
  if (typeof fork === 'string') throw new Error(fork);
  // A command may fail as a result of the fault, but not before it, and a change must work.
  const isChange = (text: string) =>
    whatIf.actions.some(
      (each) => each.isChange && fillParameter(whatIf, each.text, value) === text,
    );
  const failed = fork.commands.find(
    ({ at, text, end }) =>
      end?.isOk === false && (at < whatIf.from || (isChanged && isChange(text))),
  );
  if (failed) throw new Error(`"${failed.text}" failed: ${failed.output.trim()}`);
  return fork;
}

/** Whether a running leader can reach a quorum. */
export function acceptsWrites({ partitions }: Scene): boolean {
  const managers = partitions.map((side) =>
    side.filter(({ role }) => role !== '' && role !== 'worker'),
  );
  return managers.some((side) => {
    const running = side.filter(({ power }) => power === 'on');
    return (
      running.some(({ role }) => role === 'leader') && 2 * running.length > managers.flat().length
    );
  });
}

export const secondsWithoutLeader = (frames: readonly Scene[]): number =>
  Math.round((frames.filter((frame) => !acceptsWrites(frame)).length * FRAME_US) / SECOND_US);

/** The figure that sides and seeds are compared by: failed requests if there is traffic. */
export function damageOf({ frames }: Fork): { readonly value: number; readonly unit: string } {
  const { requests } = frames.at(-1)!;
  return requests
    ? { value: requests.failed, unit: 'Failed requests' }
    : { value: secondsWithoutLeader(frames), unit: 'Seconds without a leader' };
}
