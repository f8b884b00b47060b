/** The builder's only entry point. */
export { BUILD_ROUTES } from './routes.ts';
