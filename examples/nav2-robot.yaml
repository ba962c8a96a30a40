# A Nav2 robot shares a pad with a simulated robot (docs/start/ros2.md).
#
# On the robot, start Nav2 with its docking server, and then:
#   ros2 launch rosbridge_server rosbridge_websocket_launch.xml
#   roost robot r1 -c nav2-robot.yaml
swarm: hall
zone: ground
key: { file: ./swarm.key }
radio: { mqtt: "mqtt://localhost:1883" }
# The lease must be more than twice the time a robot needs to leave the pad (leaveMs, 10 s by default).
timing: { leaseMs: 25000 }
robots:
  - { id: r1, board: { ros2: "ws://localhost:9090", docks: { p1: home_dock } } }
  - { id: r2, board: virtual }
pads:
  - { id: p1, board: virtual }
