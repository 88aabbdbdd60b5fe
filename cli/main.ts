#!/usr/bin/env node
import { processIo } from './terminal/io.ts';
import { main } from './entries/zablab.ts';
import { claimProcess } from './terminal/engineSettings.ts';

claimProcess();
void main(process.argv.slice(2), processIo()).then((code) => {
  // Not process.exit: what is still on its way to a pipe must arrive.
  process.exitCode = code;
});
