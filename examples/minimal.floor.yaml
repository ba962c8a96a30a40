# The floor.yaml for minimal.ts. That robot cannot steer, so it needs a rail.

pins:
  left: { pwm: 5, dir: 4 }
  right: { pwm: 6, dir: 7 }
  contacts: 2
  battery: { pin: A0, divider: 3, cells: 2 }
robot: { rail: true }
starts:
  r1: { at: [2.4, 1.2] }
