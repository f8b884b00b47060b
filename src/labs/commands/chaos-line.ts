/** Commands in a lab that act on the simulator, and not on a node. */
import { commandsOfScript } from '../../linux/shell/syntax/script-commands.ts';

export const isChaosLine = (text: string): boolean =>
  commandsOfScript(text)[0]?.words[0] === 'chaos';
