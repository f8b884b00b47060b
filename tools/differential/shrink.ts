/**
 * Shrinking of a scenario that differs. A real run takes about a minute, so each round tries all
 * simplifications concurrently, and then combines those that kept the difference.
 */
import { nodeName } from '../../src/sim/loop/index.ts';
import { compare, compareOnce, type Finding, type Players } from './compare.ts';
import type { Scenario, Step } from './scenario.ts';
import { namesOf, type SettingName } from './settings.ts';

/** A removable part of a scenario: a step, a setting of a step, the stack file or the unnamed workers. */
type Part = { readonly step: number; readonly setting?: SettingName } | 'stack' | 'workers';

/** Candidates get few simulator seeds, because the result is compared in full. */
const CANDIDATE_SEEDS = 3;

/** The fewest nodes that include every node that a command names. */
function nodesNeeded(nodes: number, steps: readonly Step[]): number {
  const commands = JSON.stringify(steps.filter((step) => !('settings' in step)));
  return nodes === 1 || commands.includes(nodeName(nodes)) ? nodes : nodesNeeded(nodes - 1, steps);
}

function partsOf({ nodes, stack, steps }: Scenario): Part[] {
  const parts: Part[] = [];
  for (let step = 1; step < steps.length; step++) parts.push({ step });
  if (nodesNeeded(nodes, steps) < nodes) parts.push('workers');
  if (stack) parts.push('stack');
  for (const [step, content] of steps.entries()) {
    if ('settings' in content)
      parts.push(...namesOf(content.settings).map((setting) => ({ step, setting })));
  }
  return parts;
}

function without(scenario: Scenario, parts: readonly Part[]): Scenario {
  const removes = (at: number, name?: string) =>
    parts.some((part) => typeof part === 'object' && part.step === at && part.setting === name);
  const steps = scenario.steps.flatMap((step, at): Step[] => {
    if (removes(at)) return [];
    if (!('settings' in step)) return [step];
    const kept = Object.entries(step.settings).filter(([name]) => !removes(at, name));
    return [{ settings: Object.fromEntries(kept) }];
  });
  const nodes = parts.includes('workers') ? nodesNeeded(scenario.nodes, steps) : scenario.nodes;
  return { nodes, stack: scenario.stack && !parts.includes('stack'), steps };
}

/** Returns the smallest confirmed finding that differs in the same aspect. */
export async function shrink(players: Players, finding: Finding): Promise<Finding> {
  const { scenario } = finding;
  const { aspect } = finding.difference;
  // A simplified scenario may never settle, for example without its restart limit.
  const skip = () => undefined;
  const parts = partsOf(scenario);
  const trials = await Promise.all(
    parts.map((part) =>
      compareOnce(players, without(scenario, [part]), CANDIDATE_SEEDS).catch(skip),
    ),
  );
  const removable = parts.filter((_, at) => trials[at]?.difference?.aspect === aspect);
  for (let count = removable.length; count > 0; count = Math.floor(count / 2)) {
    const candidate = without(scenario, removable.slice(0, count));
    const smaller = await compare(players, candidate).catch(skip);
    if (smaller?.verdict === 'different' && smaller.difference.aspect === aspect)
      return shrink(players, smaller);
  }
  return finding;
}
