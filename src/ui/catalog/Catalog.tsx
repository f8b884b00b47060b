/** The lab catalog: the learning paths, search, and the learner's progress. */
import { form, plural, t } from '../../i18n/index.ts';
import { splitList } from '../../i18n/words.ts';
import { Search } from 'lucide-react';
import { useRef, useState, type RefObject } from 'react';
import { labText } from '../../labs/index.ts';
import { LAB_INDEX, labCard, PRACTICE_TASKS } from '../../labs/built-in/catalog-index.ts';
import { taskUrl } from '../guide/practice/links.ts';
import { Dialog } from '../kit/controls/Dialog.tsx';
import type { LabRecords } from '../lab-state/lab-records.ts';
import { useLabRecords } from '../lab-state/use-lab-records.ts';
import { useIsNarrow, useIsPhone } from '../kit/use-is-phone.ts';
import { SiteHeader } from '../runs/SiteHeader.tsx';
import { setCatalog, usePage } from '../state/page-store.ts';
import { countOf, useSiteLabs } from '../guide/lab-editor/site-labs.ts';
import { addressOf } from '../guide/lab-editor/Collection.tsx';
import './catalog.css';
import { Continue } from './Continue.tsx';
import { LabList } from './LabList.tsx';
import { chosenLab, openLab } from '../guide/setup/open-lab.ts';
import { Paths } from './Paths.tsx';
import { ProgressFooter } from './ProgressFooter.tsx';
import { searchLabs, similarQueries } from './search.ts';
import { mainPages, pagesMatching, useFoundPages } from './site-pages.ts';
import { SiteCourses, SiteLabs } from './SiteLabs.tsx';
import { suggestedLab } from './suggested-lab.ts';

// translators: Search suggestions, separated by commas. Use words from the labs' titles or search terms.
const popularQueries = () =>
  splitList(t`volume, Dockerfile, Compose, rolling update, secret, Raft`);

/** The page that opens a pasted address. Nothing is fetched until the user goes there. */
const lessonLink = (query: string): string | undefined =>
  /^https?:\/\/\S+$/i.test(query.trim()) ? addressOf(query.trim()) : undefined;

export function Catalog() {
  const [records, refresh] = useLabRecords();
  const [query, setQuery] = useState(usePage.getState().catalogQuery ?? '');
  const [path, setPath] = useState(() => firstPath(records));
  const field = useRef<HTMLInputElement>(null);
  const isSearching = query.trim() !== '';
  const link = lessonLink(query);
  const search = (text: string) => {
    setQuery(text);
    field.current?.focus();
    field.current?.closest('dialog')?.scrollTo({ top: 0 });
  };
  return (
    <Dialog title={t`Labs`} className="catalog" isModal isBare onClose={() => setCatalog(false)}>
      <SiteHeader current="labs" onClose={() => setCatalog(false)} />
      <div className="catalog-body">
        <div className="catalog-name">
          <h1>{t`Labs`}</h1>
          <SearchField ref={field} query={query} search={search} />
        </div>
        {link ? (
          <p className="catalog-pages" role="status">
            <a href={link}>{t`Open the lesson at this address`}</a>
          </p>
        ) : isSearching ? (
          <Results query={query} records={records} search={search} />
        ) : (
          <>
            <SiteCourses />
            <SiteLabs query="" />
            <Continue records={records} />
            <Paths records={records} selected={path} onSelect={setPath} />
          </>
        )}
        <ProgressFooter records={records} onChange={refresh} />
      </div>
    </Dialog>
  );
}

/** The path of the lab that the learner chose, or else of the suggested lab. */
function firstPath(records: LabRecords): string {
  const open = labCard(chosenLab() ?? '');
  // A practice task is listed under the path that teaches it.
  const chosen = open?.kind === 'practice' ? labCard(open.requires[0]!) : open;
  return (chosen ?? suggestedLab(records) ?? LAB_INDEX[0]!).path;
}

interface SearchProps {
  readonly query: string;
  readonly search: (query: string) => void;
}

function SearchField({
  ref,
  query,
  search,
}: SearchProps & { readonly ref: RefObject<HTMLInputElement | null> }) {
  const isPhone = useIsPhone();
  const isNarrow = useIsNarrow();
  return (
    <form
      role="search"
      onSubmit={(event) => {
        event.preventDefault();
        const [best] = searchLabs(query);
        const link = lessonLink(query);
        if (link) return location.assign(link);
        // On a phone, Enter is the way to put the keyboard away.
        if (isPhone) ref.current?.blur();
        else if (best) void openLab(best.lab.id);
      }}
    >
      <Search size={16} aria-hidden />
      <input
        ref={ref}
        type="search"
        aria-label={t`Search labs`}
        placeholder={
          isNarrow ? t`Search labs` : t`Search by topic or command, or paste a lesson’s address`
        }
        autoCapitalize="none"
        spellCheck={false}
        data-autofocus={isPhone ? undefined : true}
        value={query}
        onKeyDown={(event) => {
          // Escape clears the search before it closes the catalog.
          if (event.key !== 'Escape' || query === '' || event.nativeEvent.isComposing) return;
          event.preventDefault();
          event.stopPropagation();
          search('');
        }}
        onChange={(event) => search(event.target.value)}
      />
    </form>
  );
}

function Results({ query, records, search }: SearchProps & { readonly records: LabRecords }) {
  const matches = searchLabs(query);
  const length = matches.length + countOf(useSiteLabs(query));
  const similar = length === 0 ? similarQueries(query) : [];
  const suggestion = (text: string) => (
    <button key={text} type="button" onClick={() => search(text)}>
      {text}
    </button>
  );
  const words = matches[0]?.correction ?? query.trim();
  return (
    <section className="catalog-results" aria-label={t`Search results`}>
      <p role="status">
        {length === 0
          ? t`No labs match “${words}”`
          : plural(
              length,
              form`${length} lab matches “${words}”`,
              form`${length} labs match “${words}”`,
            )}
      </p>
      {length > 0 ? (
        <>
          <SiteLabs query={query} />
          {matches.length > 0 && <LabList items={matches} records={records} />}
        </>
      ) : (
        <div className="catalog-empty">
          {similar.length > 0 && (
            <p>
              {t`Did you mean:`} {similar.map(suggestion)}
            </p>
          )}
          <p>
            {t`Try a topic:`}{' '}
            {popularQueries()
              .filter((text) => searchLabs(text).length > 0)
              .map(suggestion)}
          </p>
          <button type="button" onClick={() => search('')}>{t`Show all labs`}</button>
        </div>
      )}
      <OtherPages query={query} records={records} />
    </section>
  );
}

function OtherPages({ query, records }: { readonly query: string; readonly records: LabRecords }) {
  const tasks = PRACTICE_TASKS.map(({ id, title, minutes }) => ({
    group: t`Practice tasks`,
    label: labText(title),
    url: taskUrl(id, records),
    keywords: `${t`Practice tasks`} ${t`Skills`}`,
    detail: t`${minutes} min`,
  }));
  const pages = [...pagesMatching([...mainPages(), ...tasks], query), ...useFoundPages(query)];
  return (
    <div className="catalog-pages">
      <div aria-live="polite">{pages.length > 0 && <h2>{t`Courses and other pages`}</h2>}</div>
      {pages.map(({ group, label, url, detail }) => (
        <p key={url}>
          <a href={url} target="_blank" title={t`Opens in a new tab`}>
            {label}
          </a>{' '}
          {detail && `${group} · ${detail}`}
        </p>
      ))}
    </div>
  );
}
