/** The last thing that went round in this cluster: who heard it when, beside the predicted curve. */
import type { GossipXray } from '../../../api';
import { predictSpread } from '../../../sim/experiments';
import { joinNames } from '../../state/words';
import { SpreadChart } from './SpreadChart';
import { latestNews, type News } from './latest-news';

interface Props {
  readonly views: readonly GossipXray[];
  readonly nameAt: (address: string) => string;
}

const BEAT_US = 200_000;
/** Three others are told at each beat. */
const FANOUT = 3;
const WHAT = { alive: 'is alive', suspect: 'is suspected', dead: 'is dead', left: 'has left' };

/** With fewer everybody knows after a beat or two, and a curve tells nothing. */
const CURVE_MIN = 5;

export function LatestNews({ views, nameAt }: Props) {
  const news = latestNews(views);
  if (!news) return null;
  const { about, state, incarnation } = news;
  const number = incarnation > 1 ? ` (incarnation ${incarnation})` : '';
  const shares = sharesOf(news, views.length);
  const predicted = predictSpread(views.length, FANOUT, 0, Math.max(3, shares.length - 1));
  return (
    <section>
      <h2>
        The latest news <small>told to three others, five times a second</small>
      </h2>
      <p>
        <strong>
          {nameAt(about)} {WHAT[state]}
        </strong>
        {number}: {wayOf(news, nameAt)}
      </p>
      {views.length >= CURVE_MIN && <SpreadChart shares={shares} predicted={predicted} />}
    </section>
  );
}

/** "node1 found out, node2 and node4 heard it within 0.21 s." */
function wayOf({ about, heard }: News, nameAt: (address: string) => string): string {
  const start = heard[0]!.at;
  const names = (list: News['heard']) =>
    list.length > 4 ? `${list.length} engines` : joinNames(list.map(({ by }) => nameAt(by)));
  const own = heard.filter(({ from }, i) => from === '' || i === 0);
  const others = heard.filter((hearer) => !own.includes(hearer));
  const source = own.some(({ by }) => by === about)
    ? 'it said so itself'
    : `${names(own)} found out`;
  if (others.length === 0) return `${source}.`;
  const seconds = ((others.at(-1)!.at - start) / 1_000_000).toFixed(2);
  const when = seconds === '0.00' ? 'at once' : `within ${seconds} s`;
  return `${source}, ${names(others)} heard it ${when}.`;
}

function sharesOf({ heard }: News, members: number): number[] {
  const start = heard[0]!.at;
  const beats = Math.min(20, Math.ceil((heard.at(-1)!.at - start) / BEAT_US));
  return Array.from({ length: beats + 1 }, (_, beat) => {
    const count = heard.filter(({ at }) => at - start <= beat * BEAT_US).length;
    return Math.min(1, count / members);
  });
}
