/** A cluster that is followed as the page follows it, for the tests of stories. */
import { beatsOf, protocolBeats, statementText } from '../index.ts';
import { commandFacts, modelOf, withEvents, type Beat, type ClusterEvent } from '../../index.ts';
import type { Protocol } from '../../../api/index.ts';
import type { XrayEvent } from '../../../host/index.ts';
import type { InlineCluster } from '../../../host/inline/index.ts';

export const textOf = (beats: readonly Beat[]): string => beats.map(statementText).join(' | ');

export function follow(cluster: InlineCluster, stepUs = 1_000_000) {
  let model = modelOf(cluster.report());
  let events: readonly ClusterEvent[] = [];
  let since = cluster.now;
  const records: XrayEvent[] = [];
  const wait = (seconds: number) => {
    for (let us = 0; us < seconds * 1e6; us += stepUs) {
      const before = model;
      cluster.runFor(stepUs);
      model = modelOf(cluster.report(), before);
      events = withEvents(events, before, model, since, cluster.now);
      since = cluster.now;
      records.push(...cluster.takeXray());
    }
  };
  /** Starts a line in a shell of its own, and waits. Returns a function that tells its story so far. */
  const start = (line: string, seconds: number, node = 'node1') => {
    const index = cluster.commands().length;
    if (line.startsWith('chaos ')) cluster.chaos(line.slice(6));
    else cluster.startExec(node, line);
    wait(seconds);
    return (protocol?: Protocol) => {
      const commands = cluster.commands().map(commandFacts);
      const command = { ...commands[index]!, facts: commands[index] };
      const source = { command, commands, model, events, records, until: commands[index + 1]?.at };
      return protocol ? protocolBeats(source, protocol) : beatsOf(source);
    };
  };
  return { start, wait, model: () => model };
}
