/** Benchmark of `drydock try`: five services on three nodes, with two workers. */
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { tuneCompiler } from '../../src/bin/v8-tuning.ts';
import { installWorkers } from '../../src/host/node/worker-threads.ts';
import { StackTrial, workerPool } from '../../src/model/try/index.ts';
import { exampleStack, inlinePool, planOf } from '../../src/testing/stack-trials.ts';
import { IS_QUICK, spread, type Measurement } from './row.ts';

const secondsSince = (startMs: number) => (performance.now() - startMs) / 1000;

/** Builds the workers of the installed command, which start much faster than their sources. */
async function builtPool() {
  const folder = new URL('../../.cache/bench-programs/', import.meta.url);
  await build({
    configFile: fileURLToPath(new URL('../build/programs.ts', import.meta.url)),
    logLevel: 'error',
    build: { outDir: fileURLToPath(folder) },
  });
  installWorkers(folder);
  tuneCompiler();
  return workerPool(2);
}

export const measureTry: Measurement = async () => {
  const pool = IS_QUICK ? inlinePool() : await builtPool();
  const startMs = performance.now();
  const startCpu = process.cpuUsage();
  const trial = new StackTrial(planOf(exampleStack('shop'), { nodes: 3 }), pool);
  try {
    const times: number[] = [];
    const report = await trial.play(
      { onProgress: ({ findings }) => findings.length > 0 && times.push(secondsSince(startMs)) },
      (failure) => !IS_QUICK || (failure.kind === 'killed' && failure.service === 'mailer'),
    );
    const { user, system } = process.cpuUsage(startCpu);
    const fixes: number[] = [];
    const wholes: number[] = [];
    const asked = report.findings.filter(({ id }, i) => i === 0 || id === 'update-500:api');
    for (const finding of asked) {
      const askedMs = performance.now();
      const steps: number[] = [];
      const onProgress = () => steps.push(secondsSince(askedMs));
      const { fix } = await trial.advise(report, finding, { onProgress });
      if (!fix) throw new Error(`no change helped against ${finding.id}`);
      fixes.push(steps[0]!);
      wholes.push(steps.at(-1)!);
    }
    const row = (what: string, seconds: number[], aim: string) => ({
      what,
      value: spread(seconds, ' s'),
      aim,
    });
    return [
      {
        ...row("a stack's first finding", times.slice(0, 1), 'under 10 s'),
        figure: 'first-verdict',
      },
      {
        ...row(`all ${report.total} verdicts`, times.slice(-1), 'under 120 s'),
        figure: 'all-verdicts',
      },
      row('their CPU time, on all threads', [(user + system) / 1e6], ''),
      row('advice for a finding', fixes, 'under 20 s'),
      row('the same, with all its side effects', wholes, 'under 20 s'),
    ];
  } finally {
    await trial.close();
    installWorkers();
  }
};
