/** Everything that the page can do, as a list to search. */
import { currentMode, host } from '../state/cluster';
import { changeMode, hasBackend } from '../state/mode';
import { canJoinAll, joinAll } from '../state/join-all';
import { addNode, chaos, clusterRecords } from '../state/session';
import type { ClusterState } from '../state/cluster-store';
import {
  select,
  setCutting,
  setHelp,
  setMap,
  setRuns,
  setScreenReader,
  setShells,
  setTheme,
  setView,
  writeLab,
  showCard,
  showTerminal,
  takeStage,
  toggleGuide,
  usePage,
} from '../state/page-store';
import { addShell } from '../state/shells';
import { chooseLab, currentLab, moveStep, useLab } from '../guide/lab-store';
import { runCommand } from '../guide/run-command';
import { DEMO_GROUPS } from '../../host';
import { LAB_CATALOGUE } from '../../labs';
import { openTabRun } from '../runs/tab-run';
import { startDemo } from '../failures/start';
import { openView } from '../views/links';
import { MORE_VIEWS, viewList } from '../views/table';
import { nodeActions, possible, clusterActions } from '../views/overview/actions';

export interface PaletteItem {
  readonly group: string;
  readonly label: string;
  /** Keys or the chaos line that does the same. */
  readonly hint?: string;
  run(): void;
}

export function paletteItems(state: ClusterState): PaletteItem[] {
  return [
    ...stepItems(),
    ...viewItems(),
    ...timeItems(state),
    ...nodeItems(state),
    ...serviceItems(state),
    ...demoItems(),
    ...modeItems(),
    ...pageItems(),
  ];
}

function stepItems(): PaletteItem[] {
  if (!host().can.own) return [];
  const step = currentLab().steps[useLab.getState().progress.step];
  const commands = (step?.parts ?? []).flatMap((part) =>
    part.kind === 'command' ? [part.command] : [],
  );
  return commands.map((command) => ({
    group: 'This step of the lab',
    label: command.text,
    hint: command.node,
    run: () => void runCommand(command),
  }));
}

function viewItems(): PaletteItem[] {
  const views = viewList.flatMap(([view, { title, shows }]): (readonly [string, string])[] =>
    view === 'beyond'
      ? MORE_VIEWS.map(([, name]) => [name, name])
      : [[title, `${title}: ${shows}`]],
  );
  return views.map(([name, label]) => ({
    group: 'Views',
    label,
    run: () => {
      openView(name);
      showCard('canvas');
    },
  }));
}

function modeItems(): PaletteItem[] {
  if (!hasBackend()) return [];
  const other = currentMode() === 'real' ? 'simulated' : 'real';
  const label = other === 'real' ? 'Use real engines' : 'Use simulated machines';
  return [{ group: 'Page', label, run: () => changeMode(other) }];
}

function timeItems({ clock }: ClusterState): PaletteItem[] {
  if (!host().can.pacing) return [];
  const faster = [
    [0.1, 'Time at a tenth'],
    [1, 'Time as it is'],
    [10, 'Time ten times faster'],
    [Infinity, 'Time as fast as it goes'],
  ] as const;
  return [
    {
      group: 'Time',
      label: clock.paused ? 'Let time run' : 'Pause time',
      run: () => (clock.paused ? host().resume() : host().pause()),
    },
    ...faster.map(([speed, label]) => ({
      group: 'Time',
      label,
      run: () => {
        host().setSpeed(speed);
        host().resume();
      },
    })),
  ];
}

const HEAL = { label: 'Heal all links', line: 'heal' };

function nodeItems(state: ClusterState): PaletteItem[] {
  const each = state.nodes.flatMap((node): PaletteItem[] => [
    {
      group: 'Machines',
      label: `Terminal of ${node.name}`,
      run: () => {
        showTerminal(node.name);
        showCard('terminal');
      },
    },
    {
      group: 'Machines',
      label: `Inspect ${node.name}`,
      run: () => select({ kind: 'node', node: node.name }),
    },
    ...possible(nodeActions(node), host().can).map(({ label, line }) => ({
      group: 'Break and mend',
      label: `${label}: ${node.name}`,
      hint: `chaos ${line}`,
      run: () => void chaos(line),
    })),
  ]);
  const names = state.nodes.map((n) => n.name);
  const cuts = names.flatMap((a, i) =>
    names.slice(i + 1).map((b) => ({
      group: 'Break and mend',
      label: `Cut the link between ${a} and ${b}`,
      hint: `chaos cut ${a} ${b}`,
      run: () => void chaos(`cut ${a} ${b}`),
    })),
  );
  if (!host().can.own) return each;
  return [
    ...each,
    ...(names.length <= 7 ? cuts : []),
    ...possible([...clusterActions(state.nodes), HEAL], host().can).map(({ label, line }) => ({
      group: 'Break and mend',
      label,
      hint: `chaos ${line}`,
      run: () => void chaos(line),
    })),
    {
      group: 'Break and mend',
      label: 'Cut links by drawing a line',
      run: () => {
        setView('topology');
        setCutting(true);
      },
    },
    { group: 'Machines', label: 'Add a machine', run: () => void addNode() },
    ...(canJoinAll()
      ? [{ group: 'Machines', label: 'Join all into one swarm', run: () => void joinAll() }]
      : []),
  ];
}

function serviceItems(state: ClusterState): PaletteItem[] {
  return (clusterRecords(state.screens)?.services ?? []).map((service) => ({
    group: 'Services',
    label: `Inspect ${service.Spec.Name ?? service.ID}`,
    run: () => select({ kind: 'service', service: service.ID }),
  }));
}

function demoItems(): PaletteItem[] {
  if (!host().can.own) return [];
  return DEMO_GROUPS.flatMap(([, demos]) => demos).map((demo) => ({
    group: 'Ready-made failures',
    label: demo.title,
    hint: `chaos demo ${demo.name}`,
    run: () => void startDemo(demo),
  }));
}

function pageItems(): PaletteItem[] {
  const { theme, screenReader, terminal } = usePage.getState();
  const other = theme === 'dark' ? 'light' : 'dark';
  return [
    { group: 'Page', label: `Change to ${other}`, run: () => setTheme(other) },
    { group: 'Page', label: 'Stage: show it to a room', run: takeStage },
    { group: 'Page', label: 'Fold or unfold the guide', run: toggleGuide },
    {
      group: 'Page',
      label: `Another terminal of ${terminal}`,
      run: () => setShells((shells) => addShell(shells, false)),
    },
    {
      group: 'Page',
      label: 'Split the terminal',
      run: () => setShells((shells) => addShell(shells, true)),
    },
    {
      group: 'Page',
      label: screenReader ? 'Terminals without screen reader' : 'Terminals for a screen reader',
      run: () => setScreenReader(!screenReader),
    },
    { group: 'Page', label: 'Help: keys and signs', run: () => setHelp(true) },
    ...(currentMode() === 'simulated'
      ? [
          { group: 'Page', label: 'My runs', run: () => setRuns(true) },
          { group: 'Page', label: 'Start a new run', run: () => openTabRun('fresh') },
        ]
      : []),
    ...(host().can.own ? labItems() : []),
  ];
}

function labItems(): PaletteItem[] {
  return [
    { group: 'Lab', label: 'Map of the labs', run: () => setMap(true) },
    { group: 'Lab', label: 'Write a lab', run: writeLab },
    ...LAB_CATALOGUE.map(({ id, title }) => ({
      group: 'Lab',
      label: title,
      run: () => chooseLab(id),
    })),
    ...currentLab().steps.map((step, i) => ({
      group: 'Lab',
      label: `Step ${i + 1}: ${step.title}`,
      run: () => moveStep(i),
    })),
  ];
}
