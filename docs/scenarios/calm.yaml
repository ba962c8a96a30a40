# A small swarm without faults: five robots take turns on one pad.
#
# Run it with: roost sim docs/scenarios/calm.yaml

robots: 5
pads: 1
radio: lan
for: 30m
