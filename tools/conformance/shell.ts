/**
 * `npm run test:conformance -- shell`: runs the script, tool and terminal test cases recorded from bash, dash
 * and BusyBox on the simulated kernel. A case counts as one test for each program that it was recorded with.
 */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ExitStatus } from '../../src/linux/kernel/index.ts';
import { signalNumber } from '../../src/linux/kernel/index.ts';
import { describeSignal } from '../../src/linux/tools/programs.ts';
import type { Excuses } from '../../src/testing/conformance/known-differences.ts';
import type { OracleRunner } from '../../src/testing/conformance/runner.ts';
import { Picture } from './shell-picture.ts';
import { ShellWorld, type CaseFile } from './shell-world.ts';

interface ScriptCase {
  readonly name: string;
  readonly shell?: readonly string[];
  readonly tools?: readonly string[];
  readonly files?: Readonly<Record<string, CaseFile>>;
  readonly fixture?: string;
  readonly script: string;
  readonly stdin: string;
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
  readonly unordered?: boolean;
}
interface TerminalStep {
  readonly send?: string;
  readonly resize?: readonly [number, number];
  readonly waitMs?: number;
  readonly expectScreenAfter: readonly string[];
  readonly cursor: readonly [number, number];
  readonly alt?: boolean;
  readonly ended?: boolean;
}
interface TerminalCase {
  readonly name: string;
  readonly shell: readonly string[];
  readonly cols: number;
  readonly rows: number;
  readonly files: Readonly<Record<string, CaseFile>>;
  readonly steps: readonly TerminalStep[];
  readonly exit?: number;
}
type ShellCase = ScriptCase | TerminalCase;

const PROGRAMS: Readonly<Record<string, readonly ['gnu' | 'busybox', string]>> = {
  bash: ['gnu', 'bash'],
  dash: ['gnu', 'dash'],
  'busybox-ash': ['busybox', 'ash'],
  gnu: ['gnu', 'bash'],
  busybox: ['busybox', 'ash'],
};

/** Normalizes output the same way as the recording tool (replay.mjs). */
export function normalise(text: string): string {
  return text
    .replace(/^(?:\/tmp\/)?case\.sh: (?:line )?(\d+): /gm, (_, n: string) => `$0: line ${n}: `)
    .replaceAll('/tmp/case.sh', '$0')
    .replace(/^\$0: (\d+): /gm, '$0: line $1: ')
    .replace(/\b[A-Z][a-z]{2} [ \d]\d \d\d:\d\d(?!:)/g, 'Mon DD HH:MM')
    .replace(
      /^(real|user|sys)(\s+)0m( ?)\d\.(\d+)s/gm,
      (_, key: string, gap: string, space: string, digits: string) =>
        `${key}${gap}0m${space}0.${'0'.repeat(digits.length)}s`,
    )
    .replace(/^(real|user|sys) 0\.\d\d$/gm, '$1 0.00')
    .replace(/^Access: \d{4}-\S+ \S+/gm, 'Access: DATE TIME')
    .replace(/BusyBox v([0-9.]+) \([^)]*\)/g, 'BusyBox v$1 (DATE)')
    .replace(
      /^(\$0: line \d+:)\s+\d+ ((?:Terminated|Killed|Hangup|Aborted|Segmentation|Interrupt|Done|User|Broken|Alarm|Quit|Stopped|Running)\b)/gm,
      '$1 PID $2',
    );
}

/** The exit status as the recording tool's shell reported it in `$?`. */
export function exitStatus(exit: ExitStatus | undefined): number {
  if (exit?.termSignal !== undefined) return 128 + signalNumber(exit.termSignal);
  return exit?.exitCode ?? -1;
}

/** The message that the recorder's shell printed for a case killed by a signal. */
export function noticeOf(exit: ExitStatus | undefined): string {
  const signal = exit?.termSignal;
  const silent = signal === undefined || signal === 'INT' || signal === 'PIPE';
  return silent ? '' : `${describeSignal(signal)}\n`;
}

function sorted(text: string): string {
  return text.split('\n').sort().join('\n');
}

export interface CaseResult {
  readonly failures: readonly string[];
  readonly answered: Readonly<Record<string, unknown>>;
}

function runScriptCase(
  test: ScriptCase,
  who: string,
  fixture: Readonly<Record<string, CaseFile>>,
  excuses: Excuses,
): CaseResult {
  const [family, shell] = PROGRAMS[who]!;
  const world = new ShellWorld(family);
  world.place(test.fixture === undefined ? (test.files ?? {}) : fixture);
  const failures: string[] = [];
  if (!world.runScript(shell, test.script, test.stdin)) failures.push('does not end');
  const stdout = normalise(world.outputText);
  const stderr = normalise(world.errorText + noticeOf(world.exit));
  const exit = exitStatus(world.exit);
  for (const [stream, printed] of [
    ['stdout', stdout],
    ['stderr', stderr],
  ] as const) {
    const recorded = test[stream];
    const { text } = excuses.apply(`${test.name} ${who}`, stream, recorded, printed);
    const isUnordered = test.unordered && stream === 'stdout';
    if (isUnordered ? sorted(text) !== sorted(recorded) : text !== recorded)
      failures.push(`${stream}: ${JSON.stringify(text)} not ${JSON.stringify(recorded)}`);
  }
  if (exit !== test.exit && !excuses.allows(`${test.name} ${who}`, 'exit', test.exit, exit))
    failures.push(`exit: ${exit} not ${test.exit}`);
  return { failures, answered: { stdout, stderr, exit } };
}

async function runTerminalCase(test: TerminalCase, who: string): Promise<CaseResult> {
  const [family, shell] = PROGRAMS[who]!;
  const world = new ShellWorld(family);
  world.place(test.files);
  const picture = new Picture(test.cols, test.rows);
  world.startTerminal(shell, test.cols, test.rows);
  const failures: string[] = [];
  const steps: unknown[] = [];
  for (const [index, step] of test.steps.entries()) {
    if (step.send !== undefined) world.terminal!.input(step.send);
    if (step.resize) {
      picture.resize(step.resize[0], step.resize[1]);
      world.terminal!.resize(step.resize[0], step.resize[1]);
    }
    world.settle((step.waitMs ?? 0) * 1000);
    await picture.write(world.screen.splice(0));
    const screen = picture.lines();
    const cursor = picture.cursor();
    steps.push({ ...step, expectScreenAfter: screen, cursor });
    const expected = JSON.stringify([step.expectScreenAfter, step.cursor, step.alt ?? false]);
    const got = JSON.stringify([screen, cursor, picture.alternate]);
    if (got !== expected) {
      failures.push(
        `step ${index} ${JSON.stringify(step.send ?? step.resize ?? '')}: ${got} not ${expected}`,
      );
      break;
    }
    if (step.ended && !world.exit) failures.push(`step ${index}: has not ended`);
  }
  if (test.exit !== undefined && failures.length === 0 && world.exit?.exitCode !== test.exit) {
    failures.push(`exit: ${world.exit?.exitCode} not ${test.exit}`);
  }
  return { failures, answered: { steps } };
}

function isCases(content: unknown): content is readonly ShellCase[] {
  return (
    Array.isArray(content) &&
    content.length > 0 &&
    content.every((c) => 'name' in c && (('script' in c && 'stdout' in c) || 'steps' in c))
  );
}

function fixtureBeside(file: string): Readonly<Record<string, CaseFile>> {
  const path = join(dirname(file), 'fixture-tools.json');
  try {
    return (JSON.parse(readFileSync(path, 'utf8')) as { files: Record<string, CaseFile> }).files;
  } catch {
    return {};
  }
}

async function runCases(
  file: string,
  cases: readonly ShellCase[],
  only: readonly string[],
  print: (line: string) => void,
  excuses: Excuses,
): Promise<{ passed: number; failures: string[]; answers: unknown[] }> {
  const fixture = fixtureBeside(file);
  let passed = 0;
  const failed: string[] = [];
  const answers: unknown[] = [];
  for (const test of cases) {
    const programs = ('steps' in test ? test.shell : (test.shell ?? test.tools)) ?? [];
    for (const who of programs) {
      const label = `${test.name} ${who}`;
      if (only.length > 0 && !only.some((p) => label.startsWith(p) || who === p)) continue;
      const result = await runOne(test, who, fixture, excuses);
      answers.push({
        ...test,
        ...('steps' in test || test.shell ? { shell: [who] } : { tools: [who] }),
        ...result.answered,
      });
      if (result.failures.length === 0) passed++;
      else {
        failed.push(label);
        print(`FAILED ${label}`);
        for (const failure of result.failures) print(`  ${failure}`);
      }
    }
  }
  return { passed, failures: failed, answers };
}

async function runOne(
  test: ShellCase,
  who: string,
  fixture: Readonly<Record<string, CaseFile>>,
  excuses: Excuses,
): Promise<CaseResult> {
  try {
    return 'steps' in test
      ? await runTerminalCase(test, who)
      : runScriptCase(test, who, fixture, excuses);
  } catch (error) {
    const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return { failures: [`crash: ${text.split('\n').slice(0, 4).join(' | ')}`], answered: {} };
  }
}

/** Runs one file of shell test cases on behalf of the conformance test command. */
export const runShellFile: OracleRunner = async (file, content, options, excuses) => {
  if (!isCases(content)) return undefined;
  const { passed, failures, answers } = await runCases(
    file,
    content,
    options.only,
    options.print,
    excuses,
  );
  options.write?.(file, answers);
  return { passed, failures };
};
