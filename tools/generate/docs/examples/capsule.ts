import {
  capsuleOf,
  playStory,
  readCapsule,
  replayCapsule,
  resolveScenario,
  storyNamed,
  writeCapsule,
} from 'zablab';

const story = storyNamed('half-is-a-quorum');
if (story === undefined) throw new Error('no such story');
const { failure } = playStory(resolveScenario(story));
if (failure === null) throw new Error('no property is violated');

const capsule = capsuleOf(story, failure);
if (capsule === null) throw new Error('the violation does not repeat');
const replay = replayCapsule(readCapsule(writeCapsule(capsule)));
console.log(failure.property, replay.breaks, replay.fidelity.percent);
