/**
 * The layout of the row above the nodes: the services, the clients and the tools. It depends on neither traffic
 * nor updates, so the clients keep their place when those start.
 */
import { t } from '../../../i18n/index.ts';
import { shorten, textWidth } from '../../kit/measure-text.ts';
import { imageLabel } from '../parts/image-look.ts';
import type { ServiceModel } from '../swarm/model.ts';

/** These match overview.css. */
export const CLIENTS_HEIGHT = 28;
const SLIDER = 128;
const GAP = 12;
/** The room that retries and a service's shortfall take. */
const LOAD = 270;
/** The room that the services keep for a goal, an update's progress or a problem, if the row has it. */
const NOTES = 240;
const LEAST_NOTES = 60;
/** A narrower row has no room for the words of "Stop traffic". */
const MIN_FOR_STOP = 820;

export const chipWidth = ({ label, image, desired }: ServiceModel): number =>
  textWidth(`${shorten(label, 24)}${imageLabel(image)}`) + Math.min(desired, 8) * 13 + 70;

const compactWidth = ({ label }: ServiceModel) => textWidth(shorten(label, 24)) + 64;
const sum = (widths: readonly number[]) => widths.reduce((a, b) => a + b, 0);

export const publishedPorts = (services: readonly ServiceModel[]) =>
  services.flatMap(({ ports, label }) => ports.map((port) => ({ port, label })));

export const portWidth = (port: number, label = ''): number =>
  textWidth(`:${port}${label && ` → ${label}`}`) + 44;

/** The width of the clients' bar without its ports. */
export const clientsWidth = (hasSlider: boolean, rowWidth: number): number =>
  textWidth(t`Clients`, 13) +
  46 +
  Math.max(textWidth(t`routing mesh`), textWidth(t`${100} req/s`) + (hasSlider ? SLIDER : 0)) +
  (rowWidth >= MIN_FOR_STOP ? textWidth(t`Stop traffic`) : 0);

export interface RowContents {
  readonly services: readonly ServiceModel[];
  readonly hasClients: boolean;
  readonly hasSlider: boolean;
  /** `expected`: a lab's step is about load, so its figures have room from the start. */
  readonly load: 'expected' | 'shown' | undefined;
  /** The room that the toolbar takes. */
  readonly tools: number;
}

export interface TopRow {
  /** The room for services and goals. */
  readonly servicesWidth: number;
  readonly clients: {
    readonly x: number;
    readonly width: number;
    /** The width to which the figures of load may extend the bar. */
    readonly maxWidth: number;
    /** The clients have a line of their own. */
    readonly isBelow: boolean;
  };
}

export function arrangeTop(contents: RowContents, rowWidth: number): TopRow {
  const { services, hasClients, hasSlider, load, tools } = contents;
  const ports = sum(publishedPorts(services).map(({ port, label }) => portWidth(port, label)));
  const plain = clientsWidth(hasSlider, rowWidth) + (ports || portWidth(8080));
  const width = Math.min(rowWidth, plain + (load === 'expected' ? LOAD : 0));
  const stacks = [...new Set(services.flatMap(({ stack }) => stack ?? []))];
  const frames = sum(stacks.map((stack) => textWidth(t`stack ${shorten(stack, 24)}`) + 40));
  const full = frames + sum(services.map(chipWidth));
  const compact = services.length > 1 ? frames + sum(services.map(compactWidth)) : full;
  const shared = rowWidth - tools - GAP;
  const centered = Math.round((rowWidth - width) / 2);
  const isBelow = hasClients && compact + LEAST_NOTES + width > shared;
  if (isBelow || !hasClients) {
    const clients = { x: centered, width, maxWidth: rowWidth - centered, isBelow };
    return { servicesWidth: rowWidth - tools, clients };
  }
  const left = Math.min(shared - width, Math.max(centered - GAP, full + NOTES));
  return {
    servicesWidth: left,
    clients: { x: left + GAP, width, maxWidth: shared - left, isBelow },
  };
}
