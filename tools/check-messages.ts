/** Lints the page's source for untranslated text. Arguments limit it to the paths that contain one of them. */
import { ADVICE, lint, LINTED } from './translations/lint.ts';
import { lineAt, readSources } from './translations/syntax.ts';

const sources = readSources(LINTED, new RegExp(process.argv.slice(2).join('|')));
const errors = sources.flatMap(({ file, text }) =>
  lint({ file, text }).map(({ kind, node }) => {
    const quoted = text.slice(node.start, node.end).replace(/\s+/g, ' ').slice(0, 80);
    return `${file}:${lineAt(text, node.start)}: ${ADVICE[kind]}: ${quoted}`;
  }),
);
for (const error of errors) console.log(error);
console.log(`${sources.length} files, ${errors.length} untranslated texts`);
process.exitCode = errors.length === 0 && sources.length > 0 ? 0 : 1;
