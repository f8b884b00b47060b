/**
 * Go struct definitions for container and service mount specs (moby: api/types/mount). typed.ts uses them to
 * evaluate `--format` templates.
 */
import type { Shapes } from './typed.ts';

export const MOUNT_SHAPES: Shapes = {
  Mount: {
    Type: 's',
    Source: 's',
    Target: 's',
    ReadOnly: 'b',
    Consistency: 's',
    BindOptions: '*BindOptions',
    VolumeOptions: '*VolumeOptions',
    ImageOptions: '*ImageOptions',
    TmpfsOptions: '*TmpfsOptions',
    ClusterOptions: '*ClusterOptions',
  },
  BindOptions: {
    Propagation: 's',
    NonRecursive: 'b',
    CreateMountpoint: 'b',
    ReadOnlyNonRecursive: 'b',
    ReadOnlyForceRecursive: 'b',
  },
  VolumeOptions: { NoCopy: 'b', Labels: 'm', Subpath: 's', DriverConfig: '*Driver' },
  ImageOptions: { Subpath: 's' },
  ClusterOptions: {},
  Driver: { Name: 's', Options: 'm' },
  TmpfsOptions: { SizeBytes: 'n', Mode: 'f' },
};
