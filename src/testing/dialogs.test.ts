/** The rule that the gate opens every dialog, in a component test or a browser journey. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

/** For each dialog whose title is computed, a part of the line that opens or finds it in a test. */
const COMPUTED: Readonly<Record<string, string>> = {
  'app/try/Watch.tsx': "'Watch side by side'",
  'class/student/Desk.tsx': "dialog('Assignments')",
  'guide/break-it/FolderOptions.tsx': "dialog('Options for ",
  'kit/controls/confirm-loss.tsx': "'alertdialog', { name: 'Delete it?'",
  'state/registry/dialogs.tsx': "dialog('Download packages')",
  'terminal/tree/PathDialog.tsx': "dialog('Rename ",
  'views/board/Card.tsx': "card = page.getByRole('dialog'",
  'views/large/Starting.tsx': "dialog('Starting ",
  'views/what-if/RunsDialog.tsx': "'Compare both runs'",
};

function sourcesIn(path: string, ending: RegExp) {
  const folder = join(import.meta.dirname, '../..', path);
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => ending.test(file))
    .map((file) => ({
      file: file.replaceAll('\\', '/'),
      text: readFileSync(join(folder, file), 'utf8'),
    }));
}

const dialogs = sourcesIn('src/ui', /(?<!\.test)\.tsx$/).flatMap(({ file, text }) =>
  Array.from(text.matchAll(/<Dialog\s+(?:title=\{t`([^`$]+)`)?|\srole="dialog"/g), ([, title]) => ({
    file,
    title,
  })),
);

test('the dialogs with a computed title are listed', () => {
  const files = dialogs.flatMap(({ file, title }) => (title ? [] : file));
  expect(files.sort()).toEqual(Object.keys(COMPUTED));
});

test('a component test or a journey finds every dialog by its title', () => {
  const tests = [
    ...sourcesIn('src/ui', /\.dom\.test\.tsx$/),
    ...sourcesIn('e2e/journeys', /\.ts$/),
  ];
  const isInTest = (code?: string) => code && tests.some(({ text }) => text.includes(code));
  const unopened = dialogs.filter(({ file, title }) => {
    const ways = title ? [`dialog('${title}')`, `'dialog', { name: '${title}'`] : [COMPUTED[file]];
    return !ways.some(isInTest);
  });
  expect(unopened).toEqual([]);
});
