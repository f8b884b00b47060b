/** The actions that search offers. */
import { labText, demoText } from '../../../labs/index.ts';
import type { StorePromise } from '../../../labs/search/goal.ts';
import { t } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { breakablePorts } from '../../guide/break-it/ports.ts';
import { canResetNodes, offerReset } from '../../guide/real-mode/kept-nodes.ts';
import { openPorts, type NodeFacts } from '../../../model/index.ts';
import { applicable, hintOf, type Action } from '../../kit/controls/action.ts';
import { allowsHelp } from '../../lab-state/allowed-help.ts';
import { askWhy } from '../../lab-state/why-store.ts';
import { host } from '../../state/cluster.ts';
import { changeMode, hasBackend } from '../../state/mode.ts';
import { canJoinAll, joinAll } from '../../state/join-all.ts';
import { PAGE_ACTIONS, TIME_ACTIONS, hostCan, isSimulated } from '../../state/page-actions.ts';
import { addNode, trafficAction } from '../../state/session.ts';
import type { ClusterState } from '../../state/cluster-store.ts';
import {
  select,
  setCutting,
  setScreenReader,
  showError,
  setView,
  writeLab,
  showCard,
  showTerminal,
  usePage,
} from '../../state/page-store.ts';
import { faultAction, healing } from '../../views/menu/actions.ts';
import { actionsOn } from '../../views/menu/object-actions.ts';
import { SPEEDS, runAt } from '../../workspace/timeline/speeds.ts';
import { currentLab, useLab } from '../../lab-state/lab-store.ts';
import { moveStep } from '../../guide/steps/move-step.ts';
import { runLabCommand } from '../../lab-state/run-command.ts';
import { DEMOS } from '../../../host/index.ts';
import { openLab } from '../../guide/setup/open-lab.ts';
import { searchLabs } from '../../catalog/search.ts';
import { mainPages, type SitePage } from '../../catalog/site-pages.ts';
import { startNewRun } from '../../state/run/tab-run.ts';
import { startDemo } from '../../demos/list/start.ts';
import { setPart, type BeyondPart } from '../../views/navigation/beyond-store.ts';
import { MORE_VIEWS, viewList } from '../../views/navigation/table.ts';

export interface PaletteItem extends Action {
  readonly group: string;
  /** Shown at the right. */
  readonly hint?: string | undefined;
  /** A second line of text. */
  readonly detail?: string;
  /** How well the item matches, from 0 to 1, if it comes from a search of its own. */
  readonly score?: number;
}

const grouped = (group: string, actions: readonly Action[]): PaletteItem[] =>
  applicable(actions).map((action) => ({ ...action, group, hint: hintOf(action) }));

export function paletteItems(state: ClusterState): PaletteItem[] {
  const hasViews = allowsHelp('views');
  return [
    ...stepItems(),
    ...(hasViews ? viewItems() : []),
    ...grouped(t`Time`, timeActions()),
    // A node's actions follow its faults, as Unfreeze does.
    ...(hasViews
      ? [...nodeItems(state), ...serviceItems(state), ...trafficItems(state), ...demoItems()]
      : state.model.detailed.map(terminalItem)),
    ...grouped(t`Faults`, breakActions()),
    ...grouped(t`Page`, pageActions()),
    ...mainPages().map((page) => linkItem(page, false)),
    ...labItems(),
  ];
}

/** The workspace opens a new tab, so that its cluster keeps running. So does a manual that this page holds. */
const linkItem = ({ url, ...page }: SitePage, isHome: boolean): PaletteItem => ({
  ...page,
  run: () => (isHome && !url.startsWith('blob:') ? location.assign(url) : window.open(url)),
});

export function homeItems(): PaletteItem[] {
  const demos = DEMOS.map(({ name, title }) => ({
    group: t`Failure demos`,
    label: demoText(title),
    url: `?demos=${name}`,
    keywords: name,
  }));
  return [...mainPages(), ...demos].map((page) => linkItem(page, true));
}

/** These results may arrive late, so they rank below labs and every action that matches well. */
export const pageResults = (pages: readonly SitePage[], isHome: boolean): PaletteItem[] =>
  pages.map((page) => ({ ...linkItem(page, isHome), score: 0.25 }));

const LAB_RESULTS_MAX = 6;

/** The labs that match `text`. A lab on that very topic ranks just below an action that starts with the text. */
export function labResults(text: string, isHome: boolean): PaletteItem[] {
  if (!isHome && !host().can.own) return [];
  return searchLabs(text)
    .slice(0, LAB_RESULTS_MAX)
    .map(({ lab }, _, [best]) => ({
      group: t`Labs`,
      label: labText(lab.title),
      detail: labText(lab.summary),
      score: best!.isTopic ? 0.95 : 0.3,
      run: () => (isHome ? location.assign(`?lab=${lab.id}`) : void openLab(lab.id)),
    }));
}

function stepItems(): PaletteItem[] {
  if (!host().can.own) return [];
  const step = currentLab().steps[useLab.getState().progress.step];
  const commands = (step?.parts ?? []).flatMap((part) =>
    part.kind === 'command' ? [part.command] : [],
  );
  return commands.map((command) => ({
    group: t`Current lab step`,
    label: command.text,
    hint: command.node,
    run: () => void runLabCommand(command),
  }));
}

function viewItems(): PaletteItem[] {
  const views = viewList.flatMap(
    ([view, { title, shows }]): { view: typeof view; label: string; part?: BeyondPart }[] =>
      view === 'beyond'
        ? MORE_VIEWS.map(([part, label]) => ({ view, label, part }))
        : [{ view, label: `${title}: ${shows}` }],
  );
  return views.map(({ view, label, part }) => ({
    group: t`Views`,
    label,
    run: () => {
      if (part) setPart(part);
      setView(view);
      showCard('canvas');
    },
  }));
}

function timeActions(): Action[] {
  const speeds = SPEEDS.map(({ speed, label, hint }) => ({
    label: t`Speed ${label}: ${hint}`,
    applies: hostCan('pacing'),
    run: () => runAt(speed),
  }));
  return [...Object.values(TIME_ACTIONS), ...speeds];
}

const terminalItem = (node: NodeFacts): PaletteItem => ({
  group: t`Nodes`,
  label: t`Open the ${node.name} terminal`,
  run: () => {
    showTerminal(node.name);
    showCard('terminal');
  },
});

function itemsOn(node: NodeFacts): PaletteItem[] {
  return [
    terminalItem(node),
    {
      group: t`Nodes`,
      label: t`Inspect ${node.name}`,
      run: () => select({ kind: 'node', node: node.name }),
    },
    ...grouped(t`Faults`, actionsOn({ kind: 'node', node: node.name })).map((item) => ({
      ...item,
      label: `${item.label}: ${node.name}`,
    })),
  ];
}

/** A large cluster has too many nodes to list, so the others are offered once `text` names them. */
export function nodeResults(
  { model: { nodes, detailed } }: ClusterState,
  text: string,
): PaletteItem[] {
  const name = /\bnode\d+/.exec(text)?.[0];
  const isNamed = (node: NodeFacts) => node.name === name;
  const named = detailed.some(isNamed) ? [] : nodes.filter(isNamed);
  return allowsHelp('views') ? named.flatMap(itemsOn) : named.map(terminalItem);
}

function nodeItems(state: ClusterState): PaletteItem[] {
  const each = state.model.detailed.flatMap(itemsOn);
  const names = state.model.detailed.map((n) => n.name);
  const cuts = names.flatMap((a, i) =>
    names
      .slice(i + 1)
      .map((b) => faultAction(t`Cut the link between ${a} and ${b}`, `chaos cut ${a} ${b}`)),
  );
  if (!host().can.own) return each;
  return [
    ...each,
    ...grouped(t`Faults`, [
      ...(names.length <= 7 ? cuts : []),
      ...actionsOn(undefined),
      ...healing(faultAction(t`Heal all links`, 'chaos heal')),
    ]),
    {
      group: t`Faults`,
      label: t`Cut links by drawing a line`,
      run: () => {
        if (state.outline)
          return showError(
            t`In a large cluster, cut links with a command such as "chaos partition rack3".`,
          );
        setView('topology');
        setCutting(true);
      },
    },
    { group: t`Nodes`, label: t`Add a node`, run: () => void addNode() },
    ...(canJoinAll()
      ? [{ group: t`Nodes`, label: t`Join all nodes into one swarm`, run: () => void joinAll() }]
      : []),
  ];
}

function serviceItems(state: ClusterState): PaletteItem[] {
  return state.model.services.flatMap(({ id, name }) => {
    const service = { kind: 'service', service: id } as const;
    const actions = actionsOn(service).map((each) => ({
      ...each,
      label: `${each.label}: ${name}`,
    }));
    return grouped(t`Services`, [
      { label: t`Inspect ${name}`, run: () => select(service) },
      ...actions,
    ]);
  });
}

/** A range of published ports would crowd out everything else. */
const TRAFFIC_PORTS_MAX = 8;

function trafficItems({ model: { detailed, requests } }: ClusterState): PaletteItem[] {
  const flowing = requests?.report.rate ? [requests.report.port] : [];
  const ports = [...new Set([...flowing, ...detailed.flatMap(openPorts)])];
  const actions = ports
    .slice(0, TRAFFIC_PORTS_MAX)
    .map((port) => ({ ...trafficAction(port, flowing.includes(port)), keywords: t`traffic` }));
  return host().isOlder || !host().can.own ? [] : grouped(t`Traffic`, actions);
}

function demoItems(): PaletteItem[] {
  if (!host().can.own) return [];
  return DEMOS.map((demo) => ({
    group: t`Failure demos`,
    label: demoText(demo.title),
    hint: `chaos demo ${demo.name}`,
    run: () => void startDemo(demo),
  }));
}

/** Break it, for each promise of each port that looks like a store's. */
function breakActions(): Action[] {
  if (!isSimulated() || !host().can.own || !allowsHelp('diagnosis')) return [];
  const action = (label: string, port: number, promise: StorePromise): Action => ({
    label,
    keywords: t`replicated store`,
    run: () =>
      void import('../../guide/break-it/search-store.ts').then(({ startSearch }) =>
        startSearch([{ port, promise, trials: [] }], false),
      ),
  });
  const { likely, guess } = breakablePorts();
  if (likely.length === 0)
    return [action(t`Break it: test a replicated store`, guess, { kind: 'durable' })];
  return likely.flatMap((port) => [
    action(t`Break it: find a lost write on port ${port}`, port, { kind: 'durable' }),
    action(t`Break it: find an outdated read on port ${port}`, port, { kind: 'fresh' }),
    action(
      t`Break it: find replicas on port ${port} that disagree 10 seconds after healing`,
      port,
      {
        kind: 'convergent',
        withinUs: 10 * SECOND_US,
      },
    ),
  ]);
}

function pageActions(): Action[] {
  const { screenReader } = usePage.getState();
  const { search: _search, nextRegion: _nextRegion, ...shared } = PAGE_ACTIONS;
  return [
    ...Object.values(shared),
    {
      label: t`Explain the latest failure`,
      keywords: t`why`,
      applies: () => allowsHelp('why'),
      run: () => askWhy(),
    },
    {
      label: isSimulated() ? t`Use real engines` : t`Use the simulator`,
      applies: hasBackend,
      run: () => changeMode(isSimulated() ? 'real' : 'simulated'),
    },
    {
      label: t`What if: fork the cluster and compare`,
      // The comparison draws the cluster, with its stories.
      applies: () => allowsHelp('reasons'),
      run: () => void import('../../views/what-if/open.tsx').then(({ openWhatIf }) => openWhatIf()),
    },
    {
      label: screenReader
        ? t`Turn off screen reader mode for terminals`
        : t`Turn on screen reader mode for terminals`,
      run: () => setScreenReader(!screenReader),
    },
    {
      label: t`Start over on clean nodes…`,
      keywords: t`reset`,
      applies: canResetNodes,
      run: offerReset,
    },
    { label: t`Start a new run`, applies: isSimulated, run: startNewRun },
  ];
}

function labItems(): PaletteItem[] {
  if (!host().can.own) return [];
  return [
    { group: t`Lab`, label: t`Write a lab`, run: writeLab },
    ...currentLab().steps.map((step, i) => ({
      group: t`Lab`,
      label: t`Step ${i + 1}: ${labText(step.title)}`,
      run: () => moveStep(i),
    })),
  ];
}
