/** Verification of a lab's experiment: both sides must play, at the slider's start and at both of its ends. */
import { createHost } from '../../host/create.ts';
import { playSide } from '../../labs/demos/play-sides.ts';
import { damageOf, prepareExperiment } from '../../labs/demos/play-what-if.ts';
import { readWhatIf } from '../../labs/format/what-if.ts';
import type { Lab } from '../../labs/lab/lab.ts';

export interface ExperimentResult {
  readonly value: number;
  readonly unit: string;
  readonly left: number;
  readonly right: number;
}

/** Returns the results in the order of the parameter's values. Throws an error for the lab's author. */
export async function playExperiment(lab: Lab, engineVersion: string): Promise<ExperimentResult[]> {
  const { text, view, line } = lab.experiment!;
  const whatIf = readWhatIf(text.split('\n'))!;
  const { name, min, value: initial, max } = whatIf.parameter!;
  const host = createHost('inline', {
    seed: 1,
    nodes: 1,
    hub: 'real',
    paused: true,
    engineVersion,
  });
  const results: ExperimentResult[] = [];
  await host.start();
  try {
    await prepareExperiment(host, lab, lab.seed);
    for (const value of new Set([min, initial, max])) {
      const play = (isChanged: boolean) =>
        playSide(host, { ...whatIf, view }, isChanged, value).then(
          damageOf,
          ({ message }: Error) => {
            throw new Error(
              `line ${line}: the experiment fails with ${name} at ${value}: ${message}`,
            );
          },
        );
      const left = await play(false);
      const right = await play(true);
      results.push({ value, unit: left.unit, left: left.value, right: right.value });
    }
    return results;
  } finally {
    await host.stop();
  }
}
