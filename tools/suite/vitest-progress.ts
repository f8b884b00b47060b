/**
 * A Vitest reporter that prints progress, and saves each file's time. The JSON report's times leave out imports
 * and shared setups. The `minimal` reporter adds the details of failures.
 */
import { writeFileSync } from 'node:fs';
import type { Reporter, TestCase, TestModule, TestSpecification } from 'vitest/node';
import { Progress } from './progress.ts';

// eslint-disable-next-line import/no-default-export -- the test runner loads the default export
export default class VitestProgress implements Reporter {
  private progress?: Progress;

  onTestRunStart(files: readonly TestSpecification[]): void {
    this.progress = new Progress(files.length, 'test files');
  }

  onTestCaseResult(test: TestCase): void {
    if (test.result().state === 'failed')
      this.progress?.fail(`${test.module.relativeModuleId}: ${test.fullName}`);
  }

  onTestModuleEnd(): void {
    this.progress?.advance();
  }

  onTestRunEnd(files: readonly TestModule[]): void {
    const times = files.map((file) => {
      const { environmentSetupDuration, collectDuration, duration } = file.diagnostic();
      return [file.relativeModuleId, environmentSetupDuration + collectDuration + duration];
    });
    writeFileSync(process.env['DRYDOCK_TIMES']!, JSON.stringify(Object.fromEntries(times)));
  }
}
