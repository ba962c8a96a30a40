# Split brain: the network is partitioned, and neither side knows whether the other is still running.
# Only a side with a majority of the robots can elect a leader, and only robots that can reach the
# pad's controller can charge.
#
# Run it with: roost sim docs/scenarios/split-brain.yaml

robots: 5
pads: 1
guard: controller
for: 5m

script:
  # The two highest-ranked robots, including the leader, are cut off. The others elect a new leader.
  - { at: 20s, partition: [r4, r5], for: 30s }
  # The majority is cut off from the pad. It has a leader, but none of its robots can be admitted.
  - { at: 80s, partition: [r1, r2, r3], for: 20s }
  # Neither side has a majority, because r3 is down during this partition.
  - { at: 2m, crash: r3, for: 35s }
  - { at: 121s, partition: [r1, r2, p1], for: 32s }
  # A one-way failure: r5 can send but cannot receive.
  - { at: 160s, deafen: r5, for: 10s }
  - { at: 3m, heal: all }
