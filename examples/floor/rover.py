"""A rover that shares docks safely. Watch it with `roost demo --floor --http 8080`.

For a real robot, replace `base` with your motors and sensors, and measure the places below.
docs/start/layout.md has a drawing of them. All lengths are in meters.
"""

from __future__ import annotations

import math
import random
import time
from collections.abc import Iterator

import roost_robot as roost

import roost_floor as base

DOCKS = base.DOCKS  # the x coordinate of each dock, on the wall at y = 0
# One for each member. On your robots: {"r1": (0.5, 3.3), "r2": (1.4, 3.3)}[os.environ["ROOST_ID"]]
RESTING_PLACE = base.HOME
STAGING_Y = 0.65  # where the straight drive onto the contacts begins
LANE_X, LANE_Y = 0.36, 1.18  # a robot is out of a lane this far from its axis, or from the wall
LINE_UP_X = 0.55  # the next robot waits this far beside the staging point
AISLE_Y = 1.55  # robots pass the lanes along this line
TURN_Y = 0.3  # from here on, a leaving robot has room to turn
CLEARANCE = 0.42  # between the centers of a stopped robot and a passing one
WORK_X, WORK_Y = (0.5, 4.3), (2.0, 2.8)
SPEED, GAP = 0.4, 0.06  # in m/s, and the distance to keep from obstacles


def dock(pad: str) -> bool:
    x = DOCKS[pad]
    is_lined_up = abs(base.sense().pose[0] - line_up_place(pad)[0]) < 0.2
    if not (go_to if is_lined_up else travel)(x, STAGING_Y):
        return False
    for now in control_loop(seconds=8):
        if now.pad:
            return True
        error = angle_to(now, math.atan2(-0.2, x - now.pose[0]))
        # The dock is the one obstacle that the robot may touch. No robot fits between the two.
        limit = 0.08 if now.pose[1] < base.RADIUS + 0.2 else safe_speed(now, 0)
        base.drive(min(0.25, limit) if abs(error) < 0.25 else 0, 3 * error)
    return False


def undock() -> bool:
    """Reverse until no other robot needs this spot, because the robot may be about to stop."""
    for now in control_loop(seconds=9):
        x, y, _ = now.pose
        if not now.pad and not is_in_the_way(x, y):
            return True
        aside, ahead = exit_direction(x, y)
        steer(now, x + aside, y + ahead, backward=True)
    return not docked() and not in_lane()


def make_way(pad: str) -> bool:
    return travel(*(line_up_place(pad) if roost.is_next() else RESTING_PLACE))


def work() -> None:
    """Patrol, away from the lanes and the resting places."""
    start, failures = base.sense().pose[:2], 0
    while failures < 4:
        if not travel(random.uniform(*WORK_X), random.uniform(*WORK_Y), within=0.35):
            failures += 1
        if math.dist(start, base.sense().pose[:2]) > 0.2:
            return
        stop()
        roost.sleep(0.1)
    raise RuntimeError("the robot is stuck")


def stop() -> None:
    base.drive(0, 0)


def battery() -> float | None:
    return base.sense().battery


def docked() -> bool:
    return base.sense().pad is not None


def docked_at() -> str | None:
    return base.sense().pad


def in_lane() -> bool:
    x, y, _ = base.sense().pose
    return y <= LANE_Y and any(abs(x - at) <= LANE_X for at in DOCKS.values())


def status() -> dict[str, object]:
    return {"at": [round(meters, 2) for meters in base.sense().pose[:2]]}


# The rest is navigation. Use your own if the robot has any.


def line_up_place(pad: str) -> tuple[float, float]:
    """On the side that has no other dock."""
    side = -1 if DOCKS[pad] == min(DOCKS.values()) else 1
    return DOCKS[pad] + side * LINE_UP_X, STAGING_Y


def is_in_the_way(x: float, y: float) -> bool:
    """Whether a robot here obstructs a route from the aisle to a dock or a line-up place."""
    routes = [*DOCKS.values(), *(line_up_place(pad)[0] for pad in DOCKS)]
    return y < AISLE_Y + CLEARANCE and min(routes) - CLEARANCE < x < max(routes) + CLEARANCE


def exit_direction(x: float, y: float) -> tuple[float, float]:
    """Outward, so that the robots that stop do not form a wall in front of the docks."""
    side = -1 if x < min(DOCKS.values()) + (LANE_X if len(DOCKS) > 1 else -LANE_X) else 1
    if len(DOCKS) == 1 and y > TURN_Y:  # The side without the line-up place is the nearest exit.
        return side, 0.3
    return 0.7 * side if y > LANE_Y else 0, 1


def travel(x: float, y: float, within: float = 0.04) -> bool:
    """Drive to a place without crossing a lane."""
    from_x, from_y, _ = base.sense().pose
    crosses = abs(x - from_x) > 0.15
    # This first target is wide, because a stopped robot may stand on it.
    if crosses and from_y < LANE_Y and not go_to(from_x, AISLE_Y + 0.6, within=0.75):
        return False
    if crosses and y < LANE_Y and not go_to(x, AISLE_Y, within=0.15):
        return False
    return go_to(x, y, within)


def go_to(x: float, y: float, within: float = 0.04) -> bool:
    for now in control_loop(seconds=25):
        if math.dist(now.pose[:2], (x, y)) < within:
            return True
        steer(now, x, y)
    return False


def steer(now: base.Readings, x: float, y: float, backward: bool = False) -> None:
    """Set the motors for the next step toward a place, around any obstacle."""
    if backward:  # The robot is round, so its rear can serve as its front.
        half, pose = len(now.ranges) // 2, (*now.pose[:2], now.pose[2] + math.pi)
        now = now._replace(pose=pose, ranges=now.ranges[half:] + now.ranges[:half])
    distance = math.dist(now.pose[:2], (x, y))
    direct = angle_to(now, math.atan2(y - now.pose[1], x - now.pose[0]))
    angle = choose_direction(now, direct, min(distance, 0.45), min(now.pose[1], y, LANE_Y))
    if angle is None:
        stop()
    else:
        speed = min(safe_speed(now, 0), 0.05 + 1.5 * distance)
        # Turning on the spot is precise, but can dither in front of a row of robots.
        if abs(angle) > (1.2 if backward else 0.5):
            speed = 0
        base.drive(-speed if backward else speed, max(-2.5, min(2.5, 4 * angle)))


def choose_direction(
    now: base.Readings, direct: float, needed: float, min_y: float
) -> float | None:
    """The best free direction. All robots prefer the right, so that two of them can pass."""
    if free_distance(now, direct, 2 * GAP) >= needed:
        return direct
    angles = [direct + 0.2 * step for step in range(-12, 13)]
    # A detour must not lead toward the docks.
    _, y, heading = now.pose
    angles = [angle for angle in angles if y + needed * math.sin(heading + angle) > min_y - 0.1]
    angles.sort(key=lambda angle: abs(angle - direct + 0.1) + 0.6 * abs(wrap(angle)))
    return next((wrap(a) for a in angles if free_distance(now, a, 2 * GAP) >= needed), None)


def safe_speed(now: base.Readings, angle: float) -> float:
    """The speed from which the robot can still stop, even if the obstacle comes toward it."""
    return max(0, min(SPEED, 1.2 * free_distance(now, angle, GAP)))


def free_distance(now: base.Readings, angle: float, gap: float) -> float:
    """How far the robot can drive in this direction before an obstacle is within `gap`."""
    free, width = math.inf, base.RADIUS + gap
    for index, reading in enumerate(now.ranges):
        bearing, distance = math.tau * index / len(now.ranges) - angle, base.RADIUS + reading
        ahead, aside = distance * math.cos(bearing), distance * math.sin(bearing)
        if ahead > 0.01 and abs(aside) < width:
            free = min(free, ahead - math.sqrt(width**2 - aside**2))
    return free


def angle_to(now: base.Readings, heading: float) -> float:
    return wrap(heading - now.pose[2])


def wrap(angle: float) -> float:
    return math.remainder(angle, math.tau)


def control_loop(seconds: float) -> Iterator[base.Readings]:
    """Ends after this time, or after 5 s without progress, so that a stuck robot stops pushing."""
    began_at = moved_at = time.monotonic()
    last = base.sense()
    while time.monotonic() < min(began_at + seconds, moved_at + 5):
        now = base.sense()
        if math.dist(now.pose[:2], last.pose[:2]) > 0.05:
            last, moved_at = now, time.monotonic()
        yield now
        roost.sleep(0.05)


if __name__ == "__main__":
    roost.run()
