/** The icon and the color of each kind of fault, which are the same in every view. */
import { BrickWall, Bug, CircleStop, Clock, CloudAlert, CloudOff, Copy, Funnel, HardDrive, Hourglass, Loader, MailX, Power, Ruler, Share2, Shuffle, Snail, Snowflake, Timer, Trash2, Turtle, Unplug, Vote, type LucideIcon } from 'lucide-react';
import type { FaultDetail } from '../../../api';

/** `broken`: something doesn't work at all. `warning`: it works badly, or differently. */
type Look = readonly [icon: LucideIcon, tone: 'broken' | 'warning'];

export const FAULT_LOOKS: Readonly<Record<FaultDetail['kind'], Look>> = {
  off: [Power, 'broken'],
  'docker-stopped': [CircleStop, 'broken'],
  frozen: [Snowflake, 'broken'],
  hang: [Hourglass, 'broken'],
  cut: [Unplug, 'broken'],
  block: [BrickWall, 'broken'],
  'disk-full': [HardDrive, 'broken'],
  'registry-down': [CloudOff, 'broken'],
  'placeholder-fail': [Bug, 'broken'],
  delay: [Snail, 'warning'],
  loss: [MailX, 'warning'],
  duplicate: [Copy, 'warning'],
  reorder: [Shuffle, 'warning'],
  bandwidth: [Funnel, 'warning'],
  drop: [Trash2, 'warning'],
  mtu: [Ruler, 'warning'],
  'slow-disk': [Turtle, 'warning'],
  skew: [Clock, 'warning'],
  'registry-limit': [CloudAlert, 'warning'],
  'election-timeout': [Vote, 'warning'],
  fanout: [Share2, 'warning'],
  'start-time': [Timer, 'warning'],
  'placeholder-slow': [Loader, 'warning'],
};
