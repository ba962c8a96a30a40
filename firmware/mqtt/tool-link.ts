/** A command's link to the broker, which remembers whether it is up, and why not. */

import { type ClusterLink, type ClusterLinkOptions, openClusterLink } from './cluster-link.ts';

export interface ToolLink extends ClusterLink {
  readonly isUp: boolean;
  readonly downReason: string | null;
}

type Listeners = Pick<ClusterLinkOptions, 'onUp' | 'onDown'>;

export function openToolLink(
  options: Omit<ClusterLinkOptions, keyof Listeners> & Partial<Listeners>,
): ToolLink {
  const status = { isUp: false, downReason: null as string | null };
  const link = openClusterLink({
    ...options,
    onUp(node) {
      Object.assign(status, { isUp: true, downReason: null });
      options.onUp?.(node);
    },
    onDown(downReason, code) {
      Object.assign(status, { isUp: false, downReason });
      options.onDown?.(downReason, code);
    },
  });
  return Object.assign(status, {
    publish: link.publish.bind(link),
    assure: link.assure.bind(link),
    triedAllNodes: link.triedAllNodes.bind(link),
    close: link.close.bind(link),
  });
}
