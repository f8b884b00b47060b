/** Renders the teacher's page (`?teach`). It has no cluster of its own. */
import { rich } from '../../kit/language';
import { inContext, localized, t, translated } from '../../../i18n';
import { Tabs } from '../../kit/controls/Tabs';
import { Boundary } from '../../errors/Boundary';
import { ManualLink } from '../../kit/manual/ManualLink';
import '../class.css';
import { Grade } from '../gradebook/Grade';
import { gradeDrop, openGradebook } from '../gradebook/add-files';
import { printInLightTheme } from '../print-theme';
import { useDrops } from '../use-drops';
import { Assign } from './Assign';
import { openAssign } from './assign-address';
import { connectClass, setTab, useClass } from './class-store';
import { Live } from './Live';
import { useTeach } from './teach-store';
import { PageTitle, renderPage } from '../../kit/render';
import { Logo } from '../../runs/Logo';
import { LanguageMenu } from '../../kit/translation/LanguageMenu';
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
