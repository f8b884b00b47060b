/** Thumbnails of a cluster: one host from inside, a swarm, Raft, gossip, and a challenge's goal. */
import { Cloud, Cylinder, Folder } from 'lucide-react';
import type { PictureBox } from '../../../labs/index.ts';
import type { LabSketch } from '../../../labs/built-in/catalog-index.ts';
import { Box, columns, Container, Cross, Crown, Dot, each, Layers, Wall, Wire } from './shapes.tsx';

const NODES_MAX = 7;

export function Host({ objects, actions }: LabSketch) {
  const { container = 0, port, network, volume, bind, image, project, stack } = objects;
  const isPushed = actions.includes('push');
  const isApp = project !== undefined || stack !== undefined;
  const hasStorage = !isApp && !isPushed && (volume !== undefined || bind !== undefined);
  const width = isPushed ? 76 : 98;
  const count = isApp || network ? 3 : Math.min(Math.max(container, 1), 2);
  const top = network ? 27 : 19;
  return (
    <>
      <Box at={[14, 7, width, 66]} radius={6} />
      {isApp && <Box at={[20, 13, width - 12, 31]} tone="indigo" look="dashed" />}
      {network && <Wire d={`M23 16h${width - 18}`} tone="service-1" look="thick" />}
      {each(columns(count, 24, width - 20, 4), ([x, size], i) => (
        <>
          {network && <Wire d={`M${x + size / 2} 16V${top}`} tone="service-1" />}
          {network && <Dot x={x + size / 2} y={16} radius={2.5} tone="service-1" />}
          {!hasStorage && <Wire d={`M${x + size / 2} ${top}V52`} />}
          {!hasStorage && isApp && <Layers at={[x, 52, size, 13]} count={3} />}
          <Container at={[x, top, size, 19]} tone={i === 0 ? 'accent' : 'slate'} />
        </>
      ))}
      {!hasStorage && !isApp && <Layers at={[24, 52, width - 20, 13]} count={image ? 4 : 3} />}
      {!hasStorage && !isApp && actions.includes('build') && (
        <Layers at={[24, 45, width - 20, 5.5]} count={1} tone="accent" />
      )}
      {hasStorage && <Wire d={`M40 ${top + 19}V50M74 ${top + 19}V50`} tone="teal" look="dashed" />}
      {hasStorage && <Cylinder x={31} y={50} size={18} color="var(--teal)" />}
      {hasStorage && <Folder x={65} y={49} size={18} color="var(--amber)" />}
      {port && <Wire d={`M2 ${top + 10}h22`} tone="accent" look="thick" />}
      {port && <Box at={[8, top + 6, 12, 8]} tone="accent" look="solid" radius={4} />}
      {isPushed && <Wire d="M80 56Q104 52 104 30" tone="accent" look="dashed" />}
      {isPushed && <Cloud x={94} y={10} size={20} color="var(--accent)" />}
    </>
  );
}

export function Swarm({ view, nodes, objects, crashes, actions }: LabSketch) {
  const { service, task, stack, network } = objects;
  const port = objects['port'] !== undefined || view === 'Request';
  const slots = (service ?? task ?? stack) ? [0, 1] : [];
  const count = Math.min(nodes, NODES_MAX);
  const top = port ? 19 : 10;
  const bottom = network ? 62 : 70;
  const hueOf = (node: number, slot: number) =>
    actions.includes('update')
      ? node * 2 + slot < count
        ? 'service-2'
        : 'grey'
      : `service-${(node + slot) % Math.min(service ?? 1, 4)}`;
  return (
    <>
      {port && <Box at={[8, 7, 104, 6]} tone="teal" look="tinted" />}
      {network && <Box at={[8, 68, 104, 6]} tone="service-1" look="tinted" />}
      {each(columns(count, 8, 104, 4), ([x, size], i) => {
        const isDown = crashes > 0 && i === count - 1;
        const middle = x + size / 2;
        const tone = isDown ? 'vermilion' : i === 0 ? 'gold' : undefined;
        return (
          <>
            {port && <Wire d={`M${middle} 13V${top}`} tone="teal" />}
            {network && <Wire d={`M${middle} ${bottom}V68`} tone="service-1" />}
            <Box
              at={[x, top, size, bottom - top]}
              tone={tone}
              look={isDown ? 'dashed' : 'outline'}
            />
            {isDown && <Cross x={middle} y={top + 14} />}
            {each(isDown ? [] : slots, (slot) => (
              <Box
                at={[x + 4, top + 5 + slot * 11, size - 8, 8]}
                tone={hueOf(i, slot)}
                look="solid"
                radius={2}
              />
            ))}
            {i === 0 && <Crown x={middle} y={bottom - 8} />}
          </>
        );
      })}
      {view === 'Request' && <Wire d="M18 10H92V24" tone="accent" look="thick" />}
      {view === 'Request' && <Dot x={18} y={10} radius={3.5} tone="accent" />}
      {actions.includes('partition') && <Wall x={110 - 108 / count} />}
    </>
  );
}

export function Raft({ nodes, crashes, actions }: LabSketch) {
  const isPartitioned = actions.includes('partition');
  const count = Math.min(nodes, NODES_MAX);
  const up = count - Math.min(crashes, count - 1);
  const managers = columns(count, 8, 104, isPartitioned ? 9 : 5);
  const [first, width] = managers[0]!;
  const radius = Math.min(width / 2 - 1, 10);
  return (
    <>
      <Wire d={`M${first + width / 2} 29H${managers[up - 1]![0] + width / 2}`} tone="violet" />
      {each(managers, ([x, size], i) => {
        const middle = x + size / 2;
        const isCutOff = isPartitioned && i === count - 1;
        const tone = i >= up ? 'vermilion' : i === 0 ? 'gold' : 'slate';
        return (
          <>
            <Dot x={middle} y={29} radius={radius} tone={tone} look="outline" />
            {i === 0 && <Dot x={middle} y={29} radius={radius - 3} tone="gold" look="tinted" />}
            {i === 0 && <Crown x={middle} y={23 - radius} />}
            {i >= up && <Cross x={middle} y={29} />}
            {i < up - 1 && !isPartitioned && <Dot x={x + size + 2.5} y={29} tone="violet" />}
            <Layers at={[x, 47, size, 15]} count={2} tone={i >= up ? 'slate' : 'teal'} />
            {i < up && (
              <Box
                at={[x, 64, size, 6.5]}
                radius={1.5}
                tone={isCutOff ? 'amber' : 'teal'}
                look={isCutOff ? 'dashed' : 'tinted'}
              />
            )}
          </>
        );
      })}
      {isPartitioned && <Wall x={managers.at(-1)![0] - 4.5} />}
    </>
  );
}

export function Gossip({ nodes, crashes }: LabSketch) {
  const count = Math.min(nodes, NODES_MAX);
  const members = Array.from({ length: count }, (_, i) => {
    const angle = (2 * Math.PI * i) / count;
    return { x: 56 + 40 * Math.sin(angle), y: 41 - 28 * Math.cos(angle) };
  });
  return (
    <>
      {each(members, (from, i) => {
        const to = members[(i + 3) % count]!;
        const x = 0.72 * from.x + 0.28 * to.x;
        const y = 0.72 * from.y + 0.28 * to.y;
        return (
          <>
            <Wire d={`M${from.x} ${from.y}L${to.x} ${to.y}`} tone="line-strong" />
            <Dot x={x} y={y} radius={2.5} tone="violet" look="outline" />
          </>
        );
      })}
      {each(members, (member, i) => {
        const isDown = crashes > 0 && i === count - 1;
        return (
          <>
            <Dot {...member} radius={7} tone={isDown ? 'vermilion' : 'teal'} look="outline" />
            {isDown ? <Cross {...member} /> : <Dot {...member} radius={3} />}
          </>
        );
      })}
    </>
  );
}

const NOTE_TONES: Readonly<Record<string, string>> = { leader: 'gold', gone: 'vermilion' };

export function Goal({ rows }: { readonly rows: readonly (readonly PictureBox[])[] }) {
  const height = Math.min(64, 38 * rows.length);
  const hues = [
    ...new Set(rows.flat().flatMap(({ holds }) => holds.map((name) => name.split('.')[0]))),
  ];
  return each(columns(rows.length, 38 - height / 2, height, 7), ([y, tall], row) => {
    const gap = rows[row]!.some(({ arrow }) => arrow !== undefined) ? 14 : 5;
    return each(columns(rows[row]!.length, 8, 104, gap), ([x, wide], i) => {
      const { name, note, holds, arrow } = rows[row]![i]!;
      const center = { x: x + wide / 2, y: y + tall / 2 };
      const isClient = /^(port|you)\b/.test(name);
      const isNode = /^node\d/.test(name);
      return (
        <>
          {arrow !== undefined && (
            <Wire
              d={`M${x - gap} ${center.y}h${gap - 2}m-3 -3l3 3l-3 3`}
              tone="accent"
              look="thick"
            />
          )}
          {isClient ? (
            <Box at={[x + wide - 22, center.y - 6, 22, 12]} tone="accent" look="solid" radius={6} />
          ) : isNode || holds.length > 0 ? (
            <Box
              at={[x, y, wide, tall]}
              tone={NOTE_TONES[note] ?? 'slate'}
              look={note === 'gone' ? 'dashed' : 'outline'}
            />
          ) : (
            <Container at={[x, center.y - 11, wide, 22]} tone="slate" />
          )}
          {each(
            columns(holds.length, y + 4, Math.min(tall - 8, holds.length * 11), 2),
            ([top, size], at) => (
              <Box
                at={[x + 4, top, wide - 8, size]}
                tone={`service-${hues.indexOf(holds[at]!.split('.')[0]) % 8}`}
                look="solid"
                radius={2}
              />
            ),
          )}
          {note === 'gone' && <Cross {...center} />}
          {note === 'leader' && <Crown x={center.x} y={holds.length > 0 ? y - 3 : center.y} />}
          {note === 'manager' && holds.length === 0 && (
            <Dot {...center} radius={5} tone="slate" look="outline" />
          )}
        </>
      );
    });
  });
}
