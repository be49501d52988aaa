namespace Broadsheet.Hosting.Jobs;

/// <summary>
/// Runs the work of a job under a lease, unless another process has it. A service with a shared database registers one
/// under its name. Returns whether the work ran.
/// </summary>
public delegate Task<bool> ExclusiveRun(string job, Func<CancellationToken, Task> work, CancellationToken stopping);
