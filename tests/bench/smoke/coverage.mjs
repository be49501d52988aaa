// Compares the table of tiny arguments with the benchmarks that exist.
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

const benchFolder = join(import.meta.dirname, '..');
const read = path => readFileSync(join(benchFolder, path), 'utf8');
const findAll = (text, pattern) => [...text.matchAll(pattern)].map(match => match[1]);
const listCaseLabels = script =>
  findAll(script, /^ +([a-z][\w |-]*)\)/gm).flatMap(labels => labels.split('|').map(label => label.trim()));

function listBenchmarks() {
  const runner = read('run');
  const ingestion = [
    ...listCaseLabels(read('ingestion/run')),
    ...findAll(read('ingestion/Program.cs'), /\["([\w-]+)"\] =/g),
  ];
  // A folder is a benchmark itself if it has a runner, or if tests/bench/run starts nothing in it.
  const hasRunner = name => ['run', 'run.mjs'].some(file => existsSync(join(benchFolder, name, file)));
  const folders = readdirSync(benchFolder, { withFileTypes: true })
    .filter(entry => entry.isDirectory() && entry.name !== 'ingestion')
    .map(entry => entry.name)
    .filter(name => hasRunner(name) || !runner.includes(`script=tests/bench/${name}/`));
  const names = [...listCaseLabels(runner), ...ingestion.map(name => `ingestion/${name}`), ...folders];
  return names.filter(name => name !== 'smoke');
}

// Returns a message for each benchmark without a row, and for each row without a benchmark.
export function listTableErrors(table) {
  const names = listBenchmarks();
  const missing = names.filter(name => !Object.hasOwn(table, name));
  const unknown = Object.keys(table).filter(name => !names.includes(name));
  return [
    ...missing.map(name => `The benchmark ${name} has no tiny arguments. Add it to tests/bench/smoke/benchmarks.mjs.`),
    ...unknown.map(name => `There is no benchmark ${name}. Remove it from tests/bench/smoke/benchmarks.mjs.`),
  ];
}
