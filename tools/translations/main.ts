/**
 * `npm run translations`: lists the translations that are missing, stale or wrong. Only wrong ones make it fail.
 */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { LANGUAGES } from '../../src/i18n/index.ts';
import { mergePo, readPo } from '../../src/i18n/po.ts';
import { readIfThere } from './compile.ts';
import { findingsIn, templateFiles, unitsOf, type Unit } from './status.ts';

const known = Object.keys(LANGUAGES);
const USAGE = `Usage: npm run translations -- [${known.join('|')}]... [--update] [--all] [--pot=FOLDER]

  --update      Add entries for new English text to the PO files
  --all         Include the labs that have no translation yet
  --pot=FOLDER  Write templates for gettext, Poedit or Weblate, and do nothing else

To add a language, list it in src/i18n/languages.ts first.`;

const templates = process.argv.find((word) => /^--pot=./.test(word));
const given = process.argv.slice(2).filter((word) => word !== templates);
const unknown = given.find((word) => ![...known, '--update', '--all'].includes(word));
if (unknown !== undefined) {
  console.log(unknown === '--help' ? USAGE : `Unknown language or option: ${unknown}\n\n${USAGE}`);
  process.exit(unknown === '--help' ? 0 : 2);
}

function update(unit: Unit, language: string): void {
  const po = readIfThere(unit.file);
  if (findingsIn(unit, po).some(({ kind }) => kind === 'wrong'))
    return console.log(`${unit.file}: not updated. Correct it first.`);
  mkdirSync(dirname(unit.file), { recursive: true });
  writeFileSync(unit.file, mergePo(po, unit.passages(readPo(po)), language));
}

if (templates) {
  const folder = templates.slice('--pot='.length);
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of templateFiles()) writeFileSync(join(folder, name), text);
  process.exit(0);
}

const chosen = known.filter((language) => given.includes(language));
for (const language of chosen.length > 0 ? chosen : known) {
  const counts = { missing: 0, stale: 0, wrong: 0 };
  for (const unit of unitsOf(language)) {
    if (!unit.isShipped && !existsSync(unit.file) && !given.includes('--all')) continue;
    if (given.includes('--update')) update(unit, language);
    for (const { kind, line, text } of findingsIn(unit, readIfThere(unit.file))) {
      counts[kind]++;
      console.log(`${unit.file}:${line}: ${kind}: ${text.replace(/\s+/g, ' ').slice(0, 160)}`);
    }
  }
  const { missing, stale, wrong } = counts;
  console.log(`${language}: ${missing} missing, ${stale} stale, ${wrong} wrong`);
  if (wrong > 0) process.exitCode = 1;
}
