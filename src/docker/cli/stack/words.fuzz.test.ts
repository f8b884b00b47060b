/**
 * Fuzz test: any invalid Compose file or template must be rejected with the real client's error message, and
 * no JavaScript error may escape. `SEEDS=1-500 npx vitest run src/docker/cli/stack/words.fuzz.test.ts` tries
 * many more.
 */
import { expect, test } from 'vitest';
import { RandomStream } from '../../../lib/base/index.ts';
import { Template, TemplateError } from '../../../lib/go-compat/index.ts';
import { CliError } from '../errors.ts';
import { oddComposeFile, oddTemplate } from '../testdata/odd-files.ts';
import { yamlText } from '../compose/index.ts';
import { loadCompose, parseCompose } from './index.ts';

const [FIRST = 1, LAST = 20] = (process.env['SEEDS'] ?? '1-20').split('-').map(Number);
const ROUNDS = 10;
const DATA = {
  ID: 'x',
  Name: 'web',
  Names: ['a', 'b'],
  Labels: { a: 'b' },
  State: null,
  Spec: { N: 5 },
};

/**
 * Runs `work` and describes any unexpected error that it throws. Returns '' if it succeeds or rejects its
 * input with a CLI or template error.
 */
function fault(work: () => unknown): string {
  try {
    work();
  } catch (error) {
    if (!(error instanceof CliError) && !(error instanceof TemplateError))
      return error instanceof Error ? (error.stack ?? '') : String(error);
  }
  return '';
}

test('invalid Compose files and templates are rejected with an error message', () => {
  for (let seed = FIRST; seed <= LAST; seed++) {
    const random = new RandomStream(seed, 'client');
    for (let round = 0; round < ROUNDS; round++) {
      const file = oddComposeFile(random);
      const load = () => loadCompose([{ folder: '/', config: parseCompose(yamlText(file)) }], {});
      expect(fault(load), `seed ${seed}: ${Buffer.from(file).toString()}`).toBe('');
      const format = oddTemplate(random);
      expect(
        fault(() => new Template(format).run(DATA)),
        `seed ${seed}: ${format}`,
      ).toBe('');
    }
  }
});
