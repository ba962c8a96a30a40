/** What the name of a column says about its contents. */

/** `level` is a percentage or a voltage. The first pattern that matches a whole word applies. */
// biome-ignore format: one meaning per line is easier to compare.
const MEANINGS = [
  ['other', 'temp\\w*ur[ea]?|temp|°c|cpu|mem|memory|disk|rssi|wifi|signal|humidity|health|soh|m?[aw]h|m?w|design|speed|nanosec|nsecs?|step time|time (to|left|remaining)|remaining time'],
  ['percent', '%|percent(age)?|perc|pct|soc|state of charge|prozent|ladestand|ladezustand'],
  ['voltage', 'm?v|(milli)?volts?|\\w*voltage|[uv]bat+|bat+v|vin|vbus|vpack|u|\\w*spannung|tensi[oó]ne?|voltaje'],
  ['current', '[muµ]?a|(milli)?amp(ere)?s?|current|curr|ibat+|i|strom|courant|corriente'],
  ['time', '(date|up|run)?time|(time)?stamp|date|ts?|elapsed|epoch|unix|utc|clock|[mnuµμ]?s|(m|u|milli|micro|nano)?sec(ond)?s?|millis|micros|nanos|min(ute)?s?|h|hours?|days?|last (changed|updated)|(uhr)?zeit(stempel)?|datum|temps|heure|tiempo|hora'],
  ['charging', '(is|dis)?charging|charger|chr?g|flag|laden|lädt'],
  ['docked', 'dock(ed)?|plugged|ac|on pad'],
  ['robot', '^(robot|device|member|entity|vehicle|host|unit|bot|agv|serial)( ?(id|name|number))?$|^(battery )?(id|name)$'],
  ['status', 'status|state|mode|phase'],
  ['level', 'bat+|batter(y|ie)|akku|level|charge|capacity|reading|value|gauge'],
] as const;

export type Meaning = (typeof MEANINGS)[number][0];

const PATTERNS = MEANINGS.map(
  ([meaning, words]) => [meaning, new RegExp(`(^| )(${words})( |$)`)] as const,
);

/** Splits `battVoltage_mV` into batt, voltage and mv. `rostopic echo -p` starts its header with %. */
export function wordsOf(name: string): string[] {
  const spaced = name.replace(/^%(?=time)/, '').replace(/([a-z]{2})([A-Z])/g, '$1 $2');
  return spaced.toLowerCase().match(/[\p{L}°]+|%/gu) ?? [];
}

export function meaningOf(name: string): Meaning | null {
  const words = wordsOf(name).join(' ');
  return PATTERNS.find(([, pattern]) => pattern.test(words))?.[0] ?? null;
}
