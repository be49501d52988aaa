// Prints the payload of a Web Push message. The arguments are its body, and the device's private key and secret.
import { createECDH } from 'node:crypto';
import ece from 'http_ece';

const [body, key, authSecret] = process.argv.slice(2).map(text => Buffer.from(text, 'base64'));
const privateKey = createECDH('prime256v1');
privateKey.setPrivateKey(key);
console.log(ece.decrypt(body, { version: 'aes128gcm', privateKey, authSecret }).toString());
