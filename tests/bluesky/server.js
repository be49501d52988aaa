// Runs Bluesky's PDS and a DID directory on loopback, without the rest of the network.
// Usage: node server.js PORT
import { once } from 'node:events';
import { createServer } from 'node:http';
import process from 'node:process';
import { TestNetworkNoAppView } from '@atproto/dev-env';

const absent = createServer((_, response) => response.writeHead(404).end()).listen(0, '127.0.0.1');
await once(absent, 'listening');
const url = `http://127.0.0.1:${absent.address().port}`;
await TestNetworkNoAppView.create({
  pds: { port: Number(process.argv[2]), bskyAppViewUrl: url, modServiceUrl: url, rateLimitsEnabled: true },
});
