export * from '../../scenarios/live/servingStory.ts';
