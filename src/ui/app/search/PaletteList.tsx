/** The search field and its results. */
import { useLanguage } from '../../kit/language.ts';
import { Command } from 'cmdk';
import { useEffect, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { t } from '../../../i18n/index.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { setCatalog, setPalette } from '../../state/page-store.ts';
import { useFoundPages } from '../../catalog/site-pages.ts';
import {
  homeItems,
  labResults,
  nodeResults,
  pageResults,
  paletteItems,
  type PaletteItem,
} from './commands.ts';
import { downloadResults } from './downloads.ts';
import { fileResults, useProjectFiles } from './files.ts';
import { findItems } from './find-items.ts';

interface Props {
  /** The text typed before this component loaded. */
  readonly typed: string;
  /** Whether Enter was pressed before this component loaded. */
  readonly isEntered: boolean;
  /** The first page has no workspace to act on, so its results are links. */
  readonly isHome: boolean;
}

const valueOf = ({ label, hint = '', group }: PaletteItem) => `${label} ${hint} ${group}`.trim();

export function PaletteList({ typed, isEntered, isHome }: Props) {
  const language = useLanguage();
  const items = useMemo(
    () => (isHome ? homeItems() : paletteItems(useCluster.getState())),
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- The items are worded in the active language.
    [language, isHome],
  );
  const [text, setText] = useState(typed);
  const pages = pageResults(useFoundPages(text), isHome);
  const nodes = nodeResults(useCluster.getState(), text);
  const downloads = isHome ? [] : downloadResults(text);
  const project = useProjectFiles(!isHome && text !== '');
  const found = findItems(
    [
      ...items,
      ...fileResults(project, text),
      ...nodes,
      ...downloads,
      ...labResults(text, isHome),
      ...pages,
    ],
    text,
  );
  const choose = (item: (typeof items)[number]) => {
    // The page is inert until the modal dialogs are gone, and the action may want to move the focus.
    flushSync(() => {
      setPalette(false);
      setCatalog(false);
    });
    item.run();
  };
  const first = useRef(isEntered ? found[0] : undefined);
  useEffect(() => {
    const item = first.current;
    if (item) queueMicrotask(() => choose(item));
  }, []);
  const [selected, setSelected] = useState({ project, value: '' });
  return (
    <Command
      label={t`Search`}
      loop
      shouldFilter={false}
      // Files arrive late, and may be the best results.
      value={selected.project === project ? selected.value : found[0] ? valueOf(found[0]) : ''}
      onValueChange={(value) => setSelected({ project, value })}
    >
      <Command.Input
        placeholder={
          isHome
            ? t`Search labs, demos, courses and the manual`
            : t`Search views, labs and actions, such as raft or crash node2`
        }
        value={text}
        onValueChange={setText}
        ref={(input: HTMLInputElement | null) => input?.focus()}
      />
      <Command.List label={t`Suggestions`}>
        <Command.Empty>{t`No results. Try a topic, such as volume or rollback. To run a Docker command, type it in a terminal.`}</Command.Empty>
        <Groups found={found} choose={choose} />
      </Command.List>
    </Command>
  );
}

interface GroupsProps {
  readonly found: readonly PaletteItem[];
  readonly choose: (item: PaletteItem) => void;
}

function Groups({ found, choose }: GroupsProps) {
  return [...new Set(found.map((item) => item.group))].map((group) => (
    <Command.Group key={group} heading={group}>
      {found
        .filter((item) => item.group === group)
        .map((item) => (
          <Command.Item key={valueOf(item)} value={valueOf(item)} onSelect={() => choose(item)}>
            <span>
              {item.label}
              {item.detail !== undefined && <small>{item.detail}</small>}
            </span>
            {item.hint !== undefined && <code>{item.hint}</code>}
          </Command.Item>
        ))}
    </Command.Group>
  ));
}
