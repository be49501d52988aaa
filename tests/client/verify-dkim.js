// Prints the DKIM verdict on the message at standard input. The arguments are the only DNS record that exists.
import { buffer } from 'node:stream/consumers';
import { dkimVerify } from 'mailauth';

const [name, record] = process.argv.slice(2);
const resolver = async asked => {
  if (asked !== name) throw Object.assign(new Error(`No record at ${asked}`), { code: 'ENOTFOUND' });
  return [[record]];
};
const { results } = await dkimVerify(await buffer(process.stdin), { resolver });
console.log(results.map(({ status }) => status.result).join());
