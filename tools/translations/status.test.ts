import { expect, test } from 'vitest';
import { LANGUAGES } from '../../src/i18n/index.ts';
import { readIfThere } from './compile.ts';
import { messageProblem } from './icu.ts';
import { findingsIn, unitsOf } from './status.ts';

test.each(Object.keys(LANGUAGES))('no translation into %s is wrong', (language) => {
  for (const unit of unitsOf(language)) {
    const findings = findingsIn(unit, readIfThere(unit.file));
    expect
      .soft(
        findings.filter(({ kind }) => kind === 'wrong'),
        unit.file,
      )
      .toEqual([]);
  }
});

test('findings have their lines', () => {
  const passages = () => [{ source: 'Stop {name}' }, { source: 'New' }];
  const unit = { file: 'es.po', isShipped: true, passages, problem: messageProblem };
  const po = 'msgid "Stop {name}"\nmsgstr "Detener"\n\nmsgid "Old"\nmsgstr "Viejo"\n';
  expect(findingsIn(unit, po)).toEqual([
    { kind: 'wrong', line: 2, text: 'The translation drops the placeholder {name}' },
    { kind: 'stale', line: 5, text: 'Old' },
    { kind: 'missing', line: 1, text: 'New' },
  ]);
  expect(findingsIn(unit, `${po}msgid "a"b"`)).toMatchObject([{ kind: 'wrong', line: 6 }]);
});

test('a damaged English message is reported with its line', () => {
  const findings = findingsIn(unitsOf('es')[0]!, 'msgid "Stop {name"\nmsgstr "Detener"');
  expect(findings).toMatchObject([{ kind: 'wrong', line: 2 }]);
});
