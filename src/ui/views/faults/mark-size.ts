/** The room that a fault's mark takes. It matches faults.css. */
import { textWidth } from '../../kit/measure-text.ts';

export const MARK_SIZE = 20;

export const markWidth = (text = ''): number => MARK_SIZE + (text ? textWidth(text) + 10 : 0);
