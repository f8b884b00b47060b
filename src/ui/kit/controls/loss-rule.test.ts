/** Tests that every action that destroys work asks through `confirmLoss`, and that nothing else asks. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const SOURCES = globSync('**/*.{ts,tsx}', { cwd: 'src/ui' })
  .filter((path) => !path.includes('.test.'))
  .map((path) => [path.replaceAll('\\', '/'), readFileSync(`src/ui/${path}`, 'utf8')] as const);

const filesWhere = (holds: (text: string) => boolean) =>
  SOURCES.flatMap(([path, text]) => (holds(text) ? path : [])).sort();

/** A label, as opposed to a sentence, that starts with a destructive verb. */
const DESTROYS =
  /\bt`(Delete|Remove|Reset|Discard|Erase|Forget|Overwrite|Replace|Clear the|Close without|Leave the class)\b[^`]*(?<!\.)`/;
const ASKS =
  /\b(confirmLoss|LossButton|askAndReset|askToLeaveClass|askAndDelete|closeSafely|removeNode)\b/;

const HARMLESS = {
  'class/teacher/Assign.tsx': 'unpicks a lab in a form',
  'embed/figure/texts.ts': 'a figure keeps no work',
  'guide/drills/DrillFailure.tsx': 'the edits stay on a saved branch',
  'views/layers/FileTools.tsx': 'types an ordinary command',
  'views/menu/container-actions.ts': 'types an ordinary command',
  'views/menu/object-actions.ts': 'types an ordinary command',
};

test('a destructive label comes with the confirmation', () => {
  expect(filesWhere((text) => DESTROYS.test(text) && !ASKS.test(text))).toEqual(
    Object.keys(HARMLESS),
  );
});

test('there is no other confirmation', () => {
  const asksBrowser = (text: string) =>
    /(?<!\w)confirm\(/.test(text) && !text.includes('const confirm =');
  expect(filesWhere(asksBrowser)).toEqual([]);
  expect(filesWhere((text) => /\bt`(Confirm|Yes, (remove|delete)[^`]*)`/.test(text))).toEqual([]);
  expect(filesWhere((text) => text.includes('alertdialog'))).toEqual(['kit/controls/Dialog.tsx']);
});
