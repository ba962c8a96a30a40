# Builds a far site with a round trip of two seconds, prints `ready`, and runs until stdin closes.
# Run it in new network, mount and PID namespaces, in a folder with `hosts` and `mosquitto.conf`.
# The site is 192.0.2.2 and 2001:db8::2. The rest of both subnets is silent, and nothing else is routed.
set -e
echo 'hosts: files' >nsswitch.conf
echo 'multi on' >host.conf
for file in hosts nsswitch.conf host.conf; do mount --bind $file /etc/$file; done
mount -t tmpfs none /run
mkfifo started
python3 "$(dirname "$0")/delay.py" >started &
read -r _ <started
ip netns add far
ip link set far netns far
setup() {
  printf '%s\n' 'link set lo up' "addr add 192.0.2.$2/24 dev $1" "addr add 2001:db8::$2/64 dev $1 nodad" "link set $1 up"
}
setup near 1 | ip -batch -
setup far 2 | ip -n far -batch -
ip netns exec far mosquitto -c mosquitto.conf &
ip netns exec far "$1" -e 'https.createServer({ key: fs.readFileSync("server.key"), cert: fs.readFileSync("server.crt") }, (_, reply) => reply.end()).listen(443)' &
for port in 443 8884; do
  until ip netns exec far ss -ltn | grep -q ":$port "; do sleep 0.1; done
done
echo ready
read -r _
