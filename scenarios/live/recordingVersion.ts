/** What the writer and the reader of recordings agree on. */

/** Version of the format of recordings. */
export const RECORDED_VERSION = 1;
/** Longer recordings are neither written nor read. */
export const RECORDED_BYTES_MAX = 104_857_600;
