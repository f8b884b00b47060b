/** A Playwright reporter that prints progress, and the errors of each failed attempt. */
import { relative } from 'node:path';
import type { Reporter, Suite, TestCase, TestError, TestResult } from '@playwright/test/reporter';
import { Progress } from './progress.ts';

// eslint-disable-next-line import/no-default-export -- the test runner loads the default export
export default class PlaywrightProgress implements Reporter {
  private progress?: Progress;

  onBegin(_config: unknown, suite: Suite): void {
    this.progress = new Progress(suite.allTests().length, 'browser tests');
  }

  onTestEnd(test: TestCase, { status, retry, errors }: TestResult): void {
    const name = `${relative('.', test.location.file)}: ${test.title}`;
    const hasFailed = status !== test.expectedStatus && status !== 'skipped';
    const isRetried = hasFailed && retry < test.retries;
    if (isRetried) console.log(`   Retrying: ${name}`);
    else if (hasFailed) this.progress?.fail(name);
    if (hasFailed) for (const error of errors) this.onError(error);
    if (!isRetried) this.progress?.advance();
  }

  onError({ stack, message, value, snippet = '' }: TestError): void {
    console.log(`${stack ?? message ?? value}\n${snippet}`);
  }
}
