/**
 * Public names that the TypeScript sources declare: the library, the program protocol, events and
 * JSON documents. Types include the optional fields that a run shows only by chance.
 */

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Node } from 'typescript/ast';
import { isObjectLiteralExpression } from 'typescript/ast/is';
import { API, type Project, SymbolFlags, type Type } from 'typescript/sync';
import { TypeWalker } from './type-walker.ts';

const ROOT = join(import.meta.dirname, '../..');

/** Documents that have an exported type. */
const NAMED_TYPES: readonly (readonly [title: string, file: string, type: string])[] = [
  ['order to a robot program', 'hardware/program/messages.ts', 'RobotOrder'],
  ['order to a pad program', 'hardware/program/messages.ts', 'PadOrder'],
  ['report of a robot program', 'hardware/program/messages.ts', 'RobotFields'],
  ['report of a pad program', 'hardware/program/messages.ts', 'PadFields'],
  ['MQTT command', 'firmware/telemetry/command.ts', 'Command'],
  ['update progress', 'firmware/update/progress.ts', 'Progress'],
  ['update board', 'firmware/update/board-info.ts', 'UpdateBoard'],
  ['timeline answer', 'monitor/view/wire.ts', 'TimelineAnswer'],
  ['around answer', 'monitor/view/wire.ts', 'AroundAnswer'],
  ['series answer', 'monitor/view/wire.ts', 'SeriesAnswer'],
  ['charges answer', 'monitor/view/charges.ts', 'ChargesAnswer'],
  ['logbook answer', 'monitor/view/logbook.ts', 'LogbookAnswer'],
  ['commands answer', 'monitor/view/wire.ts', 'CommandsAnswer'],
  ['command request', 'monitor/view/wire.ts', 'CommandRequest'],
  ['command answer', 'monitor/view/wire.ts', 'CommandAnswer'],
  ['notification', 'monitor/notify/notification.ts', 'Notification'],
  ['live message', 'monitor/view/wire.ts', 'MonitorMessage'],
];

/** Documents built as object literals, which are recognized by one of their keys. */
const LITERALS: readonly (readonly [title: string, file: string, key: string])[] = [
  ['robot state', 'src/roles/robot/describe-robot.ts', 'held'],
  ['pad state', 'src/roles/pad/pad.ts', 'power'],
  ['member state', 'src/roles/member/describe.ts', 'standing'],
  ['hub health', 'monitor/server/health.ts', 'cpuShare'],
  ['hub problem', 'monitor/host/problem-sensor.ts', 'problem'],
  ['roost up --json', 'tools/up/action.ts', 'leftOut'],
  ['roost bench --json', 'tools/bench/modes.ts', 'event'],
  ['roost board --json', 'sim/emulators/board/events.ts', 'schemaVersion'],
  ['roost ether --json', 'sim/emulators/ether/events.ts', 'schemaVersion'],
];

export function typedPromises(): string[] {
  const api = new API({ cwd: ROOT });
  try {
    const config = join(ROOT, 'tsconfig.json');
    const project = api.createSnapshot({ openProjects: [config] }).getConfiguredProject(config)!;
    const library = exportsOf(project, 'bin/index.ts');
    const walker = new TypeWalker(project, [
      ...library,
      // The library exports these with open keywords.
      ['SwarmView', exported(project, 'monitor/view/view.ts', 'SwarmView')],
      ['MemberEvent', exported(project, 'monitor/view/wire.ts', 'StoredRecord')],
    ]);
    const literals = [...LITERALS, ...printedLiterals()].flatMap(([title, file, key]) =>
      literalsOf(project, file, key).map((type) => [title, type] as const),
    );
    const named = NAMED_TYPES.map(
      ([title, file, name]) => [title, exported(project, file, name)] as const,
    );
    return [
      ...[...library].flatMap(([name, type]) => [
        `library: ${name}`,
        ...walker.lines(type, name).map((line) => `library: ${line}`),
      ]),
      ...[...named, ...literals].flatMap(([title, type]) =>
        walker.lines(type, '').map((line) => `${title}: ${line}`),
      ),
      ...events(project, walker),
    ];
  } finally {
    api.close();
  }
}

/** Every document that a command prints with `--json` has a `schemaVersion`. */
function printedLiterals(): (readonly [title: string, file: string, key: string])[] {
  return globSync('tools/*/*.ts', { cwd: ROOT, exclude: ['tools/release'] })
    .filter((file) => /\bschemaVersion: \d/.test(readFileSync(join(ROOT, file), 'utf8')))
    .map((file) => [`roost ${file.split('/')[1]} --json`, file, 'schemaVersion']);
}

/** Only names and reasons: `traceRecord` converts the other values before they are published. */
function events(project: Project, walker: TypeWalker): string[] {
  const unions = [
    exported(project, 'src/protocol/index.ts', 'MemberEvent'),
    exported(project, 'src/roles/role.ts', 'RoleEvent'),
  ];
  const variants = unions.flatMap((union) => (union.isUnionType() ? union.getTypes() : [union]));
  return variants.flatMap((variant) => {
    const fields = walker.properties(variant);
    const event = fields.get('event');
    const details = [
      ...[...fields.keys()].map((field) => (field === 'untilMs' ? 'until' : field)),
      ...[...fields].flatMap(([key, type]) =>
        /reason$/i.test(key) ? walker.lines(type, key) : [],
      ),
    ];
    const names = event!.isUnionType() ? event!.getTypes() : [event!];
    return names.flatMap((name) =>
      name.isStringLiteralType() ? details.map((line) => `event ${name.value}: ${line}`) : [],
    );
  });
}

function sourceOf({ program }: Project, file: string): Node {
  const source = program.getSourceFile(join(ROOT, file));
  if (!source) throw new Error(`${file} has moved: update scripts/promised/typed.ts`);
  return source;
}

function exportsOf(project: Project, file: string): Map<string, Type> {
  const { checker } = project;
  const module = checker.getSymbolAtLocation(sourceOf(project, file))!;
  return new Map(
    checker.getExportsOfModule(module).map((symbol) => {
      const target = symbol.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
      const isType = target.flags & SymbolFlags.Type;
      const type = isType
        ? checker.getDeclaredTypeOfSymbol(target)
        : checker.getTypeOfSymbol(target);
      return [symbol.name, type!];
    }),
  );
}

function exported(project: Project, file: string, name: string): Type {
  const type = exportsOf(project, file).get(name);
  if (!type) throw new Error(`${file} does not export ${name}: update scripts/promised/typed.ts`);
  return type;
}

function literalsOf(project: Project, file: string, key: string): Type[] {
  const literals: Node[] = [];
  const visit = (node: Node): void => {
    if (isObjectLiteralExpression(node)) literals.push(node);
    node.forEachChild(visit);
  };
  visit(sourceOf(project, file));
  const types = project.checker
    .getTypeAtLocation(literals)
    .filter((type) => type !== undefined)
    .filter((type) => project.checker.getPropertyOfType(type, key) !== undefined);
  if (types.length > 0) return types;
  throw new Error(`${file} builds no object with ${key}: update scripts/promised/typed.ts`);
}
