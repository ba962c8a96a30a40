# The rover and its tape for `roost test` (docs/reference/floor.md). Lengths are in meters.

pins:
  left: { pwm: 5, dir: 4 }
  right: { pwm: 6, dir: 7 }
  contacts: 8
  battery: { pin: A0, divider: 3, cells: 2 }
  # Each sensor's distance ahead of the axle, and to the left.
  tape: { A1: [0.1, 0.025], A2: [-0.1, 0.025], 9: [0, 0.09] }
  # The direction in which each sensor looks, in degrees.
  infrared: { A3: 0, A4: 180 }

# The dock stands at [2.4, 0], unless you set a `size`. Each robot has a branch and a resting strip.
tape:
  - [[2.4, 0], [2.4, 0.6], [2.409, 0.704], [2.436, 0.805], [2.48, 0.9], [2.54, 0.986], [2.614, 1.06], [3.38, 1.702]]
  - [[2.864, 1.151], [3.323, 1.537]]
  - [[2.4, 0.6], [2.391, 0.704], [2.364, 0.805], [2.32, 0.9], [2.26, 0.986], [2.186, 1.06], [1.42, 1.702]]
  - [[1.936, 1.151], [1.477, 1.537]]

starts:
  r1: { at: [2.921, 1.317], heading: -140 }
  r2: { at: [1.879, 1.317], heading: -40, mirrored: true }
