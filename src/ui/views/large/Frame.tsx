/** The layout that both views of a large cluster share: a headline, the node search, the map and a side panel. */
import { useState, type ReactNode } from 'react';
import { t } from '../../../i18n/index.ts';
import type { Subject } from '../../../model/index.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import './large.css';
import { Legend, type Mark } from './marks.tsx';
import { NodeMap } from './NodeMap.tsx';
import { openNode, pointAt } from './open-node.ts';
import type { Drawing } from './paint.ts';

interface Props {
  readonly headline: string;
  /** The broken object that the headline is about. */
  readonly why?: Subject | undefined;
  readonly drawing: Drawing;
  /** The marks that the legend always lists, so that it doesn't flicker. */
  readonly legend: readonly Mark[];
  readonly subject?: string | undefined;
  readonly belowMap?: ReactNode;
  readonly children: ReactNode;
}

export function Frame({ headline, why, drawing, legend, subject, belowMap, children }: Props) {
  return (
    <div className="racks">
      <div className="racks-layout" data-scrolls>
        <div className="racks-main">
          <div className="racks-head">
            <h2>{headline}</h2>
            {why && <WhyButton subject={why} />}
            <FindNode />
          </div>
          <NodeMap drawing={drawing} subject={subject} />
          {belowMap}
          <Legend shown={new Set([...legend, ...drawing.marks])} />
        </div>
        {children && (
          <div className="racks-side" data-scrolls>
            {children}
          </div>
        )}
      </div>
    </div>
  );
}

function nodeNamed(text: string): string | undefined {
  const word = text.toLowerCase().replaceAll(' ', '');
  const { nodes } = useCluster.getState().model;
  return nodes.find(({ name, address }) => [name, address].includes(word) || name === `node${word}`)
    ?.name;
}

function FindNode() {
  const [text, setText] = useState('');
  return (
    <form
      role="search"
      onSubmit={(event) => {
        event.preventDefault();
        openNode(nodeNamed(text));
      }}
    >
      <input
        type="search"
        aria-label={t`Find a node`}
        placeholder={t`Find a node`}
        value={text}
        onChange={({ target }) => {
          const found = nodeNamed(target.value);
          target.setCustomValidity(found ? '' : t`No node has this name, number or address.`);
          setText(target.value);
          pointAt(found);
        }}
      />
    </form>
  );
}
