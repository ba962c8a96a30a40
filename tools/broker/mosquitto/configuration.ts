/** Generates mosquitto.conf for a swarm: TLS only, no anonymous clients, and an access list. */

interface ConfigurationOptions {
  /** The absolute path of the files on the broker's machine. */
  readonly folder: string;
  readonly port: number;
  /** The host names at which members reach the broker. */
  readonly hosts: readonly string[];
}

/** The loopback names and addresses. */
export const LOOPBACK_HOSTS: readonly string[] = ['localhost', '127.0.0.1', '::1'];

/** The largest message is the hub's state, with at most 256 KiB (monitor/hub/bounded-state.ts). */
const LARGEST_PACKET_BYTES = 1024 * 1024;
/** How often retained messages are saved. Members republish theirs every 30 s anyway. */
const SAVE_EVERY_SECONDS = 60;

/** For Mosquitto 2.0 and later. */
export function configurationText({ folder, port, hosts }: ConfigurationOptions): string {
  return `# A broker for Roost, written by roost init --mosquitto. README.txt says how to use it.
# Paths are absolute: Mosquitto takes others from wherever it was started.

${listenerLines(port, hosts)}
cafile ${folder}/ca.crt
certfile ${folder}/server.crt
keyfile ${folder}/server.key
tls_version tlsv1.2

# Nobody without a password, and nothing without a right.
allow_anonymous false
password_file ${folder}/roost.passwd
acl_file ${folder}/roost.acl

# Without this line small messages wait 40 ms for the acknowledgement of earlier ones.
set_tcp_nodelay true

# Whoever sends more at once is cut off; members send a few kilobytes at most.
max_packet_size ${LARGEST_PACKET_BYTES}
max_inflight_messages 20
max_queued_messages 1000

# Retained messages outlive the broker.
persistence true
persistence_location ${folder}/data/
autosave_interval ${SAVE_EVERY_SECONDS}

log_dest stderr
log_type error
log_type warning
log_type notice
`;
}

/**
 * If members reach the broker at localhost, it listens only on loopback. Any other host name means
 * robots on other boards: then it listens on all interfaces, protected by TLS, passwords and the
 * access list.
 */
function listenerLines(port: number, hosts: readonly string[]): string {
  if (!isLoopbackOnly(hosts)) return `listener ${port}`;
  return `# For members on this machine, which call it ${hosts[0]}. For robots on other boards take the address out.
listener ${port} ${hosts[0] === '::1' ? '::1' : '127.0.0.1'}`;
}

function isLoopbackOnly(hosts: readonly string[]): boolean {
  return hosts.every((host) => LOOPBACK_HOSTS.includes(host));
}

/** Whether an existing configuration listens only on loopback although members are now remote. */
export function excludesRemoteMembers(text: string, hosts: readonly string[]): boolean {
  return !isLoopbackOnly(hosts) && /^listener \d+ (127\.0\.0\.1|::1)\s*$/m.test(text);
}
