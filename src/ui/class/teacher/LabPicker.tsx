/** The list of labs that a teacher can add to an assignment, each with its summary and a link to try it. */
import { useState } from 'react';
import { t } from '../../../i18n/index.ts';
import { labText } from '../../../labs/index.ts';
import { LAB_PATHS, PRACTICE_TASKS } from '../../../labs/built-in/catalog-index.ts';
import { puzzleLab, SERIES, SERIES_PATH, seriesLab } from '../../../labs/built-in/puzzle-labs.ts';
import { LAB_FILE } from '../../../labs/texts.ts';
import { puzzleWords, seriesWords } from '../../../model/puzzles/index.ts';
import { searchLabs } from '../../catalog/search.ts';
import { editorAddress } from '../../guide/lab-editor/editor-address.ts';
import { linksOf, useSiteLabs } from '../../guide/lab-editor/site-labs.ts';
import { FileButton } from '../FileButton.tsx';
import { addPicks, useAssignDraft } from './draft-store.ts';
import { pickBuiltIn, picked, pickHosted, pickOwn, type PickedLab } from './make-assignment.ts';

interface Entry {
  readonly id: string;
  readonly title: string;
  readonly note: string;
  readonly summary: string;
  readonly href: string;
  readonly read: (id: string) => Promise<PickedLab>;
}

const KINDS = {
  lesson: (minutes: number) => t`${minutes} min`,
  challenge: (minutes: number) => t`challenge · ${minutes} min`,
  project: (minutes: number) => t`project · ${minutes} min`,
  review: (minutes: number) => t`review · ${minutes} min`,
  practice: (minutes: number) => t`practice · ${minutes} min`,
};
const PRACTICE = 'practice';
const PUZZLES = 'puzzles';

const pickText = (text: () => string) => async (id: string) =>
  picked(id, new Map([[LAB_FILE, text()]]));

const labAddress = (lab: string) => `?lab=${encodeURIComponent(lab)}`;

/** Each series, followed by its puzzles if the teacher is looking for them. */
function puzzlesMatching(query: string, path: string): Entry[] {
  if (!['', SERIES_PATH, PUZZLES].includes(path)) return [];
  const wanted = query.trim().toLowerCase();
  return SERIES.flatMap((series) => {
    const { id, protocol, puzzles } = series;
    const whole: Entry = {
      id,
      title: seriesWords(protocol).title,
      note: t`puzzles`,
      summary: seriesWords(protocol).howToPlay,
      href: `?puzzle=${puzzles[0]!.name}`,
      read: pickText(() => seriesLab(series)),
    };
    const singles = (path === PUZZLES || wanted !== '' ? puzzles : [])
      .filter(({ goals }) => goals.length > 0)
      .map((each): Entry => ({
        id: `puzzle.${each.name}`,
        title: puzzleWords(each).title,
        note: t`one puzzle`,
        summary: puzzleWords(each).intro,
        href: `?puzzle=${each.name}`,
        read: pickText(() => puzzleLab(each)),
      }));
    return [whole, ...singles].filter(({ title }) =>
      [title, protocol, whole.note].join(' ').toLowerCase().includes(wanted),
    );
  });
}

function builtInMatching(query: string, path: string): Entry[] {
  const inPath = LAB_PATHS.flatMap(({ id, labs }) => (path === '' || id === path ? labs : []));
  const found = query.trim() === '' ? inPath : searchLabs(query).map(({ lab }) => lab);
  const tasks = (path === '' || path === PRACTICE ? PRACTICE_TASKS : []).filter(({ title }) =>
    `${labText(title)} ${t`Practice tasks`}`.toLowerCase().includes(query.trim().toLowerCase()),
  );
  return [...found.filter(({ id }) => inPath.some((lab) => lab.id === id)), ...tasks].map(
    ({ id, title, minutes, kind, summary }) => ({
      id,
      title,
      note: KINDS[kind](minutes),
      summary,
      href: labAddress(id),
      read: pickBuiltIn,
    }),
  );
}

export function LabPicker() {
  const picks = useAssignDraft((s) => s.picks);
  const [query, setQuery] = useState('');
  const [path, setPath] = useState('');
  const [editor] = useState(editorAddress);
  const labs = [
    ...linksOf(useSiteLabs(query)).map(({ title, about, url }): Entry => ({
      id: url,
      title,
      note: t`from this site`,
      summary: about,
      href: labAddress(url),
      read: pickHosted,
    })),
    ...builtInMatching(query, path),
    ...puzzlesMatching(query, path),
  ];
  return (
    <section aria-label={t`Labs`}>
      <div className="class-row">
        <input
          type="search"
          aria-label={t`Search labs`}
          placeholder={t`Search labs`}
          onChange={({ target }) => setQuery(target.value)}
        />
        <PathFilter onChange={setPath} />
        <FileButton
          accept=".md,.markdown,.zip"
          isMultiple
          onFiles={(files) => addPicks(Promise.all(files.map(pickOwn)).then((all) => all.flat()))}
        >{t`Add your own lab`}</FileButton>
        <a className="class-button" href={editor}>{t`Write a lab`}</a>
      </div>
      {labs.length === 0 && <p>{t`No lab matches.`}</p>}
      <ul className="class-list teach-labs">
        {labs.map(({ id, title, note, summary, href, read }) => (
          <li key={id}>
            <a href={href} target="_blank" rel="noopener" title={t`Open the lab in a new tab`}>
              {labText(title)}
            </a>
            <span>{note}</span>
            <p>{labText(summary)}</p>
            <button
              type="button"
              className="class-button"
              aria-label={t`Add ${labText(title)}`}
              aria-disabled={picks.some(({ key }) => key === id)}
              onClick={() => addPicks(read(id).then((pick) => [pick]))}
            >{t`Add`}</button>
          </li>
        ))}
      </ul>
    </section>
  );
}

function PathFilter({ onChange }: { readonly onChange: (path: string) => void }) {
  return (
    <select
      aria-label={t`Learning path`}
      className="class-button"
      onChange={({ target }) => onChange(target.value)}
    >
      <option value="">{t`All paths`}</option>
      {LAB_PATHS.map(({ id, title }) => (
        <option key={id} value={id}>
          {title}
        </option>
      ))}
      <option value={PRACTICE}>{t`Practice tasks`}</option>
      <option value={PUZZLES}>{t`Puzzles`}</option>
    </select>
  );
}
