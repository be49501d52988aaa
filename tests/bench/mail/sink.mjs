// A mail relay on loopback that accepts everything.
import { once } from 'node:events';
import { createServer } from 'node:net';

// Calls take with the text of each message, and returns the relay's connection string.
export async function startSink(take) {
  const sink = createServer({ noDelay: true }, socket => {
    let data = null;
    socket.setEncoding('latin1').on('error', () => socket.destroy());
    socket.write('220 sink\r\n');
    socket.on('data', chunk => {
      if (data === null) {
        data = chunk.startsWith('DATA') ? '' : null;
        return socket.write(data === '' ? '354 go on\r\n' : '250 ok\r\n');
      }
      data += chunk;
      if (!data.endsWith('\r\n.\r\n')) return;
      take(data);
      data = null;
      socket.write('250 taken\r\n');
    });
  }).listen(0, '127.0.0.1');
  await once(sink, 'listening');
  return `smtp://127.0.0.1:${sink.address().port}?tls=off`;
}
