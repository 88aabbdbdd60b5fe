/** Requests to a panel that may not be loaded yet. Each increment is a new request. */
import { signal } from '@preact/signals';

/** Announce who leads, the last event and the messages in flight. */
export const summaryRequests = signal(0);

/** To type into the search over all rows. */
export const searchRequests = signal(0);

/** Whether the picture and the space-time diagram draw pings and handshakes. */
export const showsQuiet = signal(false);

/** Starts the fuzzer of the figure; null if it has none, or if its result is shown. While it searches, this does nothing. */
export const startFuzzer = signal<(() => void) | null>(null);

/** The reader has opened the fuzzer, so it stays beside its results. */
export const hasSearched = signal(false);
