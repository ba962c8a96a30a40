/** Public names that the code holds as values: commands, exit codes, settings, topics and routes. */

import type { Argument, Command, Option } from 'commander';
import { buildProgram } from '../../bin/program.ts';
import { boardSchemaJson, schemaJson, VDA_VERSIONS } from '../../firmware/config/index.ts';
import { commandTopic, discoveryOf, vdaTopics } from '../../firmware/telemetry/index.ts';
import { UPDATE_TOPICS, updateTopic } from '../../firmware/update/index.ts';
import { acknowledgementTopic } from '../../monitor/ingest/topic.ts';
import { routesOf } from '../../monitor/web/routes.ts';
import { scenarioSchemaJson } from '../../sim/file/index.ts';
import { ORDER_NAMES } from '../../src/roles/index.ts';
import { EXIT } from '../../tools/cli/errors.ts';

export function writtenPromises(): string[] {
  const program = buildProgram();
  return [
    ...program.options.flatMap((option) => ofOption('roost', option)),
    ...program.commands.flatMap(ofCommand),
    ...Object.entries(EXIT).map(([name, code]) => `exit code ${code}: ${name}`),
    ...ofSchema('swarm.yaml', JSON.parse(schemaJson())),
    ...ofSchema('scenario file', JSON.parse(scenarioSchemaJson())),
    ...ofSchema('board file of a robot', JSON.parse(boardSchemaJson('robot'))),
    ...ofSchema('board file of a pad', JSON.parse(boardSchemaJson('pad'))),
    ...topics().map((topic) => `topic ${topic}`),
    ...routes().map((route) => `route ${route}`),
    ...entities(),
  ];
}

/** The topics that a swarm uses only on request. live.ts observes the others. */
function topics(): string[] {
  const robot = { swarm: 'SWARM', kind: 'robots', id: 'ID' } as const;
  return [
    acknowledgementTopic('SWARM', 'ID'),
    ...ORDER_NAMES.map((verb) => commandTopic(robot, verb)),
    ...UPDATE_TOPICS.map((topic) => updateTopic(robot, topic)),
    ...VDA_VERSIONS.flatMap((version) => Object.values(vdaTopics(version, 'SWARM', 'ID'))),
  ];
}

/** With the optional routes. None is called, so the router needs no monitor. */
function routes(): string[] {
  const unused = {} as never;
  return [...routesOf({ metrics: unused, output: unused } as never, unused, unused).keys()];
}

function entities(): string[] {
  return (['robots', 'pads'] as const).flatMap((kind) => {
    const member = { swarm: 'SWARM', kind, id: 'ID' };
    const { components } = discoveryOf({ member, via: null, version: '0.0.0' }).payload;
    return Object.keys(components).map((name) => `Home Assistant entity of ${kind}: ${name}`);
  });
}

function ofCommand(command: Command): string[] {
  const name = `roost ${command.name()}`;
  return [
    name,
    ...command.registeredArguments.flatMap((argument, at) => ofArgument(name, argument, at)),
    ...command.options.flatMap((option) => ofOption(name, option)),
  ];
}

function ofArgument(command: string, argument: Argument, at: number): string[] {
  const { required, variadic, argChoices = [], defaultValue } = argument;
  const name = `${command}: word ${at + 1}`;
  return [
    `${name} is taken${variadic ? ', and more' : ''}`,
    ...(required ? [] : [`${name} may be left out`]),
    ...argChoices.map((choice) => `${name} may be ${choice}`),
    ...(defaultValue === undefined ? [] : [`${name} without it: ${JSON.stringify(defaultValue)}`]),
  ];
}

function ofOption(command: string, option: Option): string[] {
  const { long, short, required, optional, variadic, argChoices = [], defaultValue } = option;
  const name = `${command} ${long ?? short}`;
  const value = required ? ' VALUE' : optional ? ' [VALUE]' : '';
  return [
    `${name}${value}${variadic ? ', and more' : ''}`,
    ...(long && short ? [`${name}, in short ${short}`] : []),
    ...argChoices.map((choice) => `${name} may be ${choice}`),
    ...(defaultValue === undefined ? [] : [`${name} without it: ${JSON.stringify(defaultValue)}`]),
  ];
}

interface Schema {
  readonly type?: string | readonly string[];
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly allOf?: readonly Schema[];
}

/** Each setting with what it may be: `swarm.yaml: robots[].rank may be integer`. */
function ofSchema(file: string, schema: Schema, path = ''): string[] {
  const types = [schema.type ?? []].flat();
  const values = [...(schema.enum ?? []), ...('const' in schema ? [schema.const] : [])];
  const more = schema.additionalProperties;
  return [
    ...(path === '' ? [] : [...types, ...values].map((one) => `${file}: ${path} may be ${one}`)),
    ...Object.entries(schema.properties ?? {}).flatMap(([name, one]) =>
      // A zone may have all that the file has; once is enough.
      path === 'zones.*' ? [] : ofSchema(file, one, path === '' ? name : `${path}.${name}`),
    ),
    ...(schema.items ? ofSchema(file, schema.items, `${path}[]`) : []),
    ...(typeof more === 'object' ? ofSchema(file, more, `${path}.*`) : []),
    ...[schema.anyOf, schema.oneOf, schema.allOf].flatMap((all) =>
      (all ?? []).flatMap((one) => ofSchema(file, one, path)),
    ),
  ];
}
