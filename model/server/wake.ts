/** "Look into your queue": what it holds may have been overwritten since. */
export interface Wake {
  readonly type: 'wake';
}

export const wake: Wake = { type: 'wake' };
