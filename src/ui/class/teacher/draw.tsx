/** Renders the teacher's page (`?teach`). It has no cluster of its own. */
import { rich } from '../../kit/language.ts';
import { inContext, localized, t, translated } from '../../../i18n/index.ts';
import { Tabs } from '../../kit/controls/Tabs.tsx';
import { Boundary } from '../../errors/Boundary.tsx';
import { ManualLink } from '../../kit/manual/ManualLink.tsx';
import '../class.css';
import { Grade } from '../gradebook/Grade.tsx';
import { gradeDrop, openGradebook } from '../gradebook/add-files.ts';
import { printInLightTheme } from '../print-theme.ts';
import { useDrops } from '../use-drops.ts';
import { Assign } from './Assign.tsx';
import { openAssign } from './assign-address.ts';
import { connectClass, setTab, useClass } from './class-store.ts';
import { Live } from './Live.tsx';
import { useTeach } from './teach-store.ts';
import { PageTitle, renderPage } from '../../kit/render.tsx';
import { Logo } from '../../runs/Logo.tsx';
import { LanguageMenu } from '../../kit/translation/LanguageMenu.tsx';
import './teach.css';

const TABS = localized(
  () =>
    [
      { id: 'assign', label: t`Assign` },
      { id: 'live', label: t`Live class` },
      { id: 'grade', label: inContext('verb')`Grade` },
    ] as const,
);

export function draw(place: HTMLElement): void {
  openAssign();
  connectClass();
  openGradebook();
  printInLightTheme();
  addEventListener('hashchange', connectClass);
  renderPage(place, () => (
    <Boundary name={t`The teacher’s page`}>
      <PageTitle text={t`Teach`} />
      <Teach />
    </Boundary>
  ));
}

function Teach() {
  const { tab, live, trouble } = useClass();
  const own = useTeach((s) => s.assignment);
  // The Assign tab takes labs itself.
  useDrops(tab === 'assign' ? undefined : gradeDrop, { isForGrading: true });
  return (
    <div className="teach">
      <header>
        <Logo />
        <Tabs label={t`Teach`} tabs={TABS} selected={tab} onSelect={setTab} />
        <span>{(tab === 'live' ? live?.assignment : own)?.title}</span>
        <a className="manual-link" href="?course">{t`Courses`}</a>
        <ManualLink to="teach">{t`Teacher’s guide`}</ManualLink>
        <LanguageMenu />
      </header>
      <main>
        {trouble !== '' && <p role="alert">{translated(trouble)}</p>}
        {tab === 'assign' && <Assign />}
        {tab === 'grade' && <Grade />}
        {tab === 'live' && (live ? <Live key={live.assignment?.id} live={live} /> : <NoClass />)}
      </main>
    </div>
  );
}

function NoClass() {
  return (
    <section className="teach-page">
      <h1>{t`Live class`}</h1>
      <p>{rich`Run ${<code>drydock class</code>} on your computer, and open the link to your page that it prints. Students on the same network join with a code. They need no account.`}</p>
    </section>
  );
}
