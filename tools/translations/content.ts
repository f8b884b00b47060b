/** The built-in content that can be translated, and the PO file of each part. */
import { readdirSync, readFileSync } from 'node:fs';
import { ARTICLE_FILE, ARTICLE_FOLDER } from '../../src/bin/article/built-in.ts';
import { readArticle } from '../../src/bin/article/publish.ts';
import { builtInFolders } from '../../src/bin/labs/content.ts';
import type { Passage } from '../../src/i18n/po.ts';
import { readDemo } from '../../src/labs/demos/read-demo.ts';
import { LAB_FILE } from '../../src/labs/format/problems.ts';
import { readLab } from '../../src/labs/format/read-lab.ts';
import type { Lab } from '../../src/labs/lab/lab.ts';
import { passageProblem } from '../../src/labs/translation/passage-problem.ts';
import {
  demoPassages,
  distinct,
  headPassages,
  passagesIn,
  plainPassages,
  prose,
} from '../../src/labs/translation/passages.ts';
import type { Figure } from '../../src/ui/embed/figure/figure.ts';
import { isCluster } from '../../src/ui/embed/talk/read-talk.ts';
import { GLOSSARY } from '../../src/ui/guide/text/glossary.ts';

interface ContentUnit {
  /** The PO file, from the project's root. */
  readonly file: string;
  readonly passages: Passage[];
  /** Whether every language must translate it. */
  readonly isShipped: boolean;
  readonly problem: typeof passageProblem;
}

const LABS = 'src/labs/content';
const DEMOS = 'src/sim/loop/demos/content';
const SHIPPED_PATHS = ['containers', 'swarm', 'practice'];
const TERMS =
  'Glossary term. List every form that translated labs use, separated by commas. Any number will do.';

const cardPassages = (lab: Lab) => [
  ...headPassages(lab),
  ...plainPassages(
    'Search terms, separated by commas. The English ones keep working.',
    lab.keywords?.join(', '),
  ),
];

const glossaryPassages = () =>
  GLOSSARY.flatMap(({ words, definition }) => [
    ...plainPassages(TERMS, words.join(', ')),
    ...plainPassages('Definition', definition),
  ]);

const allDemoPassages = () =>
  readdirSync(DEMOS)
    .filter((file) => file.endsWith('.md') && !file.startsWith('.'))
    .flatMap((file) =>
      demoPassages(readDemo(file, readFileSync(`${DEMOS}/${file}`, 'utf8'))!.demo!),
    );

function articlePassages(): Passage[] {
  const talk = readArticle(ARTICLE_FILE);
  const ofFigure = ({ attributes, controls }: Figure) => [
    ...plainPassages('Description of a figure', attributes['title']),
    ...plainPassages('Caption of a figure', attributes['caption']),
    ...controls.flatMap(({ label, options }) =>
      plainPassages('Label of a control. Keep it short.', label, ...options.map((o) => o.label)),
    ),
  ];
  return [
    ...plainPassages('Summary', talk.title, talk.article!.summary),
    ...talk.slides.flat().flatMap((piece) => {
      if (typeof piece === 'string') return prose('', piece);
      return isCluster(piece) && piece.block ? ofFigure(piece.block.figure) : [];
    }),
  ];
}

const readLabs = () =>
  [...builtInFolders(LABS)].flatMap(([id, folder]) => {
    const source = readFileSync(`${folder}/${LAB_FILE}`, 'utf8');
    const { lab } = readLab(id, source);
    if (!lab) return [];
    // The catalog translates a built-in lab's title and summary.
    const passages = passagesIn(new Map([[LAB_FILE, source]])).filter(
      ({ notes = [] }) => notes[0] !== 'Lab title' && notes[0] !== 'Summary',
    );
    return { lab, passages, own: folder };
  });
let labs: ReturnType<typeof readLabs> | undefined;

export function contentUnits(language: string): ContentUnit[] {
  labs ??= readLabs();
  const unit = (file: string, passages: Passage[], isShipped = true) => ({
    file,
    passages: distinct(passages),
    isShipped,
    problem: passageProblem,
  });
  const folder = `src/i18n/locales/${language}`;
  return [
    unit(`${folder}/glossary.po`, glossaryPassages()),
    unit(
      `${folder}/catalog.po`,
      labs.flatMap(({ lab }) => cardPassages(lab)),
    ),
    unit(`${folder}/demos.po`, allDemoPassages()),
    unit(`${ARTICLE_FOLDER}/${language}.po`, articlePassages()),
    ...labs.map(({ lab, passages, own }) =>
      unit(`${own}/${language}.po`, passages, SHIPPED_PATHS.includes(lab.path ?? '')),
    ),
  ];
}
