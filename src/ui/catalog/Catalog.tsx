/** The lab map: every lab by path, with progress and a suggestion for what to do next. */
import { ArrowRight, X } from 'lucide-react';
import { useState } from 'react';
import { LAB_CATALOGUE, labPaths, type LabEntry } from '../../labs';
import { Dialog } from '../controls/Dialog';
import { forgetLabs, readRecords, type LabRecords } from '../guide/lab-records';
import { useLab } from '../guide/lab-store';
import { EvictionWarning } from '../runs/EvictionWarning';
import { setCatalog } from '../state/page-store';
import './map.css';
import { formatMinutes, leftLab, nextLab, statusOf } from './next-lab';
import { openLab } from './open-lab';
import { ProgressButtons } from './ProgressButtons';
import { Station } from './Station';

export function Catalog() {
  const [records, setRecords] = useState(readRecords);
  const here = useLab(({ lab, isForeign }) => (isForeign ? undefined : lab.id));
  const next = nextLab(records);
  return (
    <Dialog title="Labs" className="map" isModal isBare onClose={() => setCatalog(false)}>
      <header>
        <div>
          <h1>Labs</h1>
          <p>{sumOf(records)}</p>
        </div>
        <GoOn records={records} next={next} />
        <button
          type="button"
          className="map-close"
          aria-label="Close the map"
          onClick={() => setCatalog(false)}
        >
          <X size={16} aria-hidden />
        </button>
      </header>
      <ProgressButtons
        hasProgress={Object.keys(records).length > 0}
        onImported={() => setRecords(readRecords())}
      />
      <div className="map-paths">
        {labPaths().map(([heading, labs]) => (
          <section key={heading} aria-label={heading}>
            <h2>
              {heading}{' '}
              <small>{formatMinutes(labs.reduce((sum, { minutes }) => sum + minutes, 0))}</small>
            </h2>
            <ol>
              {labs.map((lab) => (
                <Station
                  key={lab.id}
                  lab={lab}
                  record={records[lab.id]}
                  standing={statusOf(lab.id, records)}
                  isHere={lab.id === here}
                  isNext={lab === next}
                />
              ))}
            </ol>
          </section>
        ))}
      </div>
      <Forget records={records} done={() => setRecords(readRecords())} />
    </Dialog>
  );
}

function sumOf(records: LabRecords): string {
  const done = LAB_CATALOGUE.filter(({ id }) => records[id]?.isDone).length;
  const { length } = LAB_CATALOGUE;
  return done === 0 ? `${length} labs, each with its own cluster` : `${done} of ${length} done`;
}

interface GoOnProps {
  readonly records: LabRecords;
  readonly next: LabEntry | undefined;
}

/** Shortcuts to the lab in progress and to the next lab. */
function GoOn({ records, next }: GoOnProps) {
  const left = leftLab(records);
  const { step = 0, steps = 0, title = '' } = (left && records[left.id]) ?? {};
  const place = `Step ${step + 1}${steps > 0 ? ` of ${steps}` : ''}${title && `: ${title}`}`;
  return (
    <nav className="map-shortcuts" aria-label="Suggested labs">
      {left && <LabLink lab={left} why="Continue where you left off" about={place} isFirst />}
      {next && (
        <LabLink
          lab={next}
          why={Object.keys(records).length === 0 ? 'Start here' : 'Next'}
          about={formatMinutes(next.minutes)}
          isFirst={!left}
        />
      )}
    </nav>
  );
}

interface LabLinkProps {
  readonly lab: LabEntry;
  readonly why: string;
  readonly about: string;
  readonly isFirst?: boolean;
}

function LabLink({ lab, why, about, isFirst = false }: LabLinkProps) {
  return (
    <button
      type="button"
      className={isFirst ? 'map-shortcut map-on' : 'map-shortcut'}
      onClick={() => void openLab(lab.id)}
    >
      <small>{why}</small>
      <strong>{lab.title}</strong>
      <span>{about}</span>
      <ArrowRight size={16} aria-hidden />
    </button>
  );
}

interface ForgetProps {
  readonly records: LabRecords;
  readonly done: () => void;
}

function Forget({ records, done }: ForgetProps) {
  const [asks, setAsks] = useState(false);
  if (Object.keys(records).length === 0) return null;
  return (
    <footer>
      {asks ? (
        <p role="alert">
          Reset your progress in all labs? Your saved runs are kept.{' '}
          <button
            type="button"
            className="map-sure"
            onClick={() => {
              forgetLabs();
              setAsks(false);
              done();
            }}
          >
            Reset
          </button>{' '}
          <button type="button" onClick={() => setAsks(false)}>
            Cancel
          </button>
        </p>
      ) : (
        <p>
          Your progress is saved in this browser.{' '}
          <button type="button" onClick={() => setAsks(true)}>
            Reset progress
          </button>
        </p>
      )}
      <EvictionWarning what="your progress" />
    </footer>
  );
}
