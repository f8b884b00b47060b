/** All of the Engine API's swarm routes, collected for the documentation's table of endpoints. */
import { LOCAL_ROUTES } from './cluster/local-routes';
import { LOG_ROUTES } from './cluster/log-routes';
import { SECRET_ROUTES } from './control/secret-routes';
import { SERVICE_ROUTES } from './control/service-routes';
import { SWARM_ROUTES as CONTROL_ROUTES } from './control/swarm-routes';

export const SWARM_ROUTES = [
  ...LOCAL_ROUTES,
  ...CONTROL_ROUTES,
  ...SERVICE_ROUTES,
  ...LOG_ROUTES,
  ...SECRET_ROUTES,
];
