/** The state of a server as a small icon with shape and colour. */
import type { JSX } from 'preact';
import type { Look } from '../look/palette.ts';
import './badge.css';
import { badgeSvg } from './badgeSvg.ts';

export const Badge = ({
  look,
  fill = 'solid',
}: {
  readonly look: Look;
  readonly fill?: 'solid' | 'hollow';
}): JSX.Element => (
  // Made of our own paths alone: nothing that a user wrote comes here.
  <span class="badgeBox" aria-hidden="true" dangerouslySetInnerHTML={{ __html: badgeSvg(look, fill) }} />
);
