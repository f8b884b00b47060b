/** An error boundary: a failed component shows a message in its place, and the rest of the page keeps working. */
import { Component, type ReactNode } from 'react';
import { t } from '../../i18n/index.ts';
import { Absent } from './Absent.tsx';
import { CopyReport } from './CopyReport.tsx';
import { noteViewFault } from '../state/fault-store.ts';
import { NotLoaded } from './lazy-part.tsx';
import './faults.css';

interface Props {
  /** The component's name in messages, such as "The guide". */
  readonly name: string;
  readonly children: ReactNode;
  /** The component has no area of its own, so the fault line reports its errors. */
  readonly isHidden?: boolean;
}

interface State {
  readonly problem: 'none' | 'failed' | NotLoaded;
}

export class Boundary extends Component<Props, State> {
  override state: State = { problem: 'none' };

  static getDerivedStateFromError(error: unknown): State {
    return { problem: error instanceof NotLoaded ? error : 'failed' };
  }

  override componentDidCatch(error: unknown): void {
    const { name, isHidden = false } = this.props;
    if (!(error instanceof NotLoaded)) noteViewFault(name, error, !isHidden);
  }

  private readonly again = () => this.setState({ problem: 'none' });

  override render(): ReactNode {
    const { name, children, isHidden = false } = this.props;
    const { problem } = this.state;
    if (problem === 'none') return children;
    if (problem === 'failed' && isHidden) return null;
    return (
      <div className={isHidden ? 'boundary bar-panel' : 'boundary'} role="alert">
        {problem === 'failed' ? (
          <>
            <p>{t`${name} can’t be shown because of a bug in Drydock. The cluster is still running.`}</p>
            <button type="button" onClick={this.again}>{t`Show it again`}</button>
            <CopyReport />
          </>
        ) : (
          <Absent name={name} error={problem} onCome={this.again} />
        )}
      </div>
    );
  }
}
