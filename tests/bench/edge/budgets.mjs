// The memory of a gateway with default settings that is asked for several times more than its caches hold. A mock
// stands in for the services: encoding so many pictures would take an hour.
import { randomBytes } from 'node:crypto';
import { createServer } from 'node:http';
import { ask } from './platform.mjs';
import { freePort, gateway, owned, resident, serviceSettings, table } from './servers.mjs';

const MEBIBYTE = 1024 * 1024;
const budgets = { picture: 64, page: 128 };
const bytes = randomBytes(400_000);
const html = Buffer.from(randomBytes(20_000).toString('hex'));

function respond(request, response) {
  const id = /^\/media\/(\w+)\//.exec(request.url)?.[1];
  response.writeHead(request.url.startsWith('/page-') || request.url === '/' || id ? 200 : 404, {
    'Content-Type': id ? 'image/avif' : 'text/html',
    'Cache-Control': 'public, max-age=60',
    'Cache-Tag': id ? `media:${id},site` : 'home',
    ETag: '"1"',
  });
  // Nine of ten pictures have 30 KB, the tenth has 400 KB.
  response.end(!id ? html : id.endsWith('0') ? bytes : bytes.subarray(0, 30_000));
}

export async function measureMemory() {
  const [port, metricsPort] = [await freePort(), await freePort()];
  const services = createServer(respond).listen(port, '127.0.0.1');
  const server = await gateway(port, {
    settings: [...serviceSettings(port), `--Telemetry:MetricsAddress=http://127.0.0.1:${metricsPort}`],
    // The limit that .NET sets itself in a container of 512 MiB, as on Kubernetes. Without one it collects later.
    env: { DOTNET_GCHeapHardLimit: (384 * MEBIBYTE).toString(16) },
  });
  const rows = [['MiB', 'sent', 'picture cache', 'page cache', 'process, peak', 'without files, peak']];

  async function flood(name, count, getPath) {
    let [next, sent, peak, ownedPeak] = [0, 0, 0, 0];
    const read = async () => {
      while (next < count) {
        const path = getPath(next++);
        // The second request moves it into the cache's main queue.
        for (let time = 0; time < 2; time++) {
          const { status, body } = await ask(server, path);
          if (status !== 200) throw new Error(`${path}: status ${status}`);
          sent += body.length / 2;
        }
        [peak, ownedPeak] = [
          Math.max(peak, resident(server.process)),
          Math.max(ownedPeak, owned(server.process)),
        ];
      }
    };
    await Promise.all(Array.from({ length: 16 }, read));
    const metrics = await (await fetch(`http://127.0.0.1:${metricsPort}/metrics`)).text();
    const sizes = Object.entries(budgets).map(([kind, budget]) => {
      const size = new RegExp(`cache_size_bytes{[^}]*kind="${kind}"[^}]*} (\\d+)`).exec(metrics)?.[1] ?? 0;
      if (size > budget * MEBIBYTE) throw new Error(`The ${kind} cache has ${size} bytes, over ${budget} MiB.`);
      return `${(size / MEBIBYTE).toFixed(1)} of ${budget}`;
    });
    rows.push([name, sent / MEBIBYTE, ...sizes, peak, ownedPeak]);
  }

  const picture = number => `/media/${String(number).padStart(32, '0')}/640.avif`;
  await flood('100 pictures', 100, picture);
  await flood('10,000 pictures', 10_000, picture);
  await flood('then 8,000 pages', 8_000, number => `/page-${number}`);
  await flood('then 10,000 more pictures', 10_000, number => picture(10_000 + number));
  table(rows);
  services.close();
}
