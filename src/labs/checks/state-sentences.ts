/**
 * Check sentences about the cluster's state that only labs of format 2 have.
 * Untranslated: check sentences are lab syntax, which `goalOf` words.
 */
import { sumOfCounts } from '../../api/index.ts';
import {
  LOAD_SENTENCES,
  aboutContainer,
  serviceNamed,
  unless,
  type SENTENCES,
} from '../../sim/conditions/index.ts';

export const STATE_SENTENCES: typeof SENTENCES = [
  [
    'service web is scaled to 4',
    /^service (\S+) is scaled to (\d+)$/,
    ([name = '', n], view) => {
      const service = serviceNamed(view, name);
      if (!service) return unless(false, { kind: 'no-service', name });
      const count = service.Spec.Mode.Replicated?.Replicas;
      return unless(
        count === Number(n),
        count === undefined ? { kind: 'not-replicated' } : { kind: 'replicas', count },
      );
    },
  ],
  [
    'container job exited with code 137 on node1',
    /^container (\S+) exited with code (\d+) on (\w+)$/,
    aboutContainer(({ State, Status }, [, code]) => {
      const value = /^Exited \((\d+)\)/.exec(Status)?.[1];
      return unless(
        value === code,
        value ? { kind: 'exit-code', value } : { kind: 'state', value: State },
      );
    }),
  ],
  [
    'requests failed for 10 to 30 seconds',
    /^requests failed for (\d+) to (\d+) seconds$/,
    ([least, most], { requests }) => {
      if (!requests) return unless(false, { kind: 'no-traffic' });
      const count = requests.seconds.filter(({ failed }) => sumOfCounts(failed) > 0).length;
      return unless(count >= Number(least) && count <= Number(most), { kind: 'outage', count });
    },
  ],
  ...LOAD_SENTENCES,
];
