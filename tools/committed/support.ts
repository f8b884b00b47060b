/** The manual's table of supported options. */
import { readSuites } from '../../src/testing/support/cases.ts';
import { entriesOf, supportPage } from '../../src/testing/support/table.ts';
import { generatedPage, type Files } from './generator.ts';

export function supportFiles(): Files {
  const entries = entriesOf(readSuites().flatMap(({ cases }) => cases));
  return { 'docs/reference/support.md': generatedPage('support', supportPage(entries)) };
}
