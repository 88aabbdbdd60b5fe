#!/usr/bin/env node
import { processIo } from './io.ts';
import { main } from './zablab.ts';

void main(process.argv.slice(2), processIo()).then((code) => {
  // Not process.exit: what is still on its way to a pipe must arrive.
  process.exitCode = code;
});
