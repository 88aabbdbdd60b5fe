import type { JSX } from 'preact';

interface IconButtonProps {
  readonly class?: string;
  /** A path in a square of 24 units. */
  readonly icon: string;
  readonly name: string;
  readonly isUseless?: boolean;
  readonly onClick: () => void;
}

export const IconButton = ({
  icon,
  name,
  isUseless = false,
  ...attributes
}: IconButtonProps): JSX.Element => (
  <button type="button" class="icon" title={name} aria-label={name} aria-disabled={isUseless} {...attributes}>
    <svg viewBox="0 0 24 24" aria-hidden="true">
      <path d={icon} />
    </svg>
  </button>
);
