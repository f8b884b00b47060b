/** A preview of `docker compose up`, and why containers were last recreated, with links to the files. */
import { CornerDownLeft } from 'lucide-react';
import { rich } from '../../kit/language.ts';
import { form, formatList, formatNumber, plural, t } from '../../../i18n/index.ts';
import type { ProjectXray, ServicePreview, SettingChange } from '../../../api/index.ts';
import { CodeText } from '../../kit/CodeText.tsx';
import { openFile } from '../../terminal/editor/editor-store.ts';
import { runCommand } from '../../lab-state/run-command.ts';
import { Cause } from '../parts/Facts.tsx';
import { currentMode } from '../../state/cluster.ts';
import { showCard, showTerminal } from '../../state/page-store.ts';
import { OnlySimulated } from '../parts/OnlySimulated.tsx';
import { shortPath } from './paths.ts';
import type { ProjectView } from '../../../model/host/index.ts';

interface PlanProps {
  readonly node: string;
  readonly project: ProjectView;
}

export function Plan({ node, project }: PlanProps) {
  const { xray } = project;
  if (!xray)
    return (
      <div className="compose-plan">
        {currentMode() === 'real' ? (
          <OnlySimulated>{rich`A real engine doesn't report the settings that its containers were created from, so there is no preview of ${<code>up</code>}.`}</OnlySimulated>
        ) : (
          <p>{rich`This run was recorded with an earlier release, which has no preview of ${<code>up</code>}.`}</p>
        )}
      </div>
    );
  return (
    <div className="compose-plan" role="group" aria-label={t`Preview of up`}>
      {xray.error === undefined && <Next node={node} xray={xray} />}
      <Unset names={xray.unset} />
      <Recreated node={node} xray={xray} />
    </div>
  );
}

interface PartProps {
  readonly node: string;
  readonly xray: ProjectXray;
}

function Next({ node, xray }: PartProps) {
  const { services, resources, folder } = xray;
  const steps = allSteps(services);
  const newer = services.filter((service) => service.newer.length > 0);
  const isUpToDate = steps.length === 0 && resources.length === 0;
  // A running command only finishes its own steps. Changes made since it started need another `up`.
  const isComing = xray.isWorking && !isUpToDate && steps.every(({ rank }) => rank > 0);
  return (
    <section>
      {isComing ? (
        <h2>{t`Remaining steps`}</h2>
      ) : (
        <h2>
          {rich`Preview of ${<code>docker compose up -d</code>}`}
          {!isUpToDate && <Run node={node} folder={folder} more="up -d" />}
        </h2>
      )}
      {isUpToDate && <p>{t`Nothing would change. The containers match the files.`}</p>}
      <ul className="compose-steps">
        {steps.map(({ names, action, changes }, i) => (
          <li key={i}>
            <CodeText
              text={ACTIONS[action.kind](
                formatList(names.map((name) => `\`${name}\``)),
                action.count,
              )}
            />
            <Changes node={node} folder={folder} changes={changes} />
          </li>
        ))}
        {resources.map(({ kind, name, step }) => (
          <li key={`${kind} ${name}`}>
            <CodeText text={RESOURCES[step][kind](name)} />
          </li>
        ))}
      </ul>
      {newer.map((service) => (
        <Newer key={service.name} service={service} />
      ))}
      {newer.length > 0 && (
        <p className="compose-note">
          {rich`${<code>docker compose up -d --build</code>} picks up the changes.`}{' '}
          <Run node={node} folder={folder} more="up -d --build" />
        </p>
      )}
    </section>
  );
}

function Unset({ names }: { readonly names: readonly string[] }) {
  if (names.length === 0) return null;
  const variables = <b translate="no">{formatList(names)}</b>;
  return (
    <p className="compose-note">
      {names.length === 1
        ? rich`${variables} has no value in ${<code>.env</code>}. Compose uses the shell's value, or an empty string.`
        : rich`${variables} have no value in ${<code>.env</code>}. Compose uses the shell's value, or an empty string.`}
    </p>
  );
}

function Newer({ service: { name, newer } }: { readonly service: ServicePreview }) {
  const others = newer.length - NEWER_MAX;
  const files = <code>{newer.slice(0, NEWER_MAX).join(', ')}</code>;
  const moreFiles = plural(
    others,
    form`${formatNumber(others)} more file`,
    form`${formatNumber(others)} more files`,
  );
  const service = <b translate="no">{name}</b>;
  return (
    <p className="compose-note">
      {others > 0
        ? rich`${files} and ${moreFiles} changed after the image of ${service} was built.`
        : rich`${files} changed after the image of ${service} was built.`}
    </p>
  );
}

const NEWER_MAX = 3;

interface RunProps {
  readonly node: string;
  readonly folder: string;
  /** The arguments after `docker compose`. */
  readonly more: string;
}

function Run({ node, folder, more }: RunProps) {
  const place = /^[\w./-]+$/.test(folder) ? folder : `'${folder}'`;
  const text = `cd ${place} && docker compose ${more}`;
  return (
    <button
      type="button"
      className="compose-run"
      title={text}
      onClick={() => void runCommand({ node, text })}
    >
      {t`Run`} <span className="visually-hidden" translate="no">{`docker compose ${more}`}</span>
      <CornerDownLeft size={13} aria-hidden />
    </button>
  );
}

interface Step {
  readonly names: readonly string[];
  readonly action: { readonly kind: keyof typeof ACTIONS; readonly count: number };
  readonly changes: readonly SettingChange[];
  /** Steps that recreate a container come first. */
  readonly rank: number;
}

const ACTIONS = {
  settings: (names) => t`Recreate ${names}.`,
  image: (names) => t`Recreate ${names} from the new image.`,
  network: (names) => t`Recreate ${names} to join a network.`,
  volume: (names) => t`Recreate ${names} to mount a volume.`,
  shared: (names) => t`Recreate ${names} because of a shared namespace.`,
  start: (names) => t`Start ${names}.`,
  restart: (names) => t`Restart ${names}.`,
  remove: (names) => t`Remove a container of ${names}.`,
  create: (names) => t`Create ${names}.`,
  pull: (names) => t`Pull the image, and then create ${names}.`,
  build: (names) => t`Build the image, and then create ${names}.`,
  add: (names, count) =>
    plural(
      count,
      form`Add ${formatNumber(count)} container to ${names}.`,
      form`Add ${formatNumber(count)} containers to ${names}.`,
    ),
} satisfies Record<string, (names: string, count: number) => string>;

const RESOURCES = {
  create: {
    network: (name: string) => t`Create the network \`${name}\`.`,
    volume: (name: string) => t`Create the volume \`${name}\`.`,
  },
  recreate: {
    network: (name: string) => t`Recreate the network \`${name}\`.`,
    volume: (name: string) => t`Recreate the volume \`${name}\`.`,
  },
};

function* stepsOf({ name, containers, missing, fetches }: ServicePreview): Iterable<Step> {
  const names = [name];
  for (const { step, why, changes } of containers) {
    if (step === 'recreate') yield { names, action: { kind: why!, count: 1 }, changes, rank: 0 };
    else if (step !== 'keep') yield { names, action: { kind: step, count: 1 }, changes, rank: 1 };
  }
  if (missing === 0) return;
  const action: Step['action'] =
    containers.length > 0
      ? { kind: 'add', count: missing }
      : { kind: fetches ?? 'create', count: 1 };
  yield { names, action, changes: [], rank: 1 };
}

/** Merges the steps that are the same for several services. */
function allSteps(services: readonly ServicePreview[]): Step[] {
  const steps = new Map<string, Step>();
  for (const step of services.flatMap((service) => [...stepsOf(service)])) {
    const key = JSON.stringify([step.action, step.changes]);
    const names = new Set([...(steps.get(key)?.names ?? []), ...step.names]);
    steps.set(key, { ...step, names: [...names] });
  }
  return [...steps.values()].sort((a, b) => a.rank - b.rank);
}

/** The containers that were recreated most recently, and why. */
function Recreated({ node, xray }: PartProps) {
  const made = xray.services.flatMap(({ name, containers }) => {
    const first = containers.find((container) => container.made !== undefined);
    return first?.made ? [{ name, ...first.made }] : [];
  });
  if (made.length === 0) return null;
  const cause = Math.max(...made.map((one) => one.cause));
  const latest = made.filter((one) => one.cause === cause);
  return (
    <section className="compose-recreated">
      <h2>{t`Last recreated`}</h2>
      <ul className="compose-steps">
        {latest.map(({ name, changes, newImage }) => (
          <li key={name}>
            <b translate="no">{name}</b>{' '}
            {changes.length === 0 && (newImage ? t`from its new image` : t`with the same settings`)}
            <Changes node={node} folder={xray.folder} changes={changes} />
          </li>
        ))}
      </ul>
      <Cause id={cause} />
    </section>
  );
}

const CHANGES_MAX = 6;

interface ChangesProps {
  readonly node: string;
  readonly folder: string;
  readonly changes: readonly SettingChange[];
}

function Changes({ node, folder, changes }: ChangesProps) {
  if (changes.length === 0) return null;
  const more = changes.length - CHANGES_MAX;
  return (
    <ul className="compose-changes">
      {changes.slice(0, CHANGES_MAX).map((change, at) => (
        <li key={at}>
          {change.place && <FileLink node={node} folder={folder} place={change.place} />}
          {(change.variables ?? []).map(({ name, place }) => (
            <FileLink key={name} node={node} folder={folder} place={place} name={name} />
          ))}
          {change.before !== undefined && (
            <del translate="no">
              {change.key}: {change.before}
            </del>
          )}
          {change.after !== undefined && (
            <ins translate="no">
              {change.key}: {change.after}
            </ins>
          )}
        </li>
      ))}
      {more > 0 && (
        <li>
          {plural(
            more,
            form`and ${formatNumber(more)} more setting`,
            form`and ${formatNumber(more)} more settings`,
          )}
        </li>
      )}
    </ul>
  );
}

interface FileLinkProps extends Omit<ChangesProps, 'changes'> {
  readonly place: NonNullable<SettingChange['place']>;
  /** The variable that is defined at that location. */
  readonly name?: string;
}

function FileLink({ node, folder, place: { file, line }, name }: FileLinkProps) {
  const open = () => {
    showTerminal(node);
    showCard('terminal');
    openFile(node, file);
  };
  return (
    <button type="button" className="compose-place" title={t`Edit ${file}`} onClick={open}>
      {t`${shortPath(file, folder)} line ${line}`}
      {name !== undefined && `, ${name}`}
    </button>
  );
}
