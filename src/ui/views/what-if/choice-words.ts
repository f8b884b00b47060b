/** The labels of a what-if's choices. */
import { english, t } from '../../../i18n/index.ts';
import { word, type Wording } from '../../../lib/base/index.ts';
import {
  linesFor,
  type ChangeChoice,
  type Choices,
  type FaultChoice,
} from '../../../labs/texts.ts';

/** Parameters of the script, which the slider fills in. */
const replicas = '{replicas}';
const timeout = '{timeout}';

/** The title is that of the changed side, and may name the change's parameter. */
const CHANGES: Wording<ChangeChoice, readonly [label: string, title: string]> = {
  replicas: ({ names: [name] }) => [t`Scale ${name}`, english`${name} scaled to ${replicas}`],
  'start-first': ({ names: [name] }) => [
    t`Update ${name} in start-first order`,
    english`Start first`,
  ],
  promote: ({ names: [first, second] }) =>
    second
      ? [t`Promote ${first} and ${second}`, english`Two more managers`]
      : [t`Promote ${first}`, english`One more manager`],
  'election-timeout': () => [t`Change the election timeout`, english`${timeout}s election timeout`],
  'restart-policy': ({ names: [name] }) => [
    t`Always restart ${name}`,
    english`${name} always restarts`,
  ],
  nothing: () => [t`Nothing: break only one copy`, english`With the fault`],
};

const FAULTS: Wording<FaultChoice> = {
  'crash-leader': ({ names: [name] }) => t`Power off ${name}, the leader`,
  crash: ({ names: [name] }) => t`Power off ${name}`,
  partition: ({ names: [name] }) => t`Cut ${name} off from the other nodes`,
  reboot: ({ names: [name] }) => t`Power ${name} off and on again`,
  kill: ({ names: [name] }) => t`Kill a container of ${name}`,
  update: ({ names: [name] }) => t`Force an update of ${name}`,
};

export const changeLabel = (change: ChangeChoice): string => word(CHANGES, change)[0];
export const faultLabel = (fault: FaultChoice): string => word(FAULTS, fault);

export const whatIfText = (choices: Choices, change: ChangeChoice, fault: FaultChoice): string =>
  [`${english`As it is`} | ${word(CHANGES, change)[1]}`, ...linesFor(choices, change, fault)].join(
    '\n',
  );
