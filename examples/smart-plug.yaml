# Two robots share a charger that is plugged into a smart plug (docs/start/smart-plugs.md).
#
# Create the key once, then start the whole swarm on this computer:
#   roost keygen
#   roost up -c smart-plug.yaml
swarm: barn
zone: yard
key: { file: ./swarm.key }
radio: { mqtt: "mqtt://localhost:1883" }
timing: wifi # a 30 s lease, which outlasts short Wi-Fi outages
robots:
  - { id: r1, board: virtual } # replace these with your own robots
  - { id: r2, board: virtual }
pads:
  - { id: p1, board: { plug: shelly, topic: plug-barn } }
