/** Thumbnails of the views that look inside an image, a container or an orchestrator, and of a quiz. */
import { RefreshCw } from 'lucide-react';
import type { LabSketch } from '../../../labs/built-in/catalog-index.ts';
import { Box, columns, Container, Dot, each, Layers, Wire } from './shapes.tsx';

/** The layers of the lab's images, or a file that is copied from an image into a container. */
export function ImageStack({ objects: { container = 0, image = 1 }, actions }: LabSketch) {
  if (container === 0 || actions.includes('build')) {
    return each(columns(Math.min(image, 3), 12, 92, 8), ([x, size], i) => (
      <>
        <Layers at={[x, 10 + i * 17, size, 7]} count={1} tone="accent" />
        <Layers at={[x, 18.5 + i * 17, size, 49.5 - i * 17]} count={6 - i * 2} />
      </>
    ));
  }
  return (
    <>
      {each(columns(Math.min(container, 2), 12, 92, 6), ([x, size]) => (
        <Container at={[x, 9, size, 20]} tone="accent" />
      ))}
      <Layers at={[12, 36, 92, 34]} count={4} />
      <Box at={[24, 53, 14, 8]} tone="amber" look="solid" radius={2} />
      <Wire d="M31 53V31m-3 3l3 -3l3 3" tone="amber" look="thick" />
    </>
  );
}

/** A Dockerfile's steps: cached ones first, and then the rebuilt ones. */
export function Build({ objects: { image = 1 } }: LabSketch) {
  return each(columns(5, 9, 62, 4), ([y, size], i) => {
    const tone = i < Math.min(image + 1, 4) ? 'teal' : 'amber';
    return (
      <>
        <Wire d={`M10 ${y + size / 2}h8`} tone="accent" look="thick" />
        <Wire d={`M23 ${y + size / 2}h${[16, 24, 12, 22, 18][i]}`} />
        <Box
          at={[56, y, 52, size]}
          tone={tone}
          look={tone === 'teal' ? 'tinted' : 'dashed'}
          radius={2}
        />
      </>
    );
  });
}

/** Several images on one base. */
export function Sharing({ objects: { image = 2 } }: LabSketch) {
  return (
    <>
      {each(columns(Math.min(Math.max(image, 2), 3), 12, 92, 6), ([x, size], i) => (
        <Layers at={[x, 12, size, 24]} count={3} tone={`service-${i}`} />
      ))}
      <Layers at={[12, 40, 92, 28]} count={3} />
    </>
  );
}

/** A process tree, with a container's processes inside their namespaces. */
export function Processes({ objects: { namespace = 1, cgroup } }: LabSketch) {
  const walls = Array.from({ length: Math.min(namespace, 3) }, (_, i) => i * 3);
  return (
    <>
      {each(walls, (out) => (
        <Box
          at={[46 - out, 29 - out, 56 + 2 * out, 34 + 2 * out]}
          tone="violet"
          look="dashed"
          radius={4 + out}
        />
      ))}
      <Wire d="M14 14V60h8M14 38H56V54h10" />
      {each(
        [
          [14, 14],
          [24, 60],
          [28, 38],
        ] as const,
        ([x, y]) => (
          <Dot x={x} y={y} radius={3.5} tone="slate" />
        ),
      )}
      <Dot x={56} y={38} radius={4.5} tone="accent" />
      <Dot x={68} y={54} radius={3.5} />
      <Wire d="M65 38h26M76 54h12" />
      {cgroup && <Box at={[46, 9, 56, 6]} />}
      {cgroup && <Box at={[46, 9, 40, 6]} tone="amber" look="solid" />}
    </>
  );
}

/** Three chains of programs that end in one container. */
export function Runtimes() {
  return (
    <>
      {each([12, 34, 56], (y, i) => (
        <>
          <Wire d={`M20 ${y + 6}H60Q70 ${y + 6} 80 34`} tone={i === 0 ? 'accent' : 'slate'} />
          <Box at={[8, y, 20, 12]} tone={i === 0 ? 'accent' : 'slate'} />
          <Box at={[37, y, 20, 12]} tone={i === 0 ? 'accent' : 'slate'} />
        </>
      ))}
      <Container at={[80, 23, 32, 22]} tone="teal" />
    </>
  );
}

/** Three control loops, each above its tasks. */
export function Orchestrators() {
  return each(columns(3, 8, 104, 5), ([x, size], i) => (
    <>
      <Box at={[x, 10, size, 60]} />
      <RefreshCw x={x + size / 2 - 9} y={16} size={18} color={`var(--service-${i})`} />
      <Layers at={[x + 5, 42, size - 10, 22]} count={3} tone={`service-${i}`} />
    </>
  ));
}

/** Containers on top of init and a kernel. */
export function LinuxKit() {
  return (
    <>
      {each(columns(3, 12, 92, 4), ([x, size]) => (
        <Container at={[x, 10, size, 19]} tone="slate" />
      ))}
      <Layers at={[12, 34, 92, 17]} count={2} tone="indigo" />
      <Layers at={[12, 55, 92, 14]} count={1} tone="amber" />
    </>
  );
}

export function Quiz() {
  return (
    <>
      <Wire d="M14 14h70" tone="ink-soft" look="thick" />
      <Box at={[9, 39, 96, 16]} tone="teal" look="tinted" />
      {each([30, 47, 64], (y, i) => (
        <>
          <Dot x={19} y={y} radius={4} {...(i !== 1 && { tone: 'slate', look: 'outline' })} />
          <Wire d={`M30 ${y}h${[52, 62, 40][i]}`} />
        </>
      ))}
    </>
  );
}
