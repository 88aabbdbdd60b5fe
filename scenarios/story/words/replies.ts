/** The words of `error`, with which a step says how its request must end. */
import { errorCodes } from '../../../model/znodes/requests/errorCode.ts';

/** The request was under way when its connection ended. */
export const LOST = 'CONNECTIONLOSS';

export const replyWords: readonly string[] = [...Object.keys(errorCodes), LOST];

/** The verbs whose steps get a reply. */
export const answeredVerbs: readonly string[] =
  'write read sync create set delete get children exists multi watch reconfig'.split(' ');
