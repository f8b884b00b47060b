/** Loads one language's overlays. Each PO file is a separate download. */
import { LANGUAGES, PSEUDO } from '../../i18n/index.ts';
import { pseudo } from '../../i18n/pseudo.ts';
import { cardTitled } from '../built-in/catalog-index.ts';
import { substitutionsIn, type FileList } from '../variants/substitutions.ts';
import type { Lab } from '../lab/lab.ts';
import { entriesOfLab } from '../built-in/lab-id.ts';
import { demoOverlayOf, filledFor, overlayOf, type Overlay } from './overlay.ts';
import { viewsNamedIn } from './passage-problem.ts';
import { poFile, translationIn } from '../format/po-files.ts';

interface Source {
  /** The files of an external lab or demo. */
  readonly files?: FileList | undefined;
  /** Fetches a translation that isn't among them. */
  readonly fetchTranslation?: ((language: string) => Promise<string | undefined>) | undefined;
}

type LabSource = Source & { readonly lab: Lab };

export interface Sources {
  readonly lab?: LabSource | undefined;
  readonly demo?: Source;
}

interface LabOverlay {
  readonly find: Overlay;
  /** Whether the lab is known to be written in English. A teacher's lab may be in any language. */
  readonly isEnglish: boolean;
}

export interface Content {
  readonly lab?: LabOverlay | undefined;
  readonly catalog: Overlay;
  readonly demo: Overlay;
  readonly glossary: Overlay;
}

const LABS = import.meta.glob<string>('../content/*/*/*.po', { query: '?raw', import: 'default' });
const SHARED = import.meta.glob<string>('../../i18n/locales/*/{catalog,demos,glossary}.po', {
  query: '?raw',
  import: 'default',
});

const NOT_PROSE = /(``.+?``|`[^`]+`|\{[\w-]+\}|\]\([^)]*\)|<[^>]*>|&\w+;|\bnode\d+|\*\*[^*`]+\*\*)/;
const isKept = (part: string) => !part.startsWith('**') || viewsNamedIn(part).length > 0;
const pseudoOverlay: Overlay = (text) =>
  text
    .split(NOT_PROSE)
    .map((part, i) => (i % 2 === 1 && isKept(part) ? part : pseudo(part)))
    .join('');

const ownPo = async (language: string, { files = [], fetchTranslation }: Source = {}) =>
  translationIn(files, language) ?? (await fetchTranslation?.(language).catch(() => undefined));

const builtInPo = async (lab: Pick<Lab, 'title'>, language: string) =>
  entriesOfLab(cardTitled(lab.title)?.id ?? '', LABS)
    .get(poFile(language))?.()
    .catch(() => undefined);

/** The current translation lacks the passages that were edited after an assignment copied the lab. */
async function builtInPos({ lab, files }: Source & { lab: Pick<Lab, 'title'> }, language: string) {
  const earlier =
    files === undefined
      ? []
      : await import('../released/index.ts')
          .then(({ earlierTranslations }) => earlierTranslations(lab.title, language, files))
          .catch(() => []);
  return [(await builtInPo(lab, language)) ?? '', ...earlier];
}

function variedOverlay(pos: string | readonly string[], { lab, files = [] }: LabSource): Overlay {
  const fill = filledFor(lab);
  const changes = substitutionsIn(files)?.map((change) => (text: string) => fill(change(text)));
  const overlays = [pos].flat().map((po) => overlayOf(po, changes ?? [fill]));
  return (text) => overlays.map((find) => find(text)).find((found) => found !== undefined);
}

/** Downloads what is needed to translate any variant of the labs with these titles. */
export async function labOverlays(titles: readonly string[], language: string) {
  const downloads = [...new Set(titles)].map(
    async (title) => [title, await builtInPos({ lab: { title }, files: [] }, language)] as const,
  );
  const builtIn = new Map(await Promise.all(downloads));
  return (source: LabSource): Overlay => {
    const { lab, files = [] } = source;
    if (language === PSEUDO && cardTitled(lab.title)) return pseudoOverlay;
    return variedOverlay(translationIn(files, language) ?? builtIn.get(lab.title) ?? '', source);
  };
}

/** The files of a built-in lab's translations. */
export async function builtInTranslations(lab: Lab): Promise<FileList> {
  const files = Object.keys(LANGUAGES).map(
    async (tag) => [poFile(tag), (await builtInPo(lab, tag)) ?? ''] as const,
  );
  return (await Promise.all(files)).filter(([, po]) => po !== '');
}

async function labOverlay(language: string, source: Sources['lab']) {
  if (!source) return undefined;
  const { lab } = source;
  // An assigned copy of a built-in lab uses the built-in translation. An exam brings its own, which has no hints.
  const po =
    (await ownPo(language, source)) ?? (lab.isExam ? '' : await builtInPos(source, language));
  return { find: variedOverlay(po, source), isEnglish: cardTitled(lab.title) !== undefined };
}

export async function contentOf(language: string, sources: Sources): Promise<Content> {
  if (language === PSEUDO)
    return { catalog: pseudoOverlay, demo: pseudoOverlay, glossary: pseudoOverlay };
  const shared = async (name: string) =>
    (await SHARED[`../../i18n/locales/${language}/${name}.po`]?.()) ?? '';
  const [lab, ownDemo, demos, catalog, glossary] = await Promise.all([
    labOverlay(language, sources.lab),
    ownPo(language, sources.demo).then((po = '') => demoOverlayOf(po)),
    shared('demos').then(demoOverlayOf),
    shared('catalog').then(overlayOf),
    shared('glossary').then(overlayOf),
  ]);
  return {
    lab,
    catalog,
    demo: (text) => ownDemo(text) ?? demos(text),
    glossary,
  };
}
