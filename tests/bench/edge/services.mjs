// Starts the gateway and all services but the Transcoder, each as a process, on RabbitMQ and MongoDB.
import { join } from 'node:path';
import { freePort, root } from './servers.mjs';
import { backing, launch, ready } from './platform.mjs';

const services = ['Ingestion', 'Storage', 'Search', 'Rendering', 'Newsroom', 'Audience'];

// The output of all-in-one has every program.
export const builtPrograms = join(root, 'deploy/AllInOne/bin/Release/net11.0');

export async function startServices(programs, moreSettings = {}) {
  const { rabbitmq, mongodb } = await backing('rabbitmq', 'mongodb');
  const ports = { Gateway: await freePort() };
  const settings = {
    'ConnectionStrings:RabbitMQ': rabbitmq.address,
    'ConnectionStrings:MongoDB': mongodb.address,
    'Site:Address': `http://127.0.0.1:${ports.Gateway}`,
    'Services:Token': 'service-token-of-the-benches-0123456789',
    ...moreSettings,
  };
  for (const service of services) {
    ports[service] = await freePort();
    settings[`Services:${service}`] = `http://127.0.0.1:${ports[service]}`;
  }
  const servers = [];
  for (const [program, port] of Object.entries(ports)) {
    const command = ['dotnet', join(programs, `Broadsheet.${program}.dll`)];
    servers.push(await launch(program, settings, { port, command }));
  }
  for (const server of servers) await ready(server);
  return { gateway: servers[0], servers, rabbitmq, mongodb };
}
