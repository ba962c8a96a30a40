/** Reports the messages of Roost's members to a `MessageObserver`. */
import { frameNameOf } from '../../../src/runtime/frame-name.ts';
import type { Frame } from '../../../src/wire/frame.ts';
import type { Swarm } from '../../world/swarm.ts';
import type { SwarmOptions } from '../../world/swarm-options.ts';
import type { MessageObserver } from './message-observer.ts';

export function watchMessages(swarm: Swarm, observer: MessageObserver): void {
  swarm.watchTaken = true;
  swarm.observers.push({
    onSay: ({ index }, { kind }, frame) =>
      observer.onSay(index, kind, frameNameOf(`${index}`, frame)),
    onTake: ({ index }, frame) => {
      if (isFor(frame.message, index, swarm.options))
        observer.onTake(index, frameNameOf(`${frame.source}`, frame));
    },
  });
}

/** All members overhear every frame, but most messages are addressed to one of them. */
function isFor(
  message: Frame['message'],
  station: number,
  { robots, guard }: SwarmOptions,
): boolean {
  switch (message.kind) {
    case 'token':
      return station === message.to;
    case 'vote':
      return station === message.candidate;
    case 'admit':
    case 'refuse':
      return station === message.robot;
    case 'enter':
    case 'exit':
      return guard === 'robots' || station === robots + message.pad;
    default:
      return station < robots;
  }
}
