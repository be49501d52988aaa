#!/usr/bin/env node
// A cached page through Caddy, as the package and Compose serve it, beside Caddy's own file server.
//
//   tests/bench/run caddy [--rounds 5] [--seconds 3] [--no-build]
//
// Caddy and an all-in-one site share core 0, and wrk runs on core 1. Both ways send the same article with gzip over
// plain HTTP/1.1, and take turns. Caddy comes from tests/proxies/setup, or from the folder BROADSHEET_TEST_PROXIES.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { folder, freePort, install, load, median, options, root, start, table, until, uptime } from './servers.mjs';
import { article, ask, launch, pathOf, post, ready } from './platform.mjs';
import { shortenInSmokeRun } from '../smoke/mode.mjs';

const { rounds, seconds } = options(import.meta.url, { rounds: 5, seconds: 3 });
const warmUpRounds = shortenInSmokeRun(3);
install('wrk');
const proxies = process.env.BROADSHEET_TEST_PROXIES ?? folder('proxies');
execFileSync(join(root, 'tests/proxies/setup'), [proxies], { stdio: 'inherit', timeout: 600_000 });

const proxyPort = await freePort();
const filePort = await freePort();
const host = `127.0.0.1:${proxyPort}`;
const site = await launch('deploy/AllInOne', { 'Site:Address': `http://${host}` }, { core: 0, args: ['--no-samples'] });
site.host = host;
await ready(site);
const path = await pathOf(site, await post(site, article(0)));

const own = folder('caddy');
const page = (await ask(site, path)).body;
writeFileSync(join(own, 'page.html'), page);
writeFileSync(join(own, 'page.html.gz'), gzipSync(page));
writeFileSync(
  join(own, 'Caddyfile'),
  `{
    admin off
    default_bind 127.0.0.1
  }
  :${proxyPort} {
    reverse_proxy 127.0.0.1:${site.port} {
      header_up -X-Forwarded-Host
    }
  }
  :${filePort} {
    file_server {
      precompressed gzip
    }
  }`,
);
const env = { XDG_CONFIG_HOME: own, XDG_DATA_HOME: own };
const caddy = start(join(proxies, 'usr/bin/caddy'), ['run'], { core: 0, cwd: own, env });
await until('Caddy', async () => (await fetch(`http://${host}${path}`)).ok);

const ways = [
  { name: 'Broadsheet behind Caddy', port: proxyPort, path, results: [] },
  { name: "Caddy's file server", port: filePort, path: '/page.html', results: [] },
];
for (let round = -warmUpRounds; round < rounds; round++)
  for (const way of ways) {
    const result = await load({ process: caddy, port: way.port }, way.path, { seconds });
    if (result.errors > 0) throw new Error(`${way.name}: ${result.errors} requests failed.`);
    if (round >= 0) way.results.push(result);
  }
table([
  ['', 'pages a second', "Caddy's CPU µs per page"],
  ...ways.map(({ name, results }) => [
    name,
    median(results.map(result => result.rate)),
    median(results.map(result => result.micros)),
  ]),
]);
console.log(`Load average: ${uptime()}`);
process.exit();
