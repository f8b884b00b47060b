/** Runner for option tests. A case must pass as written, and fail without any one of its options. */
import { NOTICES, type NoticeName } from '../../api/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import type { Case, Suite } from './cases.ts';

export function prepare({ settings, functions, setup }: Suite): InlineCluster {
  const cluster = new InlineCluster(settings);
  for (const command of setup) {
    const { exitCode, stderr } = cluster.exec('node1', [...functions, command].join('\n'));
    if (exitCode !== 0) throw new Error(`${command}: ${stderr}`);
  }
  return cluster;
}

/** Returns why the case fails, or undefined if it passes. */
export function runCase(base: InlineCluster, { functions }: Suite, each: Case): string | undefined {
  const { scope, status, notice, expected } = each;
  const run = (command: string) => {
    const cluster = base.clone();
    const script = [`exec 2>&1; SCOPE='${scope}'`, ...functions, command].join('\n');
    const options = command.startsWith('tty;') ? { tty: { cols: 80, rows: 24 }, stdin: 'x' } : {};
    const { stdout, exitCode } = cluster.exec('node1', script, options);
    return { stdout, exitCode, notices: cluster.chaos('limits --used').text };
  };
  const matches = (stdout: string) =>
    expected.split(' && ').every((pattern) => new RegExp(pattern, 'ms').test(stdout));
  const { stdout, exitCode, notices } = run(each.command);
  if (notice ? !notices.includes(NOTICES[notice as NoticeName]) : notices !== '')
    return `wrong notices: ${notices}${stdout}`;
  const isExpected = status === 'ignored' || expected === '' ? exitCode === 0 : matches(stdout);
  if (!isExpected) return `wrong output: ${stdout}`;
  const failed = each.options.find(({ control }) => {
    const without = run(control);
    if (status === 'ignored') return without.stdout !== stdout;
    return expected === '' ? without.notices === notices : matches(without.stdout);
  });
  return failed && `${failed.text} has ${status === 'ignored' ? 'an' : 'no'} effect: ${stdout}`;
}
