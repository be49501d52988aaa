// Runs the commands that differ between installations.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

// An upgrade may build images.
const commandTimeoutMilliseconds = 60 * 60 * 1000;

/** Returns the program's standard output, or throws an error that has it as `output`. */
export function runProgram(program, ...args) {
  return new Promise((resolve, reject) => {
    const limits = { timeout: commandTimeoutMilliseconds, maxBuffer: 64 << 20 };
    const child = execFile(program, args, limits, (error, output, errors) => {
      if (!error) return resolve(output.trim());
      const ending = (output + errors).trim().slice(-2000);
      const message = `${program} ${args.join(' ')} ended with ${error.code ?? error.signal}\n${ending}`.trim();
      reject(Object.assign(new Error(message), { output }));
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

  /** Fails if doctor finds a problem, other than the plain HTTP of a site that was set up without a certificate. */
  async checkHealth() {
    const output = await this.run('broadsheet', 'doctor', '--json').catch(error => {
      if (!error.output) throw error;
      return error.output;
    });
    const problems = JSON.parse(output).map(trouble => trouble.problem);
    const unexpected = problems.filter(problem => !/^The public URL http:\S+ has no encryption/.test(problem));
    assert.deepEqual(unexpected, []);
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
