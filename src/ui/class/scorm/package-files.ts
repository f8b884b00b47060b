/**
 * The contents of a SCORM 1.2 package: the site's files that it needs, and the files that are written for it.
 * Untranslated: markup, and an error that terminals print.
 */
import { SNAPSHOT_INDEX, SNAPSHOTS } from '../../../host/sources/snapshots.ts';
import { english } from '../../../i18n/index.ts';
import { openQuestionIn, translationsOf } from '../../../labs/index.ts';
import { cardTitled } from '../../../labs/built-in/catalog-index.ts';
import {
  partsOf,
  studentCopy,
  withPrunedTranslations,
  writeAssignment,
  type Assignment,
} from '../../../labs/class/index.ts';
import { STATIC_SCRIPT, staticTexts, type StaticText } from '../../kit/translation/static-texts.ts';
import type { Needs } from './measure-needs.ts';
import type { PackagePlan } from './plan.ts';

const LAUNCH_PAGE = 'index.html';
const LEFT_OUT = english`this SCORM package includes only what the labs of its assignment need`;

/** The paths to copy from the site. */
export function siteFiles(plan: PackagePlan, needs: Needs): string[] {
  const { parts, packs, snapshots, unsolved } = needs;
  const needed = unsolved.length > 0 ? Object.keys(plan.parts) : [...parts];
  const paths = [
    ...plan.files,
    ...needed.flatMap((part) => plan.parts[part]!),
    ...[...packs].map((pack) => `packs/${pack}.pack`),
    ...[...snapshots].map(({ file }) => `${SNAPSHOTS}/${file}`),
  ];
  return [...new Set(paths)];
}

/** The students' copy. A built-in lab with an open question brings its translations, without the sample answer. */
export async function packagedCopy(assignment: Assignment): Promise<Assignment> {
  const copy = studentCopy(assignment);
  if (copy.exam) return copy;
  const labs = partsOf(copy, '').map(async ({ lab }, i) => {
    const own = copy.labs[i]!;
    if (!lab.steps.some(openQuestionIn)) return own;
    const files = new Map([...(await translationsOf(lab)), ...own.files]);
    return { ...own, files: [...withPrunedTranslations(files)] };
  });
  return { ...copy, labs: await Promise.all(labs) };
}

/** The translations of an assignment's built-in labs, unless it has its own, as an exam does. */
export function translationFiles(plan: PackagePlan, assignment: Assignment): string[] {
  if (assignment.exam) return [];
  const ids = partsOf(assignment, '').map(
    ({ lab }) => !lab.steps.some(openQuestionIn) && cardTitled(lab.title)?.id,
  );
  return plan.translations.flatMap(([id, file]) => (ids.includes(id) ? file : []));
}

/** Escapes text for XML and HTML, and replaces the characters that XML doesn't allow. */
const escaped = (text: string) =>
  text
    .replace(/[\p{Cc}\p{Cs}\ufffe\uffff]/gu, ' ')
    .replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);

/** An element with English text, which the page's script translates. */
const worded = (tag: string, name: StaticText) =>
  `<${tag} data-text="${name}">${staticTexts(english)[name]}</${tag}>`;

const htmlPage = (title: string, body: string) => `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
${title}
<script defer src="${STATIC_SCRIPT}"></script>
<link rel="icon" href="icon.svg">
</head>
<body>
${body}
</body>
</html>
`;

/** The texts of the package's own files, by path. `copied` are the paths of its other files. */
export function writtenFiles(
  assignment: Assignment,
  plan: PackagePlan,
  copied: readonly string[],
  snapshots: Needs['snapshots'] = new Set(),
): Record<string, string> {
  const json = writeAssignment(studentCopy(assignment)).replaceAll('<', '\\u003c');
  const files = {
    [LAUNCH_PAGE]: htmlPage(
      `<title>${escaped(assignment.title)}</title>`,
      `${worded('p', 'launching')}
<script type="application/json" id="assignment">${json}</script>
<script type="module" src="${plan.launcher}"></script>`,
    ),
    'drydock.html': plan.page,
    'left-out.html': htmlPage(
      worded('title', 'notIncluded'),
      `${worded('p', 'leftOut')}
<p><a href="drydock.html">${worded('span', 'back')}</a></p>`,
    ),
    // The simulator reads this when a runtime or a pack is missing (host/packs/left-out.ts).
    'left-out.json': JSON.stringify({ why: LEFT_OUT }),
    [SNAPSHOT_INDEX]: JSON.stringify([...snapshots]),
    // The guide shows this error in place of a built-in lab.
    ...Object.fromEntries(
      plan.labs
        .filter((path) => !copied.includes(path))
        .map((path) => [path, `throw new Error('${LEFT_OUT}');\n`]),
    ),
  };
  return {
    'imsmanifest.xml': manifestOf(assignment, [...Object.keys(files), ...copied]),
    ...files,
  };
}

/**
 * It has no mastery score. With one, Moodle marks anyone who leaves as passed or failed, which ends the attempt.
 */
function manifestOf({ id, title }: Assignment, paths: readonly string[]): string {
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="drydock-${id}" version="1"
  xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="organization">
    <organization identifier="organization">
      <title>${escaped(title)}</title>
      <item identifier="assignment" identifierref="page" isvisible="true">
        <title>${escaped(title)}</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="${LAUNCH_PAGE}">
${paths.map((path) => `      <file href="${escaped(encodeURI(path))}"/>`).join('\n')}
    </resource>
  </resources>
</manifest>
`;
}
