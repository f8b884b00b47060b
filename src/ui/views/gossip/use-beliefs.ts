/** Asks each machine again and again, while somebody looks, what it believes of the others. */
import { useEffect, useState } from 'react';
import { jsonRequest, type GossipXray } from '../../../api';
import { decodeUtf8 } from '../../../lib/base';
import { host } from '../../state/cluster';

/** By name of the machine; none for those that are off or in no swarm. */
export type Beliefs = Readonly<Record<string, GossipXray>>;

const POLL_MS = 300;

export function useBeliefs(names: readonly string[]): Beliefs | undefined {
  const [beliefs, setBeliefs] = useState<Beliefs>();
  const key = names.join(' ');
  useEffect(() => {
    let wanted = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const read = async () => {
      const asked = key.split(' ');
      const answers = await Promise.all(asked.map(ask));
      if (!wanted) return;
      const found = asked.flatMap((name, i) => (answers[i] ? [[name, answers[i]] as const] : []));
      setBeliefs(Object.fromEntries(found));
      timer = setTimeout(() => void read(), POLL_MS);
    };
    void read();
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [key]);
  return beliefs;
}

async function ask(name: string): Promise<GossipXray | undefined> {
  const { status, body } = await host().look(name, jsonRequest('GET', '/xray/gossip'));
  return status === 200 ? (JSON.parse(decodeUtf8(body)) as GossipXray) : undefined;
}
