/** The setting `telemetry.vda5050SerialNumber`. */

import { expect, test } from 'vitest';
import { complaints } from './complaint.ts';

const { about, complaint } = complaints();

const telemetry = (template: string) =>
  `telemetry: { mqtt: "mqtt://a", vda5050: "2.1", vda5050SerialNumber: "${template}" }`;

test.each(['%id', '%swarm_%id', '%swarm.%id', 'AGV-%zone:%id'])('%s is accepted', (template) => {
  expect(about(telemetry(template))).toBe('nothing');
});

test.each([
  ['', 'include %id'],
  ['%swarm', 'include %id'],
  ['%ID', 'placeholders'],
  ['%id%', 'placeholders'],
  ...['/', '+', '#', '$', ' ', 'é'].map((character) => [`a${character}%id`, `"${character}"`]),
])('%j is refused with its location', (template, hint) => {
  const message = about(telemetry(template));
  expect(message).toMatch(
    /swarm\.yaml:\d+:\d+: (invalid value for )?telemetry\.vda5050SerialNumber/,
  );
  expect(message).toContain(hint);
});

test('robots of different zones cannot share a serial number', () => {
  const file = (west: string) => `swarm: orchard
key: { file: ./swarm.key }
radio: { mqtt: "mqtt://a" }
pads: [{ id: "%zone-p1", board: virtual }]
zones:
  east:
    ${telemetry('agv-1%id')}
    robots: [{ id: "2", board: virtual }]
  west:
    ${telemetry(west)}
    robots: [{ id: "12", board: virtual }, { id: "2", board: virtual, visitor: true }]
`;
  expect(complaint(file('agv-1%id'), ['zone=east'])).toBe('nothing');
  expect(complaint(file('agv-%id'), ['zone=east'])).toMatchInlineSnapshot(
    `"swarm.yaml:10:73: 2 and 12 would both have the VDA 5050 serial number agv-12; use the same template in all zones, such as "%swarm_%id""`,
  );
});
