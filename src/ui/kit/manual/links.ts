/** Addresses of the manual's sections that the page links to. A unit test checks that each section exists. */
import { LANGUAGES } from '../../../i18n/index.ts';
import { SEARCH_ID } from '../reader/search-id.ts';

export const SECTIONS = {
  start: 'index',
  search: `index#${SEARCH_ID}`,
  tour: 'tour',
  teach: 'class',
  courses: 'courses',
  writeLab: 'labs',
  labSyntax: 'lab-syntax',
  tryStack: 'try',
  breakFolder: 'stores#options',
  puzzles: 'practice#puzzles',
  present: 'present',
  troubleshooting: 'troubleshooting',
  accessibility: 'controls#accessibility',
  translating: 'extending#translate-drydock',
  notices: 'limits#notices',
  placeholders: 'own-project#placeholders',
  realMode: 'real-mode',
  builtInImages: 'real-mode#images',
  compatibility: 'controls#compatibility',
} as const;

export type ManualSection = keyof typeof SECTIONS;

/** The article "How Docker Swarm works", relative to the page. */
export const articlePage = (language: string): string =>
  Object.hasOwn(LANGUAGES, language) ? `how-it-works.${language}.html` : 'how-it-works.html';

/** A SCORM package leaves the manual out. */
export const hasManual = () => !('drydockPackage' in window);

/** The single-file page's manual, by theme. */
const heldUrls: Record<string, string> = {};

/** The single-file page holds the manual as one document (tools/build/manual.ts). */
export const heldManual = () => document.getElementById('held-manual');

/** The single-file page has no courses. */
export const hasCourses = () => !heldManual();
export const teachUrl = (): string => (hasCourses() ? '?course' : '?teach');

export function manualUrl(section: ManualSection): string {
  const path = SECTIONS[section];
  return manualAddress(
    heldManual() ? `#${path.replace('#', '/')}` : path.replace(/#|$/, '.html$&'),
  );
}

/** The URL of an address that is relative to the manual. */
export function manualAddress(address: string): string {
  const held = heldManual();
  if (!held) return `./manual/${address}`;
  const { theme = 'dark' } = document.documentElement.dataset;
  const text = () =>
    (JSON.parse(held.textContent) as string).replace('<html', `<html data-theme="${theme}"`);
  heldUrls[theme] ??= URL.createObjectURL(new Blob([text()], { type: 'text/html' }));
  return heldUrls[theme] + address;
}
