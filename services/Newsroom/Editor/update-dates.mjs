#!/usr/bin/env node
// Writes dates.json from the CLDR that Node.js carries: the digits, months and date formats of each language, and of
// each region and script that differs from its language. The file is committed, so that all servers write the same dates.
//
//   node services/Newsroom/Editor/update-dates.mjs
import { writeFileSync } from "node:fs";

if (process.argv.length > 2) {
  console.log("Writes services/Shared/Localization/dates.json from the CLDR of this Node.js. It takes no options.");
  process.exit(0);
}

const letters = [..."abcdefghijklmnopqrstuvwxyz"];
const pairs = letters.flatMap((first) => letters.map((second) => first + second));
const triples = pairs.flatMap((pair) => letters.map((third) => pair + third));
// Those in which CLDR has a language that is also written in another.
const scripts = ["Arab", "Beng", "Cyrl", "Deva", "Guru", "Hans", "Hant", "Latn", "Olck", "Orya", "Telu", "Tfng", "Vaii"];
const sample = Date.UTC(2026, 7, 20, 9, 5);
// Pages can count days in two calendars.
const calendars = { persian: "persian", gregory: "gregorian" };

/** @param {string} tag */
function describe(tag) {
  const usual = new Intl.DateTimeFormat(tag).resolvedOptions().calendar;
  const calendar = usual === "persian" ? usual : "gregory";
  /** @param {Intl.DateTimeFormatOptions} options */
  const create = (options) => new Intl.DateTimeFormat(tag, { ...options, calendar, timeZone: "UTC", hourCycle: "h23" });
  const date = create({ dateStyle: "long" });
  const clock = create({ timeStyle: "short" });
  const number = new Intl.NumberFormat(tag);
  // Letters that cling to a month belong to its name, as in 8月, so that an owner's own pattern keeps them.
  const pattern = toPattern(date, (part) => part.type);
  const month = /(?<= )\p{L}*\{month\}\p{L}*|\{month\}\p{L}*/u.exec(pattern)?.[0] ?? "";
  const name = (/** @type {number} */ time) => date.formatToParts(time).find((part) => part.type === "month")?.value;
  const firstMonth = Date.UTC(2026, calendar === "persian" ? 3 : 0, 10);
  const months = Array.from({ length: 12 }, (_, index) => firstMonth + index * 30.4 * 864e5);
  return {
    calendar: calendars[calendar],
    digits: Array.from({ length: 10 }, (_, digit) => number.format(digit)).join(""),
    months: months.map((time) => month.replace("{month}", name(time) ?? "")).join(", "),
    date: pattern.replace(month, "{month}"),
    time: toPattern(clock, (part) => (part.type === "hour" && part.value.length === 2 ? "hour2" : part.type)),
    join: findJoin(create({ dateStyle: "medium", timeStyle: "short" })),
  };
}

/**
 * The order of a date and its time, and the comma or space between them.
 * @param {Intl.DateTimeFormat} format
 */
function findJoin(format) {
  const parts = format.formatToParts(sample);
  const hour = parts.findIndex((part) => part.type === "hour");
  if (hour < parts.findIndex((part) => part.type === "day")) return "{time} {date}";
  return `{date}${/[,،]/.exec(parts[hour - 1]?.value ?? "")?.[0] ?? ""} {time}`;
}

/**
 * @param {Intl.DateTimeFormat} format
 * @param {(part: Intl.DateTimeFormatPart) => string} name
 */
function toPattern(format, name) {
  const parts = format.formatToParts(sample);
  const isText = (/** @type {Intl.DateTimeFormatPart} */ part) => part.type === "literal" || part.type === "era";
  // CLDR has no name of the Persian era in some languages, and gives them the Latin abbreviation.
  const shown = parts.filter((part) => part.type !== "era" || part.value !== "AP");
  const pattern = shown.map((part) => (isText(part) ? part.value : `{${name(part)}}`)).join("");
  // V8 does the same in format, but not in formatToParts.
  return pattern.replaceAll("\u202f", " ").replaceAll("  ", " ").trim();
}

const exists = (/** @type {string} */ tag) => new Intl.DateTimeFormat(tag).resolvedOptions().locale === tag;

// An old code can stand for a language with a region.
const languages = Intl.DateTimeFormat.supportedLocalesOf([...pairs, ...triples]).filter((tag) => !tag.includes("-"));
const lines = [];
for (const language of languages.sort()) {
  const own = describe(language);
  // Some scripts have digits beyond 16 bits.
  if (!exists(language) || own.digits.length !== 10) continue;
  lines.push(`  "${language}": ${JSON.stringify(own)}`);
  const tags = [...pairs.map((pair) => pair.toUpperCase()), "001", "150", "419"].map((code) => `${language}-${code}`);
  for (const tag of [...tags, ...scripts.map((script) => `${language}-${script}`)].filter(exists)) {
    if (describe(tag).digits.length !== 10) continue;
    const changed = Object.entries(describe(tag)).filter(([key, value]) => value !== own[/** @type {"date"} */ (key)]);
    lines.push(`  "${tag}": ${JSON.stringify(Object.fromEntries(changed))}`);
  }
}
writeFileSync(new URL("../../Shared/Localization/dates.json", import.meta.url), `{\n${lines.join(",\n")}\n}\n`);
console.log(`Wrote ${String(lines.length)} locales of CLDR ${process.versions.cldr ?? ""}.`);
