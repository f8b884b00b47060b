/** The first page: a running swarm, one thing to break, and the ways into the product. */
import { ChevronDown, Power, Zap } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { form, language, plural, t } from '../../../i18n/index.ts';
import { nodeNamed } from '../../../model/index.ts';
import { takeCourseUrl, useOwnCourses } from '../../catalog/courses.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { placementUrl } from '../../guide/practice/links.ts';
import { useLabRecords } from '../../lab-state/use-lab-records.ts';
import { Why } from '../../guide/why/Why.tsx';
import { COMPONENTS } from '../../views/components.ts';
import { LazyMenu } from '../../views/menu/LazyMenu.tsx';
import { host } from '../../state/cluster.ts';
import { ClusterSource, useModel, useCluster } from '../../state/cluster-store.ts';
import { ASSIGNMENTS_HASH, CATALOG_HASH, hasAssignments } from '../../state/page-store.ts';
import { lastRun, type TabRun } from '../../state/run/tab-run.ts';
import { chaos, leaderName } from '../../state/session.ts';
import { useWhileSeen } from '../../state/use-while-seen.ts';
import { useIsStill } from '../../kit/theme/use-is-still.ts';
import { articlePage, heldManual } from '../../kit/manual/links.ts';
import { still } from './living-swarm.ts';
import './opening.css';
import { narrate, startingText, type Crash } from './telling.ts';
import { MenuButton } from '../../kit/controls/Menu.tsx';
import { Header } from './Header.tsx';
import { Topics } from './Topics.tsx';

const DueTasks = lazyPart(() => import('../../guide/practice/Offers.tsx').then((m) => m.DueTasks));
const Overview = COMPONENTS.topology;
/** The speed after the crash. At normal speed, an election outlasts a visitor's patience. */
const QUICK = 2;
const FIRST_LAB = '01-first-container';

interface Props {
  /** Resolves when the picture goes live. */
  readonly formed: Promise<void>;
  /** Opens the full page with this cluster. */
  readonly play: () => void;
  readonly resume: (run: TabRun) => void;
}

export function Opening({ formed, play, resume }: Props) {
  const last = lastRun();
  const clusters = [
    { label: t`On this running swarm`, run: play },
    { label: t`On three empty nodes`, run: () => location.assign('?nodes=3') },
  ];
  return (
    <div className="opening">
      <Header />
      <main>
        <div>
          <h1>{t`A Docker Swarm that you can see into and break`}</h1>
          <p>{t`Learn Docker and Swarm with real commands, or bring your own course. Nothing to install.`}</p>
          <nav className="opening-actions" aria-label={t`What to do`}>
            {last && !last.isFinished && (
              <button
                type="button"
                onClick={() => resume(last)}
              >{t`Continue where you left off`}</button>
            )}
            {hasAssignments() && <a href={ASSIGNMENTS_HASH}>{t`My assignments`}</a>}
            <OwnCourse />
            {last?.isFinished ? (
              <a href={`?${CATALOG_HASH}`}>{t`Choose your next lab`}</a>
            ) : (
              <a href={`?lab=${FIRST_LAB}`}>{t`Start the first lab`}</a>
            )}
            {last?.isFinished && (
              <button type="button" onClick={() => resume(last)}>{t`Reopen your last run`}</button>
            )}
            <MenuButton label={t`Just play`} items={clusters}>
              {t`Just play`} <ChevronDown size={16} aria-hidden />
            </MenuButton>
          </nav>
          <Article />
          <Practice />
        </div>
        <LiveSwarm formed={formed} />
        <Topics />
      </main>
      <Why isFloating />
    </div>
  );
}

/** A visitor of a teacher's site most likely came for its course. */
function OwnCourse() {
  const [first, second] = useOwnCourses();
  if (!first) return null;
  if (second) return <a href="?course">{t`Choose your course`}</a>;
  const { id, title } = first;
  return <a href={takeCourseUrl(id)}>{t`Course: ${title}`}</a>;
}

function Article() {
  // The single-file page has no other pages beside it.
  if (heldManual()) return null;
  return (
    <p className="opening-placement">
      {t`Would you rather read?`} <a href={articlePage(language())}>{t`How Docker Swarm works`}</a>
    </p>
  );
}

/** The due tasks for a learner who returns, and the placement round for a new one. */
function Practice() {
  const [records] = useLabRecords();
  if (Object.keys(records).length > 0)
    return (
      <Boundary name={t`The first page`} isHidden>
        <DueTasks heading={t`Welcome back`} records={records} />
      </Boundary>
    );
  return (
    <p className="opening-placement">
      {t`Know some Docker already?`} <a href={placementUrl(records)}>{t`Find your level`}</a>
    </p>
  );
}

function LiveSwarm({ formed }: Pick<Props, 'formed'>) {
  const [isMade, setMade] = useState(false);
  const [crash, setCrash] = useState<Crash>();
  useEffect(() => {
    formed.then(
      () => setMade(true),
      () => undefined,
    );
  }, [formed]);
  const picture = useRef<HTMLDivElement>(null);
  const live = useWhileSeen(picture);
  const model = useCluster((s) => s.model);
  const seconds = useCluster((s) => Math.floor(s.clock.now / 1_000_000));
  const { text, isCalm } = narrate(model, crash, seconds * 1_000_000, useIsStill());
  const isHealthy = !crash || nodeNamed(model, crash.node)?.power === 'on';
  const isReady = isMade && isCalm;
  const togglePower = () => {
    if (!isReady) return;
    if (!isHealthy) return void chaos(/* untranslated: a command */ `start ${crash.node}`);
    const node = leaderName();
    if (node === undefined) return;
    setCrash({ node, at: useCluster.getState().clock.now });
    host().setSpeed(QUICK);
    void chaos(/* untranslated: a command */ `crash ${node}`);
  };
  return (
    <div>
      <RequestCount />
      <div ref={picture} className="opening-picture" data-live={isMade}>
        <ClusterSource value={isMade ? live : still}>
          <Overview />
          <LazyMenu />
        </ClusterSource>
      </div>
      <div className="opening-actions">
        {/* Not `disabled`, which would drop the keyboard focus during the election. */}
        <button type="button" aria-disabled={!isReady} onClick={togglePower}>
          {isHealthy ? <Zap size={16} aria-hidden /> : <Power size={16} aria-hidden />}
          {isHealthy ? t`Crash the leader` : t`Power on ${crash.node}`}
        </button>
        <p role="status">{isMade ? text : startingText()}</p>
      </div>
    </div>
  );
}

function RequestCount() {
  const answered = useModel(({ requests }) => requests?.answered ?? 0);
  const failed = useModel(({ requests }) => requests?.failed ?? 0);
  return (
    <p className="opening-count">
      {answered + failed > 0 && (
        <>
          <span>
            {plural(
              answered,
              form`${answered} request answered`,
              form`${answered} requests answered`,
            )}
          </span>{' '}
          ·{' '}
          <span data-failed={failed > 0}>
            {plural(failed, form`${failed} failed`, form`${failed} failed`)}
          </span>
        </>
      )}
    </p>
  );
}
