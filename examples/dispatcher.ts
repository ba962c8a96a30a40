// Gives out jobs, and has every robot full before each shift.
import { readFileSync } from 'node:fs';
import mqtt from 'mqtt';

const { ROOST_URL, ROOST_CA, ROOST_USER, ROOST_PASSWORD, ROOST_SWARM } = process.env;
const { SHIFT_AT = '07:00', JOB_SECONDS = '600' } = process.env;
const login = { username: ROOST_USER!, password: ROOST_PASSWORD!, ca: readFileSync(ROOST_CA!) };
const client = mqtt.connect(ROOST_URL!, login).on('error', (error) => console.error(error.message));
const online = new Map<string, boolean>();
const requests = new Map<string, string>();
const busyUntil = new Map<string, number>();

client.subscribe(['availability', 'state'].map((leaf) => `roost/${ROOST_SWARM}/robots/+/${leaf}`));
client.on('message', (topic, payload, { retain }) => {
  const [, , , id = '', leaf] = topic.split('/');
  if (leaf === 'availability') online.set(id, `${payload}` === 'online');
  // A retained state may be old, and a new one follows within 30 s.
  if (leaf !== 'state' || retain || !online.get(id) || payload.length === 0) return;
  const state = JSON.parse(`${payload}`);
  const transaction = requests.getOrInsertComputed(id, () => crypto.randomUUID());
  const request = state.requests?.find(
    (one: { transaction: string }) => one.transaction === transaction,
  );
  // A command can be lost, so repeat it until the state lists it.
  const charge = JSON.stringify({ transaction, to: 100, until: SHIFT_AT });
  if (!request) client.publish(topic.replace(/state$/, 'cmd/charge'), charge);
  else if (!['open', 'late'].includes(request.status)) {
    console.log('result', id, transaction, request.status, request.battery, request.cause ?? '');
    requests.delete(id);
  }
  const hasTime = state.available && (state.availableForSeconds ?? Infinity) > Number(JOB_SECONDS);
  if (request?.status !== 'open' || !hasTime || Date.now() < (busyUntil.get(id) ?? 0)) return;
  busyUntil.set(id, Date.now() + 1000 * Number(JOB_SECONDS));
  console.log('job', id); // Send the job to your robot's program here.
});
