/** Runs inside the site: publishes the state of r1, and prints what a tool learns about the swarm. */

import { connectAsync } from 'mqtt';
import { loadSwarm } from '../../../../firmware/config/index.ts';
import { askSwarm } from '../../../../tools/members/ask-swarm.ts';

const client = await connectAsync('mqtt://192.0.2.2');
for (const [topic, payload] of Object.entries({
  availability: 'online',
  state: '{"zone":"main","pads":[]}',
}))
  await client.publishAsync(`roost/asked/robots/r1/${topic}`, payload, { retain: true, qos: 1 });
await client.endAsync();
console.log(JSON.stringify(await askSwarm(loadSwarm(process.argv[2]!))));
