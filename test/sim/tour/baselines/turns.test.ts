import { expect, test } from 'vitest';
import {
  type Network,
  type Process,
  staggerAnswers,
} from '../../../../sim/tour/baselines/network.ts';
import { Schedule } from '../../../../sim/world/schedule.ts';

type Message = readonly ['question' | 'answer' | 'news'];

interface Talker extends Process<Message> {
  announce(): void;
}

const ROBOTS = 4;

/** What each robot says, and when, after all have heard the same from robot 1; a frame takes 10 ms. */
function saidAfter(heard: Message[0]) {
  const schedule = new Schedule();
  const said: [atMs: number, robot: number, kind: string][] = [];
  for (const self of [0, 2, 3]) {
    const network: Network<Message> = {
      self,
      robots: ROBOTS,
      others: [],
      isFirstIncarnation: true,
      random: () => 0,
      send: (_, [kind]) => said.push([schedule.nowMs, self, kind]),
      after: (delayMs, act) => schedule.after(delayMs, act),
    };
    const start = ({ send }: Network<Message>): Talker => ({
      receive: (from) => send(from, ['answer']),
      announce: () => send(1, ['news']),
    });
    const process = staggerAnswers(network, 10, ['question'], start);
    process.receive(1, [heard]);
    schedule.after(5, () => process.announce());
  }
  schedule.run(1000);
  return said;
}

test('answers to one frame are staggered, and no later message overtakes them', () => {
  expect(saidAfter('question')).toEqual([
    [0, 2, 'answer'],
    [5, 2, 'news'],
    [10, 3, 'answer'],
    [10, 3, 'news'],
    [20, 0, 'answer'],
    [20, 0, 'news'],
  ]);
});

test('a frame with one respondent is answered immediately', () => {
  expect(saidAfter('news').filter(([, , kind]) => kind === 'answer')).toEqual([
    [0, 0, 'answer'],
    [0, 2, 'answer'],
    [0, 3, 'answer'],
  ]);
});
