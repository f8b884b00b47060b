/** A button that runs a command on a node. */
import { t } from '../../../i18n/index.ts';
import { runCommand } from '../../lab-state/run-command.ts';

interface Props {
  readonly node: string;
  readonly text: string;
  /** A shorter form of the command to show. */
  readonly shown?: string;
}

export function RunOffer({ node, text, shown = text }: Props) {
  return (
    <button type="button" className="lens-offer" onClick={() => void runCommand({ node, text })}>
      <code>{shown}</code> {t`Run`}
    </button>
  );
}
