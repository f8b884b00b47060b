/** Real mode's built-in images, and the record of the pulls that didn't get the image that they asked for. */

/** A built-in image's last instruction sets this label to its name (backend/images/build.sh). */
export const BUILT_IN_LABEL = 'drydock.image';

/** Why a cluster's Docker Hub didn't supply an image. */
export type PullFailure =
  /** The repository is private or doesn't exist. */
  | 'no-access'
  | 'no-tag'
  | 'no-platform'
  /** `chaos` limits the pulls without a login. */
  | 'login-limit'
  /** The real Docker Hub limits the server's pulls. */
  | 'rate-limit'
  /** The real Docker Hub is down, refuses public images, or sends damaged data. */
  | 'unreachable'
  /** The server's own limits: `--pulls`, `--transfer`, `--cache`, and the number of requests. */
  | 'pulls'
  | 'transfer'
  | 'too-large'
  | 'budget'
  /** The server may not connect to a host that Docker Hub named. */
  | 'refused-host';

/** Why a built-in image took an official one's place. `labs`: the labs need it in a cluster without the web. */
export type BuiltInReason = PullFailure | 'offline' | 'labs';

interface Asked {
  /** The short name, such as `nginx`. */
  readonly repository: string;
  /** Absent if the request named a digest, as a pull's later ones do. */
  readonly tag?: string | undefined;
  readonly unixMs: number;
}

export type HubPull = Asked &
  (
    | { readonly failure: PullFailure; readonly builtIn?: undefined }
    | { readonly builtIn: BuiltInReason; readonly failure?: undefined }
  );

/** An entry of `GET /xray/pulls`, which lists the oldest first. `at` is on the clock of the page's commands. */
export type TimedPull = HubPull & { readonly at: number };
