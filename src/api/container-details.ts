/** The fields of `GET /containers/X/json` that explanations read. */
import type { ContainerState, EndpointSettings, MountPoint } from './engine-wire.ts';
import type { HealthConfig, Labels } from './swarm-wire.ts';

type List = readonly string[] | null;
type Bindings = Readonly<
  Record<string, readonly { readonly HostIp: string; readonly HostPort: string }[] | null>
> | null;

/** The settings that a container inherits from its image. */
export interface InheritedConfig {
  readonly Env?: List;
  readonly Cmd?: List;
  readonly Entrypoint?: List;
  readonly User?: string;
  readonly WorkingDir?: string;
  readonly Labels?: Labels | null;
  readonly Volumes?: Readonly<Record<string, object>> | null;
  readonly ExposedPorts?: Readonly<Record<string, object>> | null;
  readonly Healthcheck?: HealthConfig | null;
  readonly StopSignal?: string;
}

export interface ContainerDetails {
  readonly Id: string;
  readonly Name: string;
  readonly Created: string;
  readonly Path: string;
  readonly Args: readonly string[];
  /** The image's ID. */
  readonly Image: string;
  readonly RestartCount: number;
  readonly State: {
    readonly Status: ContainerState;
    readonly OOMKilled: boolean;
    readonly Pid: number;
    readonly ExitCode: number;
    readonly Error: string;
    readonly StartedAt: string;
    readonly FinishedAt: string;
    readonly Health?: {
      readonly Status: string;
      readonly FailingStreak: number;
      readonly Log: readonly { readonly ExitCode: number; readonly Output: string }[] | null;
    } | null;
  };
  readonly Config: InheritedConfig & {
    readonly Image: string;
    readonly Hostname: string;
    readonly Tty: boolean;
    readonly OpenStdin: boolean;
    readonly AttachStdout: boolean;
    readonly StopTimeout?: number;
  };
  readonly HostConfig: {
    readonly NetworkMode: string;
    readonly PortBindings: Bindings;
    readonly PublishAllPorts: boolean;
    readonly RestartPolicy: { readonly Name: string; readonly MaximumRetryCount: number };
    readonly AutoRemove: boolean;
    readonly ReadonlyRootfs: boolean;
    readonly Privileged: boolean;
    readonly Init?: boolean | null;
    readonly Memory: number;
    readonly MemorySwap?: number;
    readonly NanoCpus: number;
    readonly CpuShares?: number;
    readonly CpuQuota?: number;
    readonly CpuPeriod?: number;
    readonly CpusetCpus?: string;
    readonly PidsLimit: number | null;
    readonly PidMode: string;
    readonly CapAdd: List;
    readonly CapDrop: List;
    readonly Dns: List;
    readonly ExtraHosts: List;
    readonly GroupAdd: List;
    readonly Links: List;
    readonly SecurityOpt: List;
    readonly Tmpfs?: Labels;
    readonly Sysctls?: Labels;
  };
  readonly Mounts: readonly MountPoint[];
  readonly NetworkSettings: {
    readonly Ports: Bindings;
    readonly Networks: Readonly<Record<string, EndpointSettings>>;
  };
}
