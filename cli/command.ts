#!/usr/bin/env node
/** The installed command. The cache holds only for what is loaded after the call, so the rest is not imported above it. */
import { enableCompileCache } from 'node:module';

enableCompileCache();
void import('./main.ts');
