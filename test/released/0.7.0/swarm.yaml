swarm: orchard
zone: main
key: { file: ./%id.key }
radio: { mqtt: "mqtt://localhost:1883" }
telemetry: { mqtt: "mqtt://localhost:1883" }
timing: lan
robots:
  - { id: r1, rank: 1, board: { virtual: { speed: 600, battery: 45 } } }
  - { id: r2, rank: 2, board: { virtual: { speed: 600, battery: 55 } } }
  - { id: r3, rank: 3, board: { virtual: { speed: 600, battery: 65 } } }
  - { id: r4, rank: 4, added: true, board: { virtual: { speed: 600 } } }
pads:
  - { id: p1, board: virtual, guard: controller }
  - { id: p2, board: virtual, guard: robots }
