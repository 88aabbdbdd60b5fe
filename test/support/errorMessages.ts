/** Errors have their English sentences in each test, as they have for a user of the package, whichever modules the test imports. */
import '../../scenarios/text/mistakes/errorMessages.ts';
