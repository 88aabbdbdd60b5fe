/** The entry of `npm start`. */
import { runAndView } from './entries/runAndView.ts';
import { processIo } from './terminal/io.ts';

process.exitCode = await runAndView(process.argv.slice(2), processIo());
