/** The top bar: the lab's title, the views, search, sharing and the main menu. */
import { labText } from '../../../labs/index.ts';
import { Ellipsis, Search, Share2, Users } from 'lucide-react';
import { t, translated } from '../../../i18n/index.ts';
import { MenuButton } from '../../kit/controls/Menu.tsx';
import { isAssigned, useLab } from '../../lab-state/lab-store.ts';
import { Logo } from '../../runs/Logo.tsx';
import { currentMode, host } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { hostCan, PAGE_ACTIONS } from '../../state/page-actions.ts';
import { hasAssignments, setClass, setDesk, setShare, usePage } from '../../state/page-store.ts';
import { useIsCalm } from '../../state/screen-store.ts';
import { hasClass } from '../../state/mode.ts';
import { useIsEditing } from '../../terminal/editor/EditorPlace.tsx';
import { useHasGuide } from '../panes/Guide.tsx';
import './bar.css';
import { ModeSwitch } from './ModeSwitch.tsx';
import { ViewBar } from '../../workspace/ViewBar.tsx';
import { languageItems, TranslatorNote } from '../../kit/translation/LanguageMenu.tsx';

export function TopBar({ phone }: { readonly phone: boolean }) {
  const hasLabs = useCluster(() => host().can.own);
  const isCalm = useIsCalm();
  const isOnePane = useIsEditing() && !phone;
  return (
    <header className="bar">
      <div className="bar-row">
        <div className="bar-name">
          <Logo />
          {hasLabs && <LabTitle />}
          <ModeSwitch />
        </div>
        <ViewBar isOnePane={isOnePane} />
        <div className="bar-end">
          {!phone && <TranslatorNote />}
          <AssignmentButton />
          {!isCalm && (
            <button
              type="button"
              className="bar-button bar-search"
              aria-label={PAGE_ACTIONS.search.label}
              aria-keyshortcuts={PAGE_ACTIONS.search.shortcut.name}
              title={t`Search views, labs and actions (${PAGE_ACTIONS.search.shortcut.text})`}
              onClick={PAGE_ACTIONS.search.run}
            >
              <Search size={14} aria-hidden /> <span>{t`Search`}</span>
            </button>
          )}
          {hasClass() && currentMode() === 'real' ? <ClassButton /> : !isCalm && <ShareButton />}
          <MainMenu phone={phone} />
        </div>
      </div>
      {phone && <TranslatorNote />}
    </header>
  );
}

function LabTitle() {
  const name = labText(translated(useLab((s) => s.lab.title)));
  const file = useLab((s) => s.lab.source);
  const title = file === undefined ? name : t`${name}, from ${file}`;
  const isInLab = usePage((s) => s.guide === 'lab');
  return (
    isInLab && (
      <span className="bar-lab" title={title}>
        {title}
      </span>
    )
  );
}

function MainMenu({ phone }: { readonly phone: boolean }) {
  const { search, labs, demos, runs, largeCluster, present, theme, guide, help } = PAGE_ACTIONS;
  const hasGuide = useHasGuide();
  const isCalm = useIsCalm();
  const share = { label: t`Share`, applies: hostCan('rewind'), run: () => setShare(true) };
  const items = () => [
    labs,
    demos,
    ...(phone || isCalm ? [search] : []),
    ...(isCalm ? [share, PAGE_ACTIONS.showAll] : []),
    runs,
    ...(hasAssignments() ? [PAGE_ACTIONS.assignments] : []),
    largeCluster,
    ...(phone ? [] : [present]),
    { ...theme, startsGroup: true },
    ...(phone || !hasGuide ? [] : [guide]),
    ...languageItems(),
    { ...help, startsGroup: true },
  ];
  return (
    <MenuButton className="bar-button" label={t`Menu`} items={items}>
      <Ellipsis size={16} aria-hidden />
    </MenuButton>
  );
}

/** The way back for a student, unless the guide shows its own button above the assignment's lab. */
function AssignmentButton() {
  const dialog = usePage((s) => s.deskButton);
  const showsLab = usePage((s) => s.guideOpen && s.guide === 'lab');
  const isInGuide = useLab((s) => isAssigned(s) || s.isLoading || s.awaitsRun) && showsLab;
  if (!dialog || isInGuide) return null;
  return (
    <button type="button" className="bar-button bar-assignment" onClick={() => setDesk(dialog)}>
      {dialog === 'join' ? t`Join the class` : t`Assignment`}
    </button>
  );
}

/** A run on real engines can't be shared, so the teacher's class list takes the place of Share. */
function ClassButton() {
  const open = usePage((s) => s.classOpen);
  return (
    <button
      type="button"
      className="bar-button"
      aria-label={t`Class`}
      aria-expanded={open}
      title={t`See your students' clusters`}
      onClick={() => setClass(!open)}
    >
      <Users size={14} aria-hidden /> <span>{t`Class`}</span>
    </button>
  );
}

function ShareButton() {
  const open = usePage((s) => s.shareOpen);
  const can = useCluster((s) => s.ready && host().can.rewind);
  return (
    <button
      type="button"
      className="bar-button"
      aria-label={t`Share`}
      aria-expanded={open}
      title={can ? t`Get a link to this run` : t`Only simulated runs can be shared`}
      disabled={!can}
      onClick={() => setShare(!open)}
    >
      <Share2 size={14} aria-hidden /> <span>{t`Share`}</span>
    </button>
  );
}
