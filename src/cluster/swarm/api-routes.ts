/** All of the Engine API's swarm routes, collected for the documentation's table of endpoints. */
import { LOCAL_ROUTES } from './cluster/local-routes.ts';
import { LOG_ROUTES } from './cluster/log-routes.ts';
import { SECRET_ROUTES } from './control/secret-routes.ts';
import { SERVICE_ROUTES } from './control/service-routes.ts';
import { SWARM_ROUTES as CONTROL_ROUTES } from './control/swarm-routes.ts';

export const SWARM_ROUTES = [
  ...LOCAL_ROUTES,
  ...CONTROL_ROUTES,
  ...SERVICE_ROUTES,
  ...LOG_ROUTES,
  ...SECRET_ROUTES,
];
