/** The setting of `zablab fuzz`. The command that has written a file of results continues it with the release and the bugs that it had. */
import type { Io } from '../../terminal/io.ts';
import { fileSetting } from '../../search/fileSetting.ts';
import { type CampaignOptions, type FuzzSetting, fuzzSetting } from '../../search/fuzzOptions.ts';
import { campaignsIn, DEFAULT_RESULTS } from '../../search/resultsFile.ts';
import { earlierCampaign, storedOptions } from '../../search/storedSearch.ts';
import type { Input } from '../../stories/storySource.ts';
import { redisAddress } from '../../search/queue/address.ts';

type Typed = CampaignOptions & { readonly results?: string; readonly queue?: string };

/** @param input - Null: the model is searched. @throws An input error about the file, or about the first wrong option. */
export async function continuedSetting(input: Input | null, typed: Typed, io: Io): Promise<FuzzSetting> {
  const ofFile = input && (await fileSetting(input, typed, io));
  const setting = ofFile ?? fuzzSetting(typed);
  const hasQueue = setting.isChosen !== true && redisAddress(typed.queue, io.env) !== null;
  const path = typed.results ?? (hasQueue ? DEFAULT_RESULTS : null);
  const campaigns = path === null ? [] : campaignsIn(path, io);
  const line = earlierCampaign(campaigns, setting.drawOptions, typed.profile !== undefined);
  if (line === undefined) return setting;
  const isOfStory = setting.story !== null || setting.isInvariant === true;
  const subject = ofFile === null ? 'model' : isOfStory ? 'story' : 'program';
  const { release = setting.release, bugs = setting.bugs } = storedOptions(
    line,
    subject,
    ofFile?.ensembleStory,
  );
  const continued = {
    ...typed,
    ...(release !== setting.release && { release }),
    ...(bugs !== setting.bugs && { bugs }),
  };
  return input === null ? fuzzSetting(continued) : await fileSetting(input, continued, io);
}
