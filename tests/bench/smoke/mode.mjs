// A smoke run only checks that a benchmark reaches its end. Its figures mean nothing, so it needs no warm-up or goals.
const isSmokeRun = process.env.BENCH_SMOKE === '1';

// Returns the rounds or seconds of a warm-up, or of a wait for steady figures. A smoke run gets one.
export const shortenInSmokeRun = amount => (isSmokeRun ? 1 : amount);

// Whether a missed goal for time or memory fails the benchmark. Wrong results always do.
export const enforcesGoals = !isSmokeRun;
