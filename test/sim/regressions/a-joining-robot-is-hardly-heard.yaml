# r1 restarts while the addition of r2 is pending, so it needs the vote of r2 to lead. The link to
# r2 loses too many frames for that, and L7 owes no turn, although r2 is not a member yet.

seed: 1
robots: 2
late: 1
guard: robots
radio: lan
timing: lan
speed: 10
for: 5m
script:
  - { at: 3s, read-only-disk: r2, for: 20s }
  - { at: 5s, change-members: r2, how: add }
  - { at: 7s, crash: r1, for: 1s }
  - { at: 20s, weather: { loss: 0.97 }, for: 3m }
  - { at: 25s, charge-robot: r1 }
