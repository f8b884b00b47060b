/** A refused request on a node that records no evidence. */
import type { Dial, Evidence, FailedRequest } from '../../../api/index.ts';
import type { CommandFacts } from '../../commands/facts.ts';
import { because, link, open } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { isLoopback, sandboxesOf } from '../net/peers.ts';
import { stoppedAt } from '../net/requests.ts';
import { joinHostPort } from '../net/values.ts';
import { rule, type Answer } from '../rule.ts';

/**
 * Whether nothing can have changed the cluster since a command, so that its present state explains the command.
 */
export const isLatest = (q: Inquiry, { id }: CommandFacts): boolean =>
  !q.source.commands?.some((each) => each.id > id && (each.mayWrite || each.faults.length > 0));

/** The kernel's trace of a request ends at a port without a listener. */
export const refusedRequest = rule(
  'refused on a real node',
  async (q: Inquiry, command: CommandFacts): Answer => {
    const refused = command.requests.findLast(({ outcome }) => outcome === 'refused');
    if (refused?.hop?.step !== 'refused' || refused.hop.why !== 'no-listener') return undefined;
    const { at, node, to: host, port, program, hop } = refused;
    const address = host === 'localhost' ? '127.0.0.1' : host;
    const dial: Dial = { node, container: undefined, host, address, port };
    const target = joinHostPort(host, port);
    const probe = { node, command: `curl -fsS -m 5 http://${target}` };
    // docker-proxy accepts a connection, and resets it when the container refuses.
    const outcome = refused.isReset ? 'reset' : 'refused';
    const said = { kind: 'request-failed', client: program, target } as const;
    const symptom = { ...link({ ...said, outcome, status: 0 }, node, probe.command), at };
    const sandbox = (await sandboxesOf(q, node)).find(({ container, addresses }) =>
      isLoopback(hop.to) ? !container : addresses.includes(hop.to),
    );
    const isOpenNow = sandbox?.listening.some(
      (each) => each.port === hop.port && (!sandbox.container || !isLoopback(each.address)),
    );
    if (!sandbox || isOpenNow || !isLatest(q, command)) return open(symptom);
    const { container, listening } = sandbox;
    const stop = {
      why: 'no-listener',
      container,
      address: hop.to,
      port: hop.port,
      listening,
    } as const;
    const times = { at, firstAt: at, count: 1, cause: command.id };
    const entry: Evidence<FailedRequest> = {
      ...times,
      fact: { kind: 'request-failed', dial, outcome: 'refused' },
    };
    const stopped = { ...times, node, fact: { kind: 'request-stopped', dial, stop } } as const;
    return because(
      symptom,
      await stoppedAt({ q, dial, at, entry, client: undefined, probe }, stopped),
    );
  },
);
