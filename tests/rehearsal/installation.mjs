// Runs the commands that differ between installations.
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

// An upgrade may build images.
const commandTimeoutMilliseconds = 60 * 60 * 1000;

/** Returns the program's standard output, or throws with the end of all its output. */
export function runProgram(program, ...args) {
  return new Promise((resolve, reject) => {
    const limits = { timeout: commandTimeoutMilliseconds, maxBuffer: 64 << 20 };
    const child = execFile(program, args, limits, (error, output, errors) => {
      if (!error) return resolve(output.trim());
      const ending = (output + errors).trim().slice(-2000);
      reject(new Error(`${program} ${args.join(' ')} ended with ${error.code ?? error.signal}\n${ending}`.trim()));
    });
    child.stdin.end();
  });
}

export class Installation {
  #settings = new Map();

  /** Takes the name of a program in ./installations, or the path of another. */
  constructor(program) {
    const shipped = fileURLToPath(new URL(`installations/${program}`, import.meta.url));
    this.program = existsSync(shipped) ? shipped : program;
  }

  run(...args) {
    return runProgram(this.program, ...args);
  }

  /** Changes settings and restarts the site. A null removes a setting. */
  configure(changes) {
    for (const [name, value] of Object.entries(changes)) {
      if (value === null) this.#settings.delete(name);
      else this.#settings.set(name, value);
    }
    return this.run('configure', ...[...this.#settings].map(pair => pair.join('=')));
  }
}
