import { once } from 'node:events';
import { createServer } from 'node:net';

// Makes an HTTP server listen on one port of many loopback addresses, but on no other network. Returns the port.
export async function listenOnLoopback(server, hosts) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address();
  for (const host of new Set(hosts)) {
    const listener = createServer({ noDelay: true }, socket => server.emit('connection', socket));
    await once(listener.listen(port, host).unref(), 'listening');
  }
  return port;
}
