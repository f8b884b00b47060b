/** The parts of the scene around the nodes. They load together, after the nodes are on the screen. */
export { Backdrop } from './Backdrop';
export { CutLayer } from './CutLayer';
export { MotionLayer } from './MotionLayer';
export { ServiceBar } from './ServiceBar';
export { BottomBar } from './BottomBar';
